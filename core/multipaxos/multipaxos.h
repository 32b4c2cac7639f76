// Multi-Paxos: a log of slots, each a choice of its own, and a leader whose one promise serves them all. Pure: the host passes
// proposals, messages, time and durable writes in, and takes messages and results out. T: an entry.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "base/result.h"
#include "multipaxos/messages.h"
#include "multipaxos/rules.h"
#include "replica/late_reply_backoff.h"
#include "replica/replica.h"
#include "storage/outbox.h"

namespace paxoscope::multipaxos {

struct Config {
  ServerId id = 0;
  ServerSet members = 0;
  uint32_t promises = 0;         ///< how many a candidate needs; with `accepts` more than there are members (S5)
  uint32_t accepts = 0;          ///< how many make an entry chosen
  uint32_t election_ticks = 100; ///< of silence, until the next in line campaigns (M5)
  uint32_t resend_ticks = 250;
  bool candidates_beat = true;   ///< who campaigns is a sign of life, too, whether or not it can win
  bool reads_in_log = false;     ///< a read is an entry
  bool offers_again = true;      ///< what may be lost is proposed again, and may be decided twice; false: its end is unknown
  SwitchSet switches = {};
  bool explain = false;

  bool on(Switch which) const { return switches.on(static_cast<uint8_t>(which)); }
};

enum class Role : uint8_t { follower, candidate, leader };

/// An entry's name is its slot: one that was forwarded twice may stand in two.
inline AttemptName attempt_in(LogIndex slot) { return {1, 0, slot}; }

template <class T>
class MultiPaxos {
 public:
  static constexpr bool kTalksToItself = true;  ///< by messages: a leader is an acceptor, too
  static constexpr size_t kWindow = 1024;       ///< slots that may be open at once
  static constexpr size_t kMostRequests = 1024; ///< of its own; likewise what waits for room in the window
  static constexpr LogIndex kMostLearnt = 256;  ///< entries in one answer to who lags
  /// Where entries have a size, that answer is limited by its size instead: it ends with the entry that reaches kMaxLearntBytes.
  static constexpr bool kSizedEntries = requires(const T& entry) { entry.bytes().size(); };
  static constexpr size_t kMaxLearntBytes = size_t{2} << 20;

  /// A proposal or read of this server's.
  struct Request {
    uint64_t number = 0;
    bool reads = false;
    T value = {};
    uint64_t sent_at = 0;
    ServerId offered_to = 0;
    std::optional<LogIndex> readable = {};  ///< a read: answered once all up to here is decided
  };

  MultiPaxos(const Config& config, Storage<T> storage);

  /// The request's number, ≥ 1; take_settled() tells its end.
  Result<uint64_t> propose(const T& value) { return request(false, value); }
  Result<uint64_t> read() { return request(true, {}); }
  void take_settled(std::vector<News<T>>& out) {
    for (News<T>& one : std::exchange(settled_, {})) out.push_back(std::move(one));
  }
  /// A snapshot takes the place of the decided slots up to `index`; 0: of all.
  Result<void> compact(LogIndex index);

  void handle(const Message<T>& message);
  void tick(uint32_t ticks);
  uint32_t ticks_to_next_timer() const;
  /// "election", "heartbeat" or "resend": which one ends next.
  const char* next_timer() const;
  void campaign();
  void beat();
  /// The link to `peer` was broken: what was on it is lost.
  void reconnected(ServerId peer) {
    give_up([&](const Request& request) { return request.offered_to == peer; });
  }
  void repair();
  void completed(uint64_t write) { storage_.state.set_durable(write); }
  /// Commits what was written, and adds what may leave now.
  void take_outgoing(std::vector<Message<T>>& out);

