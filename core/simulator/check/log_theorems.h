// Checks the papers' theorems about entries that no server has decided yet. They fail before any client can
// notice, and may be the only ones that ever do.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "check/chosen.h"

namespace paxoscope {

enum class CheckId : uint8_t;  // check/checker.h

/// A value: copy it with the simulator that it watches. What it remembers follows from the servers' current
/// state, so the model checker need not hash it.
class LogTheorems {
 public:
  struct Failure {
    CheckId check;
    std::string text;
    std::vector<uint64_t> events;
    LogIndex index = 0;
  };

  /// `name` returns what a text calls a server.
  LogTheorems(const ProtocolInfo& protocol, std::string (*name)(ServerId));

  [[nodiscard]] bool needs_chosen_log() const { return checks_chosen_; }
  /// Checks Log Matching and Leader Append-Only at a correct server that an event has changed.
  void check_log(const World& world, const World::Host& host, std::vector<Failure>& failures);
  /// Checks that nothing chosen is lost or replaced, and that the entries from `first_decided` to
  /// `last_decided`, which `host` is the first to decide in this event, are chosen. `chosen` has seen the
  /// event.
  void check_chosen(const World& world, const World::Host& host, const ChosenLog& chosen,
                    LogIndex first_decided, LogIndex last_decided, std::vector<Failure>& failures) const;

 private:
  /// The end of a server's log, as it was last seen.
  struct LogEnd {
    LogIndex length = 0;
    uint64_t identity = 0;
    Epoch leads;
    uint64_t write = 0;  ///< SimHost::scheduled_write, without which the log does not change.
  };

  [[nodiscard]] std::string describe_choice(const World& world, const ChosenLog::Entry& entry,
                                            LogIndex index) const;

  std::string (*name_)(ServerId);
  bool checks_chosen_;
  bool checks_decided_;
  bool checks_terms_;
  std::vector<LogEnd> ends_;  ///< By position in World::hosts().
};

}  // namespace paxoscope
