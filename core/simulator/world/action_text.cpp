#include "world/action_text.h"

#include <cinttypes>
#include <cstdio>

#include "base/address.h"
#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "world/action.h"
#include "world/describe_names.h"
#include "world/disk.h"
#include "world/lie_text.h"

namespace paxoscope {

namespace action_text {

std::string_view trimmed(std::string_view text) { return trim_blanks(text); }

std::string_view take_word(std::string_view& rest) {
  const std::string_view word = take_field(rest, " \t");
  rest = trimmed(rest);
  return word;
}

Result<void> check_command(std::string_view text) {
  if (text.size() > Command::kMaxText)
    return fail(concat("the command is longer than ", Command::kMaxText, " bytes"));
  for (char c : text)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) return fail("the command contains a control character");
  return {};
}

std::string letter(ServerId id) {
  if (is_twin(id)) return letter(identity_of(id)) + "'";
  if (is_client(id)) return concat("k", client_number(id));
  if (id == 0 || id > kMaxServers) return std::to_string(id);
  return std::string(1, static_cast<char>('A' + id - 1));
}

std::string groups_text(const std::vector<ServerSet>& groups) { return groups_text(groups, {}); }

template <class Name>
static std::string named_groups(const std::vector<ServerSet>& groups, const std::vector<ServerSet>& twins, const Name& name) {
  std::string text;
  for (size_t g = 0; g < groups.size(); ++g) {
    const InstanceSet group{groups[g], g < twins.size() ? twins[g] : 0};
    std::string names;
    for (const ServerId server : servers_in(group.originals | group.twins))
      for (const ServerId address : {server, twin_address(server)})
        if (group.has(address)) append_item(names, ",", name(address));
    append_item(text, "|", names);
  }
  return text;
}

std::string groups_text(const std::vector<ServerSet>& groups, const std::vector<ServerSet>& twins) {
  return named_groups(groups, twins, letter);
}

std::string decimal(int64_t value, int64_t unit, int places) {
  char buffer[32];
  snprintf(buffer, sizeof buffer, "%" PRId64, value / unit);
  std::string text = buffer;
  int64_t rest = value % unit;
  if (rest == 0) return text;
  snprintf(buffer, sizeof buffer, "%0*" PRId64, places, rest);
  text += std::string(".") + buffer;
  while (text.back() == '0') text.pop_back();
  return text;
}

std::string duration_text(TimeUs duration_us) {
  const std::string sign = duration_us < 0 ? "-" : "";
  const TimeUs value = duration_us < 0 ? -duration_us : duration_us;
  if (value >= 1'000'000 && value % 1000 == 0) return concat(sign, decimal(value, 1'000'000, 6), "s");
  if (value >= 1000) return concat(sign, decimal(value, 1000, 3), "ms");
  return concat(sign, value, "us");
}

std::string counted_links(const Action& action) {
  size_t one_way = action.directed ? 1 : 0;
  for (const LinkEnds& link : action.more) one_way += link.directed ? 1 : 0;
  const size_t two_way = action.more.size() + 1 - one_way;
  std::string text = two_way == 0 ? "" : quantity(two_way, "link", "links");
  if (one_way != 0) append_item(text, " and ", quantity(one_way, "one-way link", "one-way links"));
  return text;
}

std::string with_sign(std::string text) {
  return text.front() == '-' ? text : "+" + text;
}

}  // namespace action_text

using namespace action_text;

namespace {

/// Returns what a description calls a participant.
struct ShownName {
  const std::vector<std::string>& names;
  std::string operator()(ServerId address) const { return server_name(names, address); }
};

std::string whoever(const Action& action, const ShownName& shown) { return action.a == 0 ? "every server takes" : shown(action.a) + " takes"; }
std::string up_to(int64_t index) { return index == 0 ? "" : concat(" up to index ", index); }

/// "A–B", "A→B", "A–B and C–D", "5 links" or "every link"
std::string shown_link(const Action& action, const ShownName& shown) {
  if (action.a == 0) return "every link";
  if (action.more.size() > 1) return counted_links(action);
  std::string text = shown(action.a) + (action.directed ? "→" : "–") + shown(action.b);
  for (const LinkEnds& link : action.more) text += concat(" and ", shown(link.a), link.directed ? "→" : "–", shown(link.b));
  return text;
}

/// "50% writes, 50% reads"
std::string mix_shares(const OperationMix& mix) {
  static constexpr const char* kPlurals[kOperationKinds] = {"writes", "reads", "deletes", "appends", "compare-and-sets"};
  uint32_t total = 0;
  for (const uint32_t weight : mix) total += weight;
  std::string text;
  for (size_t kind = 0; kind < kOperationKinds; ++kind) {
    if (mix[kind] == 0) continue;
    if (mix[kind] == total) return concat(kPlurals[kind], " only");
    append_item(text, ", ", (200u * mix[kind] + total) / (2 * total), "% ", kPlurals[kind]);
  }
  return text;
}

/// Returns "every Commit from A to C" or "every message from A".
std::string covered_messages(const Action& action, const ShownName& shown) {
  const std::string receiver = action.b == 0 ? "" : " to " + (action.b == kClientAddressBase ? "a client" : shown(action.b));
  return concat("every ", action.text.empty() ? "message" : action.text, " from ", shown(action.a), receiver);
}

}  // namespace

std::string describe_action(const Action& action) { return describe_action(action, {}); }

