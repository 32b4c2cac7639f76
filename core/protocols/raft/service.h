// Raft with what a host owes its clients: numbered proposals and reads, each told how it ended, as far as Raft can know
// (rules R12, R15).
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "base/fifo.h"
#include "base/hash_members.h"
#include "raft/raft.h"
#include "raft/explain/raft_view.h"
#include "replica/replica.h"

namespace paxoscope::raft {

/// How a proposal or a read ended.
enum class Outcome : uint8_t {
  committed,  ///< The entry is committed at `index`.
  replaced,   ///< The entry can never commit, because a newer term has committed a log without it. A read
              ///< ends in this way if it is cancelled, because no leader has confirmed it in time.
  unknown,    ///< The entry was forwarded without an answer, a snapshot covers its index, or this server was removed (R15).
  readable,   ///< The state after entry `index`, or any later state, answers the read.
};

/// The end of a proposal or a read in Raft's own terms; News says the same for every protocol.
struct Settled {
  uint64_t number = 0;  ///< What propose_command or read_command returned.
  Outcome outcome = Outcome::unknown;
  Term proposed = 0;    ///< The term of the proposal's entry, or 0 if it is not known.
  Term term = 0;        ///< The term that committed or replaced the entry, or 0 if it is not known.
  LogIndex index = 0;
};

/// The template parameters are those of Raft.
template <class T, class Log = MemorySequence<T>, class State = MemoryRaftState>
class Service {
 public:
  using Server = Raft<T, Log, State>;
  using StorageType = typename Server::StorageType;
  using MessageType = Message<T>;
  static constexpr bool kTalksToItself = false;
  static constexpr uint32_t kPatience = 4;  ///< election timeouts until a forwarded proposal counts as lost or unknown
  static constexpr uint32_t kReadPatience = 20;  ///< Election timeouts until an unanswered read is cancelled.

  static Result<Service> with(const Config& config, StorageType storage) {
    Result<Server> server = Server::with(config, std::move(storage));
    if (!server) return tl::unexpected<Error>(server.error());
    return Service(std::move(*server));
  }

  Server& server() { return server_; }
  const Server& server() const { return server_; }

  void handle(const Message<T>& message) { server_.handle(message); }
  void completed(uint64_t write) {
    server_.storage().state.set_durable(write);
    server_.storage_progress();
  }
  const StorageType& storage() const { return server_.storage(); }
  uint64_t written() const { return storage().state.written(); }
  std::vector<Note> take_notes() { return server_.take_notes(); }

  // --- time
  void tick(uint32_t ticks = 1) {
    now_ += ticks;
    server_.tick(ticks);
  }
  uint32_t ticks_to_next_timer() const { return server_.ticks_to_next_timer(); }
  void pass_quiet_ticks(uint32_t ticks) {
    now_ += ticks;
    server_.pass_quiet_ticks(ticks);
  }

  // --- clients
  /// The proposal's number, ≥ 1. At a leader it is in the log at once; elsewhere it is forwarded (R15).
  Result<uint64_t> propose_command(const T& entry) {
    const auto placed = server_.propose(entry);
    if (!placed) return tl::unexpected<Error>(placed.error());
    if (placed->index != 0) {
      placed_.push({next_number_, placed->term, placed->index});
    } else {
      forwarded_.push(
          {next_number_, placed->number, now_ + uint64_t{kPatience} * server_.min_election_ticks()});
      ++on_their_way_;
    }
    return next_number_++;
  }
  /// The read's number, ≥ 1; it leaves no trace in the log unless reads are set to go through it (R12).
  Result<uint64_t> read_command() {
    const Result<uint64_t> ticket = server_.read();
    if (!ticket) return ticket;
    reads_.push({next_number_, *ticket, now_ + uint64_t{kReadPatience} * server_.min_election_ticks()});
    return next_number_++;
  }
  /// Towards these voters, and then `next_leader` (0: whoever it is) takes over the lead (R7, R11). At a leader.
  Result<void> reconfigure(const Servers& voters, ServerId next_leader) {
    if (next_leader != 0 && !voters.contains(next_leader))
      return fail("server " + std::to_string(next_leader) + " is not one of the new voters, so it cannot be their leader");
    const bool stays = server_.is_leader() && voters == server_.membership()->voters && !server_.membership()->joint();
    if (stays) {
      if (next_leader == 0) return fail("these servers are already the voters");
      return server_.transfer_leadership(next_leader);
    }
    if (Result<void> taken = server_.reconfigure(voters); !taken) return taken;
    next_voters_ = voters;
    next_leader_ = next_leader;
    return {};
  }

