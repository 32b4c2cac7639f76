// Paxos, message by message: each safety rule against a run that breaks without it.
//
// "1A?AB" A prepares ballot 1A at A and B, and gets their promises     "1A!BC" its Accept arrives at B and C
// "C*"    C restarts                                                   "C-"    from now on C's disk stands still
// Ballots 1A, 1B and 1C begin before anybody has heard of another; later ones are above all that went before, but for 0A, which
// is what A begins with after a restart. A small letter ("2c?AC") reads. A step that the rules do not allow does not happen.
#include <doctest/doctest.h>

#include <map>
#include <set>
#include <sstream>
#include <string>

#include "paxos/paxos.h"

namespace test_paxos {

namespace {

using namespace paxoscope;
using namespace paxoscope::paxos;

struct Run {
  std::string script;
  Switch off = Switch::count;
  uint32_t servers = 3;
};

class Table {
 public:
  explicit Table(const Run& run) : servers_(run.servers) {
    if (run.off != Switch::count) off_.turn_off(static_cast<uint8_t>(run.off));
    for (ServerId id = 1; id <= servers_; ++id) start(id, {});
    std::istringstream steps(run.script);
    std::vector<std::string> words;
    for (std::string word; steps >> word;) words.push_back(word);
    for (const std::string& word : words)
      if (word[0] == '1') begin(word.substr(0, 2), false);
    for (const std::string& word : words) play(word);
  }

  /// All that any learner, or any server, calls chosen.
  std::set<std::string> chosen() const {
    std::set<std::string> values;
    for (const auto& [id, server] : at_)
      if (server.values().decided) values.insert(std::string(server.values().decision.label()));
    for (const auto& [value, learner] : learners_)
      if (learner.values().decided) values.insert(value);
    return values;
  }

 private:
  Config config(ServerId id) const {
    Config config;
    config.id = id;
    config.members = (1u << servers_) - 1;
    config.promises = config.accepts = servers_ == 4 ? 2 : servers_ / 2 + 1;  // four: quorums that miss each other
    config.switches = off_;
    return config;
  }
  void start(ServerId id, const Values& values) {
    Paxos::State storage(false);
    storage.edit() = values;
    at_.insert_or_assign(id, Paxos(config(id), std::move(storage)));
    collect(id);
  }
  /// Its disk does its work, and all that it says is kept.
  void collect(ServerId id) {
    Paxos& server = at_.at(id);
    for (int again = 0; again < 2; ++again) {
      server.take_outgoing(said_);
      if (still_.count(id) != 0) continue;
      server.completed(server.storage().written());
      disks_[id] = server.values();
    }
  }
  void begin(const std::string& name, bool above) {
    const auto id = static_cast<ServerId>(std::toupper(name[1]) - 'A' + 1);
    if (ballots_.count(name) != 0) return;
    Paxos& server = at_.at(id);
    if (server.phase() == Phase::idle) {
      const uint32_t number = ++proposals_;  // the first value is "q", the next one "r"
      if (std::islower(name[1]))
        server.read();
      else
        server.propose(Command::make(0, number, std::string(1, static_cast<char>('p' + number))));
    }
    if (above && server.ballot() <= newest_) {
      server.handle({id, id, Refused{server.ballot(), newest_}});
      if (server.phase() == Phase::refused) server.fire_timer();
    }
    collect(id);
    ballots_[name] = server.ballot();
    newest_ = std::max(newest_, server.ballot());
  }
  void play(const std::string& word) {
    const auto id = static_cast<ServerId>(word[0] - 'A' + 1);
    if (word[1] == '-') return void(still_.insert(id));
    if (word[1] == '*') {
      still_.erase(id);
      return start(id, Values(disks_[id]));
    }
    const std::string name = word.substr(0, 2);
    begin(name, name[0] != '0');
    for (const char to : word.substr(3)) {
      if (word[2] == '?')
        deliver<Prepare, Promise>(name, static_cast<ServerId>(to - 'A' + 1));
      else
        deliver<Accept, Accepted>(name, static_cast<ServerId>(to - 'A' + 1));
    }
  }
  /// What the proposer has said reaches `to`, and the answer comes back at once. Who learns hears of one value only.
  template <class Says, class Answers>
  void deliver(const std::string& name, ServerId to) {
    const auto from = static_cast<ServerId>(std::toupper(name[1]) - 'A' + 1);
    const auto is = [&](const Message& message, auto* kind, ServerId sender, ServerId receiver) {
      const auto* body = std::get_if<std::remove_pointer_t<decltype(kind)>>(&message.body);
      return body != nullptr && message.from == sender && message.to == receiver && body->ballot == ballots_[name];
    };
    for (size_t turn = 0; turn < said_.size(); ++turn) {
      const size_t i = name[0] == '0' ? said_.size() - 1 - turn : turn;  // two attempts may have one ballot
      if (!is(said_[i], static_cast<Says*>(nullptr), from, to)) continue;
      const size_t before = said_.size();
      at_.at(to).handle(Message(said_[i]));
      collect(to);
      for (size_t answer = before; answer < said_.size(); ++answer)
        if (is(said_[answer], static_cast<Answers*>(nullptr), to, from)) hear(Message(said_[answer]));
      return;
    }
  }
  void hear(Message answer) {
    if (const auto* accepted = std::get_if<Accepted>(&answer.body)) {
      const std::string value(accepted->value.label());
      answer.to = kMaxServers;
      Config learner = config(kMaxServers);
      learners_.try_emplace(value, learner, Paxos::State()).first->second.handle(answer);
      return;
    }
    at_.at(answer.to).handle(answer);
    collect(answer.to);
  }

