#include "engine/recording/recorded_timeline.h"

#include <bit>
#include <numeric>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/recording/reported_messages.h"
#include "engine/recording/safety_checks.h"
#include "engine/recording/test_findings.h"

namespace paxoscope::traces {
namespace {

constexpr size_t kMaxShownMessages = 2'000;

/// Returns the epoch that a server leads or campaigns in, if it runs.
Epoch contested_epoch(const ServerState& state) {
  if (state.stopped && state.stopped != StopReason::pause) return {};
  if (state.leads) return state.leads;
  return state.role == Role::candidate || state.role == Role::preparing ? state.promised : Epoch{};
}

/// Returns what a server's lane shows beside its promise, by LaneKind.
std::array<LaneChange, 3> reported_lane(const ServerState& state) {
  std::array<LaneChange, 3> lane{{{.kind = LaneKind::own_ballot}, {.kind = LaneKind::leader}, {}}};
  const MembershipReport* known = state.membership;
  if (known == nullptr) return lane;
  if (state.election != nullptr && known->runs != 0) {
    lane[0].epoch = state.election->ballot;
    lane[1].epoch = state.election->elected;
  }
  lane[2].epoch.configuration = std::max(known->runs, known->joins);
  lane[2].membership = known->runs != 0              ? Membership::member
                       : known->joins != 0           ? Membership::joining
                       : state.role == Role::retired ? Membership::retired
                                                     : Membership::spare;
  return lane;
}

}  // namespace

RecordedTimeline::RecordedTimeline(const TextPool& texts) : texts_(texts) {
  timeline_.longest_flight_us = kAssumedFlightUs;
  timeline_.event_times_us.push_back(0);
  timeline_.origins.emplace_back();
}

void RecordedTimeline::begin_event(TimeUs time_us, const OriginRecord& origin) {
  ++timeline_.last_event;
  timeline_.last_time_us = time_us;
  timeline_.event_times_us.push_back(time_us);
  timeline_.origins.push_back(origin);
}

ArrowRecord& RecordedTimeline::add_arrow(const TraceLine& line, ServerId from, ServerId to,
                                         const ProtocolWords& words) {
  add_epoch(line.epoch);
  values_.push_back(line.text);
  states_.push_back({static_cast<uint32_t>(message_id(line.id)), line.id != 0});
  ArrowRecord& arrow =
      timeline_.arrows.emplace_back(ArrowRecord{.message_id = timeline_.arrows.size() + 1,
                                                .from = from,
                                                .to = to,
                                                .family = line.family,
                                                .name = line.name != 0 ? texts_.shown(line.name) : "Message",
                                                .epoch = line.epoch,
                                                .sent_us = timeline_.last_time_us,
                                                .end_us = timeline_.last_time_us + kAssumedFlightUs,
                                                .sent_event = timeline_.last_event});
  complete_reported_arrow(arrow, protocol_, words);
  if (line.message) {
    contents_.emplace(arrow.message_id, *line.message);
    use_value_as_brief(arrow, texts_.shown(line.text));
  }
  return arrow;
}

const ArrowRecord* RecordedTimeline::hold(TextId id) {
  const uint64_t number = message_id(id);
  if (number == 0 || timeline_.arrows[number - 1].fate != MessageFate::flying) return nullptr;
  held_.push_back(number);
  timeline_.arrows[number - 1].held = true;
  return &timeline_.arrows[number - 1];
}

void RecordedTimeline::extend_held() {
  for (const uint64_t number : std::exchange(held_, {})) {
    ArrowRecord& arrow = timeline_.arrows[number - 1];
    if (arrow.fate != MessageFate::flying) continue;
    arrow.end_us = timeline_.last_time_us + kAssumedFlightUs;
    timeline_.longest_flight_us = std::max(timeline_.longest_flight_us, arrow.end_us - arrow.sent_us);
  }
}

uint64_t RecordedTimeline::awaited_message(TextId id) const {
  constexpr int kMaxEqualMessages = 8;
  uint64_t awaited = message_id(id);
  // A message that has been under way for longer than any other is lost, and this is its repetition.
  const TimeUs oldest_us = timeline_.last_time_us - timeline_.longest_flight_us;
  for (int i = 0; i < kMaxEqualMessages && awaited != 0; ++i) {
    const uint64_t earlier = states_[awaited - 1].earlier;
    if (earlier == 0 || states_[earlier - 1].has_ended || timeline_.arrows[earlier - 1].sent_us < oldest_us)
      break;
    awaited = earlier;
  }
  return awaited;
}

TimeUs RecordedTimeline::usual_flight_us() const {
  // A message that has waited for a paused server must not hide the losses after it.
  uint64_t outliers =
      std::accumulate(flights_by_magnitude_.begin(), flights_by_magnitude_.end(), uint64_t{0}) / 16;
  size_t magnitude = flights_by_magnitude_.size() - 1;
  for (; magnitude > 0 && flights_by_magnitude_[magnitude] <= outliers; --magnitude)
    outliers -= flights_by_magnitude_[magnitude];
  constexpr size_t kMaxMagnitude = 60;
  return std::clamp(TimeUs{4} << std::min(magnitude, kMaxMagnitude), kAssumedFlightUs,
                    timeline_.longest_flight_us);
}

void RecordedTimeline::settle(TimeUs until_us,
                              const std::function<MessageFate(const ArrowRecord&, TimeUs)>& fate_of) {
  const std::vector<TimeUs>& times = timeline_.event_times_us;
  const TimeUs flight_us = usual_flight_us();
  until_us = std::min(until_us, timeline_.last_time_us - flight_us);
  for (; settled_ < states_.size() && timeline_.arrows[settled_].sent_us <= until_us; ++settled_) {
    ArrowRecord& arrow = timeline_.arrows[settled_];
    if (states_[settled_].has_ended || arrow.held) continue;
    arrow.fate = states_[settled_].has_id ? fate_of(arrow, arrow.sent_us + flight_us) : MessageFate::unknown;
    arrow.end_event =
        static_cast<uint64_t>(std::lower_bound(times.begin(), times.end(), arrow.end_us) - times.begin());
  }
}

const ArrowRecord* RecordedTimeline::add_message(const TraceLine& line, const ProtocolWords& words) {
  if (arrows_by_text_.size() <= line.id) arrows_by_text_.resize(texts_.size());
  if (line.kind != LineKind::drop && line.peer == line.server) return nullptr;
  if (line.kind == LineKind::send) {
    const ArrowRecord& sent = add_arrow(line, line.server, line.peer, words);
    if (line.id != 0) arrows_by_text_[line.id] = static_cast<uint32_t>(sent.message_id);
    return &sent;
  }
  const uint64_t number = awaited_message(line.id);
  ArrowRecord* arrow = number != 0 ? &timeline_.arrows[number - 1] : nullptr;
  const bool received = line.kind == LineKind::receive;
  if (arrow == nullptr || states_[number - 1].has_ended || (received && arrow->to != line.server)) {
    // The send is not in the trace, or the network duplicated the message. Only the arrow's end is known.
    if (!received || line.peer == 0) return nullptr;
    const bool is_copy = arrow != nullptr && arrow->from == line.peer;
    arrow = &add_arrow(line, line.peer, line.server, words);
    if (is_copy) arrow->copy_of = number;
  }
  states_[arrow->message_id - 1].has_ended = true;
  arrow->fate = received ? MessageFate::delivered : MessageFate::lost;
  arrow->end_us = timeline_.last_time_us;
  arrow->end_event = timeline_.last_event;
  timeline_.longest_flight_us = std::max(timeline_.longest_flight_us, arrow->end_us - arrow->sent_us);
  ++flights_by_magnitude_[std::bit_width(static_cast<uint64_t>(arrow->end_us - arrow->sent_us))];
  return arrow;
}

void RecordedTimeline::change_state(ServerId server, const ServerState& before, const ServerState& after) {
  const TimeUs now_us = timeline_.last_time_us;
  const uint64_t now = timeline_.last_event;
  if (after.promised != before.promised) {
    add_epoch(after.promised);
    timeline_.lanes.push_back({server, now_us, after.promised, now});
  }
  // Stopping resets the role, which would turn a retired server into a spare.
  if (after.membership != nullptr && (!after.stopped || after.stopped == before.stopped))
    change_membership(server, before, after);
  const Epoch contested = contested_epoch(after), won = won_epoch(after);
  if (contested != contested_epoch(before) || won != won_epoch(before)) {
    if (const size_t open = std::exchange(open_leaders_[server], 0); open != 0) {
      timeline_.leaders[open - 1].to_us = now_us;
      timeline_.leaders[open - 1].to_event = now;
    }
    if (contested) {
      add_epoch(contested);
      timeline_.leaders.push_back({server, contested, now_us, -1, static_cast<bool>(won), now, now});
      open_leaders_[server] = timeline_.leaders.size();
    }
  }
  if (wins_election(before, after))
    mark(MarkKind::leader_change, timeline_.last_event, server, epoch_label(won));
  if (after.stopped == before.stopped) return;
  if (const size_t open = std::exchange(open_downs_[server], 0); open != 0) {
    timeline_.downs[open - 1].to_us = now_us;
    timeline_.downs[open - 1].to_event = timeline_.last_event;
  }
  // A removed server exits, which is no fault.
  const bool is_removed = after.membership != nullptr && !after.membership->configurations.empty() &&
                          after.membership->runs == 0 && after.membership->joins == 0;
  if (!after.stopped || (is_removed && after.stopped == StopReason::exit)) return;
  timeline_.downs.push_back({.server = server,
                             .from_us = now_us,
                             .paused = after.stopped == StopReason::pause,
                             .from_event = timeline_.last_event});
  open_downs_[server] = timeline_.downs.size();
}

void RecordedTimeline::change_membership(ServerId server, const ServerState& before,
                                         const ServerState& after) {
  const std::array<LaneChange, 3> old = reported_lane(before);
  for (LaneChange& change : reported_lane(after)) {
    change.server = server;
    change.from_us = timeline_.last_time_us;
    if (before.membership == nullptr || !change.same_as(old[static_cast<size_t>(change.kind)]))
      timeline_.changes.push_back(change);
  }
  const ConfigurationId runs = after.membership->runs;
  const bool is_newest = runs > std::exchange(newest_configuration_, std::max(newest_configuration_, runs));
  if (before.membership == nullptr || before.membership->runs == runs) return;
  if (before.membership->runs != 0 && after.membership->joins == 0 && protocol_ != nullptr &&
      protocol_->traits.seals_logs)
    mark(MarkKind::stop_sign, timeline_.last_event, server, "stop-sign decided");
  if (is_newest && runs > 1)
    mark(MarkKind::configuration, timeline_.last_event, server, concat("config ", runs, " starts"));
}

void RecordedTimeline::change_link(ServerId from, ServerId to, bool up) {
  Versioned<bool>& cut = cuts_[{from, to}];
  if (cut.latest() == !up) return;
  cut.set(timeline_.last_event, !up);
  const auto reverse = cuts_.find({to, from});
  if (reverse != cuts_.end() && reverse->second.latest() && from != to) return;  // The link was and is cut.
  std::vector<CutSpan>& spans = timeline_.cuts;
  if (cut_links_ != 0) {
    spans.back().to_us = timeline_.last_time_us;
    spans.back().to_event = timeline_.last_event;
    if (spans.back().from_us == spans.back().to_us) spans.pop_back();
  }
  cut_links_ = up ? cut_links_ - 1 : cut_links_ + 1;
  if (cut_links_ != 0)
    spans.push_back(
        {timeline_.last_time_us, -1, quantity(cut_links_, "link") + " cut", timeline_.last_event});
}

void RecordedTimeline::add_epoch(const Epoch& epoch) {
  if (!epoch) return;
  // A term without an owner takes the colour of the same term with one: see Timeline::slot_of().
  const auto same_number = epochs_.lower_bound({epoch.configuration, epoch.number});
  if (epoch.owner == 0 && same_number != epochs_.end() && same_number->configuration == epoch.configuration &&
      same_number->number == epoch.number)
    return;
  if (epochs_.insert(epoch).second) timeline_.epochs.push_back(epoch);
}

void RecordedTimeline::mark(MarkKind kind, uint64_t event, ServerId server, std::string label) {
  auto position = timeline_.marks.end();
  while (position != timeline_.marks.begin() && (position - 1)->event > event) --position;
  timeline_.marks.insert(position, {kind, timeline_.event_times_us[event], event, server, std::move(label)});
}

bool RecordedTimeline::link_is_up(ServerId from, ServerId to, uint64_t event) const {
  const auto cut = cuts_.find({from, to});
  return cut == cuts_.end() || !cut->second.at(event);
}

std::vector<MessageView> RecordedTimeline::messages(uint64_t event, const ProtocolWords& words) const {
  const std::vector<ArrowRecord>& arrows = timeline_.arrows;
  const TimeUs now_us = timeline_.event_times_us[event];
  auto arrow = std::partition_point(arrows.begin(), arrows.end(),
                                    [event](const ArrowRecord& one) { return one.sent_event <= event; });
  std::vector<MessageView> views;
  while (arrow != arrows.begin() && views.size() < kMaxShownMessages) {
    if ((--arrow)->sent_us < now_us - timeline_.longest_flight_us) break;
    if (!states_[arrow->message_id - 1].has_ended ? arrow->end_us < now_us : arrow->end_event <= event)
      continue;
    views.push_back(message(*arrow, words));
  }
  std::reverse(views.begin(), views.end());
  return views;
}

MessageView RecordedTimeline::message(const ArrowRecord& arrow, const ProtocolWords& words) const {
  MessageView view;
  view.id = arrow.message_id;
  view.from = arrow.from;
  view.to = arrow.to;
  view.family = arrow.family;
  view.name = arrow.name;
  view.value = texts_.shown(values_[arrow.message_id - 1]);
  view.epoch = arrow.epoch;
  view.sent_us = arrow.sent_us;
  view.deliver_us = arrow.end_us;
  view.held = arrow.held;
  view.fields = contents(arrow.message_id).fields;
  describe_reported_message(arrow, protocol_, words, view);
  return view;
}

MessageContents RecordedTimeline::contents(uint64_t number) const {
  const auto found = contents_.find(number);
  if (found == contents_.end()) return {};
  const MessageReport& report = found->second;
  MessageContents contents{.method = texts_.shown(report.method),
                           .reply_to = message_id(report.reply_to),
                           .first = report.first,
                           .previous = report.previous};
  for (const auto& [name, value] : report.fields)
    contents.fields.push_back({texts_.shown(name), text_value(visible_text(texts_.raw(value)))});
  for (const ReportedEntry& entry : report.entries) {
    LogCell& cell = contents.entries.emplace_back();
    cell.index = report.first + contents.entries.size() - 1;
    cell.label = texts_.shown(entry.label);
    cell.epoch = entry.epoch;
  }
  return contents;
}

}  // namespace paxoscope::traces
