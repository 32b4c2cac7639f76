#include "history/readers/nemesis_tracker.h"

#include <algorithm>
#include <set>

namespace paxoscope::histories {

namespace {

constexpr size_t kMaxOpenFaults = 16;

/// The faults that have a remedy of their own, and all others.
enum class FaultKind : uint8_t { kill, pause, clock, other };

/// An operation's name, split at its first hyphen: "stop" and "partition".
struct NemesisName {
  explicit NemesisName(std::string_view f)
      : verb(f.substr(0, f.find('-'))), object(f.substr(std::min(verb.size() + 1, f.size()))) {}

  [[nodiscard]] bool is_any(std::initializer_list<std::string_view> verbs) const {
    return std::find(verbs.begin(), verbs.end(), verb) != verbs.end();
  }
  [[nodiscard]] FaultKind fault_kind() const {
    if (is_any({"kill", "crash"})) return FaultKind::kill;
    if (is_any({"pause", "suspend", "freeze"})) return FaultKind::pause;
    return is_any({"bump", "strobe", "skew", "clock"}) || object.starts_with("clock") ? FaultKind::clock
                                                                                      : FaultKind::other;
  }
  /// Returns whether it is an action that nothing undoes, such as a membership change.
  [[nodiscard]] bool is_momentary() const {
    return is_any({"bitflip", "truncate", "corrupt", "grow", "shrink", "add", "remove", "join", "leave",
                   "compact", "defrag"});
  }

  std::string_view verb, object;
};

/// Forms the intervals from the operations, in order.
class FaultPairing {
 public:
  explicit FaultPairing(const std::vector<NemesisInterval>& operations) {
    bool has_stop = false, names_its_faults = false;
    for (const NemesisInterval& operation : operations) {
      const NemesisName name(operation.name);
      if (name.fault_kind() == FaultKind::kill) killed_.insert(name.object);
      has_stop = has_stop || operation.name == "stop";
      names_its_faults = names_its_faults || name.fault_kind() != FaultKind::other || name.verb == "resume" ||
                         (name.is_any({"start", "stop"}) && !name.object.empty());
    }
    start_is_fault_ = has_stop || !names_its_faults;
  }

  void add(const NemesisInterval& operation) {
    const NemesisName name(operation.name);
    if (name.verb == "check" || end_faults(name, operation.ended)) return;
    if (name.is_momentary()) return intervals_.push_back(operation);
    const auto is_same = [&](size_t index) { return intervals_[index].name == operation.name; };
    if (open_.size() == kMaxOpenFaults || std::any_of(open_.begin(), open_.end(), is_same)) return;
    open_.push_back(intervals_.size());
    intervals_.push_back({operation.name, operation.began, kNever});
  }

  std::vector<NemesisInterval> take() { return std::move(intervals_); }

 private:
  /// Returns whether `name` is a remedy. Jepsen applies every remedy at the end of a test, whether or not its
  /// fault is in effect, so a remedy without a fault neither begins one nor ends another.
  bool end_faults(const NemesisName& name, uint64_t event) {
    if (name.verb == "start") {
      const bool restarts = name.object.empty() ? !start_is_fault_ : killed_.contains(name.object);
      return end_matching(FaultKind::kill, name.object, event) || restarts;
    }
    if (name.is_any({"restart", "resume", "reset"})) {
      const FaultKind kind = name.verb == "restart"  ? FaultKind::kill
                             : name.verb == "resume" ? FaultKind::pause
                                                     : FaultKind::clock;
      const bool names_kind = kind == FaultKind::clock && name.object.starts_with("clock");
      if (!end_matching(kind, names_kind ? "" : name.object, event) && !name.object.empty())
        end_matching(FaultKind::other, name.object, event);
      return true;
    }
    if (!name.is_any({"stop", "heal", "recover"})) return false;
    const bool ends_all = name.verb == "recover";
    if (!ends_all && end_matching(FaultKind::other, name.object, event)) return true;
    if (!end_matching(std::nullopt, name.object, event) && name.verb == "heal")
      end_matching(FaultKind::other, "partition", event);
    return true;
  }

  /// Ends the open faults of `kind`, or of any kind, whose names contain `part`. Returns whether there were
  /// any.
  bool end_matching(std::optional<FaultKind> kind, std::string_view part, uint64_t event) {
    return 0 != std::erase_if(open_, [&](size_t index) {
             NemesisInterval& fault = intervals_[index];
             if ((kind && NemesisName(fault.name).fault_kind() != kind) ||
                 fault.name.find(part) == std::string::npos)
               return false;
             fault.ended = event;
             return true;
           });
  }

  std::set<std::string_view> killed_;  ///< The objects of the history's kills: "master" for "kill-master".
  bool start_is_fault_ = true;         ///< Otherwise a plain `start` starts the database.
  std::vector<NemesisInterval> intervals_;
  std::vector<size_t> open_;  ///< Indexes into `intervals_`.
};

}  // namespace

void NemesisTracker::add(std::string_view f, uint64_t event) {
  if (f.empty()) return;
  // Jepsen logs each operation twice. A fault may last until the operation that ends it has completed.
  if (!operations_.empty() && operations_.back().name == f &&
      operations_.back().ended == operations_.back().began)
    operations_.back().ended = event;
  else
    operations_.push_back({std::string(f), event, event});
}

std::vector<NemesisInterval> NemesisTracker::finish() && {
  FaultPairing pairing(operations_);
  for (const NemesisInterval& operation : operations_) pairing.add(operation);
  return pairing.take();
}

}  // namespace paxoscope::histories
