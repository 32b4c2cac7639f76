// What OmniPaxos servers say to each other. Entries are shared, not copied.
#pragma once

#include <compare>
#include <type_traits>
#include <variant>

#include "base/ballot.h"
#include "base/hash_members.h"
#include "base/types.h"
#include "base/variant_index.h"
#include "omnipaxos/log/attempts.h"
#include "omnipaxos/log/snapshot.h"
#include "storage/entries.h"
#include "storage/stop_sign.h"

namespace paxoscope::omnipaxos {

/// Numbers the promises of one server: new with each promise, also of the same ballot (P2).
struct Session {
  uint32_t incarnation = 0;
  uint32_t counter = 0;
  auto operator<=>(const Session&) const = default;

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(incarnation, counter)); }
};

struct HeartbeatRequest {
  uint32_t round = 0;
};

struct HeartbeatReply {
  uint32_t round = 0;
  Ballot ballot;
  bool quorum_connected = false;
  Ballot gossip;  ///< the leader its sender follows; only with B5.gossip off
  Ballot hears = {};  ///< the leader, if its sender hears it quorum-connected; only for calm take-overs, never elected
  Ballot path = {};   ///< its sender can get proposals to the leader of this ballot; only for relays, never elected (F9)
  uint32_t path_hops = 0;  ///< servers that pass them on, its sender included; 0: it has no path to offer
  Ballot orphaned = {};    ///< The sender's promise, if it cannot reach that ballot's owner (P9.orphan).
};

/// "Promise me n." `length` and `decided` describe the leader's log (P1, P2).
struct Prepare {
  Ballot ballot;
  Ballot accepted;
  LogIndex length = 0;
  LogIndex decided = 0;
};

/// `suffix` holds entries from index `suffix_from` that the leader may lack (P2); `snapshot` stands for all before them
/// where they are gone.
template <class T>
struct Promise {
  Ballot ballot;
  Session session;
  Ballot accepted;
  LogIndex length = 0;
  LogIndex decided = 0;
  LogIndex suffix_from = 1;
  Entries<T> suffix;
  AttemptRuns attempts;
  StopSignRef stop;  ///< the last entry of `suffix` is this stop-sign
  SnapshotRef<T> snapshot;
  bool takes_delta = false;  ///< it can merge a delta on top of `decided`
};

/// Cut to `sync_index`, or replace everything up to there by `snapshot`; append `suffix`, accepted ballot = `ballot`: one
/// durable write (P4, P5).
template <class T>
struct AcceptSync {
  Ballot ballot;
  Session session;
  LogIndex sync_index = 0;
  Entries<T> suffix;
  AttemptRuns attempts;
  LogIndex decided = 0;
  bool sync_decided = false;
  StopSignRef stop;
  SnapshotRef<T> snapshot;
};

/// Entries from index `from` on (P6). Empty: asks for an answer.
template <class T>
struct Accept {
  Ballot ballot;
  LogIndex from = 1;
  Entries<T> entries;
  AttemptRuns attempts;
  LogIndex decided = 0;
  bool sync_decided = false;
  StopSignRef stop;
};

/// The sender has durably accepted the leader's log up to `length` in `ballot` (P6, P7).
struct Accepted {
  Ballot ballot;
  Session session;  ///< the promise whose AcceptSync it took
  LogIndex length = 0;
  LogIndex decided = 0;
  bool sync_decided = false;  ///< it knows that the sync was decided
  bool gap = false;           ///< an Accept began beyond `length`
  LogIndex durable_decided = 0;  ///< a crash of the sender cannot take this back
};

struct Decide {
  Ballot ballot;
  LogIndex decided = 0;
  bool sync_decided = false;
};

/// "I have promised more" (P9).
struct NotAccepted {
  Ballot promised;
  bool heard = false;  ///< the owner of `promised` was heard, quorum-connected, with it or a higher one
};

/// "Prepare me" after a restart or a reconnect (P10).
struct PrepareRequest {
  Ballot promised;
};

/// Attempts `counter`, `counter` + 1… of `proposer`, tagged `tag` (F1, F2).
template <class T>
struct Forward {
  Ballot tag;
  ServerId proposer = 0;
  uint32_t incarnation = 0;
  uint64_t counter = 1;
  uint64_t previous = 0;  ///< counter before it in the stream for `tag`; 0: it is the first
  Entries<T> entries;
  StopSignRef stop;       ///< the last of `entries` is this stop-sign
  uint64_t mark = 0;      ///< the proposer has seen every counter below this one settled (F8)
};

/// "Your tag is older than my ballot": only stops the sending (F1). If `promised` equals `tag`, it means "my log is
/// trimmed, so this ballot appends no stop-sign that adds members" (C10).
struct Rejected {
  Ballot tag;
  Ballot promised;
  uint64_t counter = 0;
};

