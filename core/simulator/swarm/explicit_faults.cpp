#include "swarm/explicit_faults.h"

#include <algorithm>
#include <map>

#include "base/rng.h"

namespace paxoscope {

namespace {

bool sets_message_fault_rate(const TimedAction& timed) {
  return timed.action.kind == ActionKind::set_loss || timed.action.kind == ActionKind::set_duplication;
}

bool raises_message_fault_rate(const Fault& fault) {
  return fault.kind == FaultKind::lose || fault.kind == FaultKind::repeat;
}

/// The choices in which attempts differ.
struct ConversionPlan {
  /// Faults count their stream's messages from the start of the run, not from shortly before their own.
  /// That survives a shift in time, but not an additional message.
  bool counts_from_start = false;
  bool keeps_copy_lags = false;
  bool fixes_latencies = true;
  uint32_t latency_permille = 1000;  ///< Where in its range a latency is fixed.
  uint32_t disk_permille = 1000;     ///< Where in its range a disk's latency is fixed.
  uint32_t omitted_permille = 0;     ///< The share of the losses and duplicates that is left out.
  uint32_t added_permille = 0;       ///< The share of the other messages that is lost too.
  TimeUs client_shift_us = 0;
};

ConversionPlan plan_conversion(Imitation imitation, uint32_t attempt, Rng& rng) {
  constexpr uint32_t kFaithfulAttempts = 16;
  ConversionPlan plan;
  plan.counts_from_start = (attempt & 1) != 0;
  plan.keeps_copy_lags = (attempt & 2) != 0;
  plan.fixes_latencies = (attempt & 12) != 12;
  if (attempt < kFaithfulAttempts) {
    plan.latency_permille = plan.disk_permille = attempt / 4 % 3 * 500;
  } else {
    plan.latency_permille = static_cast<uint32_t>(rng.between(0, 1000));
    plan.disk_permille = static_cast<uint32_t>(rng.between(0, 1000));
    plan.omitted_permille = static_cast<uint32_t>(rng.below(4)) * 100;
    if (rng.chance_permille(300)) plan.added_permille = 30;
    if (rng.chance_permille(300)) plan.client_shift_us = rng.between(1, 15) * 1000;
  }
  // An action can only postpone a message.
  if (imitation == Imitation::arrivals) plan.latency_permille = 0;
  return plan;
}

/// Narrows a range to one value, in whole milliseconds if the range contains such a value nearby.
void fix_latency_range(TimeUs& min_us, TimeUs& max_us, uint32_t permille) {
  const TimeUs exact_us = min_us + (max_us - min_us) * permille / 1000;
  const TimeUs rounded_us = exact_us / 1000 * 1000;
  min_us = max_us = rounded_us >= min_us && rounded_us > 0 ? rounded_us : exact_us;
}

/// With fixed latencies, removing one fault no longer redraws the timing of everything after it.
void fix_timing(WorldConfig& world, const ConversionPlan& plan, Imitation imitation) {
  if (plan.fixes_latencies || imitation == Imitation::arrivals)
    fix_latency_range(world.latency.min_us, world.latency.max_us, plan.latency_permille);
  if (!plan.fixes_latencies) return;
  const auto fix_disk = [&](auto& disk) {
    if (disk.max_us == 0) return;
    disk.min_us = std::max<TimeUs>(disk.min_us, 1);  // A latency of 0 would make the disk synchronous.
    fix_latency_range(disk.min_us, disk.max_us, plan.disk_permille);
  };
  fix_disk(world.disk);
  for (ServerSettings& server : world.server_settings)
    if (server.disk_latency) fix_disk(*server.disk_latency);
}

/// Tells a MessageFault how to find each message of one stream.
class StreamPosition {
 public:
  /// Returns a fault that hits `message`. It must be called for all of the stream's messages, in order.
  MessageFault next(const SentMessage& message, bool counts_from_start) {
    // Counting restarts halfway between two messages, where a small shift in time does no harm. A series of
    // losses is counted as one, so that it stays a series.
    if (!counts_from_start && count_ != 0 && message.sent_us > last_sent_us_ && !was_lost_) {
      from_us_ = (last_sent_us_ + message.sent_us + 1) / 2;
      count_ = 0;
    }
    last_sent_us_ = message.sent_us;
    was_lost_ = message.is_lost;
    return {.stream = message.stream, .from_us = from_us_, .skip = count_++};
  }

 private:
  TimeUs from_us_ = 0;
  TimeUs last_sent_us_ = 0;
  uint32_t count_ = 0;
  bool was_lost_ = false;
};

}  // namespace

bool has_random_message_faults(const SwarmCase& played) {
  return played.world.loss_permille != 0 || played.world.duplication_permille != 0 ||
         std::any_of(played.faults.begin(), played.faults.end(), raises_message_fault_rate) ||
         std::any_of(played.script.begin(), played.script.end(), sets_message_fault_rate);
}

SwarmCase as_scripted_case(SwarmCase played, const SwarmResult& result) {
  PAXO_ASSERT(result.failure.has_value());
  played.faults.clear();
  played.message_faults.clear();
  played.script = result.actions;
  played.faults_end_us = result.failure->at_us;
  played.liveness = played.stop_removed = false;
  return played;
}

bool fits_scenario_file(const SwarmResult& result) {
  constexpr size_t kMaxSteps = 200;  // The lab's kMaxScenarioSteps. Actions at the same time share a step.
  size_t steps = 0;
  for (size_t i = 0; i < result.actions.size(); ++i)
    if (i == 0 || result.actions[i].at_us != result.actions[i - 1].at_us) ++steps;
  return steps <= kMaxSteps;
}

SwarmCase with_explicit_faults(const SwarmCase& original, const std::vector<SentMessage>& messages,
                               Imitation imitation, uint32_t attempt) {
  PAXO_ASSERT(original.message_faults.empty());
  Rng rng(attempt);
  const ConversionPlan plan = plan_conversion(imitation, attempt, rng);
  SwarmCase candidate = original;
  candidate.records_messages = false;
  candidate.world.loss_permille = candidate.world.duplication_permille = 0;
  std::erase_if(candidate.faults, raises_message_fault_rate);
  std::erase_if(candidate.script, sets_message_fault_rate);
  fix_timing(candidate.world, plan, imitation);
  for (ClientConfig& client : candidate.world.clients) client.start_us += plan.client_shift_us;

  std::map<MessageStream, StreamPosition> positions;
  for (const SentMessage& message : messages) {
    MessageFault fault = positions[message.stream].next(message, plan.counts_from_start);
    const auto add = [&](MessageFault::Effect effect) {
      fault.effect = effect;
      candidate.message_faults.push_back(fault);
    };
    if (message.is_lost ? !rng.chance_permille(plan.omitted_permille)
                        : rng.chance_permille(plan.added_permille)) {
      add(MessageFault::Effect::lose);
      continue;
    }
    fault.arrival_us = message.arrival_us;
    if (imitation == Imitation::arrivals &&
        message.arrival_us > message.sent_us + candidate.world.latency.max_us)
      add(MessageFault::Effect::delay);
    if (plan.keeps_copy_lags) fault.copy_lag_us = message.copy_lag_us;
    if (message.is_duplicated && !rng.chance_permille(plan.omitted_permille))
      add(MessageFault::Effect::duplicate);
  }
  PAXO_ASSERT(!has_random_message_faults(candidate));
  return candidate;
}

}  // namespace paxoscope
