#include "swarm/liar_count.h"

#include <charconv>

#include "base/text.h"
#include "base/types.h"

namespace paxoscope {

Result<LiarCount> parse_liar_count(std::string_view text) {
  if (text == "f") return LiarCount{.adds_tolerated = true};
  LiarCount count{.adds_tolerated = text.starts_with("f+")};
  const std::string_view digits = text.substr(count.adds_tolerated ? 2 : 0);
  const char* end = digits.data() + digits.size();
  const auto [stop, error] = std::from_chars(digits.data(), end, count.number);
  if (error != std::errc() || stop != end || count.number >= kMaxServers)
    return fail(concat("expected a number below ", kMaxServers, ", 'f' or 'f+1', but found ", quote(text)));
  return count;
}

}  // namespace paxoscope
