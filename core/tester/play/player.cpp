#include "play/player.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "checks/endings.h"
#include "play/schedule_runner.h"
#include "play/workload.h"
#include "view/observation.h"

namespace paxoscope::testing {
namespace {

constexpr TimeUs kMinStallUs = 20'000'000;
constexpr TimeUs kStallTimeouts = 10;
/// In real time, the wait for progress grows by this multiple of the time that the nodes waited for a
/// processor, up to kMaxPatienceFactor times its usual length.
constexpr TimeUs kLagFactor = 10;
constexpr TimeUs kMaxPatienceFactor = 3;

class Player {
 public:
  Player(const TestCase& test_case, const Subject& subject, Cluster& cluster)
      : case_(test_case),
        subject_(subject),
        cluster_(cluster),
        testbed_(test_case, cluster, subject.recognizer, subject.front_end),
        schedule_(test_case, testbed_),
        checks_(test_case.servers, subject.skipped_checks, test_case.snapshot_every != 0,
                test_case.part == Part::store),
        workload_(subject.front_end.has_clerks() ? make_clerk_workload(testbed_)
                  : subject.front_end.clients    ? make_client_workload(test_case, testbed_)
                                                 : make_service_workload(test_case, testbed_)),
        client_rng_(hash_of(test_case.seed, "client")) {
    for (const Fault& fault : case_.faults) testbed_.after(fault.at_us, [this, &fault] { inject(fault); });
    testbed_.after(case_.faults_until_us, [this] { stop_faults(); });
    testbed_.after(case_.init_delay_us + case_.command_interval_us, [this] { send_commands(); });
  }

  Result<Outcome> play() {
    while (!failure_ && !ended_) {
      if (subject_.cancelled && subject_.cancelled()) return fail("the run was cancelled");
      if (const Result<void> advanced = testbed_.advance(); !advanced)
        return tl::unexpected<Error>(advanced.error());
      while (!failure_) {
        const std::optional<EventIndex> event = testbed_.next_event();
        if (!event) break;
        handle(*event);
      }
    }
    // The rest of the failing instant belongs to the trace too, with its messages recognized.
    testbed_.finish();
    if (failure_ && subject_.front_end.has_clerks() && failure_->layer == Layer::none)
      failure_->layer = failure_->kind == FailureKind::violation ? Layer::raft : Layer::unknown;
    Coverage coverage = checks_.coverage();
    for (const std::string& line : testbed_.transcript().busy_loops) coverage.add_busy_loop(line);
    return Outcome{.failure = std::move(failure_),
                   .transcript = testbed_.take_transcript(),
                   .coverage = std::move(coverage),
                   .simulated_us = testbed_.now_us(),
                   .lag_us = std::min(cluster_.lag_us(), testbed_.now_us()),
                   .faults = faults_ + schedule_.faults() + testbed_.clerks().faults() +
                             static_cast<uint32_t>(testbed_.network().injected().size()) +
                             (case_.init_delay_us != 0 ? 1 : 0),
                   .message_faults = testbed_.network().injected(),
                   .strikes = schedule_.strikes_begun(),
                   .schedule_completed = schedule_.reached_last_step(),
                   .inconclusive = inconclusive_,
                   .slowed_service = case_.service_delay_us != 0 || testbed_.has_slowed_service()};
  }

 private:
  void handle(EventIndex index) {
    const Transcript& transcript = testbed_.transcript();
    const EventType type = transcript.events[index].type;
    if (type == EventType::aborted) return report_abort();
    failure_ = checks_.observe(transcript, index);
    // After an abort, the events before it are still checked, but nothing more may happen.
    if (failure_ || transcript.events.back().type == EventType::aborted) return;
    const Message* sent =
        type == EventType::sent ? &transcript.message(transcript.events[index].message) : nullptr;
    if (sent != nullptr && sent->id > kMaxMessages) return report_flood(*sent);
    if (type == EventType::call_sent && transcript.clerk_calls.size() > kMaxMessages)
      return report_call_flood(index);
    if (!schedule_.observe(sent) && sent != nullptr) testbed_.transmit(sent->id);
    stop_faults_early();
    if (calm_since_us_ && workload_->has_recovered()) ended_ = true;
  }