  const Config& config() const { return config_; }
  const Storage<T>& storage() const { return storage_; }
  void defer_writes() { storage_.state.defer_writes(); }
  const Values& values() const { return storage_.state.values(); }
  uint64_t written() const { return storage_.state.written(); }
  LogIndex decided() const { return storage_.decided.length(); }
  Role role() const { return role_; }
  const Ballot& ballot() const { return ballot_; }          ///< of its newest attempt to lead
  const Ballot& follows() const { return heard_; }          ///< the highest that it has heard of as alive
  ServerSet promised_by() const { return promised_by_; }
  const std::vector<Request>& requests() const { return requests_; }
  /// Of a leader's entry in `slot`: who has accepted it.
  ServerSet accepted_by(LogIndex slot) const {
    return slot <= decided() || slot > decided() + answers_.size() ? 0 : answers_[slot - decided() - 1].by;
  }
  uint32_t ticks_to_election() const { return left(election_at_); }
  /// A follower's election timeout: Config::election_ticks, or a multiple of it while messages arrive too late.
  uint32_t timeout_ticks() const { return config_.election_ticks * backoff_.heartbeat_factor(); }
  uint32_t ticks_to_heartbeat() const { return left(beat_at_); }
  uint32_t heartbeat_ticks() const { return std::max<uint32_t>(config_.election_ticks / 5, 1); }
  std::vector<Note> take_notes() { return notes_.take(); }
  /// Reports executed pseudo-code lines to `lines`.
  void trace_lines(LineTracer lines) { lines_ = lines; }
  void add_to(Hasher& hasher) const;

 private:
  static constexpr uint64_t kNever = UINT64_MAX;
  static constexpr uint32_t kPatience = 20;  ///< resends; then a proposal that was offered once will have no answer

  struct Answers {  ///< to a leader's Accept
    ServerSet by = 0;
    uint64_t sent_at = 0;
  };
  struct Reader {  ///< that asked the leader
    ServerId from = 0;
    Origin name;
    LogIndex index = 0;   ///< it must not see less
    uint64_t round = 0;   ///< of heartbeats, which began after it had asked
  };

  // --- multipaxos_elect.h: who leads
  void hear(const Ballot& ballot);
  void follow(const Ballot& ballot);
  void wait_for_silence();
  void suspect_leader();
  void abandon_if_overtaken();
  uint32_t rank() const;
  void prepare();
  void handle_promise(ServerId from, const Promise<T>& promise);
  void lead();
  void handle_refused(const Refused& refused);

  // --- multipaxos_accept.h: the memory of the servers
  void handle_prepare(ServerId from, const Prepare& prepare);
  void handle_accept(ServerId from, const Accept<T>& accept);
  Report<T> report(LogIndex from, LogIndex to) const;

  // --- multipaxos_propose.h: a leader's slots, and what others want of it
  Result<uint64_t> request(bool reads, const T& value);
  Origin name_of(const Request& request) const { return {config_.id, values().incarnation, request.number}; }
  void offer(Request& request);
  template <class Lost>
  void give_up(const Lost& lost);
  void offer_all();
  void handle_forward(const Forward<T>& forward);
  void propose_in(LogIndex slot, const Origin& origin, const T& value);
  void send_accept(LogIndex slot);
  void handle_accepted(ServerId from, const Accepted& accepted);
  void handle_read(ServerId from, const Read& read);
  void handle_heartbeat_answer(ServerId from, const HeartbeatAnswer& answer);
  void answer_readers();

  // --- multipaxos_learn.h: what is decided
  void believe(ServerId from, const Ballot& ballot, LogIndex decided);
  void adopt(const Report<T>& report);
  void request_decided(ServerId from);
  LogIndex last_slot_to_serve(LogIndex first) const;
  void decide(const Slot<T>& entry);
  void settle_reads();

  bool leads() const { return role_ == Role::leader; }
  const char* role_name() const {
    return leads() ? "leader" : role_ == Role::candidate ? "candidate" : "follower";
  }
  ServerId leader() const { return role_ == Role::follower ? heard_.server : config_.id; }
  void send(ServerId to, Body<T> body, uint64_t write = 0) {
    outbox_.send_after(write, {config_.id, to, std::move(body)});
  }
  void send_to(ServerSet servers, const Body<T>& body, uint64_t write = 0) {
    for (ServerId to : servers_in(servers)) send(to, body, write);
  }
  ServerSet others() const { return config_.members & ~server_bit(config_.id); }
  /// That will hold all that is written by now.
  uint64_t this_write() const { return written() + (dirty_ ? 1 : 0); }
  Values& edit() {
    dirty_ = true;
    return storage_.state.edit();
  }
  /// What is sent now may get lost.
  void expect_answers() { repair_at_ = std::min(repair_at_, now_ + config_.resend_ticks); }
  uint32_t left(uint64_t at) const {
    return at == kNever ? UINT32_MAX : at <= now_ ? 1 : static_cast<uint32_t>(at - now_);
  }
  bool on(Switch which) const { return config_.on(which); }
  void note(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) {
    if (config_.explain) notes_.add(static_cast<uint8_t>(rule), config_.id, sentence, values);
  }

