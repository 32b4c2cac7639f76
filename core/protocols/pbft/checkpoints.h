// Checkpoints, which move the watermarks and let a server drop its log (Z6).
#pragma once

#include <memory>
#include <span>
#include <vector>

#include "base/hash_members.h"
#include "pbft/context.h"

namespace paxoscope::pbft {

class Checkpoints {
 public:
  /// Keeps a copy of the state after `index`, and returns the server's Checkpoint message for it.
  Checkpoint take(const Context& context, LogIndex index, const KeyValues& state);
  void handle(Context& context, const Checkpoint& message);
  /// Makes the server's own checkpoint at `index` stable if a quorum has signed its digest.
  void try_stabilize(Context& context, LogIndex index);
  /// With a quorum of one, makes the newest checkpoint stable. That waits for the event after take(), because
  /// the host could not otherwise read the entry that the server has just executed.
  void stabilize_if_alone(Context& context);
  /// Makes the server's own checkpoint stable with a verified proof from elsewhere. It does nothing if the
  /// server has no checkpoint with that index and digest.
  void adopt(Context& context, const CheckpointProof& proof);
  /// Makes `proof` the stable checkpoint, with `state` as its snapshot, and drops everything up to it.
  void stabilize(Context& context, const CheckpointProof& proof, std::shared_ptr<const KeyValues> state);

  /// Returns the Checkpoint messages above the low watermark, including its own, in order of arrival.
  std::span<const Checkpoint> votes() const { return votes_; }
  void add_to(Hasher& hasher) const;

 private:
  struct Unstable {
    LogIndex index = 0;
    uint64_t digest = 0;
    std::shared_ptr<const KeyValues> state = {};

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(index, digest), skip(state)); }
  };

  const Unstable* find(LogIndex index) const;
  void add_vote(const Checkpoint& message);

  std::vector<Unstable> unstable_;
  std::vector<Checkpoint> votes_;  ///< At most one per signer and index.
};

}  // namespace paxoscope::pbft
