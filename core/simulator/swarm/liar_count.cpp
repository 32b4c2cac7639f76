#include "swarm/liar_count.h"

#include "base/text.h"
#include "base/types.h"
#include "base/words.h"

namespace paxoscope {

Result<LiarCount> parse_liar_count(std::string_view text) {
  if (text == "f") return LiarCount{.adds_tolerated = true};
  LiarCount count{.adds_tolerated = text.starts_with("f+")};
  count.number = parse_integer<uint32_t>(text.substr(count.adds_tolerated ? 2 : 0)).value_or(kMaxServers);
  if (count.number >= kMaxServers)
    return fail(concat("expected a number below ", kMaxServers, ", 'f' or 'f+1', but found ", quote(text)));
  return count;
}

}  // namespace paxoscope