  uint32_t servers_;
  SwitchSet off_;
  std::map<ServerId, Paxos> at_;
  std::map<std::string, Paxos> learners_;
  std::map<ServerId, Values> disks_;
  std::set<ServerId> still_;
  std::map<std::string, Ballot> ballots_;
  Ballot newest_;
  std::vector<Message> said_;
  uint32_t proposals_ = 0;
};

}  // namespace

TEST_CASE("Paxos: each safety rule prevents a run in which two values are chosen") {
  const Run runs[] = {
      {"1A?AB 1B?AB 1A!AB 1B!AB", Switch::S1_server},
      {"1A?AB A* 0A?AB 1A!AB 0A!AB", Switch::S1_restart},
      {"1A?A 1B?AB 1A?B 1A!BC 1B!AB", Switch::S2_lower},
      {"1A?AB B- 1C?AB 1A!C 1C!AC B* 1A!B", Switch::S2_durable},
      {"1A?A 1B?A 1A!BC 1B!AB", Switch::S3_quorum},
      {"1A?AB 1B?A 1A!B 1B?B 1A!C 1B!AB", Switch::S3_own},
      {"1A?AB 1B?AB 1A!C 1C?C 1B!A 1C?A 1B!B 1C!AB", Switch::S3_highest},
      {"1A?AB 1B?AB 1A!C 1C?CC 1B!A 1C?A 1B!B 1C!AB", Switch::S3_two},
      {"1A?AB 1B?AB 1A!AB 1B!AB", Switch::S4_lower},
      {"1A?AB 1B?AB 1C?A 1B!BC 1A!C 1C?C 1C!AB", Switch::S4_raise},
      {"1A?AB 1C?A B- 1A!BC B* 1C?B 1C!AB", Switch::S4_durable},
      {"1A?AB 1B?AB 1A!C 1B!A", Switch::S5_one},
      {"1A?AB 1A!A 2B?BC 2B!B 3C?AC 3C!C 4A?AB 4A!A", Switch::S5_across},
      {"1A?AB 1B?AB 1A!CD 1B!AB", Switch::S5_intersect, 4},
      {"1A?AB 1A!A 2c?AC 3B?BC 3B!BC", Switch::S7_read},
  };
  for (const Run& run : runs) {
    const char* rule = switches()[static_cast<size_t>(run.off)].id;
    CAPTURE(rule);
    CAPTURE(run.script);
    CHECK(Table(run).chosen().size() == 2);
    if (run.off != Switch::S5_intersect) CHECK(Table({run.script, Switch::count, run.servers}).chosen().size() <= 1);
  }
}

TEST_CASE("Paxos: a value that was chosen unseen is what every later ballot proposes") {
  // A's value is on two disks, and nobody has told anybody. C asks one of them.
  const Table table({"1A?AB 1A!AB 2C?BC 2C!BC"});
  CHECK(table.chosen() == std::set<std::string>{"q"});
}

TEST_CASE("Paxos: with unequal ballots only, nothing is ever accepted") {
  CHECK(Table({"1A?ABC 1A!ABC 2B?ABC 2B!ABC 3C?ABC 3C!ABC", Switch::S4_equal}).chosen().empty());
  CHECK(Table({"1A?ABC 1A!ABC"}).chosen().size() == 1);
}

TEST_CASE("Paxos: what was lost is sent again, and only then") {
  for (const bool resends : {true, false}) {
    Config config;
    config.id = 1;
    config.members = 7;
    config.promises = config.accepts = 2;
    if (!resends) config.switches.turn_off(static_cast<uint8_t>(Switch::S6_resend));
    Paxos server(config, Paxos::State());
    server.propose(Command::make(0, 1, "x=1"));
    std::vector<Message> lost, again;
    server.take_outgoing(lost);
    CHECK(lost.size() == 3);
    server.tick(config.resend_ticks);
    server.take_outgoing(again);
    CHECK(again.size() == (resends ? 3 : 0));
  }
}

TEST_CASE("Paxos: a refused proposer waits, and longer after each refusal") {
  Config config;
  config.id = 1;
  config.members = 7;
  config.promises = config.accepts = 2;
  Paxos server(config, Paxos::State());
  server.propose(Command::make(0, 1, "x=1"));
  uint64_t longest = 0;
  for (uint32_t i = 0; i < 8; ++i) {
    const Ballot before = server.ballot();
    server.handle({2, 1, Refused{before, {before.n + 5, 0, 2}}});
    CHECK(server.phase() == Phase::refused);
    longest = std::max<uint64_t>(longest, server.ticks_to_next_timer());
    server.fire_timer();
    CHECK(server.ballot().n > before.n + 5);
  }
  CHECK(longest > config.retry_ticks);
}

namespace {

/// A and B propose, C, D and E accept, F learns.
Paxos one_role(ServerId id) {
  Config config;
  config.id = id;
  config.members = 0b111111;
  config.roles = {.proposers = 0b11, .acceptors = 0b11100, .learners = 0b100000};
  config.promises = config.accepts = 2;
  return Paxos(config, Paxos::State());
}

/// To whom `server` speaks now.
ServerSet heard_by(Paxos& server) {
  std::vector<Message> said;
  server.take_outgoing(said);
  ServerSet to = 0;
  for (const Message& message : said) to |= server_bit(message.to);
  return to;
}

}  // namespace

TEST_CASE("Paxos, roles apart: acceptors are asked, and tell the proposer and the learner") {
  Paxos proposer = one_role(1), acceptor = one_role(3), learner = one_role(6);
  const Command tea = Command::make(0, 1, "tea");
  proposer.propose(tea);
  const Ballot ballot = proposer.ballot();
  CHECK(heard_by(proposer) == 0b11100);
  acceptor.handle({1, 3, Prepare{ballot}});
  CHECK(heard_by(acceptor) == 0b1);
  for (const ServerId from : {3, 4}) proposer.handle({from, 1, Promise{ballot, {}, {}}});
  CHECK(heard_by(proposer) == 0b11100);
  acceptor.handle({1, 3, Accept{ballot, tea}});
  CHECK(heard_by(acceptor) == 0b100001);
  for (Paxos* told : {&proposer, &learner}) {
    for (const ServerId from : {3, 4}) {
      CHECK(!told->values().decided);
      told->handle({from, told->config().id, Accepted{ballot, tea}});
    }
    CHECK(told->values().decided);
  }
  CHECK(!acceptor.values().decided);
}

TEST_CASE("Paxos, roles apart: a learner asks until it knows, and nobody else does") {
  for (const ServerId id : {1, 3, 6}) {
    Paxos server = one_role(id);
    server.tick(2 * server.config().resend_ticks);
    CHECK(heard_by(server) == (id == 6 ? 0b11111 : 0));
  }
}

}  // namespace test_paxos
