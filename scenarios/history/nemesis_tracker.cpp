#include "scenarios/history/nemesis_tracker.h"

#include <algorithm>

namespace paxoscope::histories {

namespace {

constexpr size_t kMaxOpenFaults = 16;

struct Remedy {
  std::string_view word;
  std::string_view fault;  ///< What it ends by preference.
};
constexpr Remedy kRemedies[] = {{"stop", ""},        {"heal", "partition"}, {"recover", ""},
                                {"resume", "pause"}, {"restart", "kill"},   {"reset", "clock"}};

}  // namespace

bool NemesisTracker::end_faults(std::string_view part, uint64_t event) {
  std::erase_if(open_, [&](size_t index) {
    if (intervals_[index].name.find(part) == std::string::npos) return false;
    intervals_[index].ended = event;
    just_ended_.push_back(index);
    return true;
  });
  return !just_ended_.empty();
}

void NemesisTracker::add(std::string_view f, uint64_t event) {
  if (f.empty()) return;
  // Jepsen logs each operation twice. A fault may last until the operation that ends it has completed.
  if (f == previous_) {
    for (const size_t index : just_ended_) intervals_[index].ended = event;
    just_ended_.clear();
    return;
  }
  previous_ = f;
  just_ended_.clear();
  // After a kill, "start" starts the database. Otherwise it starts a fault.
  if (f == "start" && end_faults("kill", event)) return;
  for (const auto& [word, fault] : kRemedies) {
    if (f == word) {
      if (!end_faults(fault, event)) end_faults("", event);
      return;
    }
    if (f.starts_with(word) && f[word.size()] == '-') {  // "stop-partition" ends "start-partition".
      if (!end_faults(f.substr(word.size() + 1), event) && !fault.empty()) end_faults(fault, event);
      return;
    }
  }
  const auto is_same = [&](size_t index) { return intervals_[index].name == f; };
  if (open_.size() == kMaxOpenFaults || std::any_of(open_.begin(), open_.end(), is_same)) return;
  open_.push_back(intervals_.size());
  intervals_.push_back({std::string(f), event, kNever});
}

}  // namespace paxoscope::histories