  /// After each call that may change something, as Raft::take_outgoing.
  void take_outgoing(std::vector<Message<T>>& out) {
    server_.take_outgoing(out);
    if (next_leader_ == 0) return;
    hand_over();
    server_.take_outgoing(out);
  }
  /// What has been found out since the last call.
  void take_settled(std::vector<News<T>>& out) {
    settle_forwarded(out);
    while (!placed_.empty() && settle_placed(placed_.front(), out)) placed_.pop();
    settle_reads(out);
    give_up_if_not_member(out);
  }

  void take_settled(std::vector<Settled>& out) {
    std::vector<News<T>> all;
    take_settled(all);
    for (const News<T>& news : all) {
      const Outcome outcome = news.fate == Fate::decided    ? Outcome::committed
                              : news.fate == Fate::never    ? Outcome::replaced
                              : news.fate == Fate::readable ? Outcome::readable
                                                            : Outcome::unknown;
      const auto proposed = static_cast<Term>(news.ballot.number);
      const Term term = outcome == Outcome::committed ? proposed : static_cast<Term>(news.ended_by.number);
      out.push_back({news.number, outcome, proposed, term, news.index});
    }
  }

  /// visit(number, term, index) for each proposal that waits for its end; index 0: it is on its way to a
  /// leader.
  template <class Visit>
  void each_waiting(Visit&& visit) const {
    for (const Placing& proposal : placed_) visit(proposal.number, proposal.term, proposal.index);
    for (const Forwarded& proposal : forwarded_)
      if (proposal.number != 0) visit(proposal.number, Term{0}, LogIndex{0});
  }
  size_t proposals_waiting() const { return placed_.size() + on_their_way_; }
  size_t unsettled() const { return proposals_waiting() + reads_.size(); }
  /// Hashes the volatile state, but not the contents of storage().
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add(server_, placed_, forwarded_, on_their_way_, reads_, next_number_, looked_,
                          next_leader_, next_voters_),
                      add_clock(now_, give_up_at_));
  }

 private:
  // `number`: what the client was told.
  struct Placing {  ///< in the own log, as a leader
    uint64_t number;
    Term term;
    LogIndex index;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(number, term, index)); }
  };
  struct Forwarded {
    uint64_t number;    ///< 0: it has its end
    uint64_t proposed;  ///< the number in its Origin
    uint64_t until;     ///< tick at which it is given up

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(number, proposed), add_clock(until)); }
  };
  struct Read {
    uint64_t number;
    uint64_t ticket;
    uint64_t until;  ///< The tick at which it is cancelled.

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(number, ticket), add_clock(until)); }
  };

  explicit Service(Server server) : server_(std::move(server)), looked_(server_.commit_index()) {}

  void hand_over() {
    if (!server_.is_leader() || server_.config().id == next_leader_) {
      next_leader_ = 0;
      return;
    }
    const MembershipRef& now = server_.membership();
    if (now->joint() || !server_.membership_committed() || !(now->voters == next_voters_)) return;
    (void)server_.transfer_leadership(next_leader_);  // refused: the voters chose otherwise meanwhile
    next_leader_ = 0;
  }

  void settle_reads(std::vector<News<T>>& out) {
    if (reads_.empty()) return;
    for (const ReadReady& ready : server_.take_reads()) {
      if (reads_.empty() || reads_.front().ticket != ready.ticket)
        continue;  // the host asked the server itself
      out.push_back({.number = reads_.front().number, .fate = Fate::readable, .index = ready.index});
      reads_.pop();
    }
    // A server that was never told of its removal cannot tell that from a partition.
    while (!reads_.empty() && reads_.front().until <= now_) cancel_oldest_read("no leader could confirm the read in time", out);
  }
  /// No leader sends anything to a removed server, so its reads and its own entries would wait for ever. It waits
  /// a while first, because it may be about to join, or its removal may be undone.
  void give_up_if_not_member(std::vector<News<T>>& out) {
    if ((reads_.empty() && placed_.empty()) || server_.is_leader() || server_.membership()->has(server_.config().id)) {
      give_up_at_ = 0;
      return;
    }
    if (give_up_at_ == 0) give_up_at_ = now_ + uint64_t{kPatience} * server_.min_election_ticks();
    if (now_ < give_up_at_) return;
    give_up_at_ = 0;
    if (!placed_.empty()) server_.trace_abandoned_proposals();
    for (; !placed_.empty(); placed_.pop()) {
      News<T>& news = out.emplace_back(end_of(placed_.front(), Fate::unknown));
      news.attempt = {};
      news.reason = "this server was removed before it learned the outcome";
    }
    while (!reads_.empty()) cancel_oldest_read("this server is not a member", out);
  }
  void cancel_oldest_read(const char* reason, std::vector<News<T>>& out) {
    server_.cancel_reads(reads_.front().ticket);
    out.push_back({.number = reads_.front().number, .fate = Fate::never, .reason = reason});
    reads_.pop();
  }

  /// They come back in the log, in any order, as entries of this server's.
  void settle_forwarded(std::vector<News<T>>& out) {
    const LogIndex commit = server_.commit_index();
    const MarkLog& marks = server_.storage().marks;
    const LogIndex from = std::max(std::exchange(looked_, commit), marks.base()) + 1;
    if (forwarded_.empty()) return;
    marks.origins()
        .slice(from, commit + 1)
        .each(from, commit + 1, [&](LogIndex first, LogIndex end, const Origin& origin) {
          settle_committed(origin, first, end, out);
        });
    for (; !forwarded_.empty() && (forwarded_.front().number == 0 || forwarded_.front().until <= now_);
         forwarded_.pop())
      if (forwarded_.front().number != 0) {
        out.push_back({.number = forwarded_.front().number, .reason = "it was forwarded to the leader, and its outcome was never reported"});
        server_.trace_overdue_proposal();
        --on_their_way_;
      }
  }
  /// Entries [first, end) are committed; `origin` is the first one's, and the others are numbered on.
  void settle_committed(const Origin& origin, LogIndex first, LogIndex end, std::vector<News<T>>& out) {
    if (origin.server != server_.config().id || origin.incarnation != server_.values().incarnation) return;
    auto at = std::lower_bound(
        forwarded_.begin(), forwarded_.end(), origin.number,
        [](const Forwarded& proposal, uint64_t number) { return proposal.proposed < number; });
    for (; at != forwarded_.end() && at->proposed < origin.number + (end - first); ++at) {
      if (at->number == 0) continue;
      const LogIndex index = first + (at->proposed - origin.number);
      out.push_back(end_of({std::exchange(at->number, 0), server_.mark_at(index).term, index}, Fate::decided));
      --on_their_way_;
    }
  }
  /// An entry never moves: what is committed at its index in another term keeps it out for ever. So does anything that is
  /// committed before it in a newer term: every later leader holds that, and terms never fall along a log (Raft §5.4.3).
  bool settle_placed(const Placing& proposal, std::vector<News<T>>& out) {
    const LogIndex commit = server_.commit_index();
    const MarkLog& marks = server_.storage().marks;
    if (proposal.index <= commit && proposal.index <= marks.base()) {
      News<T>& news = out.emplace_back(end_of(proposal, Fate::unknown));
      news.attempt = {};
      news.reason = "its index was compacted into a snapshot";
      return true;
    }
    const Term there = commit == 0 ? 0 : marks.term_at(std::min(proposal.index, commit));
    if (proposal.index > commit && there <= proposal.term) return false;
    if (there == proposal.term) {
      out.push_back(end_of(proposal, Fate::decided));
    } else {
      News<T>& news = out.emplace_back(end_of(proposal, Fate::never));
      news.ended_by = term_epoch(there, 0);
      news.reason = "a log without the entry was committed in term {0}";
    }
    return true;
  }
  /// An entry is named by its place, term and index: a command that was forwarded may stand in two.
  static News<T> end_of(const Placing& proposal, Fate fate) {
    return {.number = proposal.number, .fate = fate, .index = proposal.index, .attempt = {1, proposal.term, proposal.index},
            .ballot = term_epoch(proposal.term, 0)};
  }

  Server server_;
  Fifo<Placing> placed_;
  Fifo<Forwarded> forwarded_;
  size_t on_their_way_ = 0;  ///< of those that were forwarded
  Fifo<Read> reads_;
  uint64_t next_number_ = 1;
  LogIndex looked_;  ///< entries up to here were looked through for forwarded proposals
  uint64_t now_ = 0;
  uint64_t give_up_at_ = 0;  ///< The tick at which a server that is no member ends its requests; 0 if none waits.
  ServerId next_leader_ = 0;
  Servers next_voters_;
};

}  // namespace paxoscope::raft
