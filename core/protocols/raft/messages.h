// What Raft servers say to each other. Entries and snapshots are shared, not copied.
#pragma once

#include <type_traits>
#include <variant>
#include <vector>

#include "base/hash_members.h"
#include "base/variant_index.h"
#include "raft/log/storage.h"
#include "storage/entries.h"

namespace paxoscope {
struct Command;  // replica/command.h
}  // namespace paxoscope

namespace paxoscope::raft {

/// Whether T is the simulator's entry type. With any other, every optimization is on at compile time.
template <class T>
inline constexpr bool kIsSimulated = std::is_same_v<T, Command>;

/// "Would you vote for me in term Message::term?" Changes nothing (R8).
struct PreVoteRequest {
  LogIndex last_index = 0;
  Term last_term = 0;
};
/// Granted: Message::term is the one that was asked for. Refused: the refuser's.
struct PreVoteAnswer {
  bool granted = false;
};

/// R1, R2. Leaves once the sender's term and its vote for itself are durable.
struct VoteRequest {
  LogIndex last_index = 0;
  Term last_term = 0;
  bool transfer = false;  ///< the leader asked for it: those who hear a leader vote too (R11)
};
/// Leaves once the vote is durable.
struct VoteAnswer {
  bool granted = false;
};

/// From the entry at `from` of a message on, marks are `mark`.
struct MarkChange {
  uint32_t from = 0;
  Mark mark;
};

/// What an AppendEntries and its reply also carry while they replace Heartbeat, which happens only in the simulator. It is no
/// part of the wire format.
struct HeartbeatPart {
  uint64_t round = 0;    ///< As Heartbeat::round; 0 if heartbeats are separate messages.
  LogIndex match = 0;    ///< As Heartbeat::match.
  bool routine = false;  ///< The sender has nothing new to say, so the message is drawn as a heartbeat. It decides nothing.

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(round, match), skip(routine)); }
};

/// Entries behind `previous` (R3). Empty: asks for an answer.
template <class T>
struct AppendEntries {
  LogIndex previous = 0;
  Term previous_term = 0;
  LogIndex commit = 0;
  Mark mark;                        ///< of the first entries
  std::vector<MarkChange> changes;  ///< where later ones have another; rising
  Entries<T> entries;
  OriginRuns origins = {};  ///< by their places in the log
  [[no_unique_address]] std::conditional_t<kIsSimulated<T>, HeartbeatPart, std::monostate> beat = {};

  HeartbeatPart heartbeat_part() const {
    if constexpr (kIsSimulated<T>) return beat;
    return {};
  }

  /// Calls `visit(mark, first, end)` for each run of entries that share a mark, by their places in the log.
  template <class Visit>
  void for_each_run(const Visit& visit) const {
    LogIndex first = previous + 1;
    const Mark* of = &mark;
    for (const MarkChange& change : changes) {
      visit(*of, first, previous + 1 + change.from);
      first = previous + 1 + change.from;
      of = &change.mark;
    }
    if (!entries.empty()) visit(*of, first, previous + 1 + entries.size());
  }
};
/// Taken: the sender holds the leader's log durably up to `match` (R4). Refused: it does not hold `previous` in that
/// term; try behind `hint`, where its term is `hint_term` (R15). A refusal with a nonzero `match` reports that the
/// sender has lost entries: its log ends before that matchIndex. A refusal whose `previous` is 0 only reports a newer term.
struct AppendAnswer {
  bool taken = true;
  LogIndex match = 0;
  LogIndex previous = 0;
  LogIndex hint = 0;
  Term hint_term = 0;
  HeartbeatPart beat = {};
  bool has_hint = true;  ///< False if `hint` and `hint_term` are unused, so that they are not displayed.
};

/// Keeps followers quiet, and asks them for the round (R12).
struct Heartbeat {
  uint64_t round = 0;    ///< A RoundField (lease.h): with leases, it also asks for a promise.
  LogIndex commit = 0;   ///< not beyond `match` (R6)
  LogIndex match = 0;    ///< what the leader knows the receiver to hold
  bool wants_answer = true;
};
struct HeartbeatAnswer {
  uint64_t round = 0;   ///< A RoundField (lease.h): with leases, it also carries the follower's promise.
  LogIndex agreed = 0;  ///< its log is the leader's up to there, durable or not: what came after was lost (R15)
};

/// To a leader of an older term: Message::term is newer (R9).
struct Refused {};

/// "Campaign now" (R11).
struct TimeoutNow {};

/// Proposals on their way to the leader (R15). It leaves once the incarnation in `origin` is durable.
template <class T>
struct Forward {
  Entries<T> entries;
  Origin origin;  ///< of the first one; the others are numbered on
  uint32_t hops = 0;
};

