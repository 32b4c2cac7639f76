// The data of the partition atlas, public/atlas.jsonl: a header, and then one line for each case.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace paxoscope::atlas {

inline constexpr uint64_t kAtlasSeeds = 20;

/// One network, which fails while A leads.
struct Case {
  const char* family = "";  ///< "two-way", "lagging", "one-way", "unreliable" or "sample".
  uint32_t servers = 0;
  std::string fault = {};  ///< An action, such as "cut A-B,C>D". It is empty for the intact network.
  bool lags = false;       ///< Server B has just missed a write.
  bool has_quorum = true;
  const char* paper = nullptr;  ///< The ID of the table's script, if the Omni-Paxos paper has this network.
};

/// Within a family and a cluster size, the cases with the fewest cuts come first.
std::vector<Case> all_cases();
/// Lists the protocols, and the scenario text that the page needs to link to a run.
std::string header_line(uint64_t seeds);
/// Plays the case with every protocol. Seed 1 uses the case's own names, and the others rename the servers.
std::string case_line(const Case& tested, uint64_t seeds);

}  // namespace paxoscope::atlas