  Config config_;
  Storage<T> storage_;
  bool dirty_ = true;
  uint64_t now_ = 0;          ///< ticks since the start
  uint64_t next_request_ = 1;
  std::vector<Request> requests_;
  std::vector<News<T>> settled_;

  Role role_ = Role::follower;
  Ballot ballot_;
  uint64_t ballot_write_ = 0; ///< with which its number becomes durable
  Ballot heard_;
  uint64_t election_at_ = 0;  ///< a follower campaigns, a candidate asks again
  uint64_t beat_at_ = kNever;
  uint64_t repair_at_ = kNever;
  uint64_t learn_at_ = 0;     ///< not before then it asks again for what it lacks
  LateReplyBackoff backoff_{config_.election_ticks};
  Ballot suspected_;          ///< The ballot that it followed when its election timeout last expired.
  uint64_t suspected_at_ = 0;
  LogIndex decided_before_ballot_ = 0;  ///< A ballot counts as working once it has decided more than this.
  Ballot heard_late_;         ///< The highest ballot whose owner was heard after it had been suspected.
  Ballot led_;                ///< The highest ballot with which it has led.
  uint64_t overtaken_at_ = kNever;  ///< Since when the ballot that it follows or leads has been below its promise. Not hashed.

  ServerSet promised_by_ = 0;
  LogIndex found_from_ = 1;
  std::vector<Slot<T>> found_;          ///< by a candidate, from that slot on: the highest accepted ballot's entries
  std::vector<Answers> answers_;        ///< of a leader: to each slot behind the decided ones
  LogIndex taken_over_ = 0;             ///< up to here its slots may be of older ballots
  std::vector<Forward<T>> queue_;       ///< until it leads, or until there is room in the window
  std::vector<Reader> readers_;
  uint64_t round_ = 0;
  std::array<uint64_t, kMaxServers> heard_in_{};  ///< by place among the members: the newest round that each has answered

