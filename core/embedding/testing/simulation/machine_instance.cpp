#include "testing/simulation/machine_instance.h"

#include <algorithm>
#include <exception>
#include <utility>

#include "base/text.h"
#include "node/host/state/listed_parts.h"
#include "testing/simulation/wall_clock.h"

namespace paxoscope::simulation {
namespace {

/// All snapshots are taken at this time, so one that records when it was taken still equals the others.
constexpr int64_t kPresentUs = 1'800'000'000'000'000;
constexpr int64_t kYear2100Us = 4'102'444'800'000'000;
/// A day, an hour, a minute, a second, a millisecond and a microsecond.
constexpr int64_t kEveryUnitUs = 90'061'001'001;

/// Two instances differ in every unit. Some are before any deadline that an entry may carry, and some after
/// it.
InstanceClock clock_of(uint64_t number) {
  const int64_t skew_us = static_cast<int64_t>(number % 10'000) * kEveryUnitUs;
  if (number % 3 == 0) return {kPresentUs + skew_us, 1'001'001};
  if (number % 3 == 1) return {kYear2100Us + skew_us, kEveryUnitUs};
  return {static_cast<int64_t>(number % 1'000) + 1, 1};
}

/// Calls the user's `function` with the wall clock at `clock_us`, and turns an exception into an error.
template <class Call>
auto call_user(const char* function, int64_t clock_us, const Call& call) -> decltype(call()) {
  const SimulatedWallClock clock(clock_us);
  try {
    return call().map_error(
        [&](const Error& error) { return Error{concat(function, " failed: ", error.text)}; });
  } catch (const std::exception& exception) {
    return fail(concat(function, " threw an exception: ", exception.what()));
  } catch (...) {
    return fail(concat(function, " threw an exception"));
  }
}

}  // namespace

Result<void> read_all(Parts& parts, SavedState& state) {
  constexpr size_t kMaxBytes = size_t{64} << 20U;
  constexpr size_t kBytesPerPart = 32;  // Otherwise tiny parts would take far more memory than the limit.
  size_t bytes = 0;
  for (std::string part = parts.next(); !part.empty(); part = parts.next()) {
    if (part.size() > Parts::kMostBytes)
      return fail(concat("a part has ", part.size(), " bytes, but the limit is ", Parts::kMostBytes));
    bytes += part.size() + kBytesPerPart;
    if (bytes > kMaxBytes) return fail("its parts have not ended after 64 MiB; an empty part ends them");
    state.push_back(std::move(part));
  }
  return parts.broke_off() ? fail("its parts broke off") : Result<void>();
}

std::unique_ptr<Parts> parts_from(SavedState state) {
  return std::make_unique<native::ListedParts>(std::move(state));
}

MachineInstance::MachineInstance(const detail::TestedApplication& application, uint64_t number)
    : clock_(clock_of(number)) {
  const SimulatedWallClock clock(clock_.start_us);
  machine_ = application.create();
}

Result<bool> MachineInstance::is_well_formed(std::string_view entry) const {
  return call_user("is_well_formed()", clock_.start_us,
                   [&] { return Result<bool>(machine_->is_well_formed(entry)); });
}

Result<std::string> MachineInstance::apply(LogIndex index, std::string_view entry) {
  // The fastest clock would overflow std::chrono's nanoseconds in a long run, so it slows down.
  constexpr LogIndex kLastFastIndex = 10'000;
  const auto fast = static_cast<int64_t>(std::min(index, kLastFastIndex));
  return call_user("apply()",
                   clock_.start_us + fast * clock_.per_index_us + static_cast<int64_t>(index) - fast,
                   [&] { return machine_->try_apply(index, entry); });
}

Result<SavedState> MachineInstance::save() {
  return save_around(false, [] {});
}

Result<SavedState> MachineInstance::save_around(bool reads_first_part,
                                                const std::function<void()>& meanwhile) {
  std::unique_ptr<Parts> parts;
  SavedState state;
  bool has_ended = false;
  Result<void> saved = call_user("snapshot()", kPresentUs, [&]() -> Result<void> {
    parts = machine_->snapshot();
    if (!parts) return fail("it returned null");
    if (reads_first_part) has_ended = state.emplace_back(parts->next()).empty();
    return {};
  });
  meanwhile();
  if (has_ended) return SavedState();
  if (saved) saved = call_user("snapshot()", kPresentUs, [&] { return read_all(*parts, state); });
  return saved.map([&] { return std::move(state); });
}

Result<void> MachineInstance::restore(const SavedState& state) {
  return call_user("restore()", clock_.start_us, [&] { return machine_->restore(*parts_from(state)); });
}

Result<StateDescription> MachineInstance::describe() const {
  return call_user("describe()", kPresentUs, [&] { return Result<StateDescription>(machine_->describe()); });
}

Result<ObservedState> MachineInstance::observe() {
  return save().and_then([this](SavedState snapshot) {
    return describe().map([&](StateDescription rows) {
      return ObservedState{std::move(snapshot), std::move(rows)};
    });
  });
}

std::string MachineInstance::check_invariant() const {
  const Result<std::string> found = call_user(
      "the invariant", clock_.start_us, [&] { return Result<std::string>(machine_->check_invariant()); });
  return found ? *found : found.error().text;
}

}  // namespace paxoscope::simulation
