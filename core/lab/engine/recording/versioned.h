// A value together with all its earlier versions, so that any event can be shown without replaying.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace paxoscope::traces {

template <class T>
class Versioned {
 public:
  /// Sets the value from `event` on. Events never decrease.
  void set(uint64_t event, const T& value) {
    if (!versions_.empty() && versions_.back().first == event) versions_.pop_back();
    if (!(value == latest())) versions_.emplace_back(event, value);
  }
  /// Returns the value after `event`; T() if it had not been set by then.
  [[nodiscard]] T at(uint64_t event) const {
    const auto after = std::partition_point(versions_.begin(), versions_.end(),
                                            [event](const auto& version) { return version.first <= event; });
    return after == versions_.begin() ? T() : (after - 1)->second;
  }
  [[nodiscard]] T latest() const { return versions_.empty() ? T() : versions_.back().second; }

 private:
  std::vector<std::pair<uint64_t, T>> versions_;
};

}  // namespace paxoscope::traces
