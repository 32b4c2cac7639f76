// Viewstamped Replication: views follow each other, each with its own primary, whom nobody elects. Pure: the host passes
// proposals, messages, time and durable writes in, and takes messages and results out.
#pragma once

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/result.h"
#include "vr/messages.h"
#include "vr/rules.h"
#include "replica/late_reply_backoff.h"
#include "replica/replica.h"
#include "storage/disk_watchdog.h"
#include "storage/outbox.h"

namespace paxoscope::vr {

struct Config {
  ServerId id = 0;
  ServerSet members = 0;
  bool disks = true;             ///< false: a crash loses all but the number of starts (V7)
  bool leads_first = false;      ///< of servers that never ran before: they begin with a change to its first view
  uint32_t silence_ticks = 100;  ///< without a word from the primary, until the view is changed; likewise a change that takes so long
  uint32_t resend_ticks = 250;
  SwitchSet switches = {};
  bool explain = false;
  LineTracer lines = {};  ///< Receives executed pseudo-code lines until trace_lines() replaces it.
  SwitchSet optimizations = {};

  bool on(Switch which) const { return switches.on(static_cast<uint8_t>(which)); }
  bool uses(Optimization which) const { return optimizations.on(static_cast<uint8_t>(which)); }
};

enum class Status : uint8_t { normal, changing, recovering };

/// Assertions state the local forms of the paper's rules and invariants (Liskov and Cowling, 2012). They hold whatever other
/// servers say, unless a rule is disabled.
class Vr {
 public:
  static constexpr bool kTalksToItself = true;   ///< by messages
  static constexpr size_t kMostRequests = 1024;  ///< of its own; likewise what waits at a primary for a request before it

  /// A proposal of this server's.
  struct Waiting {
    uint64_t number = 0;
    Command value = {};
    uint64_t sent_at = 0;
  };

  Vr(const Config& config, Storage storage);

  /// The proposal's number, ≥ 1; take_settled() tells its end.
  Result<uint64_t> propose(const Command& value);
  void take_settled(std::vector<News<Command>>& out) {
    for (News<Command>& one : std::exchange(settled_, {})) out.push_back(std::move(one));
  }
  /// A snapshot takes the place of the committed operations up to `index`; 0: of all.
  Result<void> compact(LogIndex index);

  void handle(const Message& message);
  void tick(uint32_t ticks);
  uint32_t ticks_to_next_timer() const { return left(std::min({silent_at_, beat_at_, repair_at_})); }
  /// "election", "heartbeat" or "resend": which one ends next.
  const char* next_timer() const;
  /// The view changes, whoever leads it now.
  void change_view() {
    if (status_ == Status::recovering) return;
    PAXO_LINE(lines_, "timeout.on", "\n{}", values().view + 1);
    change_to(values().view + 1);
  }
  void beat();
  void repair();
  void completed(uint64_t write) { storage_.state.set_durable(write); }
  /// Commits what was written, and adds what may leave now.
  void take_outgoing(std::vector<Message>& out);

  const Config& config() const { return config_; }
  const Storage& storage() const { return storage_; }
  void defer_writes() { storage_.state.defer_writes(); }
  const Log& log() const { return storage_.log; }
  const Values& values() const { return storage_.state.values(); }
  uint64_t written() const { return storage_.state.written(); }
  Status status() const { return status_; }
  bool leads() const { return status_ == Status::normal && primary_of(values().view) == config_.id; }
  /// 0: of none.
  ServerId primary_of(View view) const { return primary(config_.members, view); }
  static ServerId primary(ServerSet members, View view);
  const std::vector<Waiting>& waiting() const { return waiting_; }
  ServerSet asked_by() const { return asked_by_; }         ///< who wants the view that it is changing to
  ServerSet told_by() const;                               ///< whose logs a new primary has
  LogIndex acknowledged(ServerId id) const { return acknowledged_[id - 1]; }
  uint32_t ticks_to_silence() const { return left(silent_at_); }
  /// The view-change timeout: Config::silence_ticks, or a multiple of it while messages arrive too late.
  uint32_t timeout_ticks() const { return config_.silence_ticks * backoff_.heartbeat_factor(); }
  uint32_t ticks_to_heartbeat() const { return left(beat_at_); }
  uint32_t heartbeat_ticks() const { return std::max<uint32_t>(config_.silence_ticks / (leads() ? 5 : 2), 1); }
  std::vector<Note> take_notes() { return notes_.take(); }
  /// Reports executed pseudo-code lines to `lines`, in place of Config::lines.
  void trace_lines(LineTracer lines) { lines_ = lines; }
  void add_to(Hasher& hasher) const;

 private:
  static constexpr uint64_t kNever = UINT64_MAX;

  template <class Answer>
  struct From {
    ServerId server = 0;
    Answer answer;
  };

