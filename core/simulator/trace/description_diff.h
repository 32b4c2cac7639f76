// Finds what a state event has to say about a server's role, inspector rows and registers.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "trace/trace_line.h"

namespace paxoscope::traces {

/// Remembers what has been reported about one server.
class DescriptionDiff {
 public:
  /// Adds to `state` what differs in `view` from the previous call. If it adds the role, the caller must add
  /// `leads`, which a reader would otherwise infer from the role.
  void add_changes(const ServerView& view, StateReport& state, TextPool& texts);
  /// Makes the next call report the role, which a reader discards when the server stops.
  void forget_role() { role_.reset(); }

 private:
  /// The role, its text, the epoch that the server leads, and its activity.
  std::optional<std::tuple<Role, std::string, Epoch, std::string>> role_;
  bool has_activity_ = false;
  std::map<std::string, std::string> fields_;
  std::map<std::string, std::pair<std::string, Epoch>> registers_;
};

}  // namespace paxoscope::traces