  void inject(const Fault& fault) {
    const bool crashes = fault.kind == FaultKind::crash || fault.kind == FaultKind::crash_all;
    if (calm_since_us_ || (crashes && !subject_.front_end.restarts)) return;
    const ClusterStatus& status = testbed_.status();
    const ServerId target = status.after(status.latest_leader(), fault.after_leader);
    const ServerSet one = server_bit(target), minority = status.minority_from(target);
    ++faults_;
    switch (fault.kind) {
      case FaultKind::isolate:
        return cut({one, status.all()}, fault.lasts_us);
      case FaultKind::partition:
        return cut({minority, status.all() & ~minority}, fault.lasts_us);
      case FaultKind::cut_incoming:
        return cut({status.all(), one, false}, fault.lasts_us);
      case FaultKind::cut_outgoing:
        return cut({one, status.all(), false}, fault.lasts_us);
      case FaultKind::cut_link:
        return cut({one, server_bit(status.after(target, 1))}, fault.lasts_us);
      case FaultKind::crash:
        return testbed_.crash(target, fault.lasts_us);
      case FaultKind::crash_all:
        for (const ServerId server : servers_in(status.all())) testbed_.crash(server, fault.lasts_us);
    }
  }

  void cut(const Cut& links, TimeUs lasts_us) {
    testbed_.after(lasts_us, [this, id = testbed_.cut(links)] { testbed_.heal(id); });
  }

  void send_commands() {
    if (calm_since_us_ || commands_ >= case_.max_commands) return;
    const uint32_t burst =
        client_rng_.chance_permille(200) ? static_cast<uint32_t>(client_rng_.between(2, 6)) : 1;
    // A long pause lets a leader spend its whole term without an entry of its own.
    const TimeUs max_pause_us =
        client_rng_.chance_permille(50) ? 4 * case_.election_timeout_us : 2 * case_.command_interval_us;
    testbed_.after(client_rng_.between(1, max_pause_us), [this] { send_commands(); });
    if (schedule_.pauses_client()) return;
    for (uint32_t i = 0; i < burst; ++i) commands_ += workload_->submit(client_rng_);
  }

  /// Nodes and services are slow to run, so their faults end as soon as the case has nothing more to do.
  void stop_faults_early() {
    if (calm_since_us_ || stopping_ || !(subject_.front_end.clients || subject_.front_end.has_clerks()))
      return;
    const auto has_ended = [this](const Fault& fault) {
      return fault.at_us + fault.lasts_us <= testbed_.now_us();
    };
    stopping_ = schedule_.outsiders() != 0 ||
                (schedule_.finished() && std::all_of(case_.faults.begin(), case_.faults.end(), has_ended));
    if (stopping_) testbed_.after(0, [this] { stop_faults(); });
  }

  void stop_faults() {
    if (calm_since_us_) return;
    schedule_.stop();
    testbed_.stop_faults(schedule_.lasting_cut());
    calm_since_us_ = testbed_.now_us();
    lag_before_calm_us_ = cluster_.lag_us();
    workload_->begin_calm(testbed_.status().all() & ~schedule_.outsiders());
    // A slow service needs time for its backlog, which is no fault of the program.
    const TimeUs backlog_us = (testbed_.next_command() - kFirstCommand) * case_.service_delay_us;
    patience_us_ = std::max(kMinStallUs, kStallTimeouts * case_.election_timeout_us) + backlog_us;
    testbed_.after(0, [this] { await_recovery(); });
  }

  void await_recovery() {
    const TimeUs waited_us = testbed_.now_us() - *calm_since_us_;
    if (waited_us >= patience_us_ + kLagFactor * (cluster_.lag_us() - lag_before_calm_us_))
      return report_stall();
    if (workload_->has_recovered())
      ended_ = true;
    else if (waited_us >= kMaxPatienceFactor * patience_us_)
      ended_ = inconclusive_ = true;
    if (case_.speeds_up && waited_us >= patience_us_ / 4) testbed_.speed_up_network();
    workload_->probe();
    testbed_.after(case_.election_timeout_us, [this] { await_recovery(); });
  }

