#include "pbft/checkpoints.h"

#include <algorithm>
#include <utility>

namespace paxoscope::pbft {

Checkpoint Checkpoints::take(const Context& context, LogIndex index, const KeyValues& state) {
  const Checkpoint message = signed_by(context.key, Checkpoint{index, state_digest(state)});
  unstable_.push_back({index, message.digest, std::make_shared<const KeyValues>(state)});
  add_vote(message);
  return message;
}

void Checkpoints::handle(Context& context, const Checkpoint& message) {
  const Storage& storage = context.storage();
  PAXO_LINE(context.lines, "checkpoint.on", "{}", message.index, line_server(message.signature.signer()));
  if (context.is_forged(message.signature, digest_of(message))) return;
  const bool is_expected = message.index > storage.low_watermark() &&
                           message.index <= storage.executed + 2 * uint64_t{storage.window} &&
                           message.index % context.cluster.checkpoint_interval == 0 &&
                           message.signature.signer() != context.id;
  if (PAXO_IF(context.lines, "checkpoint.outside", !is_expected, "{}", message.index,
              storage.low_watermark()))
    return;
  const Unstable* own = find(message.index);
  PAXO_LINE(context.lines, "checkpoint.keep", "", own != nullptr && own->digest != message.digest);
  add_vote(message);
  try_stabilize(context, message.index);
}

void Checkpoints::try_stabilize(Context& context, LogIndex index) {
  const Unstable* own = find(index);
  if (PAXO_IF(context.lines, "checkpoint.behind", own == nullptr, "{} < {}", context.storage().executed,
              index))
    return;
  std::vector<Signature> signatures;
  for (const Checkpoint& vote : votes_)
    if (vote.index == index && vote.digest == own->digest) insert_by_signer(signatures, vote.signature);
  if (falls_short(context.lines, "checkpoint.short", static_cast<uint32_t>(signatures.size()),
                  context.cluster.bounds.quorum, context.cluster.quorum(), index))
    return;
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
  PAXO_LINE(context.lines, "stable.move", "{} → {}", storage.low_watermark(), proof.index,
            proof.index + storage.window, proof.signatures.size());
  context.note(Rule::Z6, "{s}'s checkpoint at index {0} is stable, so it drops its log up to there",
               {note_index("index", proof.index)});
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
  uint64_t sum = 0;  // The order of arrival makes no difference.
  for (const Checkpoint& vote : votes_) sum += hash_of(vote.signature);
  hasher.add(sum);
}

}  // namespace paxoscope::pbft