/// Attempts of a server that has no path to the leader, for one that has; or, without entries, only the question what
/// became of earlier ones (F9). `forward` is as the origin would send it: its tag stays what it is.
template <class T>
struct Relay {
  Forward<T> forward;
  LogIndex known = 0;  ///< the origin knows which of its attempts stand in the decided log up to there
  uint32_t hops = 0;   ///< relays that may still follow the receiver
  uint64_t trail = 0;  ///< servers that it came through before its sender, a byte each, the last one lowest
};

/// What a relay knows of one origin's attempts: `runs` are all that stand in its log behind entry `after`; those up to
/// `decided` are decided there. All others with a tag below `synced` are cancelled (F9, F5).
struct Report {
  ServerId proposer = 0;
  uint32_t incarnation = 0;
  LogIndex after = 0;
  LogIndex decided = 0;
  Ballot synced;       ///< its sender is in phase accept of it and knows the sync decided; none: it cannot cancel
  AttemptRuns runs;
  uint64_t trail = 0;  ///< servers that it still has to go through, a byte each, the next one lowest
};

/// Configuration `configuration` of these members starts after the log sealed at `sealed_length` (C3). Sent by servers
/// that have decided the stop-sign, until the receiver says that it is complete; also the answer to messages of a
/// sealed configuration (C2).
struct NewConfiguration {
  ConfigurationId configuration = 2;
  ServerSet members = 0;
  LogIndex sealed_length = 0;
  ServerSet donors = 0;  ///< who may hold the sealed log
  Ballot named;
  std::vector<SealedConfiguration> sealed;
  OptionsByConfiguration options = {};  ///< The options that the stop-signs of `sealed` have chosen.
};

/// "I hold the sealed log, durably" (C3, C5).
struct Complete {
  ConfigurationId configuration = 2;
};

/// "Give me entries [from, to)" (C4).
struct SegmentRequest {
  ConfigurationId configuration = 2;
  LogIndex from = 1;
  LogIndex to = 1;
};

/// Decided entries from index `from` on; or the donor's snapshot, which reaches up to there, because they are gone (C4).
/// Only a removed server is sent a snapshot without a state (C9).
template <class T>
struct Segment {
  ConfigurationId configuration = 2;
  LogIndex from = 1;
  Entries<T> entries;
  AttemptRuns attempts;
  SnapshotRef<T> snapshot;
};

/// "All members have durably decided `index`: drop what comes before, as far as you have decided it yourself."
struct Compact {
  LogIndex index = 0;
  bool keep_state = true;  ///< as a snapshot; false: trim
};

template <class T>
using Body = std::variant<HeartbeatRequest, HeartbeatReply, Prepare, Promise<T>, AcceptSync<T>, Accept<T>, Accepted,
                          Decide, NotAccepted, PrepareRequest, Forward<T>, Rejected, NewConfiguration, Complete,
                          SegmentRequest, Segment<T>, Compact, Relay<T>, Report>;

/// The position of a body type in Body<T>, for a switch on `body.index()`.
template <class BodyType, class T>
inline constexpr size_t kBodyIndex = variant_index<BodyType>(static_cast<const Body<T>*>(nullptr));

// What each of them says, for disks, networks and people (replica/codec.h).

namespace detail {
/// The format is fixed, so `orphaned` travels in the place of `gossip`, which only a disabled rule fills or reads.
template <class A> void visit_gossip_or_orphaned(A& a, const Ballot& gossip, HeartbeatReply& m) {
  if constexpr (requires { a.hasher(); }) return a.hasher().add(gossip, m.orphaned);
  const Ballot own = gossip ? gossip : m.orphaned;
  Ballot shared = own;
  a.when(own && !gossip).ballot("Orphaned promise", shared);
  if (shared != own) m.orphaned = shared;
}
}  // namespace detail