  void report_stall() {
    ended_ = true;
    const std::vector<std::string>& skipped = subject_.skipped_checks;
    if (std::find(skipped.begin(), skipped.end(), kStallCheck) != skipped.end()) return;
    failure_ = workload_->describe_stall(*calm_since_us_, cluster_);
  }

  void report_abort() {
    failure_ = describe_abort(testbed_.transcript());
    if (testbed_.transcript().events.back().time_us < case_.init_delay_us)
      failure_->advice =
          concat("This seed sends init only after ", time_label(case_.init_delay_us),
                 ", as a busy machine may. Start timers and threads only once init has named the node "
                 "and its peers.");
  }

  void report_flood(const Message& last) {
    failure_ = Failure{
        .kind = FailureKind::limit,
        .check = "limit",
        .check_name = "message limit",
        .verdict = concat("The servers sent more than ", kMaxMessages, " messages in ",
                          time_label(testbed_.now_us()), ", which is the limit for one seed."),
        .advice = concat("Look for a loop that sends again as soon as ",
                         subject_.front_end.one_way ? "a reply arrives" : "a call returns",
                         ", or for a reply that triggers a new request to every peer."),
        .story = {{last.sent, concat(testbed_.transcript().name(last.from), " sends one message too many"),
                   last.name}},
        .server = last.from,
        .message = last.id};
  }

  void report_call_flood(EventIndex last) {
    failure_ =
        Failure{.kind = FailureKind::limit,
                .check = "limit",
                .check_name = "message limit",
                .verdict = concat("The Clerks made more than ", kMaxMessages, " calls in ",
                                  time_label(testbed_.now_us()), ", which is the limit for one seed."),
                .advice = "Look for a loop that starts new calls without waiting for the earlier ones.",
                .story = {{last, "A Clerk makes one call too many"}},
                .layer = Layer::clerk};
  }

  const TestCase& case_;
  const Subject& subject_;
  Cluster& cluster_;
  Testbed testbed_;
  ScheduleRunner schedule_;
  Checks checks_;
  std::unique_ptr<Workload> workload_;
  Rng client_rng_;
  uint32_t commands_ = 0;
  uint32_t faults_ = 0;
  std::optional<TimeUs> calm_since_us_;
  TimeUs patience_us_ = 0;
  TimeUs lag_before_calm_us_ = 0;
  bool stopping_ = false;
  std::optional<Failure> failure_;
  bool ended_ = false;
  bool inconclusive_ = false;
};

void hash_value(Hasher& hasher, const Value& value) {
  hasher.add(value.kind, value.number, value.text, value.items.size());
  for (const Value& item : value.items) hash_value(hasher, item);
}

}  // namespace

Result<Outcome> play_case(const TestCase& test_case, const Subject& subject) {
  const auto cluster = subject.make_cluster({.servers = test_case.servers,
                                             .seed = test_case.seed,
                                             .snapshot_every = test_case.snapshot_every,
                                             .service_delay_us = test_case.service_delay_us,
                                             .init_delay_us = test_case.init_delay_us});
  if (!cluster) return tl::unexpected<Error>(cluster.error());
  return Player(test_case, subject, **cluster).play();
}

uint64_t fingerprint(const Transcript& transcript) {
  Hasher hasher;
  for (const Event& event : transcript.events)
    hasher.add(event.type, event.time_us, event.server, event.peer, event.message, event.index, event.term,
               event.command);
  for (const Event& event : transcript.events)
    if (event.answer != nullptr) hasher.add(event.answer->kind, event.answer->value.value_or(0));
  for (const ClerkOperation& operation : transcript.clerk_operations)
    hasher.add(operation.result.value, operation.result.error);
  for (const Message& message : transcript.messages) {
    hasher.add(message.to, message.reply_to, message.name);
    hash_value(hasher, message.body);
  }
  return hasher.value();
}

}  // namespace paxoscope::testing
