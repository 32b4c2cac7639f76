// Translates a Paxos question that lists the proposers' messages, as in "Q sends accept(5, oak) to K and L".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "notation/doubt.h"

namespace paxoscope::solve::servers {

struct MessageTranslation {
  std::vector<std::string> lines = {};  ///< In the plain notation. The first names the acceptors.
  std::vector<uint32_t> numbers = {};   ///< The typed line of each.
  std::vector<notation::SkippedText> skipped = {};
  std::vector<notation::Doubt> doubts = {};
};

/// Returns whether any line has a sender, a receiver, and a Prepare or an Accept.
bool has_paxos_messages(std::string_view text);
Result<MessageTranslation> translate_paxos_messages(std::string_view text);

}  // namespace paxoscope::solve::servers
