#include "analysis/story/step_messages.h"

#include <algorithm>
#include <span>

namespace paxoscope {
namespace {

class WaveFinder {
 public:
  WaveFinder(const Timeline& timeline, uint64_t since_event, uint64_t event)
      : timeline_(timeline), since_event_(since_event), event_(event) {
    constexpr size_t kMaxSearched = 512;
    const auto end = std::partition_point(timeline.arrows.begin(), timeline.arrows.end(),
                                          [&](const ArrowRecord& one) { return one.sent_event <= event; });
    const auto count = static_cast<size_t>(end - timeline.arrows.begin());
    recent_ = std::span(timeline.arrows).first(count).last(std::min(count, kMaxSearched));
  }

  [[nodiscard]] std::vector<MessageWave> find() const {
    constexpr size_t kMaxCausingWaves = 2;
    std::vector<MessageWave> waves;
    const OriginRecord& origin = timeline_.origins[event_];
    const ArrowRecord* cause =
        origin.kind == EventKind::timer ? last_news_at(origin.server) : cause_of(event_);
    for (; cause != nullptr && has_ended_meanwhile(*cause) && waves.size() < kMaxCausingWaves;
         cause = cause_of(cause->sent_event))
      waves.insert(waves.begin(),
                   collect(cause, [&](const ArrowRecord& other) { return travel_together(*cause, other); }));
    MessageWave lost = collect(nullptr, [&](const ArrowRecord& one) {
      return was_lost(one) && one.end_event == event_ && one.family != MessageFamily::heartbeat;
    });
    if (!lost.empty()) waves.push_back(std::move(lost));
    return waves;
  }

 private:
  [[nodiscard]] bool has_ended_meanwhile(const ArrowRecord& message) const {
    return message.end_event > since_event_ && message.end_event <= event_;
  }

  [[nodiscard]] const ArrowRecord* cause_of(uint64_t event) const {
    for (const CauseStep& step : causes_of(timeline_, event))
      if (step.message != nullptr) return step.message;
    return nullptr;
  }

  /// A timer acts on the replies that have come, or else on what has failed to come.
  [[nodiscard]] const ArrowRecord* last_news_at(ServerId server) const {
    const ArrowRecord* lost = nullptr;
    for (auto message = recent_.rbegin(); message != recent_.rend(); ++message) {
      if (!has_ended_meanwhile(*message) || message->end_event == event_) continue;
      if (message->to == server && message->traits.is_reply()) return &*message;
      if (lost == nullptr && was_lost(*message) && (message->to == server || message->from == server))
        lost = &*message;
    }
    return lost;
  }

  [[nodiscard]] bool travel_together(const ArrowRecord& one, const ArrowRecord& other) const {
    if (type_of(one) != type_of(other) || (other.end_event != 0 && other.end_event <= since_event_))
      return false;
    if (one.from == other.from && one.sent_us == other.sent_us) return true;
    // Earlier rounds of heartbeats have nothing to do with this one.
    const bool is_same_round = one.family != MessageFamily::heartbeat || other.end_us >= one.sent_us;
    return one.to == other.to && one.epoch == other.epoch && is_same_round &&
           (one.traits.is_reply() || one.family == MessageFamily::transfer);
  }

  /// Returns `first`, which may be null, and the newest message that `belongs` on each other link.
  template <class Predicate>
  [[nodiscard]] MessageWave collect(const ArrowRecord* first, const Predicate& belongs) const {
    MessageWave wave;
    if (first != nullptr) wave.push_back(*first);
    for (auto message = recent_.rbegin(); message != recent_.rend(); ++message) {
      const auto shares_link = [&](const ArrowRecord& one) {
        return one.from == message->from && one.to == message->to;
      };
      if (!belongs(*message) || std::any_of(wave.begin(), wave.end(), shares_link)) continue;
      wave.push_back(*message);
      if (message->end_event > event_) wave.back().fate = MessageFate::flying;
    }
    return wave;
  }

  const Timeline& timeline_;
  uint64_t since_event_;
  uint64_t event_;
  std::span<const ArrowRecord> recent_;
};

}  // namespace

std::vector<MessageWave> messages_leading_to(const Timeline& timeline, uint64_t since_event, uint64_t event) {
  if (since_event >= event || event >= timeline.origins.size()) return {};
  return WaveFinder(timeline, since_event, event).find();
}

}  // namespace paxoscope
