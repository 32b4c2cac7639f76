#include "work/autosave.h"

#include <utility>

#include "base/hash.h"

namespace paxoscope {

void Autosave::begin(const WorkItem& opened) {
  key_ = opened.summary.key;
  body_hash_ = hash_of(opened.body);
  owns_item_ = true;
}

void Autosave::update(WorkItem current, Lineage lineage, uint64_t now_ms, WorkLibrary& library) {
  const uint64_t body_hash = hash_of(current.body);
  if (std::exchange(body_hash_, body_hash) == body_hash) return;
  const std::string previous = std::exchange(key_, current.summary.key);
  const WorkLibrary::Entry* existing = library.find(key_);
  if (existing != nullptr && !existing->summary) existing = nullptr;
  if (key_ == previous) {
    if (existing == nullptr || !owns_item_) return;
    current.summary.changed_ms = existing->summary->changed_ms;
    current.summary.namesakes = existing->summary->namesakes;
    library.put(std::move(current));
  } else if (existing == nullptr) {
    current.summary.changed_ms = now_ms;
    const std::string replaced = owns_item_ && lineage == Lineage::edited ? previous : std::string();
    current.summary.namesakes = library.namesakes_for(current.summary.name, replaced);
    library.put(std::move(current), replaced);
    owns_item_ = true;
  } else if (std::exchange(owns_item_, false) && lineage == Lineage::edited) {
    library.remove(previous);
  }
}

}  // namespace paxoscope
