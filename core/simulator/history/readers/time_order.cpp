#include "history/readers/time_order.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <limits>
#include <numeric>
#include <tuple>
#include <utility>

#include "base/sort_items.h"
#include "base/words.h"

namespace paxoscope::histories {
namespace {

constexpr double kDayNs = 86'400e9;
/// Between a thread's taking the time and its writing the line.
constexpr double kMaxLineDelayNs = 10e6;
/// After a longer pause, a time without a date could as well be an earlier one in another log.
constexpr double kMaxUndatedPauseNs = 3'600e9;

/// Returns the nanoseconds since 1970 of a text such as "2024-01-02T03:04:05.678+01:00".
std::optional<int64_t> parse_timestamp(const std::string& text) {
  int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, length = 0;
  if (std::sscanf(text.c_str(), "%4d-%2d-%2d%*1[T ]%2d:%2d:%2d%n", &year, &month, &day, &hour, &minute,
                  &second, &length) != 6)
    return std::nullopt;
  const std::chrono::year_month_day date = std::chrono::year(year) / month / day;
  if (!date.ok() || year < 1700 || year > 2200) return std::nullopt;
  const char* rest = text.c_str() + length;
  int64_t nanoseconds = 0;
  if (*rest == '.' || *rest == ',')
    for (int64_t unit = 100'000'000; *++rest >= '0' && *rest <= '9'; unit /= 10)
      nanoseconds += (*rest - '0') * unit;
  int zone_hours = 0, zone_minutes = 0;
  if ((*rest == '+' || *rest == '-') && std::sscanf(rest + 1, "%2d:%2d", &zone_hours, &zone_minutes) == 1)
    std::sscanf(rest + 1, "%2d%2d", &zone_hours, &zone_minutes);
  minute -= (*rest == '-' ? -1 : 1) * (60 * zone_hours + zone_minutes);
  const int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
  return (((days * 24 + hour) * 60 + minute) * 60 + second) * 1'000'000'000 + nanoseconds;
}

/// Returns the event's time as a number, or null.
Value time_of_event(const Event& event) {
  const Value* time = event.find("time");
  if (time == nullptr) return nullptr;
  if (time->is_number()) return *time;
  // An EDN #inst is an atom whose text has the tag before the string.
  const std::string_view text = text_of(*time);
  if (const auto whole = parse_integer<int64_t>(text)) return *whole;
  Value number = parse_json_value(text);
  if (number.is_number()) return number;
  if (number.is_binary()) return std::strtod(std::string(text).c_str(), nullptr);  // Beyond 64 bits.
  const size_t start = std::min(text.find_first_of("0123456789"), text.size());
  if (const auto nanoseconds = parse_timestamp(std::string(text.substr(start)))) return *nanoseconds;
  if (const auto of_day = parse_timestamp(concat("1970-01-01T", text))) return *of_day;
  return nullptr;
}

/// Replaces each order number n by `numbers[n - 1]`, and keeps the operations in the order of their
/// invocations.
void renumber_events(RecordedHistory& history, const std::vector<uint64_t>& numbers) {
  const auto renumber = [&numbers](uint64_t& event, uint64_t earliest) {
    if (event != kNever && event != 0) event = std::max(numbers[event - 1], earliest);
  };
  for (size_t i = 0; i < history.operations.size(); ++i) {
    HistoryOperation& operation = history.operations[i];
    renumber(operation.invoked, 0);
    renumber(operation.returned, operation.invoked);
    renumber(history.records[i].abandoned, operation.invoked);
  }
  for (FailedWrite& write : history.failed_writes) renumber(write.invoked, 0);
  for (NemesisInterval& interval : history.nemesis) {
    renumber(interval.began, 0);
    renumber(interval.ended, interval.began);
  }
  std::vector<size_t> order(history.operations.size());
  std::iota(order.begin(), order.end(), size_t{0});
  sort_items(order, [&](size_t a, size_t b) {
    return history.operations[a].invoked < history.operations[b].invoked;
  });
  const std::vector<HistoryOperation> operations = history.operations;
  std::vector<RecordedOperation> records = std::exchange(history.records, {});
  for (size_t i = 0; i < order.size(); ++i) {
    history.operations[i] = operations[order[i]];
    history.records.push_back(std::move(records[order[i]]));
  }
}

tl::unexpected<Error> unusable_times(uint32_t line, const std::string& cause) {
  return fail_at(line,
                 concat("the times contradict the order of the lines, but cannot replace it: ", cause,
                        ". Give every event a time from one precise clock, or put the lines in real-time "
                        "order and remove the times"));
}

}  // namespace

void TimeOrder::add(const Event& event, EventRole role, uint32_t process) {
  const Value time = time_of_event(event);
  Stamp stamp{stamps_.empty() ? 0 : stamps_.back().time, event.line, process, role, time.is_number()};
  if (stamp.has_time) {
    if (!origin_) origin_ = time.is_number_integer() ? time.get<int64_t>() : 0;
    stamp.time = time.is_number_integer() ? static_cast<double>(static_cast<int64_t>(
                                                time.get<uint64_t>() - static_cast<uint64_t>(*origin_)))
                                          : time.get<double>() - static_cast<double>(*origin_);
  }
  stamps_.push_back(stamp);
}

/// Only the order of an invocation relative to a completion affects the verdict.
bool TimeOrder::contradicts_lines() const {
  double latest_invocation = std::numeric_limits<double>::lowest(), latest_completion = latest_invocation;
  for (const Stamp& stamp : stamps_) {
    if (!stamp.has_time || !stamp.affects_verdict()) continue;
    const bool invokes = stamp.role == EventRole::invocation;
    if (stamp.time < (invokes ? latest_completion : latest_invocation)) return true;
    double& latest = invokes ? latest_invocation : latest_completion;
    latest = std::max(latest, stamp.time);
  }
  return false;
}

/// One logger's lines are in a valid order, whatever its clock says. But where the times go back and no
/// operation spans the two lines, two logs may have been joined, and nothing tells which order is right.
Result<void> TimeOrder::check_is_one_log(size_t processes) const {
  std::vector<size_t> last_positions(processes), operation_ends(stamps_.size());
  for (size_t i = 0; i < stamps_.size(); ++i) {
    if (stamps_[i].role == EventRole::other) continue;
    const size_t previous = std::exchange(last_positions[stamps_[i].process], i);
    if (stamps_[i].role != EventRole::invocation) operation_ends[previous] = i;
  }
  const bool has_dates = static_cast<double>(origin_.value_or(0)) > 2 * kDayNs;
  const Stamp* previous = nullptr;
  for (size_t i = 0, spanned_until = 0; i < stamps_.size(); ++i) {
    const Stamp& stamp = stamps_[i];
    if (stamp.role == EventRole::other || !stamp.has_time) continue;
    const Stamp* before = std::exchange(previous, &stamp);
    const bool is_spanned = i <= spanned_until;
    spanned_until = std::max(spanned_until, operation_ends[i]);
    if (before == nullptr || is_spanned) continue;

    double step = stamp.time - before->time;
    if (!has_dates) step += kDayNs * std::floor((kMaxUndatedPauseNs - step) / kDayNs);
    // A thread may write an invocation's line after another thread's, which has a later time.
    const bool other_goes_on = before->role == EventRole::abandonment || last_positions[before->process] > i;
    const bool ends_later = operation_ends[i] == 0 || stamps_[operation_ends[i]].time >= before->time;
    const bool may_be_late = stamp.process != before->process && other_goes_on && ends_later;
    if (step >= (may_be_late ? -kMaxLineDelayNs : 0)) continue;
    return fail_at(
        stamp.line,
        concat(stamp.time < before->time ? "this event's timestamp is earlier than"
                                         : "this event's timestamp has no date, and is over an hour after",
               " that on line ", before->line,
               ", so several logs may have been joined. If so, sort their lines by time. If the "
               "lines are in real-time order, remove the timestamps"));
  }
  return {};
}

Result<std::vector<size_t>> TimeOrder::sorted_positions(size_t processes) const {
  // Operations of different processes overlap if they touch, so at equal times invocations go first and
  // completions last. Each process keeps its own order.
  enum class Rank : uint8_t { first, middle, last };
  std::vector<Rank> ranks(stamps_.size(), Rank::last);
  std::vector<std::optional<size_t>> previous(processes);
  for (size_t i = 0; i < stamps_.size(); ++i) {
    const Stamp& stamp = stamps_[i];
    if (!stamp.affects_verdict()) continue;
    if (!stamp.has_time) return unusable_times(stamp.line, "this event has no time");
    const std::optional<size_t> before = std::exchange(previous[stamp.process], i);
    if (before && stamp.time < stamps_[*before].time)
      return unusable_times(stamp.line, concat("this event is earlier than its process's event on line ",
                                               stamps_[*before].line));
    if (stamp.role != EventRole::invocation) continue;
    ranks[i] = Rank::first;
    if (before && stamp.time == stamps_[*before].time && ranks[*before] != Rank::first)
      ranks[i] = ranks[*before] = Rank::middle;
  }
  std::vector<size_t> order(stamps_.size());
  std::iota(order.begin(), order.end(), size_t{0});
  sort_items(order, [&](size_t a, size_t b) {
    return std::tuple(stamps_[a].time, ranks[a], a) < std::tuple(stamps_[b].time, ranks[b], b);
  });
  const Stamp* completion = nullptr;  // The first one at the latest time.
  for (const size_t position : order) {
    const Stamp& stamp = stamps_[position];
    if (stamp.role == EventRole::completion && (completion == nullptr || completion->time != stamp.time))
      completion = &stamp;
    if (stamp.role == EventRole::invocation && completion != nullptr && completion->time == stamp.time &&
        completion->process != stamp.process)
      return unusable_times(stamp.line, concat("this invocation has the same time as the completion on line ",
                                               completion->line));
  }
  return order;
}

Result<void> TimeOrder::apply(RecordedHistory& history) {
  if (history.format == Format::log_text) return check_is_one_log(history.processes.size());
  if (!contradicts_lines()) return {};
  const Result<std::vector<size_t>> order = sorted_positions(history.processes.size());
  if (!order) return tl::unexpected<Error>(order.error());
  std::vector<uint64_t> numbers(order->size());
  for (size_t i = 0; i < order->size(); ++i) numbers[(*order)[i]] = i + 1;
  renumber_events(history, numbers);
  history.warnings.emplace_back(
      "The lines are not in the order of their times, so the history was checked by its times.");
  return {};
}

}  // namespace paxoscope::histories
