#include "world/action.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/address.h"
#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "replica/command.h"
#include "world/action_text.h"
#include "world/disk.h"
#include "world/lie_text.h"

namespace paxoscope {

using namespace action_text;

namespace {

constexpr TimeUs kMaxDurationUs = 3'600'000'000;
constexpr int64_t kMaxRatePpm = 500'000;
constexpr size_t kMaxTimerIdLength = 32;
constexpr uint64_t kMaxBallotNumber = 1'000'000;
constexpr TimeUs kThinkUs = 50'000, kMinThinkUs = 100;  ///< of a client that is added

/// How the words after the verb read.
enum class Shape : uint8_t {
  link,             // A-B, A>B
  links,            // A-B, A>B, A-B,C>D
  links_or_all,     // the same, all
  server,           // A
  groups,           // A,B|C
  members,          // A,B,C, A,B,C lead B, A,B,C read 3 write 1
  server_priority,  // A 5
  server_text,      // A rest of the line
  ballot_text,      // A 5 rest of the line
  server_word,      // A election
  message,          // 42, Accept A>C
  message_by_time,  // 42 by 20ms, Accept A>C by 20ms, Accept 20ms
  message_name,     // Accept A>C
  links_time,       // A-B 20ms, A-B,C>D 20ms, all 20ms
  links_percent,    // A-B 30%, A-B,C>D 30%, all 30%
  server_time,      // A +120ms
  server_ppm,       // A 500ppm
  server_disk,      // A full
  server_index,     // A 20, A, all 20, all
  client,           // add A closed 50ms put 1, get 1; remove k2
  on_off,           // on, off
  seed,             // 17
  server_option,    // A, A empty (twin); A, A off (play)
  message_or_all,   // 42, Commit A>C, all
  message_or_every, // 42, Commit A>C, every Commit A>C; a lie follows if the verb is "lie"
};

struct Verb {
  const char* name;
  ActionKind kind;
  Shape shape;
  const char* example;
};

constexpr Verb kVerbs[] = {
    {"cut", ActionKind::cut, Shape::links, "cut A-B"},
    {"heal", ActionKind::heal, Shape::links_or_all, "heal A-B"},
    {"isolate", ActionKind::isolate, Shape::server, "isolate C"},
    {"partition", ActionKind::partition, Shape::groups, "partition A,B|C,D,E"},
    {"only", ActionKind::only, Shape::server, "only A"},
    {"crash", ActionKind::crash, Shape::server, "crash A"},
    {"restart", ActionKind::restart, Shape::server, "restart A"},
    {"pause", ActionKind::pause, Shape::server, "pause A"},
    {"resume", ActionKind::resume, Shape::server, "resume A"},
    {"wipe", ActionKind::wipe, Shape::server, "wipe A"},
    {"propose", ActionKind::propose, Shape::server_text, "propose A x=1"},
    {"prepare", ActionKind::propose, Shape::ballot_text, "prepare A 5 x=1"},
    {"fire", ActionKind::fire, Shape::server_word, "fire A election"},
    {"reconnect", ActionKind::reconnect, Shape::link, "reconnect A-B"},
    {"deliver", ActionKind::deliver, Shape::message, "deliver 42"},
    {"drop", ActionKind::drop, Shape::message, "drop 42"},
    {"lose", ActionKind::drop, Shape::message_name, "lose Accept A>C"},
    {"duplicate", ActionKind::duplicate, Shape::message, "duplicate 42"},
    {"delay", ActionKind::delay, Shape::message_by_time, "delay 42 by 20ms"},
    {"latency", ActionKind::set_latency, Shape::links_time, "latency A-B 20ms"},
    {"loss", ActionKind::set_loss, Shape::links_percent, "loss A>B 30%"},
    {"duplication", ActionKind::set_duplication, Shape::links_percent, "duplication A>B 10%"},
    {"flap", ActionKind::flap, Shape::links_time, "flap A-B 150ms"},
    {"clock", ActionKind::set_clock, Shape::server_time, "clock A +120ms"},
    {"rate", ActionKind::set_rate, Shape::server_ppm, "rate A 500ppm"},
    {"reconfigure", ActionKind::reconfigure, Shape::members, "reconfigure A,B,C"},
    {"priority", ActionKind::set_priority, Shape::server_priority, "priority C 5"},
    {"snapshot", ActionKind::snapshot, Shape::server_index, "snapshot A 20"},
    {"trim", ActionKind::trim, Shape::server_index, "trim all 20"},
    {"disk", ActionKind::set_disk, Shape::server_disk, "disk A full"},
    {"client", ActionKind::add_client, Shape::client, "client add A closed 50ms put 1"},
    {"retry", ActionKind::set_retry, Shape::on_off, "retry off"},
    {"reseed", ActionKind::reseed, Shape::seed, "reseed 17"},
    {"spare", ActionKind::add_spare, Shape::server, "spare F"},
    {"byzantine", ActionKind::mark_byzantine, Shape::server, "byzantine A"},
    {"twin", ActionKind::add_twin, Shape::server_option, "twin A empty"},
    {"play", ActionKind::play_as, Shape::server_option, "play A"},
    {"send", ActionKind::send_held, Shape::message_or_all, "send Commit A>C"},
    {"withhold", ActionKind::withhold, Shape::message_or_every, "withhold Commit A>C"},
    {"lie", ActionKind::lie, Shape::message_or_every, "lie Commit A>C request y=2"},
    {"honest", ActionKind::stop_lying, Shape::server, "honest A"},
};

const Verb* find_verb(std::string_view name) {
  for (const Verb& verb : kVerbs)
    if (name == verb.name) return &verb;
  return nullptr;
}

const Verb* verb_of(ActionKind kind) {
  if (kind == ActionKind::heal_all) kind = ActionKind::heal;
  if (kind == ActionKind::remove_client) kind = ActionKind::add_client;
  for (const Verb& verb : kVerbs)
    if (verb.kind == kind) return &verb;
  return nullptr;
}

/// A decimal number times `unit`, exact: "1.5" × 1000 = 1500. Nothing if it is no number, too big, or not whole.
std::optional<int64_t> parse_scaled(std::string_view text, int64_t unit) {
  const size_t dot = text.find('.');
  const auto whole = parse_integer<uint64_t>(text.substr(0, dot));
  if (!whole || *whole > static_cast<uint64_t>(INT64_MAX / 4 / unit)) return std::nullopt;
  int64_t value = static_cast<int64_t>(*whole) * unit;
  if (dot == std::string_view::npos) return value;
  const std::string_view digits = text.substr(dot + 1);
  if (digits.empty() || digits.size() > 9) return std::nullopt;
  int64_t place = unit;
  for (char c : digits) {
    if (c < '0' || c > '9') return std::nullopt;
    if (c != '0' && (place == 0 || place % 10 != 0)) return std::nullopt;
    place /= 10;
    value += (c - '0') * place;
  }
  return value;
}

Result<int64_t> parse_signed(std::string_view text, Result<int64_t> (*parse)(std::string_view)) {
  const bool negative = !text.empty() && text.front() == '-';
  if (negative || (!text.empty() && text.front() == '+')) text.remove_prefix(1);
  auto value = parse(text);
  if (value && negative) *value = -*value;
  return value;
}

Result<int64_t> parse_ppm(std::string_view text) {
  if (!text.ends_with("ppm")) return fail(quote(text) + " is not a clock rate such as 500ppm");
  const auto value = parse_integer<uint64_t>(text.substr(0, text.size() - 3));
  if (!value || *value > static_cast<uint64_t>(kMaxRatePpm))
    return fail(quote(text) + " is not a clock rate of at most 500000ppm");
  return static_cast<int64_t>(*value);
}

Result<LinkEnds> parse_link(std::string_view text) {
  const size_t at = text.find_first_of("->");
  if (at == std::string_view::npos) return fail(quote(text) + " is not a link such as A-B (both directions) or A>B (one direction)");
  const auto a = parse_address(text.substr(0, at));
  if (!a) return tl::unexpected<Error>(a.error());
  const auto b = parse_address(text.substr(at + 1));
  if (!b) return tl::unexpected<Error>(b.error());
  if (identity_of(*a) == identity_of(*b)) return fail("a link needs two different servers, not " + quote(text));
  if (is_client(*a) && is_client(*b)) return fail(quote(text) + " is not a link, because clients talk only to servers");
  return LinkEnds{*a, *b, text[at] == '>'};
}

bool share_a_direction(const LinkEnds& one, const LinkEnds& other) {
  const bool same = one.a == other.a && one.b == other.b, turned = one.a == other.b && one.b == other.a;
  return one.directed && other.directed ? same : same || turned;
}

/// "A-B" or, with `several`, "A-B,C>D".
Result<void> parse_links(std::string_view text, bool several, Action& action) {
  std::vector<LinkEnds> links;
  while (true) {
    const size_t comma = several ? text.find(',') : std::string_view::npos;
    const auto link = parse_link(text.substr(0, comma));
    if (!link) return tl::unexpected<Error>(link.error());
    for (const LinkEnds& other : links)
      if (share_a_direction(*link, other)) return fail(concat("link ", quote(text.substr(0, comma)), " is named twice"));
    links.push_back(*link);
    if (comma == std::string_view::npos) break;
    text.remove_prefix(comma + 1);
  }
  action.a = links[0].a;
  action.b = links[0].b;
  action.directed = links[0].directed;
  action.more.assign(links.begin() + 1, links.end());
  return {};
}

/// Reads "A,B,C", with `parse` for each name.
Result<InstanceSet> parse_members(std::string_view text, Result<ServerId> (*parse)(std::string_view)) {
  InstanceSet set;
  while (true) {
    const size_t comma = text.find(',');
    const auto server = parse(trimmed(text.substr(0, comma)));
    if (!server) return tl::unexpected<Error>(server.error());
    if (set.has(*server)) return fail(concat("server ", quote(text.substr(0, comma)), " is named twice"));
    set.add(*server);
    if (comma == std::string_view::npos) return set;
    text.remove_prefix(comma + 1);
  }
}

Result<void> parse_groups(std::string_view text, Action& action) {
  InstanceSet seen;
  while (true) {
    const size_t bar = text.find('|');
    const auto group = parse_members(trimmed(text.substr(0, bar)), parse_instance);
    if (!group) return tl::unexpected<Error>(group.error());
    if (((seen.originals & group->originals) | (seen.twins & group->twins)) != 0)
      return fail("a server is in two groups of the partition");
    seen = {seen.originals | group->originals, seen.twins | group->twins};
    action.groups.push_back(group->originals);
    action.twin_groups.push_back(group->twins);
    if (bar == std::string_view::npos) break;
    text.remove_prefix(bar + 1);
  }
  if (seen.twins == 0) action.twin_groups.clear();
  if (action.groups.size() < 2) return fail("a partition needs at least two groups, such as A,B|C,D,E");
  return {};
}

Result<void> parse_command(std::string_view text, Action& action) {
  if (text.empty()) return fail("propose needs a command, as in: propose A x=1");
  action.text = text;
  return check_command(text);
}

Result<void> parse_timer_id(std::string_view text, Action& action) {
  bool good = !text.empty() && text.size() <= kMaxTimerIdLength;
  for (char c : text) good = good && ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_');
  if (!good) return fail(quote(text) + " is not a timer name such as election");
  action.text = text;
  return {};
}

Result<void> parse_message_id(std::string_view text, Action& action) {
  const auto id = parse_integer<uint64_t>(text);
  if (!id || *id == 0) return fail(quote(text) + " is not a message number");
  action.message_id = *id;
  return {};
}

/// Reads the sender and the receivers of a standing lie: "A>C", "A>all" or "A>clients".
Result<LinkEnds> parse_receivers(std::string_view text) {
  const std::string_view receivers = text.substr(text.find('>') + 1);
  if (receivers != "all" && receivers != "clients") return parse_link(text);
  return parse_address(text.substr(0, text.find('>'))).map([&](ServerId from) {
    return LinkEnds{from, receivers == "all" ? 0 : kClientAddressBase, true};
  });
}

/// "AppendEntries reply A>C"; without a way it ends before a number.
Result<void> parse_message_name(std::string_view& rest, Action& action) {
  while (!rest.empty() && !(rest[0] >= '0' && rest[0] <= '9')) {
    const std::string_view word = take_word(rest);
    if (word.find('>') != std::string_view::npos) {
      const auto link = action.standing ? parse_receivers(word) : parse_link(word);
      if (!link) return tl::unexpected<Error>(link.error());
      action.a = link->a;
      action.b = link->b;
      action.directed = true;
      break;
    }
    for (char c : word)
      if (!(c >= 'a' && c <= 'z') && !(c >= 'A' && c <= 'Z')) return fail(quote(word) + " is not a message name such as Accept");
    append_item(action.text, " ", word);
  }
  if (action.text.empty() || action.text.size() > Command::kMaxText)
    return fail("identify a message by its number, or by its name and link, as in: Accept A>C");
  return {};
}

template <class T>
Result<void> store(const Result<T>& value, int64_t& target) {
  if (!value) return tl::unexpected<Error>(value.error());
  target = static_cast<int64_t>(*value);
  return {};
}

Result<void> parse_single_server(std::string_view text, Action& action) {
  const ActionKind kind = action.kind;
  const bool names_identity =
      kind == ActionKind::add_spare || kind == ActionKind::mark_byzantine || kind == ActionKind::add_twin || kind == ActionKind::play_as;
  const bool may_name_client = kind == ActionKind::fire || kind == ActionKind::isolate;
  const auto server = names_identity ? parse_server(text) : may_name_client ? parse_address(text) : parse_instance(text);
  if (!server) return tl::unexpected<Error>(server.error());
  action.a = *server;
  return {};
}

/// Reads "read 3 write 2".
Result<void> parse_quorums(std::string_view text, Action& action) {
  const auto size_after = [&](std::string_view keyword) {
    const auto size = take_word(text) == keyword ? parse_integer<uint32_t>(take_word(text)) : std::nullopt;
    return size && *size <= kMaxServers ? *size : 0;
  };
  const uint32_t read = size_after("read"), write = size_after("write");
  if (read == 0 || write == 0 || !text.empty())
    return fail(concat("give both quorum sizes, from 1 to ", kMaxServers, ", at the end, as in: reconfigure A,B,C,D read 3 write 2"));
  action.set_quorums({read, write});
  return {};
}

/// "A,B,C" or "A,B,C lead B", each perhaps with quorum sizes; takes all that is left.
Result<void> parse_next_members(std::string_view& rest, Action& action) {
  std::string_view all = std::exchange(rest, {});
  if (const size_t quorums = std::min(all.find(" read"), all.find(" write")); quorums != std::string_view::npos) {
    if (Result<void> parsed = parse_quorums(all.substr(quorums + 1), action); !parsed) return parsed;
    all = all.substr(0, quorums);
  }
  const size_t lead = all.find(" lead ");
  const auto members = parse_members(trimmed(all.substr(0, lead)), parse_server);
  if (!members) return tl::unexpected<Error>(members.error());
  action.groups.push_back(members->originals);
  if (lead == std::string_view::npos) return {};
  const auto leader = parse_server(trimmed(all.substr(lead + 6)));
  if (!leader) return tl::unexpected<Error>(leader.error());
  if (!members->has(*leader)) return fail("the named leader must be one of the members");
  action.b = *leader;
  return {};
}

Result<void> parse_disk_state(std::string_view& rest, Action& action) {
  action.text = take_word(rest);
  if (action.disk_state()) return {};
  if (!action.slows_disk()) return fail(quote(action.text) + " is not a disk state; use full, lies, slow or ok");
  const Result<TimeUs> write_us = rest.empty() ? 0 : parse_duration(take_word(rest));
  if (!write_us) return fail(write_us.error().text);
  if (*write_us == 0) return fail("a slow disk needs the time that each write takes, as in 'disk A slow 500ms'");
  action.amount = *write_us;
  return {};
}

/// "closed 50ms put 1, get 1"; what is left out at the end is as here.
Result<void> parse_client(std::string_view& rest, Action& action) {
  const std::string_view loop = take_word(rest);
  action.open_loop = loop == "open";
  if (!action.open_loop && loop != "closed" && !loop.empty())
    return fail(quote(loop) + " is not a client mode; use closed (each operation waits for the previous one) or open");
  action.amount = kThinkUs;
  if (!rest.empty() && rest[0] >= '0' && rest[0] <= '9') {
    const auto every = parse_duration(take_word(rest));
    if (!every) return tl::unexpected<Error>(every.error());
    if (*every < kMinThinkUs) return fail("a client's operations must be at least 100us apart");
    action.amount = *every;
  }
  if (rest.empty()) {
    action.mix = {1};
    return {};
  }
  const auto mix = parse_mix(std::exchange(rest, {}));
  if (!mix) return tl::unexpected<Error>(mix.error());
  action.mix = *mix;
  return {};
}

Result<uint32_t> parse_client_number(std::string_view text) {
  const auto number = text.substr(0, 1) == "k" ? parse_integer<uint64_t>(text.substr(1)) : std::nullopt;
  if (!number || *number == 0 || *number > kMaxClients || text[1] == '0')
    return fail(quote(text) + " is not a client (k1 to k32)");
  return static_cast<uint32_t>(*number);
}

/// "add A…" or "remove k2"; takes all that is left.
Result<void> parse_client_change(std::string_view& rest, Action& action) {
  const std::string_view verb = take_word(rest);
  const std::string_view who = take_word(rest);
  if (verb == "add") {
    if (auto done = parse_single_server(who, action); !done) return done;
    return parse_client(rest, action);
  }
  if (verb != "remove") return fail(quote(verb) + " is not a client action; use add or remove");
  action.kind = ActionKind::remove_client;
  return store(parse_client_number(who), action.amount);
}

/// Reads "42" or "42,43,47".
Result<void> parse_message_ids(std::string_view text, Action& action) {
  std::vector<uint64_t> ids;
  for (size_t start = 0; start <= text.size();) {
    const size_t end = std::min(text.find(',', start), text.size());
    if (auto read = parse_message_id(text.substr(start, end - start), action); !read) return read;
    if (std::find(ids.begin(), ids.end(), action.message_id) != ids.end())
      return fail(concat("message ", action.message_id, " is listed twice"));
    ids.push_back(action.message_id);
    start = end + 1;
  }
  action.message_id = ids.front();
  action.more_messages.assign(ids.begin() + 1, ids.end());
  return {};
}

/// The one or two words before the amount.
Result<void> parse_subject(Shape shape, std::string_view& rest, Action& action) {
  switch (shape) {
    case Shape::link: {
      auto done = parse_links(take_word(rest), false, action);
      return done && (is_client(action.a) || is_client(action.b)) ? fail("only two servers can reconnect") : done;
    }
    case Shape::links:
      return parse_links(take_word(rest), true, action);
    case Shape::message_or_all:
      if (rest != "all") return parse_subject(Shape::message, rest, action);
      rest = {};
      return {};
    case Shape::message_or_every: {
      std::string_view after = rest;
      action.standing = take_word(after) == "every";
      if (!action.standing) return parse_subject(Shape::message, rest, action);
      rest = after;
      if (rest.find('>') == std::string_view::npos)
        return fail("'every' needs a message name and a link, as in: every Commit A>C, or every message A>all");
      auto done = parse_subject(Shape::message_name, rest, action);
      if (action.text == "message") action.text.clear();
      return done;
    }
    case Shape::links_time:
    case Shape::links_percent: {
      const std::string_view word = take_word(rest);
      return word == "all" ? Result<void>{} : parse_links(word, true, action);
    }
    case Shape::links_or_all:
      if (rest == "all") {
        rest = {};
        action.kind = ActionKind::heal_all;
        return {};
      }
      return parse_links(take_word(rest), true, action);
    case Shape::client:
      return parse_client_change(rest, action);
    case Shape::on_off: {
      const std::string_view word = take_word(rest);
      action.amount = word == "on" ? 1 : 0;
      return word == "on" || word == "off" ? Result<void>{} : fail(quote(word) + " is not a setting; use on or off");
    }
    case Shape::seed: {
      const std::string_view word = take_word(rest);
      const auto seed = parse_integer<uint32_t>(word);
      action.amount = seed.value_or(0);
      return seed ? Result<void>{} : fail(concat(quote(word), " is not a seed from 0 to ", UINT32_MAX));
    }
    case Shape::message:
    case Shape::message_name:
    case Shape::message_by_time: {
      const bool numbered = rest[0] >= '0' && rest[0] <= '9' && shape != Shape::message_name;
      if (numbered && action.kind == ActionKind::drop) return parse_message_ids(take_word(rest), action);
      if (numbered) return parse_message_id(take_word(rest), action);
      auto done = parse_message_name(rest, action);
      const bool one = action.a != 0 || shape == Shape::message_by_time;
      return done && !one ? fail("identify a message by its number, or by its name and link, as in: Accept A>C") : done;
    }
    case Shape::groups:
      return parse_groups(std::exchange(rest, {}), action);
    case Shape::members:
      return parse_next_members(rest, action);
    case Shape::server_index: {
      const std::string_view word = take_word(rest);
      return word == "all" ? Result<void>{} : parse_single_server(word, action);
    }
    default:
      return parse_single_server(take_word(rest), action);
  }
}

Result<void> parse_amount(Shape shape, std::string_view& rest, Action& action) {
  switch (shape) {
    case Shape::server_text:
      return parse_command(std::exchange(rest, {}), action);
    case Shape::ballot_text: {
      const auto number = parse_integer<uint64_t>(take_word(rest));
      if (!number || *number == 0 || *number > kMaxBallotNumber || rest.empty())
        return fail(concat("prepare needs a ballot number from 1 to ", kMaxBallotNumber, " and a value, as in: prepare A 5 x=1"));
      action.amount = static_cast<int64_t>(*number);
      return parse_command(std::exchange(rest, {}), action);
    }
    case Shape::server_priority: {
      const auto priority = parse_integer<uint32_t>(take_word(rest));
      if (!priority || *priority > kMaxPriority)
        return fail(concat("priority needs a server and a number from 0 to ", kMaxPriority, ", as in: priority C 5"));
      action.amount = *priority;
      return {};
    }
    case Shape::server_word:
      return parse_timer_id(take_word(rest), action);
    case Shape::message_by_time:
      if (!action.slows_kind() && take_word(rest) != "by")
        return fail("delay needs 'by' and a duration, as in: delay 42 by 20ms");
      return store(parse_duration(take_word(rest)), action.amount);
    case Shape::links_time:
      return store(parse_duration(take_word(rest)), action.amount);
    case Shape::links_percent:
      return store(parse_permille(take_word(rest)), action.amount);
    case Shape::server_time:
      return store(parse_signed(take_word(rest), parse_duration), action.amount);
    case Shape::server_ppm:
      return store(parse_signed(take_word(rest), parse_ppm), action.amount);
    case Shape::server_option: {
      const bool is_twin_action = action.kind == ActionKind::add_twin;
      const bool has_option = rest == (is_twin_action ? "empty" : "off");
      if (has_option) rest = {};
      action.amount = has_option == is_twin_action ? 1 : 0;
      return {};
    }
    case Shape::message_or_every:
      if (action.kind != ActionKind::lie) return {};
      return parse_lie(std::exchange(rest, {})).map([&](const Lie& lie) { action.lie = lie; });
    case Shape::server_disk:
      return parse_disk_state(rest, action);
    case Shape::server_index: {
      if (rest.empty()) return {};
      const std::string_view word = take_word(rest);
      const auto index = parse_integer<uint64_t>(word);
      if (!index || *index == 0 || *index > INT64_MAX) return fail(quote(word) + " is not a log index");
      action.amount = static_cast<int64_t>(*index);
      return {};
    }
    default:
      return {};
  }
}

/// `rest` must not be empty.
Result<Action> parse_arguments(const Verb& verb, std::string_view rest) {
  Action action;
  action.kind = verb.kind;
  if (auto done = parse_subject(verb.shape, rest, action); !done) return tl::unexpected<Error>(done.error());
  if (auto done = parse_amount(verb.shape, rest, action); !done) return tl::unexpected<Error>(done.error());
  if (!rest.empty()) return fail(concat("unexpected ", quote(rest), " at the end of the action; expected something like: ", verb.example));
  return action;
}

/// Returns the verbs that accept these arguments.
std::vector<std::string_view> verbs_taking(std::string_view arguments) {
  std::vector<std::string_view> verbs;
  for (const Verb& verb : kVerbs) {
    // A proposal takes any text, so it fits only what looks like a write.
    if (arguments.empty() || (verb.shape == Shape::server_text && arguments.find('=') == std::string_view::npos)) continue;
    if (parse_arguments(verb, arguments)) verbs.emplace_back(verb.name);
  }
  return verbs;
}

/// Adds the verb's form to an error in its arguments, and the few other verbs that would accept them.
std::string with_advice(std::string error, const Verb& verb, std::string_view arguments) {
  constexpr size_t kMaxSuggestions = 3;
  if (error.find(concat(": ", verb.name, " ")) == std::string::npos) error += concat("; the form is: ", verb.example);
  const std::vector<std::string_view> others = verbs_taking(arguments);
  for (size_t i = 0; i < others.size() && others.size() <= kMaxSuggestions; ++i)
    error += concat(i == 0 ? "; did you mean " : " or ", quote(concat(others[i], " ", arguments)), i + 1 == others.size() ? "?" : "");
  return error;
}

/// Suggests the verb with the nearest spelling, or else those that accept the arguments.
std::string unknown_verb_message(std::string_view word, std::string_view arguments) {
  std::vector<std::string_view> all;
  for (const Verb& verb : kVerbs) all.emplace_back(verb.name);
  const std::vector<std::string_view> fitting = verbs_taking(arguments), &candidates = fitting.empty() ? all : fitting;
  const std::string error = "unknown action " + quote(word);
  if (word.find("\u00a0") != std::string_view::npos) return error + "; replace its no-break spaces with ordinary ones";
  if (const Verb* verb = find_verb(candidates.size() == 1 ? candidates[0] : nearest(ascii_lowercase(word), candidates)))
    return concat(error, "; did you mean '", verb->name, "', as in: ", verb->example);
  std::string names;
  for (const std::string_view name : candidates) append_item(names, ", ", name);
  return concat(error, fitting.empty() ? "; the actions are " : concat("; the actions that take ", quote(arguments), " are "), names,
                ", as in: ", fitting.empty() ? kVerbs[0].example : concat(fitting[0], " ", arguments));
}

std::string link_text(const Action& action) {
  if (action.a == 0) return "all";
  std::string text = letter(action.a) + (action.directed ? ">" : "-") + letter(action.b);
  for (const LinkEnds& link : action.more) text += concat(",", letter(link.a), link.directed ? ">" : "-", letter(link.b));
  return text;
}

/// Returns how a Byzantine action names its messages: "42", "Commit A>C", "every message A>all" or "all".
std::string messages_text(const Action& action) {
  if (!action.standing) return action.message_id != 0 ? concat(action.message_id)
                               : action.text.empty()  ? "all"
                                                      : concat(action.text, " ", letter(action.a), ">", letter(action.b));
  const std::string receivers = action.b == 0 ? "all" : action.b == kClientAddressBase ? "clients" : letter(action.b);
  return concat("every ", action.text.empty() ? "message" : action.text, " ", letter(action.a), ">", receivers);
}

}  // namespace

std::optional<DiskState> Action::disk_state() const {
  for (const DiskState state : {DiskState::ok, DiskState::full, DiskState::lies})
    if (kind == ActionKind::set_disk && text == disk_state_name(state)) return state;
  return std::nullopt;
}

Action disk_action(ServerId server, DiskState state) {
  return {.kind = ActionKind::set_disk, .a = server, .text = disk_state_name(state)};
}

bool Action::names(ServerId from, ServerId to) const {
  const auto one = [&](ServerId x, ServerId y, bool one_way) {
    return (from == x && to == y) || (!one_way && from == y && to == x);
  };
  if (a == 0 || one(a, b, directed)) return true;
  for (const LinkEnds& link : more)
    if (one(link.a, link.b, link.directed)) return true;
  return false;
}

Result<TimeUs> parse_duration(std::string_view text) {
  struct Unit {
    std::string_view suffix;
    int64_t us;
  };
  constexpr Unit kUnits[] = {{"us", 1}, {"ms", 1000}, {"s", 1'000'000}, {"min", 60'000'000}};
  for (const Unit& unit : kUnits) {
    if (!text.ends_with(unit.suffix)) continue;
    const auto value = parse_scaled(text.substr(0, text.size() - unit.suffix.size()), unit.us);
    if (!value) continue;
    if (*value > kMaxDurationUs) return fail(quote(text) + " is longer than one hour");
    return *value;
  }
  return fail(quote(text) + " is not a duration such as 20ms, 1.5s or 300us (at most one hour)");
}

Result<ServerId> parse_server(std::string_view text) {
  if (text.size() == 1 && text[0] >= 'A' && text[0] <= 'P') return static_cast<ServerId>(text[0] - 'A' + 1);
  const auto number = parse_integer<uint64_t>(text);
  if (number && *number >= 1 && *number <= kMaxServers && text[0] != '0') return static_cast<ServerId>(*number);
  return fail(quote(text) + " is not a server (A to P)");
}

Result<ServerId> parse_instance(std::string_view text) {
  for (const std::string_view prime : {"'", "′"})
    if (text.ends_with(prime))
      if (const auto server = parse_server(text.substr(0, text.size() - prime.size()))) return twin_address(*server);
  return parse_server(text);
}

Result<ServerId> parse_address(std::string_view text) {
  const bool names_client = text.size() > 1 && text[0] == 'k' && text[1] >= '0' && text[1] <= '9';
  return names_client ? parse_client_number(text).map(client_address) : parse_instance(text);
}

Result<int64_t> parse_permille(std::string_view text) {
  const auto fail_here = [&] { return fail(quote(text) + " is not a percentage such as 30% (0% to 100%, in steps of 0.1%)"); };
  if (!text.ends_with("%")) return fail_here();
  const auto value = parse_scaled(text.substr(0, text.size() - 1), 10);
  if (!value || *value > 1000) return fail_here();
  return *value;
}

Result<Action> parse_action(std::string_view text) {
  if (text.size() > kMaxActionLength) return fail("the action is longer than 512 bytes");
  std::string_view rest = trimmed(text);
  if (rest.empty()) return fail("the action is empty");
  std::string_view word = take_word(rest);
  TimeUs hold_us = 0;
  if (word == "hold") {
    const auto duration = parse_duration(take_word(rest));
    if (!duration || rest.empty()) return fail("'hold' needs a duration and then an action, as in: hold 10ms deliver 42");
    hold_us = *duration;
    word = take_word(rest);
  }
  const Verb* verb = find_verb(ascii_lowercase(word));
  if (verb == nullptr) return fail(unknown_verb_message(word, rest));
  if (rest.empty()) return fail(concat("'", word, "' needs arguments, as in: ", verb->example));
  Result<Action> action = parse_arguments(*verb, rest);
  if (!action) return fail(with_advice(action.error().text, *verb, rest));
  action->hold_us = hold_us;
  return action;
}

std::string format_action(const Action& action) {
  if (action.hold_us > 0) {
    Action plain = action;
    plain.hold_us = 0;
    return concat("hold ", duration_text(action.hold_us), " ", format_action(plain));
  }
  if (action.kind == ActionKind::heal_all) return "heal all";
  const Verb* verb = action.kind == ActionKind::propose && action.amount != 0 ? find_verb("prepare") : verb_of(action.kind);
  const std::string text = std::string(verb->name) + " ";
  const bool one = action.kind == ActionKind::deliver || action.kind == ActionKind::drop || action.kind == ActionKind::duplicate;
  if (action.message_id == 0 && !action.text.empty() && one)
    return concat(action.kind == ActionKind::drop ? "lose " : text, action.text, " ", link_text(action));
  if (action.slows_kind()) return concat(text, action.text, " ", duration_text(action.amount));
  if (action.message_id == 0 && action.kind == ActionKind::delay)
    return concat(text, action.text, " ", link_text(action), " by ", duration_text(action.amount));
  switch (verb->shape) {
    case Shape::link:
    case Shape::links:
    case Shape::links_or_all: return text + link_text(action);
    case Shape::server: return text + letter(action.a);
    case Shape::groups: return text + groups_text(action.groups, action.twin_groups);
    case Shape::members:
      return text + groups_text(action.groups) + (action.b == 0 ? "" : " lead " + letter(action.b)) +
             (action.amount == 0 ? "" : concat(" read ", action.quorums().read, " write ", action.quorums().write));
    case Shape::server_priority: return concat(text, letter(action.a), " ", action.amount);
    case Shape::ballot_text: return concat(text, letter(action.a), " ", action.amount, " ", action.text);
    case Shape::server_disk:
      return concat(text, letter(action.a), " ", action.text, action.slows_disk() ? " " + duration_text(action.amount) : "");
    case Shape::server_text:
    case Shape::server_word: return concat(text, letter(action.a), " ", action.text);
    case Shape::message:
    case Shape::message_name: {
      std::string ids = concat(text, action.message_id);
      for (const uint64_t id : action.more_messages) ids += concat(",", id);
      return ids;
    }
    case Shape::message_by_time:
      return concat(text, action.message_id, " by ", duration_text(action.amount));
    case Shape::links_time: return concat(text, link_text(action), " ", duration_text(action.amount));
    case Shape::links_percent: return concat(text, link_text(action), " ", decimal(action.amount, 10, 1), "%");
    case Shape::server_time: return concat(text, letter(action.a), " ", with_sign(duration_text(action.amount)));
    case Shape::server_ppm: return concat(text, letter(action.a), " ", with_sign(std::to_string(action.amount)),
                                           "ppm");
    case Shape::server_index:
      return text + (action.a == 0 ? "all" : letter(action.a)) +
             (action.amount == 0 ? "" : " " + std::to_string(action.amount));
    case Shape::seed: return concat(text, action.amount);
    case Shape::on_off: return text + (action.amount != 0 ? "on" : "off");
    case Shape::server_option:
      if (action.kind == ActionKind::add_twin) return concat(text, letter(action.a), action.amount != 0 ? " empty" : "");
      return concat(text, letter(action.a), action.amount != 0 ? "" : " off");
    case Shape::message_or_all:
    case Shape::message_or_every:
      return text + messages_text(action) + (action.kind == ActionKind::lie ? " " + format_lie(action.lie) : "");
    case Shape::client:
      if (action.kind == ActionKind::remove_client) return concat(text, "remove k", action.amount);
      return concat(text, "add ", letter(action.a), action.open_loop ? " open " : " closed ", duration_text(action.amount),
                    " ", format_mix(action.mix));
  }
  return text;
}

}  // namespace paxoscope
