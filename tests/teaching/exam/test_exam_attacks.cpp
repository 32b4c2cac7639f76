// Answers of an exam under attack: what is said to be possible is replayed in a fresh world, what is said to be impossible is tried by
// random continuations. Neither shares code with the searches that gave the answers.
#include <doctest/doctest.h>

#include <algorithm>
#include <functional>

#include "base/text.h"
#include "exam/exam.h"
#include "tests/effort.h"

namespace paxoscope::exam::attacks {

namespace {

using Host = World::Host;

/// What an answer says can come about, or cannot.
struct Claim {
  std::string words;
  bool possible;
  std::function<bool(const World&)> holds;
};

/// What a question leaves to chance. Messages always arrive in any order, twice, or never.
struct Chance {
  const char* timer = nullptr;  ///< that may end at any server; null: none
  const char* wish = nullptr;   ///< that clients may ask any server for; null: none
  bool restarts = false;
  TimeUs until_us = 0;          ///< above 0: time passes, so far at most, and only one server's timer is hurried
  uint32_t moves = 80;
  bool heeds_leaders = false;   ///< A server that hears a leader does not time out.
};

struct Attack {
  World from;
  Chance chance;
  std::vector<Claim> claims = {};
};

template <class Test>
size_t count_hosts(const World& world, const Test& test) {
  return static_cast<size_t>(std::count_if(world.hosts().begin(), world.hosts().end(), test));
}

bool stores(const Host& host, std::string_view label, LogIndex up_to = UINT64_MAX) {
  for (LogIndex index = 1; index <= up_to && host.storage().at(index) != nullptr; ++index)
    if (host.storage().at(index)->label() == label) return true;
  return false;
}

bool has_committed(const Host& host, std::string_view label) { return host.server && stores(host, label, host.facts.decided); }

bool is_chosen(const World& world, std::string_view value) {
  return count_hosts(world, [&](const Host& one) {
    const auto alike = [&](const Host& other) { return other.storage().accepted_in(1) == one.storage().accepted_in(1); };
    return stores(one, value) && 2 * count_hosts(world, alike) > world.hosts().size();
  }) > 0;
}

/// The word of `text` that follows `before`.
std::string word_after(const std::string& text, const std::string& before) {
  const size_t at = text.find(before) + before.size();
  return text.substr(at, text.find_first_of(" `*", at) - at);
}

// --- what each kind claims

Attack lost_entry(const Question& question, const World& now) {
  const auto nowhere = [entry = word_after(question.text, "`")](const World& world) {
    return count_hosts(world, [&](const Host& host) { return stores(host, entry); }) == 0;
  };
  return {now, {.timer = "election", .wish = "y=1", .restarts = true, .moves = 120}, {{"it is lost", question.options[0].right, nowhere}}};
}

/// From the last message that reached the leader: what came afterwards, it cannot know.
Attack stale_read(const Question& question, Run& run) {
  const ServerId leader = parse_server(word_after(question.text, "**")).value();
  const TimeUs asked_us = run.now_us();
  const auto hears = [&](const EventView& event) { return event.kind == EventKind::delivery && event.server == leader; };
  while (!hears(run.observe({1, 1}).event)) REQUIRE(run.seek(run.event() - 1));
  World from = run.world();
  REQUIRE(from.perform({.kind = ActionKind::isolate, .a = leader}));
  const auto overtaken = [=](const World& world) {
    return world.now_us() <= asked_us && count_hosts(world, [](const Host& host) { return has_committed(host, "x=2"); }) > 0;
  };
  return {from, {.timer = "election", .wish = "x=2", .restarts = true, .until_us = asked_us}, {{"x has changed", question.options[2].right, overtaken}}};
}

Attack acceptor(const Question& question, const World& now) {
  const World::Flight& request = *now.flights().front();
  const auto answers = [from = request.info.to](std::string_view name, std::string value) {
    return [=](const World& world) {
      for (const World::Flight* flight : world.flights()) {
        if (flight->info.from != from || world.protocol().label(flight->message).name != name) continue;
        MessageView view;
        world.protocol().describe(flight->message, view);
        if (name == "Promise") return (view.attempts.empty() ? "" : view.value) == value;
        return name == "Refused" || (is_chosen(world, "tea") || is_chosen(world, "milk")) == (value == "chosen");
      }
      return false;
    };
  };
  const auto ways = question.options.size() == 3 ? std::vector{answers("Accepted", "chosen"), answers("Accepted", ""), answers("Refused", "")}
                                                 : std::vector{answers("Promise", ""), answers("Promise", "tea"), answers("Promise", "milk"), answers("Refused", "")};
  Attack attack{now, {.moves = 2}};
  for (size_t i = 0; i < ways.size(); ++i) attack.claims.push_back({question.options[i].words, question.options[i].right, ways[i]});
  return attack;
}

Attack old_request(const Question& question, const World& now) {
  const std::string value = word_after(question.text, "Can ");
  const auto accepted = [=](const World& world) {
    return count_hosts(world, [&](const Host& host) { return stores(host, value) && !stores(*now.host(host.id), value); }) > 0;
  };
  const auto chosen = [=](const World& world) { return is_chosen(world, value); };
  return {now, {.timer = "resend", .wish = "soup", .restarts = true},
          {{"it is accepted", !question.options[0].right, accepted}, {"it is chosen", question.options[2].right, chosen}}};
}

Attack hidden_log(const Question& question, const World& now) {
  Attack attack{now, {.timer = "election", .restarts = true, .moves = 40}};
  for (const Option& option : question.options)
    attack.claims.push_back({option.words, option.right, [&](const World& world) {
      const Durable<Command>& log = world.host(question.hidden)->storage();
      const DiskFacts facts = log.facts();
      if (!option.words.ends_with(std::to_string(facts.last.number)) || option.words.size() + 2 < 3 * facts.length) return false;
      ServerView view;
      log.describe({1, 64}, view);
      std::string terms;
      for (const LogCell& cell : view.cells) terms += concat(terms.empty() ? "" : "  ", cell.epoch.number);
      return terms == option.words;
    }});
  return attack;
}

/// With the one message alone: a second move cannot bring the leader an answer to anything else.
Attack commit(const Question& question, const World& now) {
  const ServerId leader = now.flights().front()->info.to;
  Attack attack{now, {.moves = 2}};
  for (const Option& option : question.options) {
    const LogIndex end = option.words.starts_with("Up") ? std::stoul(word_after(option.words, "index ")) : now.host(leader)->facts.decided;
    attack.claims.push_back({option.words, option.right, [=, asked = now.event()](const World& world) {
      return world.event() > asked && world.touched() == leader && world.host(leader)->facts.decided == end;
    }});
  }
  return attack;
}

/// Only a hard question has one-way links, and says that a follower that hears a leader does not time out.
Attack partition(const Question& question, const World& now, Level level) {
  Attack attack{now, {.timer = "election", .wish = "x=2", .heeds_leaders = level == Level::hard}};
  for (const Option& option : question.options)
    if (option.words != "None of them")
      attack.claims.push_back({option.words, option.right, [&](const World& world) {
        const Host* host = world.host(world.touched());
        return host != nullptr && host->facts.leads && has_committed(*host, "x=2") &&
               option.words.find(server_label(host->id)) != std::string::npos;
      }});
  return attack;
}

Attack attack_on(const Question& question, Level level) {
  const std::unique_ptr<Run> run = open(question.at);
  const World now = run->world();
  switch (question.kind) {
    case 2: return lost_entry(question, now);
    case 3: return stale_read(question, *run);
    case 4: return acceptor(question, now);
    case 5: return old_request(question, now);
    case 7: return hidden_log(question, now);
    case 8: return commit(question, now);
    default: return partition(question, now, level);
  }
}

// --- replaying and trying

/// In one of the runs that a student is shown.
bool is_shown(const Question& question, const Claim& claim) {
  for (const Proof& proof : question.proofs) {
    const std::unique_ptr<Run> run = open(proof.until);
    for (uint64_t event = proof.from != 0 ? proof.from : question.at.event; event <= proof.until.event; ++event) {
      run->seek(event);
      if (claim.holds(run->world())) return true;
    }
  }
  return false;
}

bool hears_leader(const World& world, ServerId server) {
  return count_hosts(world, [&](const Host& host) {
    return host.id != server && host.facts.leads && host.facts.leads.number >= world.host(server)->facts.promised.number &&
           world.link(host.id, server).up;
  }) > 0;
}

/// `calm`: one move in so many is a fault. What the world refuses does not happen.
void move_at_random(World& world, Rng& rng, const Chance& chance, uint64_t calm, ServerId hurried) {
  if (world.flight_count() > 0 && rng.below(calm) != 0) {
    const ActionKind kind = rng.below(calm) != 0 ? ActionKind::deliver : rng.below(4) != 0 ? ActionKind::drop : ActionKind::duplicate;
    return void(world.perform({.kind = kind, .message_id = world.flights()[rng.below(world.flight_count())]->info.id}));
  }
  const ServerId server = world.hosts()[rng.below(world.hosts().size())].id;
  const uint64_t what = rng.below(chance.until_us > 0 ? 16 : 8);
  if (what >= 8) {
    if (world.next_event_us() <= chance.until_us) world.step();
  } else if (what >= 5) {
    if (chance.heeds_leaders && hears_leader(world, server)) return;
    if (chance.timer != nullptr) (void)world.perform({.kind = ActionKind::fire, .a = chance.until_us > 0 ? hurried : server, .text = chance.timer});
  } else if (what >= 1) {
    if (chance.wish != nullptr) (void)world.perform({.kind = ActionKind::propose, .a = server, .text = chance.wish});
  } else if (chance.restarts && world.perform({.kind = ActionKind::crash, .a = server})) {
    (void)world.perform({.kind = ActionKind::restart, .a = server});
  }
}

/// The claims that none of so many continuations has made true.
std::vector<Claim> never_met(const Attack& attack, uint64_t continuations, Rng& rng) {
  std::vector<Claim> open = attack.claims;
  for (; continuations > 0 && !open.empty(); --continuations) {
    World world = attack.from;
    const uint64_t calm = uint64_t{3} << rng.below(6);
    const ServerId hurried = world.hosts()[rng.below(world.hosts().size())].id;
    for (uint32_t move = 0; move < attack.chance.moves; ++move) {
      move_at_random(world, rng, attack.chance, calm, hurried);
      std::erase_if(open, [&](const Claim& claim) { return claim.holds(world); });
    }
  }
  return open;
}

void attack_seeds(uint32_t kind, uint64_t first, uint64_t last, uint64_t continuations) {
  uint64_t possible = 0, met = 0, impossible = 0;
  for (uint64_t seed = first; seed <= last; ++seed) {
    CAPTURE(seed);
    const Question question = make_question(kind, seed, kLevels[seed % 3]);
    const Attack attack = attack_on(question, kLevels[seed % 3]);
    Rng rng(seed);
    const std::vector<Claim> open = never_met(attack, continuations, rng);
    for (const Claim& claim : attack.claims) {
      CAPTURE(claim.words);
      const bool came = std::none_of(open.begin(), open.end(), [&](const Claim& one) { return one.words == claim.words; });
      CHECK((claim.possible ? is_shown(question, claim) : !came));
      ++(claim.possible ? possible : impossible);
      met += claim.possible && came ? 1 : 0;
    }
  }
  // Continuations that do not find what is possible would say nothing of what is not.
  CHECK(2 * met >= possible);
  MESSAGE("kind ", kind, ": ", impossible, " times no, tried ", continuations, " times each; ", possible, " times yes, of which chance finds ", met);
}

void attack_kind(uint32_t kind) { attack_seeds(kind, 1, effort(300, 12, 3), effort(10'000, 500, 40)); }

}  // namespace

TEST_SUITE("exam attacks") {
  TEST_CASE("an entry that cannot be lost is never lost") { attack_kind(2); }
  TEST_CASE("a leader that may answer at once is never overtaken") { attack_kind(3); }
  TEST_CASE("an acceptor never gives another answer") { attack_kind(4); }
  TEST_CASE("a value that cannot be accepted or chosen never is") { attack_kind(5); }
  TEST_CASE("a log that a server cannot have never comes about") { attack_kind(7); }
  TEST_CASE("a leader never commits to another index") { attack_kind(8); }
  TEST_CASE("a group that cannot commit never does") { attack_kind(10); }
  TEST_CASE("a majority that hears the old leader elects nobody") { attack_seeds(10, 5, 5, 500); }
  TEST_CASE("a request that is sent again may overtake the one that is on its way") { attack_seeds(5, 175, 175, 1000); }
  TEST_CASE("the run that is shown goes on until the leader has the answer") { attack_seeds(8, 245, 245, 100); }
}

}  // namespace paxoscope::exam::attacks
