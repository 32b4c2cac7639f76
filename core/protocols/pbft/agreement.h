// The three phases in which servers agree on the request at an index (Z2 to Z4). Their decisions are
// in normal_case_rules.h.
#pragma once

#include <vector>

#include "pbft/context.h"
#include "pbft/vote_log.h"

namespace paxoscope::pbft {

class Agreement {
 public:
  /// After a restart, counts the server's own votes again, which follow from its disk.
  void restore(Context& context);

  /// At the primary: gives the request the next index, unless it has one in this view or the window is full.
  void propose(Context& context, const Request& request);
  void handle(Context& context, const PrePrepare& proposal);
  void handle(Context& context, const Prepare& prepare);
  void handle(Context& context, const Commit& commit);

  /// Call it when the server has entered a view or moved its watermarks. It drops obsolete votes, and accepts
  /// the proposals that have become acceptable: those of the NewView, and those that arrived early.
  void resume(Context& context);

  /// Sends the server's own messages about a slot to one peer again.
  static void repeat_votes(Context& context, const Slot& slot, ServerId peer);

  const VoteLog& votes() const { return votes_; }
  void add_to(Hasher& hasher) const;

 private:
  void hold(const Context& context, const PrePrepare& proposal);
  void accept(Context& context, const PrePrepare& proposal);
  void handle_vote(Context& context, const LoggedVote& vote, uint64_t digest);
  /// Keeps a vote that can never count, so that the user can see it.
  void keep_for_display(const Context& context, LoggedVote vote, VoteDefect defect);
  void add_own_vote(const Context& context, Phase phase, const Vote& vote);
  /// Moves an index on to prepared and to committed, as far as its votes allow.
  void advance(Context& context, LogIndex index);
  bool try_prepare(Context& context, const PrePrepare& proposal);
  void try_commit(Context& context, const PrePrepare& proposal);
  Entries<Signature> matching_signatures(const Context& context, Phase phase,
                                         const PrePrepare& proposal) const;

  VoteLog votes_;
  /// Proposals that have overtaken their NewView, or the checkpoint that moves the window. At most one per
  /// index and primary.
  std::vector<PrePrepare> early_;
};

}  // namespace paxoscope::pbft