/// "Which index must I have applied to answer my reads up to this one?" Leaves once the incarnation in `ticket` is durable
/// (R12).
struct ReadRequest {
  uint64_t ticket = 0;
};
struct ReadAnswer {
  uint64_t ticket = 0;
  LogIndex index = 0;
};

/// Part `part` of `parts` of a snapshot's state (R13).
template <class T>
struct InstallSnapshot {
  LogIndex index = 0;
  Term last_term = 0;
  MembershipRef membership;
  LogIndex membership_index = 0;
  uint32_t part = 0;
  uint32_t parts = 1;
  std::shared_ptr<const typename StateOf<T>::Type> state;
};
/// The sender waits for part `next` of that snapshot. When it has them all, an AppendAnswer says so.
struct SnapshotAnswer {
  LogIndex index = 0;
  uint32_t next = 0;
};

// What each of them says, for disks, networks and people (replica/codec.h).

template <class A> void fields(A& a, MarkChange& m) { a(m.from, m.mark); }
template <class A> void fields(A& a, PreVoteRequest& m) { a.index("Last index", m.last_index).count("Last term", m.last_term); }
template <class A> void fields(A& a, PreVoteAnswer& m) { a.flag("Granted", m.granted); }
template <class A> void fields(A& a, VoteRequest& m) {
  a.index("Last index", m.last_index).count("Last term", m.last_term)(m.transfer);
}
template <class A> void fields(A& a, VoteAnswer& m) { a.flag("Granted", m.granted); }
template <class A, class T> void fields(A& a, AppendEntries<T>& m) {
  a.index("Previous index", m.previous).count("Previous term", m.previous_term).index("Commit index", m.commit);
  a(m.mark, m.changes, m.entries, m.origins);
  if constexpr (requires { a.hasher(); }) a.hasher().add(m.heartbeat_part());
}
template <class A> void fields(A& a, AppendAnswer& m) {
  a.flag("Success", m.taken).when(m.taken).index("Match index", m.match);
  a.when(!m.taken && m.previous != 0).index("Rejected previous index", m.previous);
  a.when(!m.taken && m.has_hint).index("Hint index", m.hint).count("Hint term", m.hint_term);
  if constexpr (requires { a.hasher(); }) a.hasher().add(m.beat);
}
template <class A> void fields(A& a, Heartbeat& m) {
  a.count("Round", m.round).index("Commit index", m.commit).index("Match index", m.match)(m.wants_answer);
}
template <class A> void fields(A& a, HeartbeatAnswer& m) { a.count("Round", m.round).index("Logs match up to", m.agreed); }
template <class A> void fields(A&, Refused&) {}
template <class A> void fields(A&, TimeoutNow&) {}
template <class A, class T> void fields(A& a, Forward<T>& m) { a.count("Hops", m.hops)(m.origin, m.entries); }
template <class A> void fields(A& a, ReadRequest& m) { a(m.ticket); }
template <class A> void fields(A& a, ReadAnswer& m) { a(m.ticket).index("Read index", m.index); }
template <class A, class T> void fields(A& a, InstallSnapshot<T>& m) {
  a.index("Last index", m.index).count("Last term", m.last_term);
  a(m.membership, m.membership_index, m.part, m.parts, m.state);
}
template <class A> void fields(A& a, SnapshotAnswer& m) { a.index("Last index", m.index).count("Next chunk", m.next); }

template <class T>
using Body = std::variant<Heartbeat, HeartbeatAnswer, PreVoteRequest, PreVoteAnswer, VoteRequest, VoteAnswer,
                          AppendEntries<T>, AppendAnswer, Refused, TimeoutNow, Forward<T>, ReadRequest, ReadAnswer,
                          InstallSnapshot<T>, SnapshotAnswer>;

/// It promises what a crash must not take back: it is sent with the write that it waits for, and in no other way.
template <class BodyType>
inline constexpr bool kPromises = std::is_same_v<BodyType, VoteRequest> || std::is_same_v<BodyType, VoteAnswer> ||
                                  std::is_same_v<BodyType, AppendAnswer> || std::is_same_v<BodyType, ReadRequest>;

template <class T>
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  Term term = 0;  ///< the sender's; 0: it does not matter
  Body<T> body;
};

template <class A, class T> void fields(A& a, Message<T>& m) { a.id(m.from).id(m.to)(m.term, m.body); }

/// The position of a body type in Body<T>, for a switch on `body.index()`.
template <class BodyType, class T>
inline constexpr size_t kBodyIndex = variant_index<BodyType>(static_cast<const Body<T>*>(nullptr));

}  // namespace paxoscope::raft