std::string describe_action(const Action& action, const std::vector<std::string>& names) {
  const ShownName shown{names};
  const std::string message = action.message_id != 0 || action.text.empty()
                                  ? concat("message ", action.message_id)
                                  : concat(action.text, " ", shown(action.a), "→", shown(action.b));
  switch (action.kind) {
    case ActionKind::cut: return "cut " + shown_link(action, shown);
    case ActionKind::heal: return "heal " + shown_link(action, shown);
    case ActionKind::heal_all: return "heal every link";
    case ActionKind::isolate: return shown(action.a) + " is isolated";
    case ActionKind::partition: return "partition " + named_groups(action.groups, action.twin_groups, shown);
    case ActionKind::only: return concat("cut every link that avoids ", shown(action.a));
    case ActionKind::crash: return shown(action.a) + " crashes";
    case ActionKind::restart: return shown(action.a) + " restarts";
    case ActionKind::pause: return shown(action.a) + " is paused";
    case ActionKind::resume: return shown(action.a) + " resumes";
    case ActionKind::wipe: return shown(action.a) + " crashes and loses its disk";
    case ActionKind::propose:
      if (action.amount != 0) return concat(shown(action.a), " prepares ballot ", action.amount, " for ", action.text);
      return concat("a client sends ", action.text, " to ", shown(action.a));
    case ActionKind::fire: return concat(shown(action.a), "'s ", action.text, " timer fires");
    case ActionKind::reconnect: return concat(shown(action.a), " reconnects to ", shown(action.b));
    case ActionKind::deliver: return message + " is delivered now";
    case ActionKind::drop:
      return action.more_messages.empty() ? message + " is dropped" : concat(action.more_messages.size() + 1, " messages are dropped");
    case ActionKind::duplicate: return message + " is duplicated";
    case ActionKind::delay:
      if (action.slows_kind()) return concat("every ", action.text, " is delayed by ", duration_text(action.amount));
      return concat(message, " is delayed by ", duration_text(action.amount));
    case ActionKind::set_latency: return concat("latency of ", shown_link(action, shown), ": ",
                                                 duration_text(action.amount));
    case ActionKind::set_loss: return concat("loss on ", shown_link(action, shown), ": ", decimal(action.amount, 10, 1),
                                              "%");
    case ActionKind::set_duplication:
      return concat("duplication on ", shown_link(action, shown), ": ", decimal(action.amount, 10, 1), "%");
    case ActionKind::flap:
      return concat("flapping of ", shown_link(action, shown), action.amount == 0 ? " stops" : " every " + duration_text(action.amount));
    case ActionKind::set_clock: return concat(shown(action.a), "'s clock: ",
                                               with_sign(duration_text(action.amount)));
    case ActionKind::set_rate:
      return concat(shown(action.a), "'s clock rate: ", with_sign(std::to_string(action.amount)), "ppm");
    case ActionKind::reconfigure:
      return concat("reconfigure to ", named_groups(action.groups, {}, shown),
                     action.b == 0 ? "" : ", led by " + shown(action.b),
                     action.amount == 0 ? ""
                                        : concat(", with read quorum ", action.quorums().read, " and write quorum ", action.quorums().write));
    case ActionKind::set_priority: return concat(shown(action.a), "'s priority becomes ", action.amount);
    case ActionKind::snapshot: return concat(whoever(action, shown), " a snapshot", up_to(action.amount));
    case ActionKind::trim:
      return (action.a == 0 ? "every server trims its log" : shown(action.a) + " trims its log") + up_to(action.amount);
    case ActionKind::set_disk:
      if (action.slows_disk()) return concat(shown(action.a), "'s disk takes ", duration_text(action.amount), " per write");
      return shown(action.a) + (action.disk_state() == DiskState::full   ? "'s disk is full"
                                : action.disk_state() == DiskState::lies ? "'s disk acknowledges writes without storing them"
                                                                         : "'s disk works again");
    case ActionKind::add_client:
      return concat("new client at ", shown(action.a), ": ", mix_shares(action.mix), ", every ", duration_text(action.amount));
    case ActionKind::remove_client: return concat("client k", action.amount, " is removed");
    case ActionKind::add_spare: return concat("spare server ", shown(action.a), " starts");
    case ActionKind::set_retry: return concat("automatic retry is turned ", action.amount != 0 ? "on" : "off");
    case ActionKind::reseed: return concat("the delays and timeouts are redrawn with seed ", action.amount);
    case ActionKind::mark_byzantine: return shown(action.a) + " becomes Byzantine";
    case ActionKind::add_twin:
      return concat("twin ", shown(twin_address(action.a)), " starts ",
                    action.amount != 0 ? "with an empty disk" : "as a copy of " + shown(action.a));
    case ActionKind::play_as: return concat(action.amount != 0 ? "you play as " : "you stop playing as ", shown(action.a));
    case ActionKind::send_held:
      return action.message_id == 0 && action.text.empty() ? "every waiting message is sent" : message + " is sent";
    case ActionKind::withhold: return (action.standing ? covered_messages(action, shown) : message) + " is withheld";
    case ActionKind::lie:
      return concat(action.standing ? covered_messages(action, shown) : message, " is altered: it ", describe_lie(action.lie, names));
    case ActionKind::stop_lying: return shown(action.a) + " stops lying";
  }
  return {};
}

}  // namespace paxoscope
