// Single-decree Paxos: servers choose one value, for good. Each is proposer, acceptor, learner, or several of them. Pure: the host
// passes proposals, messages, time and durable writes in, and takes messages and results out.
#pragma once

#include <array>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "paxos/messages.h"
#include "paxos/rules.h"
#include "replica/replica.h"
#include "storage/outbox.h"
#include "storage/storage.h"

namespace paxoscope::paxos {

struct Config {
  ServerId id = 0;
  ServerSet members = 0;
  Roles roles;
  uint32_t promises = 0;       ///< how many a proposer needs; with `accepts` more than there are acceptors (S5)
  uint32_t accepts = 0;        ///< how many make a value chosen
  uint32_t resend_ticks = 250;
  uint32_t retry_ticks = 50;   ///< a refused proposer waits up to this long, then up to twice as long…
  uint64_t seed = 0;
  SwitchSet switches = {};
  bool explain = false;
  LineTracer lines = {};
  SwitchSet optimizations = {};

  ServerSet acceptors() const { return members & roles.acceptors; }
  bool on(Switch which) const { return switches.on(static_cast<uint8_t>(which)); }
  bool uses(Optimization which) const { return optimizations.on(static_cast<uint8_t>(which)); }
};

/// What a proposer is about.
enum class Phase : uint8_t { idle, refused, preparing, accepting };

class Paxos {
 public:
  using State = MemoryValues<Values>;
  static constexpr bool kTalksToItself = true;  ///< by messages: one role to the other
  struct Request {
    uint64_t number = 0;
    bool reads = false;
    Command value;
  };

  Paxos(const Config& config, State storage);

  /// Of a proposer: the request's number, ≥ 1; take_settled() tells its end.
  uint64_t propose(const Command& value) { return request({0, false, value}); }
  uint64_t read() { return request({0, true, {}}); }
  /// Abandons the running ballot, and makes the next request start one with this number. Fails, and changes nothing,
  /// unless the number is above all that this proposer has used.
  Result<void> choose_round(uint32_t round);
  void take_settled(std::vector<News<Command>>& out) {
    for (News<Command>& one : std::exchange(settled_, {})) out.push_back(std::move(one));
  }

  void handle(const Message& message);
  void tick(uint32_t ticks);
  /// ≥ 1; UINT32_MAX: no timer runs.
  uint32_t ticks_to_next_timer() const;
  /// The proposer's timer ends now: it sends again, or tries a higher ballot.
  void fire_timer();
  void completed(uint64_t write) {
    PAXO_LINE(lines(), "disk.on", "write {}", write);
    storage_.set_durable(write);
  }
  /// Reports executed pseudo-code lines to `tracer` from here on.
  void trace_lines(LineTracer tracer) { config_.lines = tracer; }
  /// Commits what was written, and adds what may leave now.
  void take_outgoing(std::vector<Message>& out);

  const Config& config() const { return config_; }
  const State& storage() const { return storage_; }
  void defer_writes() { storage_.defer_writes(); }
  const Values& values() const { return storage_.values(); }
  uint64_t written() const { return storage_.written(); }
  Phase phase() const { return phase_; }
  const Ballot& ballot() const { return ballot_; }       ///< of the newest attempt
  ServerSet answered() const { return answered_; }       ///< who promised, or accepted, in this phase
  const std::vector<Request>& requests() const { return requests_; }
  const char* broken_fact() const { return broken_fact_; }
  std::vector<Note> take_notes() { return notes_.take(); }
  void add_to(Hasher& hasher) const;

 private:
  static constexpr size_t kMostBallots = 16;    ///< that a learner counts at once
  static constexpr size_t kMostRequests = 1024;
  /// Without refusal_replies, an acceptor refuses only every third outdated request in a row from one proposer.
  static constexpr uint8_t kRequestsPerRefusal = 3;

  struct Tally {  ///< who accepted what in a ballot
    Ballot ballot;
    Command value;
    ServerSet by = 0;
  };

  uint64_t request(Request request);

  // --- proposer
  void begin_ballot();
  uint64_t next_backoff_limit();
  void handle_promise(ServerId from, const Promise& promise);
  void hear_of(const Promise& promise);
  void bind_value();
  void handle_refused(const Refused& refused);
  void send_phase();
  uint64_t draw_ballot_timeout();
  void abandon_ballot();

  // --- acceptor
  void handle_prepare(ServerId from, const Prepare& prepare);
  void handle_accept(ServerId from, const Accept& accept);
  void store_proposal(const Accept& accept);
  void reject(ServerId proposer, const Ballot& ballot);

  // --- learner
  void handle_accepted(ServerId from, const Accepted& accepted);
  void handle_query(ServerId from);
  void decide(const Command& value);
  bool wonders() const;

  // --- in place of rules that are switched off
  ServerSet acceptors_in_any_ballot(const Command& value) const;

  void send(ServerId to, Body body) { outbox_.at_once.push_back({config_.id, to, std::move(body)}); }
  /// What it says rests on what is written by now; switched off, it does not wait for the disk.
  void send_durable(ServerId to, Body body, Switch waits);
  /// Returns whether a message sent with send_durable() would have to wait for the disk.
  bool has_unwritten_changes() const { return storage_.written() > storage_.durable() || (dirty_ && !storage_.synchronous()); }
  const LineTracer& lines() const { return config_.lines; }
  /// Returns the accepted value for a hook.
  LineValue accepted_value() const { return values().accepted ? LineValue(values().value) : LineValue("none"); }
  Values& edit() {
    dirty_ = true;
    return storage_.edit();
  }
  bool on(Switch which) const { return config_.on(which); }
  bool uses(Optimization which) const { return config_.uses(which); }
  void fact(bool holds, const char* what) {
    if (!holds && broken_fact_ == nullptr) broken_fact_ = what;
  }
  void note(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) {
    if (config_.explain) notes_.add(static_cast<uint8_t>(rule), config_.id, sentence, values);
  }

  Config config_;
  State storage_;
  Rng rng_;
  uint64_t now_ = 0;          ///< ticks since the start
  uint64_t next_request_ = 1;
  std::vector<Request> requests_;
  std::vector<News<Command>> settled_;

  Phase phase_ = Phase::idle;
  Ballot ballot_;
  uint32_t seen_ = 0;         ///< the highest ballot number that it has heard of
  ServerSet answered_ = 0;
  Ballot highest_;            ///< accepted ballot told so far
  bool bound_ = false;        ///< value_ is not its own
  Command value_;
  uint32_t refusals_ = 0;     ///< in a row
  uint64_t ballot_began_at_ = 0;
  uint64_t last_ballot_ticks_ = 0;  ///< How long its last refused ballot ran.
  uint64_t due_at_ = 0;       ///< when the phase is sent again, or the next ballot begins
  uint64_t ask_at_ = 0;       ///< when a learner asks
  uint32_t chosen_round_ = 0;  ///< Set by choose_round() for the next ballot; 0: none.

  // Without ballot_retransmission, a timeout ends the ballot, so it has to adapt to the network.
  uint32_t timeout_doublings_ = 0;
  bool promise_was_late_ = false;  ///< A Promise for an abandoned ballot has arrived during this one.
  uint64_t phase_one_ticks_ = 0;   ///< How long its last complete phase 1 took.

  std::array<uint8_t, kMaxServers> ignored_{};  ///< By proposer ID - 1: its outdated requests in a row.

  std::vector<Tally> tallies_;  ///< ascending by ballot
  bool dirty_ = true;
  Outbox<Message, 1024> outbox_;
  const char* broken_fact_ = nullptr;
  Notes notes_;
};

}  // namespace paxoscope::paxos