  Outbox<Message<T>, 4096> outbox_;  ///< each one waits for a write, be it an old one
  Notes notes_;
  [[no_unique_address]] LineTracerFor<T> lines_;
};

template <class T>
MultiPaxos<T>::MultiPaxos(const Config& config, Storage<T> storage) : config_(config), storage_(std::move(storage)) {
  edit().members = config.members;
  ++edit().incarnation;
  wait_for_silence();
}

template <class T>
void MultiPaxos<T>::handle(const Message<T>& message) {
  const ServerId from = message.from;
  if (message.to != config_.id || !contains(config_.members, from)) return;
  const Body<T>& body = message.body;
  if (const auto* beat = std::get_if<Heartbeat>(&body)) {
    PAXO_LINE(lines_, "beat.on", "{}, {}, {}", beat->ballot, beat->decided, beat->round);
    PAXO_LINE(lines_, "beat.learn", "");
    if (beat->ballot <= suspected_ && beat->ballot > heard_late_) {
      heard_late_ = beat->ballot;
      backoff_.record_late_reply(timeout_ticks() + now_ - suspected_at_);
    }
    hear(beat->ballot);
    abandon_if_overtaken();
    if (PAXO_IF(lines_, "beat.confirm", beat->round != 0 && beat->ballot >= values().promised, ""))
      send(from, HeartbeatAnswer{beat->ballot, beat->round});
    believe(from, beat->ballot, beat->decided);
  }
  if (const auto* decide = std::get_if<Decide>(&body)) {
    PAXO_LINE(lines_, "decide.on", "{}, {}", decide->ballot, decide->decided);
    PAXO_LINE(lines_, "decide.learn", "");
    hear(decide->ballot);
    believe(from, decide->ballot, decide->decided);
  }
  if (const auto* answer = std::get_if<HeartbeatAnswer>(&body)) handle_heartbeat_answer(from, *answer);
  if (const auto* prepare = std::get_if<Prepare>(&body)) handle_prepare(from, *prepare);
  if (const auto* promise = std::get_if<Promise<T>>(&body)) handle_promise(from, *promise);
  if (const auto* accept = std::get_if<Accept<T>>(&body)) handle_accept(from, *accept);
  if (const auto* accepted = std::get_if<Accepted>(&body)) handle_accepted(from, *accepted);
  if (const auto* refused = std::get_if<Refused>(&body)) handle_refused(*refused);
  if (const auto* learn = std::get_if<Learn>(&body)) {
    PAXO_LINE(lines_, "fetch.on", "{}", learn->from);
    if (PAXO_IF(lines_, "fetch.known", learn->from <= decided(), "{} ≤ {}", learn->from, decided()))
      send(from, Learnt<T>{report(learn->from, last_slot_to_serve(learn->from))});
  }
  if (const auto* learnt = std::get_if<Learnt<T>>(&body)) {
    PAXO_LINE(lines_, "fetched.on", "");
    const LogIndex before = decided();
    adopt(learnt->report);
    // Waiting for the next heartbeat would limit a long catch-up to one answer per heartbeat.
    if (kSizedEntries && decided() != before && decided() < learnt->report.decided) request_decided(from);
  }
  if (const auto* forward = std::get_if<Forward<T>>(&body)) handle_forward(*forward);
  if (const auto* read = std::get_if<Read>(&body)) handle_read(from, *read);
  if (const auto* answer = std::get_if<ReadAnswer>(&body)) {
    PAXO_LINE(lines_, "readable.on", "{}\n{} ≤ {}", answer->index, answer->index, decided());
    for (Request& request : requests_)
      if (answer->name == name_of(request)) request.readable = answer->index;
    settle_reads();
  }
}

// --- time

template <class T>
void MultiPaxos<T>::tick(uint32_t ticks) {
  now_ += ticks;
  if (now_ >= election_at_)
    role_ == Role::candidate ? prepare() : suspect_leader();
  else if (role_ != Role::candidate && decided() > decided_before_ballot_)
    backoff_.record_stability(ticks);
  if (now_ >= beat_at_) abandon_if_overtaken();
  if (now_ >= beat_at_) beat();
  if (now_ >= repair_at_) repair();
}

template <class T>
uint32_t MultiPaxos<T>::ticks_to_next_timer() const {
  return left(std::min({election_at_, beat_at_, repair_at_}));
}

template <class T>
const char* MultiPaxos<T>::next_timer() const {
  if (election_at_ <= std::min(beat_at_, repair_at_)) return "election";
  return beat_at_ <= repair_at_ ? "heartbeat" : "resend";
}

/// Whatever had no answer for so long may be lost.
template <class T>
void MultiPaxos<T>::repair() {
  PAXO_LINE(lines_, "resend.on", "");
  repair_at_ = kNever;
  const auto late = [&](uint64_t sent_at) { return sent_at + config_.resend_ticks <= now_; };
  give_up([&](const Request& request) { return request.offered_to != config_.id && late(request.sent_at + kPatience * config_.resend_ticks); });
  for (size_t i = 0; i < answers_.size(); ++i)
    if (late(answers_[i].sent_at)) send_accept(decided() + 1 + i);
  for (Request& request : requests_) {
    if (!late(request.sent_at)) continue;
    PAXO_LINE(lines_, "resend.request", "{}", request.number);
    offer(request);
  }
  if (!answers_.empty() || !requests_.empty()) expect_answers();
}

// --- leaving

template <class T>
void MultiPaxos<T>::take_outgoing(std::vector<Message<T>>& out) {
  if (std::exchange(dirty_, false)) storage_.state.commit();
  outbox_.release(out, [&](const Message<T>&) { return storage_.state.durable(); });
}

template <class T>
void MultiPaxos<T>::add_to(Hasher& hasher) const {
  HashWriter all(hasher);
  all(role_, ballot_, heard_, promised_by_, found_from_, found_, taken_over_, queue_, next_request_, round_, dirty_);
  for (const uint64_t at : {election_at_, beat_at_, repair_at_, std::max(learn_at_, now_)}) hasher.add(at - now_);
  backoff_.add_to(hasher);
  for (const Request& request : requests_) {
    all(request.number, request.reads, request.value);
    hasher.add(now_ - request.sent_at, request.offered_to, request.readable.value_or(UINT64_MAX));
  }
  for (const Answers& one : answers_)
    hasher.add(one.by, now_ - one.sent_at);
  for (const Reader& reader : readers_) all(reader.from, reader.name, reader.index, reader.round);
  for (const uint64_t round : heard_in_) hasher.add(round);
  for (const auto& [write, message] : outbox_.waiting) {
    hasher.add(write - std::min(write, storage_.state.durable()));
    all(message);
  }
}

}  // namespace paxoscope::multipaxos

#include "multipaxos/multipaxos_accept.h"
#include "multipaxos/multipaxos_elect.h"
#include "multipaxos/multipaxos_learn.h"
#include "multipaxos/multipaxos_propose.h"