template <class A> void fields(A& a, Session& m) { a(m.incarnation, m.counter); }
template <class A> void fields(A& a, HeartbeatRequest& m) { a.count("Round", m.round); }
template <class A> void fields(A& a, HeartbeatReply& m) {
  a.count("Round", m.round).ballot("Own ballot", m.ballot).flag("Quorum-connected", m.quorum_connected);
  detail::visit_gossip_or_orphaned(a, m.gossip, m);
  a.when(bool(m.hears)).ballot("Reachable leader", m.hears)(m.path_hops);
  a.when(m.path_hops != 0).ballot("Relays proposals to", m.path);
}
template <class A> void fields(A& a, Prepare& m) {
  a.ballot("Ballot", m.ballot).ballot("Accepted ballot", m.accepted).index("Log length", m.length).index("Decided index", m.decided);
}
template <class A, class T> void fields(A& a, Promise<T>& m) {
  a.ballot("Ballot", m.ballot).ballot("Accepted ballot", m.accepted).index("Log length", m.length).index("Decided index", m.decided);
  a(m.session, m.suffix_from, m.attempts, m.stop, m.takes_delta);
  a.snapshot(m.snapshot).entries(m.suffix_from, m.suffix);
}
template <class A, class T> void fields(A& a, AcceptSync<T>& m) {
  a.ballot("Ballot", m.ballot).index("Sync index", m.sync_index)(m.session, m.attempts, m.stop);
  a.snapshot(m.snapshot).entries(m.sync_index + 1, m.suffix);
  a.when(m.decided != 0 || m.sync_decided).index("Decided index", m.decided).flag("Quorum synchronized", m.sync_decided);
}
template <class A, class T> void fields(A& a, Accept<T>& m) {
  a.ballot("Ballot", m.ballot)(m.from, m.attempts, m.stop).entries(m.from, m.entries);
  a.when(m.decided != 0 || m.sync_decided).index("Decided index", m.decided).flag("Quorum synchronized", m.sync_decided);
}
template <class A> void fields(A& a, Accepted& m) {
  a.ballot("Ballot", m.ballot)(m.session).index("Log length", m.length).index("Decided index", m.decided);
  a.flag("Quorum synchronized", m.sync_decided)(m.durable_decided);
  a.flag("Gap", m.gap);
}
template <class A> void fields(A& a, Decide& m) {
  a.ballot("Ballot", m.ballot).index("Decided index", m.decided).flag("Quorum synchronized", m.sync_decided);
}
template <class A> void fields(A& a, NotAccepted& m) {
  a.ballot("Promised ballot", m.promised).flag("Promised leader reachable", m.heard);
}
template <class A> void fields(A& a, PrepareRequest& m) { a.ballot("Promised ballot", m.promised); }
template <class A, class T> void fields(A& a, Forward<T>& m) {
  a.ballot("Proposal's ballot", m.tag).server("Proposer", m.proposer)(m.incarnation).count("Counter", m.counter)(m.previous, m.stop).count("Low-water mark", m.mark);
  a.entries(1, m.entries);
}
template <class A> void fields(A& a, Rejected& m) { a.ballot("Promised ballot", m.promised).ballot("Proposal's ballot", m.tag)(m.counter); }
template <class A> void fields(A& a, NewConfiguration& m) {
  a.count("Configuration", m.configuration).members("Members", m.members).index("Sealed log length", m.sealed_length);
  paxoscope::detail::visit_sealed_and_options(a.servers("Donors", m.donors), m.sealed, m);
  a(m.named);
}
template <class A> void fields(A& a, Complete& m) { a.count("Configuration", m.configuration); }
template <class A> void fields(A& a, SegmentRequest& m) {
  a(m.configuration).index("From index", m.from).index("Before index", m.to);
}
template <class A, class T> void fields(A& a, Segment<T>& m) {
  a(m.configuration, m.from, m.attempts).snapshot(m.snapshot);
  a.when(!m.snapshot).entries(m.from, m.entries);
}
template <class A> void fields(A& a, Compact& m) { a.index("Up to", m.index).flag("Keep a snapshot", m.keep_state); }
template <class A, class T> void fields(A& a, Relay<T>& m) {
  a(m.forward).index("Known decided index", m.known).count("Hops left", m.hops)(m.trail);
}
template <class A> void fields(A& a, Report& m) {
  a.server("Proposer", m.proposer)(m.incarnation, m.after, m.runs, m.trail).index("Decided index", m.decided);
  a.when(bool(m.synced)).ballot("Quorum synchronized in", m.synced);
}

namespace detail {
/// Converts to what `make()` returns, so that it is made where it stays.
template <class Make>
struct Making {
  const Make& make;
  operator std::invoke_result_t<const Make&>() const { return make(); }
};
}  // namespace detail

/// A message between two servers of one configuration.
template <class T>
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  ConfigurationId configuration = 1;
  Body<T> body;

  Message() = default;
  template <class BodyType>
  Message(ServerId sender, ServerId receiver, ConfigurationId running, BodyType&& said)
      : from(sender), to(receiver), configuration(running), body(std::forward<BodyType>(said)) {}
  /// `make()` returns the body, in place: moving a large value that was written a moment ago costs more than
  /// making it.
  template <class BodyType, class Make>
  Message(ServerId sender, ServerId receiver, ConfigurationId running, std::in_place_type_t<BodyType> type,
          const Make& make)
      : from(sender), to(receiver), configuration(running), body(type, detail::Making<Make>{make}) {}
};

template <class A, class T> void fields(A& a, Message<T>& m) { a.id(m.from).id(m.to)(m.configuration, m.body); }

}  // namespace paxoscope::omnipaxos
