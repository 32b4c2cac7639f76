#include "pbft/checkpoints.h"

#include <algorithm>
#include <utility>

#include "base/hash_members.h"
#include "pbft/checkpoint_rules.h"

namespace paxoscope::pbft {

Checkpoint Checkpoints::take(const Context& context, LogIndex index, const KeyValues& state) {
  const Checkpoint message = signed_by(context.key, Checkpoint{index, state_digest(state)});
  unstable_.push_back({index, message.digest, std::make_shared<const KeyValues>(state)});
  add_vote(message);
  return message;
}

void Checkpoints::handle(Context& context, const Checkpoint& message) {
  const Storage& storage = context.storage();
  const bool is_kept = keeps_checkpoint(context.cluster, context.id, storage, message);
  const Unstable* own = find(message.index);
  context.observer.report(
      CheckpointChecked{message, storage.low_watermark(), is_kept, own != nullptr ? &own->digest : nullptr});
  if (!is_kept) return;

  add_vote(message);
  try_stabilize(context, message.index);
}

void Checkpoints::try_stabilize(Context& context, LogIndex index) {
  const Unstable* own = find(index);
  std::vector<Signature> signatures;
  for (const Checkpoint& vote : votes_)
    if (own != nullptr && vote.index == index && vote.digest == own->digest)
      insert_by_signer(signatures, vote.signature);
  // A quorum's signatures can replace the log in a ViewChange, because every server can verify them (Z6).
  const Tally matching{static_cast<uint32_t>(signatures.size()), context.cluster.quorum()};
  context.observer.report(CheckpointsCounted{index, context.storage().executed, own != nullptr, matching});
  if (own == nullptr || matching.is_short()) return;

  stabilize(context, {index, own->digest, shared_list(signatures)}, own->state);
}

void Checkpoints::stabilize_if_alone(Context& context) {
  if (context.cluster.quorum() == 1 && !unstable_.empty()) try_stabilize(context, unstable_.back().index);
}

void Checkpoints::adopt(Context& context, const CheckpointProof& proof) {
  if (const Unstable* own = find(proof.index); own != nullptr && own->digest == proof.digest)
    stabilize(context, proof, own->state);
}

void Checkpoints::stabilize(Context& context, const CheckpointProof& proof,
                            std::shared_ptr<const KeyValues> state) {
  Storage& storage = context.edit();
  PAXO_ASSERT(proof.index > storage.low_watermark() && proof.index <= storage.executed && state != nullptr);
  context.observer.report(CheckpointStabilized{proof, storage});
  storage.checkpoint = proof;
  storage.snapshot = std::move(state);
  const auto is_covered = [&](const auto& item) { return item.index <= storage.low_watermark(); };
  std::erase_if(storage.slots, is_covered);
  std::erase_if(unstable_, is_covered);
  std::erase_if(votes_, is_covered);
}

const Checkpoints::Unstable* Checkpoints::find(LogIndex index) const {
  for (const Unstable& checkpoint : unstable_)
    if (checkpoint.index == index) return &checkpoint;
  return nullptr;
}

void Checkpoints::add_vote(const Checkpoint& message) {
  const auto earlier = std::find_if(votes_.begin(), votes_.end(), [&](const Checkpoint& vote) {
    return vote.index == message.index && vote.signature.signer() == message.signature.signer();
  });
  if (earlier == votes_.end())
    votes_.push_back(message);
  else
    *earlier = message;
}

void Checkpoints::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher, add(unstable_), skip(votes_));
  uint64_t sum = 0;  // The order of arrival makes no difference.
  for (const Checkpoint& vote : votes_) sum += hash_of(vote.signature);
  hasher.add(sum);
}

}  // namespace paxoscope::pbft
