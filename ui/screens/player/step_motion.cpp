#include "ui/screens/player/step_motion.h"

#include <algorithm>
#include <utility>

#include "view/lookup.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

/// A wave takes this much simulated time on the screen, which is too little to move a timer's arc.
constexpr TimeUs kWaveUs = 1000;

/// Returns the share of its link that a message has covered at `now_us`.
double share_covered(const ArrowRecord& message, TimeUs now_us) {
  constexpr double kUpToTheCut = 0.3;
  if (was_lost(message)) return kUpToTheCut;
  if (message.fate != MessageFate::flying || message.end_us <= now_us) return 1;
  return std::max(
      static_cast<double>(now_us - message.sent_us) / static_cast<double>(message.end_us - message.sent_us),
      0.01);
}

/// The servers are still as they were, on the links as they are now.
Observation cluster_during(const MessageWave& wave, const Observation& before, const Observation& after) {
  Observation seen = after;
  seen.event.number = before.event.number;
  for (ServerView& server : seen.servers)
    if (const ServerView* earlier = server_of(before, server.id);
        earlier != nullptr && earlier->status == server.status)
      server = *earlier;
  for (LinkView& link : seen.links)
    link.in_use = std::any_of(wave.begin(), wave.end(), [&](const ArrowRecord& one) {
      return one.from == link.from && one.to == link.to;
    });
  seen.messages.clear();
  for (const ArrowRecord& message : wave) {
    MessageView& view = seen.messages.emplace_back(message_view_of(message, after));
    view.sent_us = after.time_us;
    view.deliver_us = after.time_us + static_cast<TimeUs>(kWaveUs / share_covered(message, after.time_us));
  }
  return seen;
}

}  // namespace

MessageView message_view_of(const ArrowRecord& message, const Observation& seen) {
  MessageView view;
  view.id = message.message_id;
  view.from = message.from;
  view.to = message.to;
  // A heartbeat that has caused a step deserves a label, like any other message.
  view.family = message.family != MessageFamily::heartbeat ? message.family
                : message.traits.is_reply()                ? MessageFamily::reply
                                                           : MessageFamily::request;
  view.name = message.name;
  view.type = message.type;
  view.epoch = message.epoch;
  view.traits = message.traits;
  if (message.family == MessageFamily::transfer) view.summary = brief_text(message, seen.names);
  return view;
}

void StepMotion::set_waves(std::vector<MessageWave> waves) {
  const bool is_same_way = waves.size() == waves_.size();
  waves_ = std::move(waves);
  wave_ = SIZE_MAX;
  if (motion_.is_moving() && !is_same_way) start();
  lost_.clear();
  for (const MessageWave& wave : waves_)
    std::copy_if(wave.begin(), wave.end(), std::back_inserter(lost_), was_lost);
}

void StepMotion::start() {
  constexpr double kChangeSeconds = 0.45, kMaxWaveSeconds = 0.55, kMaxTravelSeconds = 0.8;
  const double wave_s = kMaxTravelSeconds / static_cast<double>(std::max<size_t>(waves_.size(), 1));
  std::vector<Motion::Leg> legs(waves_.size(), {0, kWaveUs, std::min(kMaxWaveSeconds, wave_s)});
  legs.push_back({0, 0, kChangeSeconds});
  motion_.start(std::move(legs));
}

void StepMotion::advance(double now_s, const Observation& before, const Observation& after) {
  if (!motion_.advance(now_s)) return;
  if (std::exchange(wave_, motion_.leg()) != motion_.leg() && motion_.leg() < waves_.size())
    flight_.seen = cluster_during(waves_[wave_], before, after);
  flight_.shown_us = after.time_us + motion_.moment_us(motion_.share());
}

float StepMotion::change_share() const {
  if (!is_moving()) return 1;
  // It starts and ends gently, because the old value leaves in the first half and the new one arrives in the
  // second.
  const auto share = static_cast<float>(motion_.leg() < waves_.size() ? 0 : motion_.share());
  return share * share * (3 - 2 * share);
}

std::span<const ArrowRecord> StepMotion::lost() const {
  if (flight() == nullptr) return lost_;
  size_t count = 0;
  for (const MessageWave& wave : std::span(waves_).first(wave_))
    count += static_cast<size_t>(std::count_if(wave.begin(), wave.end(), was_lost));
  return std::span(lost_).first(count);
}

}  // namespace paxoscope::ui
