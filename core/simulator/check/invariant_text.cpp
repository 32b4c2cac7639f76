#include "check/invariant_text.h"

#include "check/atomic_commit.h"

namespace paxoscope {

const InvariantWording* own_wording(CheckId id, const ProtocolInfo& protocol) {
  for (const InvariantWording& wording : kind_of(protocol).wordings)
    if (std::string_view(wording.id) == check_info(id).id) return &wording;
  return nullptr;
}

InvariantText invariant_text(const InvariantInfo& invariant) {
  return {invariant.title, concat(invariant.title, ": ", invariant.summary), invariant.description,
          invariant.id};
}

std::vector<InvariantText> invariants_of(const ProtocolInfo& protocol) {
  std::vector<InvariantText> all;
  for (size_t i = 0; i < kCheckCount; ++i)
    if (const auto id = static_cast<CheckId>(i); invariant_applies(id, protocol))
      all.push_back(invariant_text(id, protocol));
  for (const InvariantInfo* added : added_invariants(protocol)) all.push_back(invariant_text(*added));
  return all;
}

std::optional<InvariantText> find_invariant(std::string_view id, const ProtocolInfo& protocol) {
  for (const InvariantInfo* added : added_invariants(protocol))
    if (id == added->id) return invariant_text(*added);
  for (size_t i = 0; i < kCheckCount; ++i)
    if (const auto check = static_cast<CheckId>(i); id == check_info(check).id)
      return invariant_text(check, protocol);
  return std::nullopt;
}

InvariantText invariant_text(CheckId id, const ProtocolInfo& protocol) {
  if (const InvariantWording* own = own_wording(id, protocol); own != nullptr && own->title != nullptr)
    return invariant_text(InvariantInfo{own->id, own->title, own->summary, own->description});
  const CheckInfo& info = check_info(id);
  const bool has_raft_title = info.raft_title != nullptr && protocol.traits.leader_per_number;
  const std::string title = has_raft_title ? info.raft_title : protocol.words.say(info.title());
  return {title, title + protocol.words.say(info.name + info.title().size()),
          protocol.words.say(info.description), info.id};
}

}  // namespace paxoscope
