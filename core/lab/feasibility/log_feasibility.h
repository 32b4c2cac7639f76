// Decides whether a run of a protocol could have produced a set of initial logs.
#pragma once

#include <string>

#include "replica/protocol_info.h"
#include "world/world_config.h"

namespace paxoscope {

struct LogVerdict {
  enum class Kind : uint8_t {
    possible,    ///< A sequence of leaders that produces the logs was found.
    impossible,  ///< The logs violate a property that every run has, or no such sequence exists.
    unknown,     ///< They violate none of the properties, and the bounded search did not settle the question.
  };
  Kind kind = Kind::possible;
  ServerId server = 0;  ///< If impossible: the server whose log shows the violation.
  /// If impossible: "Log Matching: …", and what that assumes. If possible: how, as in "A leads term 1". It
  /// may have several sentences, and has no final full stop. It is empty if the verdict is unknown.
  std::string text = {};
  /// If possible: the explanation needs steps that the planned runs do not take, so none can be played.
  bool lacks_run = false;
};

/// Judges `config.initial_logs` as a state in which no term above the highest typed one has begun. A server
/// whose term is not typed may be in any term up to that one. It assumes that no rule is disabled.
/// check_initial_state() must accept `protocol`.
LogVerdict judge_initial_logs(const WorldConfig& config, const ProtocolInfo& protocol);

}  // namespace paxoscope
