#include "engine/run/properties/logical_clocks.h"

#include <algorithm>
#include <numeric>
#include <tuple>

#include "base/assert.h"
#include "base/sort_indexes.h"
#include "base/text.h"
#include "engine/run/properties/clock_rule.h"

namespace paxoscope {

LogicalClocks::LogicalClocks(const Timeline& timeline, uint64_t last_event, const ClockOptions& options)
    : options_(options) {
  extend(timeline, last_event);
}

bool LogicalClocks::has_own_send(const ArrowRecord& arrow) const {
  if (arrow.copy_of != 0) return options_.copies_are_resent;
  // A recording that lacks the send lets the arrow begin at its receipt.
  return arrow.fate != MessageFate::delivered || arrow.sent_event != arrow.end_event;
}

void LogicalClocks::extend(const Timeline& timeline, uint64_t last_event) {
  const std::vector<ArrowRecord>& arrows = timeline.arrows;
  PAXO_ASSERT(next_arrow_ <= arrows.size());
  std::vector<MessageEnd> ends;
  for (; next_arrow_ < arrows.size() && arrows[next_arrow_].sent_event <= last_event; ++next_arrow_) {
    if (options_.counts != nullptr && !options_.counts(arrows[next_arrow_])) continue;
    if (has_own_send(arrows[next_arrow_])) ends.push_back({next_arrow_, false});
    in_flight_.push_back(next_arrow_);
  }
  std::erase_if(in_flight_, [&](uint32_t position) {
    const ArrowRecord& arrow = arrows[position];
    if (arrow.fate == MessageFate::flying || arrow.end_event > last_event) return false;
    if (arrow.fate == MessageFate::delivered) ends.push_back({position, true});
    return true;
  });

  const auto step_of = [&](uint32_t end) {
    const ArrowRecord& arrow = arrows[ends[end].arrow];
    return ends[end].received ? std::pair(arrow.end_event, arrow.to)
                              : std::pair(arrow.sent_event, arrow.from);
  };
  std::vector<uint32_t> sorted(ends.size());
  std::iota(sorted.begin(), sorted.end(), 0U);
  sort_indexes(sorted, [&](uint32_t a, uint32_t b) {
    return std::tuple(step_of(a), !ends[a].received, a) < std::tuple(step_of(b), !ends[b].received, b);
  });
  if (!ends.empty() && !records_.empty() &&
      step_of(sorted.front()).first <= records_.back().event.run_event) {
    // A live recording has added a message to an event that already has its timestamps.
    *this = LogicalClocks(timeline, last_event, options_);
    return;
  }
  for (size_t i = 0; i < sorted.size();) {
    const auto step = step_of(sorted[i]);
    bool complete = false;
    for (; !complete && i < sorted.size() && step_of(sorted[i]) == step; ++i) {
      messages_.push_back(ends[sorted[i]]);
      complete = options_.separate_events && messages_.back().received;
    }
    add_event(timeline, step.first, step.second);
  }
}

void LogicalClocks::add_event(const Timeline& timeline, uint64_t run_event, ServerId address) {
  const size_t slot = slot_of(address), event = records_.size(), begin = counters_.size();
  if (slot == processes_.size()) {
    processes_.push_back({address});
    addresses_.insert(std::lower_bound(addresses_.begin(), addresses_.end(), address), address);
  }
  counters_.resize(begin + processes_.size());
  records_.push_back({{run_event, {address, 0}, 0}, counters_.size(), messages_.size()});
  ClockEvent& added = records_.back().event;
  const ClockUpdate clock{added.lamport, {counters_.data() + begin, processes_.size()}};
  const auto merge = [&](size_t earlier) { clock.merge(records_[earlier].event.lamport, counters(earlier)); };
  std::vector<uint32_t>& own_events = processes_[slot].events;
  if (!own_events.empty()) merge(own_events.back());
  for (const MessageEnd& end : messages(event))
    if (const auto sent = end.received ? sender(timeline, timeline.arrows[end.arrow]) : std::nullopt)
      merge(*sent);
  clock.tick(slot);
  added.name.ordinal = clock.counters[slot];
  own_events.push_back(static_cast<uint32_t>(event));
  PAXO_ASSERT(added.name.ordinal == own_events.size());
}

size_t LogicalClocks::slot_of(ServerId address) const {
  size_t slot = 0;
  while (slot < processes_.size() && processes_[slot].address != address) ++slot;
  return slot;
}

std::span<const uint32_t> LogicalClocks::counters(size_t event) const {
  const size_t begin = event == 0 ? 0 : records_[event - 1].counters_end;
  return {counters_.data() + begin, records_[event].counters_end - begin};
}

std::span<const MessageEnd> LogicalClocks::messages(size_t event) const {
  const size_t begin = event == 0 ? 0 : records_[event - 1].messages_end;
  return {messages_.data() + begin, records_[event].messages_end - begin};
}

uint32_t LogicalClocks::counter(size_t event, ServerId process) const {
  const std::span<const uint32_t> all = counters(event);
  const size_t slot = slot_of(process);
  return slot < all.size() ? all[slot] : 0;
}

CausalOrder LogicalClocks::order(size_t first, size_t second) const {
  if (first == second) return CausalOrder::same;
  // One component decides: whether the later event has counted the earlier one.
  const EventName& earlier = records_[std::min(first, second)].event.name;
  if (counter(std::max(first, second), earlier.server) < earlier.ordinal) return CausalOrder::concurrent;
  return first < second ? CausalOrder::before : CausalOrder::after;
}

std::optional<size_t> LogicalClocks::sender(const Timeline& timeline, const ArrowRecord& arrow) const {
  const ArrowRecord* sent = has_own_send(arrow) ? &arrow : timeline.arrow(arrow.copy_of);
  return sent == nullptr ? std::nullopt : find(sent->sent_event, sent->from);
}

std::optional<size_t> LogicalClocks::find(const EventName& name) const {
  const size_t slot = slot_of(name.server);
  if (slot == processes_.size() || name.ordinal == 0 || name.ordinal > processes_[slot].events.size())
    return std::nullopt;
  return processes_[slot].events[name.ordinal - 1];
}

std::optional<size_t> LogicalClocks::find(uint64_t run_event, ServerId process) const {
  for (size_t end = count_until(run_event); end > 0 && records_[end - 1].event.run_event == run_event; --end)
    if (records_[end - 1].event.name.server == process) return end - 1;
  return std::nullopt;
}

bool LogicalClocks::step_continues(size_t event) const {
  return find(records_[event].event.run_event, records_[event].event.name.server) != event;
}

size_t LogicalClocks::count_until(uint64_t run_event) const {
  const auto has_happened = [&](const Record& record) { return record.event.run_event <= run_event; };
  return static_cast<size_t>(std::partition_point(records_.begin(), records_.end(), has_happened) -
                             records_.begin());
}

std::string event_label(const EventName& name, const std::string& process_name) {
  const std::string process = process_name.empty() ? server_label(name.server) : process_name;
  return concat(process, process.back() >= '0' && process.back() <= '9' ? "." : "", name.ordinal);
}

std::string vector_label(const LogicalClocks& clocks, size_t event, const std::vector<ServerId>& processes) {
  std::string text;
  for (const ServerId process : processes) append_item(text, ",", clocks.counter(event, process));
  return concat("[", text, "]");
}

}  // namespace paxoscope
