// The table of ballot leader election. The lab's Ballots view, its Election tool and the lessons all show it.
#pragma once

#include "analysis/subjects/subject_picture.h"

namespace paxoscope {

struct BallotTableOptions {
  bool shows_open_round = false;  ///< Otherwise each row has its server's last complete round.
  bool shows_replies = false;     ///< Shows the ballots that a server has heard, instead of only the senders.
  bool shows_hand_over = false;   ///< Adds what Sequence Paxos has made of the elected ballot.
};

/// Returns a row for each server: its own ballot, whom it has heard, and the ballot that it elects.
PictureTable ballot_table(const Observation& seen, const BallotTableOptions& options);
/// Returns the ballots in a round's replies. It marks those whose senders are not quorum-connected.
PictureLine heard_ballots(const Observation& seen, const ElectionView& election, bool of_open_round);
/// Orders the ballots of the quorum-connected servers, and says which wins. `first_leader` is the setup's.
PictureLine ballot_order(const Observation& seen, ServerId first_leader);
/// Returns whether the server may take part in the election, but its trace does not say how.
bool lacks_election_report(const ServerView& server);

}  // namespace paxoscope
