#include "world/mix.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"

namespace paxoscope {

namespace {

constexpr std::string_view kNames[kOperationKinds] = {"put", "get", "del", "append", "cas"};

}  // namespace

Result<OperationMix> parse_mix(std::string_view text) {
  OperationMix mix{};
  size_t kind = kOperationKinds;  // whose weight may follow
  bool any = false;
  for (std::string_view word = take_field(text, " ,\t"); !word.empty(); word = take_field(text, " ,\t")) {
    const uint64_t weight = parse_integer<uint64_t>(word).value_or(0);
    if (kind < kOperationKinds && word[0] >= '0' && word[0] <= '9') {
      if (weight == 0 || weight > kMaxWeight)
        return fail(concat(quote(word), " is not a weight; weights are whole numbers from 1 to ", kMaxWeight));
      mix[kind] = static_cast<uint16_t>(weight);
      kind = kOperationKinds;
      continue;
    }
    for (kind = 0; kind < kOperationKinds && word != kNames[kind];) ++kind;
    if (kind == kOperationKinds || mix[kind] != 0)
      return fail(kind == kOperationKinds ? quote(word) + " is not an operation; write a mix like this: put 5, get 4, del 1, append 1, cas 1"
                                          : quote(word) + " appears twice in the mix");
    mix[kind] = 1;
    any = true;
  }
  if (!any) return fail("a mix must name at least one operation, as in: put 5, get 4");
  return mix;
}

std::string format_mix(const OperationMix& mix) {
  std::string text;
  for (size_t kind = 0; kind < kOperationKinds; ++kind)
    if (mix[kind] != 0) text.append(text.empty() ? "" : ", ").append(kNames[kind]).append(concat(" ", mix[kind]));
  return text;
}

}  // namespace paxoscope
