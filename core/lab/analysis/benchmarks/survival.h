// Who survives partial connectivity: the same script of failing links for each protocol, for play_seed().
#pragma once

#include <span>
#include <string>

#include "protocols.h"
#include "engine/file/scenario.h"

namespace paxoscope {

struct SurvivalScript {
  const char* id;      ///< "quorum-loss"
  const char* text;    ///< what fails, in one sentence
  char leader;         ///< who leads when it begins
  const char* steps;   ///< actions as in scenarios, one a line; "+50ms": so much later; {X: cut X>C}: for all servers but C
  uint32_t servers[3]; ///< with which numbers of servers it makes sense; 0: no more
};
std::span<const SurvivalScript> survival_scripts();

/// The scenario, as a file has it.
std::string survival_text(const SurvivalScript& script, uint32_t servers);

inline constexpr TimeUs kSurvivalTimeoutUs = 100'000;  ///< "ET": the election timeout

/// What the published table says, and why the figures here may say something else.
struct Published {
  bool recovers = false;
  const char* difference = "";  ///< empty: none
};
/// Null where nothing is published.
const Published* published(std::string_view protocol, std::string_view script);

}  // namespace paxoscope