  // --- vr_normal.cpp: V1, V2, V9
  void offer(Waiting& request);
  void offer_all();
  void handle_request(const Request& request);
  bool take_request(const Request& request);
  void handle_prepare(ServerId from, const Prepare& prepare);
  void handle_prepare_ok(ServerId from, const PrepareOk& ok);
  void hear(ServerId from, View view, LogIndex commit);
  void learn_commit(LogIndex commit);
  void send_commit(uint64_t write);

  // --- vr_change.cpp: V3 to V5
  void change_to(View view);
  void notice_late_message(ServerId from, const Body& body);
  void adapt_timeout();
  void handle_start_view_change(ServerId from, const StartViewChange& change);
  void tell_primary();
  bool disk_has_stalled();
  void handle_do_view_change(ServerId from, const DoViewChange& told);
  void start_view();
  void handle_start_view(const StartView& start);
  void enter(View view, Log log, LogIndex commit);

  // --- vr_transfer.cpp: V6 to V8
  void return_from_disk();
  void hear_of_starts(const std::vector<uint32_t>& starts);
  void handle_recovery(ServerId from, const Recovery& recovery);
  void handle_recovery_answer(ServerId from, const RecoveryAnswer& answer);
  void ask_for_state(ServerId from, View view);
  void handle_get_state(ServerId from, const GetState& asked);
  void handle_new_state(const NewState& state);

  // --- switched_off.cpp
  void forget_what_was_not_kept();
  void enter_without_log(View view);

  const char* status_name() const {
    return status_ == Status::normal ? "normal" : status_ == Status::changing ? "view-change" : "recovering";
  }
  uint32_t majority() const { return count_of(config_.members) / 2 + 1; }
  void wait_for_word() {
    backoff_.record_heartbeat(now_);
    silent_at_ = leads() || status_ == Status::recovering ? kNever : now_ + timeout_ticks();
  }
  void send(ServerId to, Body body, uint64_t write = 0);
  void send_to(ServerSet servers, const Body& body, uint64_t write = 0) {
    for (ServerId to : servers_in(servers)) send(to, body, write);
  }
  ServerSet others() const { return config_.members & ~server_bit(config_.id); }
  /// That will hold all that is written by now.
  uint64_t this_write() const { return written() + (dirty_ ? 1 : 0); }
  Values& edit() {
    dirty_ = true;
    return storage_.state.edit();
  }
  Log& edit_log() {
    dirty_ = true;
    return storage_.log;
  }
  /// What is sent now may get lost.
  void expect_answers() { repair_at_ = std::min(repair_at_, now_ + config_.resend_ticks); }
  uint32_t left(uint64_t at) const {
    return at == kNever ? UINT32_MAX : at <= now_ ? 1 : static_cast<uint32_t>(at - now_);
  }
  bool on(Switch which) const { return config_.on(which); }
  bool uses(Optimization which) const { return config_.uses(which); }
  bool has_all_rules() const { return config_.switches == SwitchSet(); }
  void note(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) {
    if (config_.explain) notes_.add(static_cast<uint8_t>(rule), config_.id, sentence, values);
  }

  Config config_;
  LineTracer lines_ = config_.lines;
  Storage storage_;
  bool dirty_ = true;
  uint64_t now_ = 0;  ///< ticks since the start
  uint64_t next_number_ = 1;
  std::vector<Waiting> waiting_;
  std::vector<News<Command>> settled_;

  Status status_ = Status::normal;
  uint64_t view_write_ = 1;    ///< with which its view becomes durable, or its start
  uint64_t silent_at_ = kNever;
  uint64_t beat_at_ = kNever;
  uint64_t repair_at_ = kNever;
  uint64_t ask_at_ = 0;        ///< not before then it asks again for what it lacks
  LogIndex asked_after_ = 0;   ///< Where its newest GetState begins. Not hashed.
  uint64_t prepared_at_ = 0;   ///< when the newest operation was sent
  LogIndex announced_ = 0;     ///< The commit-number that this primary last sent to all backups.

  std::array<LogIndex, kMaxServers> acknowledged_{};  ///< to a primary, by server id - 1
  DiskWatchdog watchdog_{config_.silence_ticks};
  LateReplyBackoff backoff_{config_.silence_ticks};
  uint64_t view_began_at_ = 0;  ///< When the change to the current view began here.
  View suspected_view_ = 0;     ///< Its primary fell silent, and has not been heard since.
  std::array<View, kMaxServers> newest_vote_{};  ///< By server id - 1: the view of its newest StartViewChange.
  std::array<View, kMaxServers> newest_log_{};   ///< By server id - 1: the view of its newest DoViewChange.
  std::vector<Request> early_;                     ///< the one before is still to come
  ServerSet asked_by_ = 0;
  bool told_primary_ = false;
  std::vector<From<DoViewChange>> told_;
  std::vector<From<RecoveryAnswer>> answers_;
  std::vector<uint32_t> starts_;  ///< without disks: by server id - 1, the newest start that it knows of

  Outbox<Message, 4096> outbox_;  ///< each one waits for a write, be it an old one
  Notes notes_;
};

}  // namespace paxoscope::vr
