#include "history/observed_prefixes.h"

namespace paxoscope {

void ObservedPrefixes::add(std::string_view observed) {
  if (observed.size() > kMaxPrefixes) count_ = kMaxPrefixes + 1;
  if (count_ > kMaxPrefixes) return;
  std::vector<HistoryDigest> prefixes;
  prefixes.reserve(observed.size());
  HistoryOperation append;
  append.kind = HistoryKind::append;
  HistoryDigest digest = HistoryValue().digest;
  for (size_t i = 0; i < observed.size(); ++i) {
    append.value = HistoryValue::of(observed.substr(i, 1));
    place(append, digest);
    prefixes.push_back(digest);
  }
  // Longest first: once a prefix is already in the set, so are all shorter ones.
  for (; !prefixes.empty() && digests_.insert(prefixes.back()); prefixes.pop_back()) ++count_;
}

bool ObservedPrefixes::may_contain(const HistoryDigest& state) const {
  // An append treats null as the empty text, which is a prefix of everything.
  return count_ > kMaxPrefixes || state == HistoryValue().digest || state == HistoryValue::null().digest ||
         digests_.contains(state);
}

}  // namespace paxoscope
