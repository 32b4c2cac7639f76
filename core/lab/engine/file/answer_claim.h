// Claims about what can still happen: "A can win", "safe up to 2", "value x can be chosen".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/words.h"
#include "replica/protocol_info.h"
#include "world/world_config.h"

namespace paxoscope {

enum class AnswerKind : uint8_t {
  can_win,          ///< "A can win", "A can win in term 4"
  only_winners,     ///< "only A,B can win"
  votes_for,        ///< "B votes for A". The candidate is the first name.
  log_adopted,      ///< "A's log can be adopted"
  safe_up_to,       ///< "safe up to 2"
  entry_lost,       ///< "entry 3.2 can be lost". Its negation is "entry 3.2 is safe".
  entry_committed,  ///< "entry 3.2 can be committed"
  value_chosen,     ///< "value x is chosen"
  nothing_chosen,   ///< "no value is chosen"
  value_possible,   ///< "value x can be chosen"
  any_value,        ///< "any value can be chosen"
  only_values,      ///< "only x,y can be chosen"
  logs_possible,    ///< "logs are possible"
};

struct AnswerClaim {
  AnswerKind kind = AnswerKind::safe_up_to;
  bool negated = false;
  std::vector<std::string> names = {};  ///< Servers, by letter or typed name; or values.
  LogIndex index = 0;
  uint64_t term = 0;  ///< 0: any.
};

/// Returns whether the words are meant as such a claim, even if they are not a valid one.
bool begins_answer_claim(const WordReader& words);
Result<AnswerClaim> parse_answer_claim(std::string_view text);

/// Returns whether the claim means something for the protocol.
bool applies_to(const AnswerClaim& claim, const ProtocolInfo& protocol);
/// Fails if the claim names a server that `world` lacks.
Result<void> check_claimed_servers(const AnswerClaim& claim, const WorldConfig& world);

}  // namespace paxoscope
