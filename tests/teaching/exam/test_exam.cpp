// Every answer is found a second time, by rules from the papers over what a person sees: none of it shares code with the first way.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <regex>
#include <set>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "exam/question_text.h"
#include "exam/result_code.h"
#include "tests/effort.h"
#include "tests/teaching/exam/central_answers.h"
#include "tests/lab/clocks/second_answers.h"
#include "tests/teaching/exam/commit_answers.h"
#include "world/optimizations.h"

namespace paxoscope::exam {

namespace {

using Right = std::set<std::string>;

Right right_of(const Question& question) {
  Right right;
  for (const Option& option : question.options)
    if (option.right) right.insert(option.words);
  return right;
}

/// (term of the last entry, length)
std::pair<uint64_t, uint64_t> place(const ServerView& server) {
  return {server.cells.empty() ? 0 : server.cells.back().epoch.number, server.log_length};
}

/// Raft, section 5.4.1: who finds a majority of all whose logs are not ahead of its own.
ServerSet winners(const Observation& seen) {
  ServerSet set = 0;
  for (const ServerView& candidate : seen.servers) {
    size_t votes = 0;
    for (const ServerView& voter : seen.servers)
      votes += voter.status == ServerStatus::up && place(voter) <= place(candidate) ? 1 : 0;
    if (candidate.status == ServerStatus::up && votes * 2 > seen.servers.size()) set |= server_bit(candidate.id);
  }
  return set;
}

const LogCell* entry_at(const ServerView& server, LogIndex index) {
  for (const LogCell& cell : server.cells)
    if (cell.index == index) return &cell;
  return nullptr;
}

bool same_prefix(const ServerView& a, const ServerView& b, LogIndex length) {
  for (LogIndex index = 1; index <= length; ++index) {
    const LogCell *one = entry_at(a, index), *other = entry_at(b, index);
    if (one == nullptr || other == nullptr || one->epoch.number != other->epoch.number || one->label != other->label) return false;
  }
  return true;
}

Right elections(const Question&, const Run& run) {
  const Observation seen = run.observe({1, 64});
  Right right;
  for (const ServerView& server : seen.servers)
    if (contains(winners(seen), server.id)) right.insert(server_label(server.id));
  return right;
}

Right lost_entries(const Question& question, const Run& run) {
  const Observation seen = run.observe({1, 64});
  const std::string entry = question.text.substr(question.text.find('`') + 1, question.text.rfind('`') - question.text.find('`') - 1);
  for (const ServerView& server : seen.servers) {
    const bool has = std::any_of(server.cells.begin(), server.cells.end(), [&](const LogCell& cell) { return cell.label == entry; });
    if (!has && contains(winners(seen), server.id)) return {"Yes"};
  }
  return {"No"};
}

/// The leader itself is asked: with a lease it answers within the same event.
Right reads(const Question& question, Run& run) {
  REQUIRE(run.perform(*parse_action(concat("propose ", question.text.substr(question.text.find("**") + 2, 1), " get x"))));
  const OperationView read = run.observe({1, 1}).operations.back();
  REQUIRE(read.command == "get x");
  return {read.end == OperationEnd::ok ? "Yes, its lease is still valid" : "No, it must contact a majority first"};
}

/// Tries every permutation of the operations.
Right consistency_models(Run& run) {
  std::vector<OperationView> order = run.observe({1, 1}).operations;
  const auto invoked_earlier = [](const OperationView& a, const OperationView& b) { return a.invoked_event < b.invoked_event; };
  bool sequential = false;
  do {
    std::map<std::string, std::string> store;
    bool valid = true, real_time = true;
    for (size_t i = 0; i < order.size(); ++i) {
      if (order[i].command.starts_with("get")) valid &= store[order[i].key] == order[i].result;
      else store[order[i].key] = order[i].command.substr(2);
      for (size_t before = 0; before < i; ++before)
        if (order[i].returned_event < order[before].invoked_event) (order[i].server == order[before].server ? valid : real_time) = false;
    }
    if (valid && real_time) return {"Both"};
    sequential |= valid;
  } while (std::next_permutation(order.begin(), order.end(), invoked_earlier));
  return {sequential ? "Only sequentially consistent" : "Neither"};
}

/// Synod protocol: of a majority's reports the one with the highest ballot counts, before or after the request on its way arrives.
Right old_requests(const Question& question, const Run& run) {
  const size_t at = question.text.find("Can ") + 4;
  const std::string other = question.text.substr(at, question.text.find(' ', at) - at);
  using Report = std::pair<Epoch, std::string>;
  const Observation seen = run.observe({1, 1});
  std::vector<Report> held;
  for (const ServerView& server : seen.servers)
    held.push_back(server.cells.empty() ? Report{} : Report{server.cells.front().epoch, server.cells.front().label});
  std::vector<std::vector<Report>> ways = {held};
  bool accepted = false;
  for (const MessageView& message : seen.messages) {
    if (message.epoch < seen.servers[message.to - 1].epoch) continue;
    accepted = message.value == other && held[message.to - 1].second != other;
    ways.push_back(held);
    ways.back()[message.to - 1] = {message.epoch, message.value};
  }
  for (const auto& way : ways)
    for (size_t i = 0; i < way.size(); ++i)
      for (size_t j = 0; j < i; ++j)
        for (size_t k = 0; k < j; ++k)
          if (std::max({way[i], way[j], way[k]}, [](const Report& a, const Report& b) { return a.first < b.first; }).second == other)
            return {"It can still be chosen"};
  return {accepted ? "It can be accepted, but not chosen" : "No other acceptor can accept it"};
}

/// Raft, figure 3, log matching: place and term of an entry say all that stands up to there.
Right logs(const Question& question, const Run& run) {
  std::map<std::pair<size_t, std::string>, std::string> up_to;
  const auto fits = [&](const std::string& terms, bool learn) {
    size_t place = 0;
    std::string before;
    for (size_t at = 0; at < terms.size(); ++place) {
      const std::string term = terms.substr(at, std::min(terms.find(' ', at), terms.size()) - at);
      if (!before.empty() && std::stoul(term) < std::stoul(before.substr(before.rfind(' ') + 1))) return false;
      before += " " + term;
      at += term.size() + 2;
      const auto known = up_to.find({place, term});
      if (known != up_to.end() && known->second != before) return false;
      if (learn) up_to[{place, term}] = before;
    }
    return true;
  };
  std::string hidden;
  for (const ServerView& server : run.observe({1, 64}).servers) {
    std::string terms;
    for (const LogCell& cell : server.cells) terms += concat(terms.empty() ? "" : "  ", cell.epoch.number);
    if (server.id == question.hidden) hidden = terms;
    else REQUIRE(fits(terms, true));
  }
  Right right;
  for (const Option& option : question.options)
    if (fits(option.words, false)) right.insert(option.words);
  CHECK(right == Right{hidden});
  return right;
}

/// Synod protocol: promises and acceptances are collected event by event.
Right acceptors(const Question& question, Run& run) {
  const uint64_t end = run.event();
  std::map<std::string, std::set<ServerId>> accepted;  // by ballot
  for (uint64_t event = 0; event <= end; ++event) {
    run.seek(event);
    for (const ServerView& server : run.observe({1, 1}).servers)
      for (const Field& field : server.fields)
        if (field.name == "Accepted ballot" && field.value.epoch) accepted[epoch_label(field.value.epoch)].insert(server.id);
  }
  const Observation seen = run.observe({1, 1});
  REQUIRE(seen.messages.size() == 1);
  const MessageView& message = seen.messages.front();
  const ServerView& acceptor = seen.servers[message.to - 1];
  // In the paper, a Prepare must be strictly higher than the promise.
  const bool strict = question.textbook && message.name == "Prepare";
  const bool takes_part = strict ? acceptor.epoch < message.epoch : !(message.epoch < acceptor.epoch);
  const std::string rejects = question.textbook ? " ignores or rejects the request" : " rejects the request";
  const std::string to = server_label(message.to);
  if (message.name == "Accept") {
    if (!takes_part) return {to + rejects};
    std::set<ServerId>& by = accepted[epoch_label(message.epoch)];
    by.insert(message.to);
    return {by.size() * 2 > seen.servers.size() ? concat(to, " accepts; ", message.value, " is chosen") : to + " accepts; nothing is chosen yet"};
  }
  if (!takes_part) return {"It" + rejects};
  return {acceptor.cells.empty() ? "Promise, with no accepted value" : "Promise, reporting " + acceptor.cells.front().label};
}

/// All orders are tried.
bool has_order(std::vector<OperationView> operations) {
  std::sort(operations.begin(), operations.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
  do {
    std::string value;
    bool fits = true;
    for (size_t i = 0; i < operations.size() && fits; ++i) {
      const OperationView& one = operations[i];
      for (size_t later = i + 1; later < operations.size(); ++later) fits &= operations[later].returned_event > one.invoked_event;
      if (one.command.starts_with("get")) fits &= one.result == value;
      else value = one.command.substr(2);
    }
    if (fits) return true;
  } while (std::next_permutation(operations.begin(), operations.end(), [](const auto& a, const auto& b) { return a.id < b.id; }));
  return false;
}

Right histories(const Question& question, const Run& run) {
  const std::vector<OperationView> operations = run.observe({1, 1}).operations;
  if (has_order(operations)) return {question.options.front().words};
  Right right;
  for (size_t i = 0; i < operations.size(); ++i) {
    std::vector<OperationView> rest = operations;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i));
    if (has_order(rest)) right.insert(question.options[i + 1].words);
  }
  return right;
}

/// Raft, figure 2, rules for leaders: the highest N that a majority has, of the leader's own term.
Right commits(const Question&, const Run& run) {
  const Observation seen = run.observe({1, 64});
  const auto leader = std::find_if(seen.servers.begin(), seen.servers.end(), [](const auto& server) { return server.role == Role::leader; });
  REQUIRE(leader != seen.servers.end());
  for (LogIndex index = leader->log_length; index > leader->decided_index; --index) {
    size_t copies = 0;
    for (const ServerView& server : seen.servers) copies += same_prefix(*leader, server, index) ? 1 : 0;
    if (copies * 2 > seen.servers.size() && entry_at(*leader, index)->epoch.number == leader->epoch.number)
      return {concat("Up to index ", index)};
  }
  return {"No further than before"};
}

Right quorums(const Question&, const Run& run) {
  const WorldConfig& world = run.scenario().world;
  const size_t servers = world.servers.size();
  if (world.read_quorum + world.write_quorum <= servers) return {"These quorums are unsafe"};
  constexpr const char* kWords[] = {"None", "Any one", "Any two", "Any three"};
  return {kWords[servers - std::max(world.read_quorum, world.write_quorum)]};
}

Right partitions(const Question& question, const Run& run) {
  const Observation seen = run.observe({1, 1});
  Right right;
  for (const ServerView& server : seen.servers) {
    const auto brings_heartbeats = [&](const LinkView& link) { return link.up && link.to == server.id && seen.servers[link.from - 1].role == Role::leader; };
    // A follower that hears the leader never stands for election.
    if (server.status != ServerStatus::up || std::any_of(seen.links.begin(), seen.links.end(), brings_heartbeats)) continue;
    size_t reached = 1;
    std::map<ServerId, int> directions;
    for (const LinkView& link : seen.links)
      if (link.up && (link.from == server.id || link.to == server.id)) ++directions[link.from == server.id ? link.to : link.from];
    for (const ServerView& other : seen.servers) reached += directions[other.id] == 2 && other.status == ServerStatus::up ? 1 : 0;
    if (reached * 2 <= seen.servers.size()) continue;
    for (const Option& option : question.options)
      if (option.words != "None of them" && option.words.find(server_label(server.id)) != std::string::npos) right.insert(option.words);
  }
  return right.empty() ? Right{"None of them"} : right;
}

/// Omni-Paxos, ballot leader election: a quorum-connected server takes over unless it hears a quorum-connected leader.
Right ballot_elections(const Question&, const Run& run) {
  const Observation seen = run.observe({1, 1});
  std::map<ServerId, std::set<ServerId>> neighbours;
  for (const LinkView& link : seen.links)
    if (link.up) neighbours[link.from].insert(link.to);
  const auto connected = [&](ServerId id) { return (neighbours[id].size() + 1) * 2 > seen.servers.size(); };
  const ServerId leader = seen.servers.front().epoch.owner;
  Right right;
  for (const ServerView& server : seen.servers)
    if (server.id != leader && connected(server.id) && !(connected(leader) && neighbours[server.id].count(leader) != 0))
      right.insert(server_label(server.id) + " takes over");
  if (!right.empty()) return right;
  return {connected(leader) ? server_label(leader) + " stays the leader" : "No server"};
}

/// Sequence Paxos, prepare phase: the highest (accepted ballot, length), read from the options and the logs on screen.
Right adopted_logs(const Question& question, const Run& run) {
  const Observation seen = run.observe({1, 64});
  std::map<std::pair<std::string, LogIndex>, Right> ranked;
  for (const Option& option : question.options)
    ranked[{option.words.substr(option.words.rfind(' ')), seen.servers[option.words[0] - 'A'].log_length}].insert(option.words);
  return ranked.rbegin()->second;
}

/// A future is settled once its proposer is among a majority that has accepted the new log, by whether that log has the entry.
Right futures(const Question& question, const Run& run) {
  const Observation seen = run.observe({1, 64});
  const size_t list = question.detail.find("only by ");
  const std::string accepted = question.detail.substr(list, question.detail.find('.', list) - list);
  const char proposer = question.detail.front();
  const auto count = std::count_if(accepted.begin(), accepted.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
  if (static_cast<size_t>(count) * 2 <= seen.servers.size() || accepted.find(proposer) == std::string::npos) return {"Still unsettled"};
  const std::vector<LogCell>& log = seen.servers[proposer - 'A'].cells;
  return {std::any_of(log.begin(), log.end(), [](const LogCell& cell) { return cell.label == "x=1"; }) ? "Resolved" : "Cancelled"};
}

/// Returns the groups of each match of `pattern`, starting with the whole match.
std::vector<std::vector<std::string>> matches_in(const std::string& text, const char* pattern) {
  const std::regex expression(pattern);
  std::vector<std::vector<std::string>> all;
  for (std::sregex_iterator match(text.begin(), text.end(), expression), end; match != end; ++match) all.emplace_back(match->begin(), match->end());
  return all;
}

/// Two quorums must share more than f servers, and the n - f correct servers must form one.
Right byzantine_quorums(const Question& question) {
  const auto stated = matches_in(question.text, R"(on (\d+) servers, and (?:one|up to (\d+)) of)").at(0);
  const int n = std::stoi(stated[1]), f = stated[2].empty() ? 1 : std::stoi(stated[2]);
  const auto given = matches_in(question.text, R"(quorums of (\d+))");
  if (given.empty()) return {concat((n + f) / 2 + 1, " servers")};
  const int q = std::stoi(given[0][1]);
  if (2 * q - n > f) return {q <= n - f ? "Safe and live" : "Safe, but not live"};
  return {q <= n - f ? "Live, but not safe" : "Neither safe nor live"};
}

/// PBFT, section 4.2: prepared with 2f matching Prepares from different backups, and committed with 2f + 1 Commits besides.
Right certificates(const Question& question) {
  const size_t f = (std::stoul(matches_in(question.text, R"(on (\d+) servers)").at(0)[1]) - 1) / 3;
  const auto lists = matches_in(question.detail, "receives (.*); and (.*)").at(0);
  const auto valid_signers = [&](const std::string& list) {
    std::set<std::string> signers = {question.detail.substr(0, 1)};
    for (const auto& vote : matches_in(list, R"(\b([A-P])\b( \(for| \(bad)?)"))
      if (vote[2].empty()) signers.insert(vote[1]);
    return signers;
  };
  std::set<std::string> prepares = valid_signers(lists[1]);
  prepares.erase("A");
  if (prepares.size() < 2 * f) return {"Only pre-prepared"};
  return {valid_signers(lists[2]).size() < 2 * f + 1 ? "Prepared, but not committed" : "Committed"};
}

/// PBFT, section 4.4: up to the last reported index, the request from the highest view, or else a null request.
Right new_views(const Question& question) {
  const int asked = std::stoi(matches_in(question.text, R"(index (\d+))").at(0)[1]);
  int last = 0;
  std::map<int, std::string> by_view = {{0, "null"}};
  for (const auto& certificate : matches_in(question.detail, R"((\S+) at index (\d+) \(view (\d+)\))")) {
    last = std::max(last, std::stoi(certificate[2]));
    if (std::stoi(certificate[2]) == asked) by_view[std::stoi(certificate[3])] = certificate[1];
  }
  if (asked > last) return {"Nothing: it is free for a new request"};
  return {by_view.rbegin()->second == "null" ? "A null request" : by_view.rbegin()->second};
}

/// Reads the broadcasts from the question's text, and checks every pair of messages against the order's definition.
Right broadcast_orders(const Question& question) {
  const std::regex broadcast(R"(\*\*(.)\*\* broadcasts (m\d)(, which all deliver)?)");
  const std::vector<std::smatch> sent(std::sregex_iterator(question.detail.begin(), question.detail.end(), broadcast), {});
  const bool fifo = question.text.find("FIFO") != std::string::npos, total = question.text.find("total") != std::string::npos;
  Right right;
  for (const Option& option : question.options) {
    bool allowed = true;
    for (size_t second = 0; second < sent.size(); ++second) {
      for (size_t first = 0; first < second; ++first) {
        const bool ordered = (!total && sent[first][1] == sent[second][1]) || (!fifo && sent[first][3].matched);
        if (ordered && option.words.find(sent[first][2]) > option.words.find(sent[second][2])) allowed = false;
      }
    }
    if (allowed) right.insert(option.words);
  }
  return right;
}

Right second_way(const Question& question, Run& run) {
  switch (question.kind) {
    case 1: return elections(question, run);
    case 2: return lost_entries(question, run);
    case 3: return reads(question, run);
    case 4: return acceptors(question, run);
    case 5: return old_requests(question, run);
    case 6: return histories(question, run);
    case 20: return consistency_models(run);
    case 7: return logs(question, run);
    case 8: return commits(question, run);
    case 9: return quorums(question, run);
    case 10: return partitions(question, run);
    case 11: return ballot_elections(question, run);
    case 12: return adopted_logs(question, run);
    case 13: return futures(question, run);
    case 14: return byzantine_quorums(question);
    case 15: return certificates(question);
    case 16: return new_views(question);
    case 17: return clock_tests::clock_answer(question, run);
    case 18: return clock_tests::detector_answer(question, run);
    case 19: return broadcast_orders(question);
    case 21: return commit_answers::two_generals(question);
    case 22: return commit_answers::termination(question);
    case 23: return central_answers::surviving_entry(question, run);
    case 24: return central_answers::cancellation(question, run);
    case 25: return central_answers::stop_sign(question);
    case 26: return central_answers::joint_configuration(question);
    default: FAIL("no second way for kind ", question.kind);
  }
  return {};
}

}  // namespace

TEST_SUITE("exam") {
  TEST_CASE("each answer is the one that the papers' rules give") {
    for (const Kind& kind : kinds()) {
      uint64_t draws = 0;
      const bool searched = kind.number == 2 || kind.number == 3 || kind.number == 5 || kind.number == 7 || kind.number >= 11;
      const uint64_t count = kind.number == 9 ? 135 : effort(searched ? 300 : 10'000, 25, 5);
      std::map<std::string, uint64_t> answers;
      for (uint64_t seed = 1; seed <= count; ++seed) {
        CAPTURE(kind.number);
        CAPTURE(seed);
        const Question question = make_question(kind.number, seed);
        draws += question.draws;
        const Right right = right_of(question);
        for (const std::string& one : right) ++answers[one];
        CHECK(!right.empty());
        CHECK((question.several || right.size() == 1));
        CHECK(question.options.size() > right.size());
        const std::unique_ptr<Run> run = open(question.at);
        CHECK(run->event() == question.at.event);
        CHECK(second_way(question, *run) == right);
        for (const Proof& proof : question.proofs) CHECK(proof.until.event <= 5000);
      }
      std::string often;
      for (const auto& [words, times] : answers) often += concat(", ", times, " \"", words, "\"");
      MESSAGE(std::string(kind.name), ": ", count, " questions of ", draws, " draws", often.substr(0, 400));
    }
  }

  TEST_CASE("textbook questions have the papers' answers at every level, and their runs are in textbook mode") {
    for (const Kind& kind : kinds()) {
      CAPTURE(kind.number);
      for (const Level level : kLevels) {
        CAPTURE(level);
        Drawer drawer({.kinds = {kind.number}, .level = level, .textbook = true});
        while (drawer.asked().size() < effort(kMostQuestions, 10, 3)) drawer.draw();
        uint64_t draws = 0;
        for (const Question& question : drawer.asked()) {
          CAPTURE(question.seed);
          draws += question.draws;
          const std::unique_ptr<Run> run = open(question.at);
          CHECK(run->scenario().world.textbook == has_textbook_mode(run->simulation().protocol().info()));
          CHECK(second_way(question, *run) == right_of(question));
          for (const Option& option : question.options) CHECK_FALSE(option.also_accepted);
          for (const Proof& proof : question.proofs) CHECK(open(proof.until)->event() == proof.until.event);
          if (kind.origin != nullptr) CHECK(question.detail.ends_with(kind.origin));
        }
        MESSAGE(std::string(kind.name), ", ", std::string(level_id(level)), ": ", drawer.asked().size(), " questions of ", draws, " draws");
      }
    }
    CHECK(read_plan("exam-textbook-hard-9.1-7-12").value() == Plan{{9, 1}, 7, 12, false, Level::hard, true});
    CHECK(plan_id({{4}, 1, 10, true, Level::medium, true}) == "practice-textbook-4-1-10");
    CHECK(!read_plan("exam-hard-textbook-1-1-10"));
  }

  TEST_CASE("easy and hard questions have the papers' answers too, and the hard ones are larger") {
    for (const Kind& kind : kinds()) {
      CAPTURE(kind.number);
      std::map<Level, uint64_t> sizes;
      for (const Level level : {Level::easy, Level::hard}) {
        CAPTURE(level);
        Drawer drawer({.kinds = {kind.number}, .level = level});
        while (drawer.asked().size() < effort(kMostQuestions, 10, 3)) drawer.draw();
        for (const Question& question : drawer.asked()) {
          CAPTURE(question.seed);
          const std::unique_ptr<Run> run = open(question.at);
          sizes[level] += run->event() + run->scenario().world.servers.size();
          CHECK(second_way(question, *run) == right_of(question));
        }
      }
      CHECK(sizes[Level::easy] < sizes[Level::hard]);
    }
    CHECK(read_plan("exam-hard-9.1-7-12").value() == Plan{{9, 1}, 7, 12, false, Level::hard});
    CHECK(plan_id({{4}, 1, 10, true, Level::easy}) == "practice-easy-4-1-10");
    CHECK(!read_plan("exam-easy-hard-1-1-10"));
  }

  TEST_CASE("every kind has a listed topic and names a built-in lesson") {
    std::set<std::string> used;
    for (const Kind& kind : kinds()) {
      CAPTURE(kind.number);
      used.insert(kind.topic);
      CHECK(std::any_of(all_builtins().begin(), all_builtins().end(),
                        [&](const BuiltinScenario& one) { return one.minutes != 0 && std::string_view(one.id) == kind.lesson; }));
    }
    CHECK(used == std::set<std::string>(topics().begin(), topics().end()));
  }

  TEST_CASE("quorums that do not meet let a read miss a write, and one failure too many stops everybody") {
    using End = OperationEnd;
    for (uint64_t seed = 1; seed <= 135; seed += 3) {
      CAPTURE(seed);
      const Question question = make_question(9, seed);
      const bool safe = !question.options[0].right;
      const auto shown = [&](size_t proof) { return open(question.proofs[proof].until)->observe({1, 1}).operations; };
      const std::vector<OperationView> first = shown(0);
      REQUIRE(first.size() == 2);
      CHECK(first[0].end == End::ok);
      CHECK(first[1].end == End::ok);
      CHECK(first[1].result == (safe ? "1" : ""));
      if (safe) CHECK(shown(1)[0].end == End::open);
    }
  }

  TEST_CASE("a result's code says what was right, and a slip of the pen is noticed") {
    const Plan plan{{9, 10}, 3, 4, false};
    std::vector<Question> asked;
    Ticks ticks;
    while (asked.size() < plan.count) {
      asked.push_back(next_question(plan, asked));
      std::vector<bool> ticked;
      for (const Option& option : asked.back().options) ticked.push_back(option.right);
      if (asked.size() == 2) ticked.flip();
      ticks.push_back(ticked);
    }
    std::string code = result_code(plan, ticks);
    const auto result = check_result(code);
    REQUIRE(result);
    CHECK(result->plan == plan);
    CHECK(result->right == std::vector<bool>{true, false, true, true});
    ticks.resize(1);
    const std::string begun = result_code(plan, ticks);
    CHECK(read_result_code(begun).value().ticked.size() == 1);
    CHECK(!check_result(begun));
    code[code.find('~') + 1] ^= 1;
    CHECK(!check_result(code));
    for (const char* bad : {"", "~", "exam-9-1-1~-0000", "exam-9-1-1~01"}) CHECK(!check_result(bad));
  }

  TEST_CASE("a question as text is the same question, and no other text is one") {
    for (const Kind& kind : kinds()) {
      CAPTURE(kind.number);
      const Question question = make_question(kind.number, 1);
      const std::string text = write_question(question);
      const auto read = read_question(text);
      REQUIRE(read);
      CHECK(write_question(*read) == text);
      CHECK(right_of(*read) == right_of(question));
      CHECK(open(read->proofs.back().until)->state_hash() == open(question.proofs.back().until)->state_hash());
      for (const std::string& other : {text.substr(1), text.substr(0, text.size() - 1), text + "x", "9" + text}) CHECK(!read_question(other));
    }
    CHECK(!read_question(""));
  }

  TEST_CASE("an exam has a name that gives the same questions again, and asks none twice") {
    const Plan plan{{9, 1}, 7, 12, false};
    CHECK(plan_id(plan) == "exam-9.1-7-12");
    CHECK(read_plan(plan_id(plan)).value() == plan);
    for (const char* bad : {"exam", "exam-", "exam-99-1-10", "exam-1-1-0", "exam-1-1-51", "exam-1-x-10", "exam-1-1-10-2", "raft-figure-8"})
      CHECK(!read_plan(bad));
    std::vector<Question> asked;
    std::set<std::string> texts;
    while (asked.size() < plan.count) {
      asked.push_back(next_question(plan, asked));
      CHECK(asked.back().kind == plan.kinds[(asked.size() - 1) % 2]);
      if (asked.back().kind == 9) CHECK(texts.insert(asked.back().text).second);
    }
  }
}

}  // namespace paxoscope::exam
