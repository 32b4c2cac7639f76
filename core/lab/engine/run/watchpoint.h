// Finds the events that change a watched value, or that make a condition true.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/run/simulation.h"

namespace paxoscope {

/// What is watched at a server: a variable, such as "nextIndex[B]", or "entry 3" or "future op#1".
struct WatchTarget {
  enum class Kind : uint8_t { field, entry, future };
  Kind kind = Kind::field;
  std::string field = {};
  LogIndex index = 0;
  Claim future = {};  ///< Only its client and number count.
};
std::optional<WatchTarget> parse_watch_target(std::string_view text);
/// Returns the name by which a field is watched.
std::string watch_name(const Field& field);
/// Returns the low-water marks of the server's shadow log as a field; nothing if it has none.
std::optional<Field> low_water_marks_field(const ServerView& server, const std::vector<std::string>& names);
/// Returns a server's fields and details, or those on its disk while it is down.
std::vector<Field> watchable_fields(const World::Host& host, const std::vector<std::string>& names = {});
/// These two describe an entry, which `view` must have as its first cell, and a log as a whole.
std::string watched_entry(const ServerView& view, LogIndex index, const std::vector<std::string>& names);
std::string watched_log(LogIndex length, std::string_view last_label, LogIndex compacted);
/// Returns the value as text. It is empty while there is no such thing.
std::string watched_value(const World& world, ServerId server, const WatchTarget& target,
                          const std::vector<std::string>& names = {});

/// Evaluates one stop of the unit `watch` or `condition`, or only the guard of one of the unit `event`, by
/// replaying a copy of the run. It remembers the stretch that it has replayed, so asking for consecutive
/// events in either direction plays each about once.
class Watchpoint {
 public:
  /// parse_stop() must have made `stop`.
  Watchpoint(const Simulation& simulation, const Stop& stop);
  // The copy of the run points to `condition_`.
  Watchpoint(const Watchpoint&) = delete;
  Watchpoint& operator=(const Watchpoint&) = delete;

  [[nodiscard]] const Stop& stop() const { return stop_; }
  /// `event` must have been computed.
  bool is_hit_at(uint64_t event);

 private:
  void start_at(uint64_t event);
  /// Returns whether the copy's last event is a hit.
  bool observe();
  bool observe_condition();

  const Simulation& simulation_;
  Stop stop_;
  WatchTarget target_;
  Condition condition_;

  uint64_t revision_ = 0;
  std::optional<RunState> copy_;
  uint64_t first_ = 0;
  std::vector<uint8_t> hits_;  ///< For each event after `first_`, up to the copy's.

  // These describe the copy.
  std::string value_;
  bool holds_ = false;
  uint64_t history_length_ = 0;
  std::vector<uint64_t> retries_;  ///< For each simple condition.
  LogIndex hashed_after_ = 0;
  uint64_t entries_hash_ = 0;  ///< Covers the watched entries after `hashed_after_`.
};

}  // namespace paxoscope
