// Fetching a sealed log from several donors at once (Omni-Paxos §6.1, rule C4).
#pragma once

#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/log/attempts.h"
#include "omnipaxos/log/snapshot.h"
#include "replica/codec.h"
#include "storage/entries.h"

namespace paxoscope::omnipaxos {

/// The missing entries [first, end) of one server, in pieces; each piece is asked from one donor at a time.
template <class T>
class Migration {
 public:
  static constexpr uint64_t kMaxPiece = 512;    ///< entries in one piece
  static constexpr uint32_t kMaxAsked = 2;      ///< pieces asked from one donor at a time

  struct Piece {
    LogIndex from = 1;
    LogIndex to = 1;      ///< half-open
    ServerId donor = 0;   ///< asked from; 0: from nobody yet
    bool done = false;
    bool asked_before_last_resend = false;
    uint32_t turn = 0;    ///< which donor comes next; goes round, so that every donor is tried
    Entries<T> entries;
    AttemptRuns attempts;

    void add_to(Hasher& hasher) const {
      PAXO_HASH_MEMBERS(hasher,
                        add(from, to, donor, done, asked_before_last_resend, turn, entries, attempts));
    }
  };

  Migration() = default;
  /// `last_donor` is asked only if nobody else is there or answers: it is busy leading.
  Migration(LogIndex first, LogIndex end, ServerSet donors, ServerId last_donor)
      : first_(first), end_(end), last_donor_(last_donor) {
    add_donors(donors);
    const uint64_t missing = end - first;
    const uint64_t shares = 2 * (donors_.empty() ? 1 : donors_.size());
    uint64_t length = (missing + shares - 1) / shares;
    if (length > kMaxPiece) length = kMaxPiece;
    for (LogIndex from = first; from < end; from += length)
      pieces_.push_back({from, from + length < end ? from + length : end, 0, false, false,
                         static_cast<uint32_t>(pieces_.size()), {}, {}});
  }

  void add_donors(ServerSet donors) {
    for (ServerId id : servers_in(donors & ~known_)) donors_.push_back(id);
    known_ |= donors;
  }

  /// Calls ask(donor, from, to) for pieces that nobody was asked for, within each donor's bound.
  template <class Ask>
  void ask(Ask&& ask) {
    const uint32_t best = best_rank();
    for (Piece& piece : pieces_) {
      if (piece.done || piece.donor != 0) continue;
      for (size_t tried = 0; tried < donors_.size(); ++tried) {
        const ServerId donor = donors_[piece.turn++ % donors_.size()];
        if (rank(donor) != best || contains(resting_, donor) || asked_from(donor) >= kMaxAsked) continue;
        piece.donor = donor;
        ask(donor, piece.from, piece.to);
        break;
      }
    }
  }

  /// What was asked two resends ago and did not come is asked elsewhere. Who owes it counts as silent until it gives
  /// something: with one piece left, and several donors that are dead or do not know it decided, each must be tried once
  /// before the leader is.
  void resend() {
    resting_ = 0;
    for (Piece& piece : pieces_) {
      if (piece.done || piece.donor == 0) continue;
      if (piece.asked_before_last_resend) {
        silent_ |= server_bit(piece.donor);
        piece.donor = 0;
        piece.asked_before_last_resend = false;
      } else {
        piece.asked_before_last_resend = true;
      }
    }
  }

  /// Takes what a donor sent; less than asked leaves a remainder that is asked again.
  void take(LogIndex from, const Entries<T>& entries, const AttemptRuns& attempts, ServerId donor) {
    if (!entries.empty()) silent_ &= ~server_bit(donor);
    for (size_t i = 0; i < pieces_.size(); ++i) {
      Piece& piece = pieces_[i];
      if (piece.done || piece.from != from || entries.empty()) continue;
      const LogIndex end = from + entries.size();
      if (end > piece.to) return;
      const LogIndex rest_to = piece.to;
      piece.to = end;
      piece.done = true;
      piece.donor = donor;
      piece.entries = entries;
      piece.attempts = attempts;
      record_progress();
      if (end < rest_to)
        pieces_.insert(pieces_.begin() + static_cast<std::ptrdiff_t>(i) + 1, {end, rest_to, 0, false, false, piece.turn, {}, {}});
      return;
    }
  }

  /// A donor's entries are gone: its snapshot stands for all up to `snapshot->index`, and only what comes after is needed.
  void take_snapshot(const SnapshotRef<T>& snapshot) {
    if (snapshot_ && snapshot_->index >= snapshot->index) return;
    snapshot_ = snapshot;
    if (snapshot->has_state) record_progress();
    const LogIndex next = snapshot->index + 1;
    std::erase_if(pieces_, [&](const Piece& piece) { return piece.to <= next; });
    for (Piece& piece : pieces_) {
      if (piece.done || piece.from >= next) continue;
      piece.from = next;
      piece.donor = 0;
    }
  }
  const SnapshotRef<T>& snapshot() const { return snapshot_; }

  /// Notes that `donor` has trimmed the entries, and returns whether to give up on them (C9). That takes two rounds without
  /// progress, in which every donor has trimmed or is silent. The first may only show that this server was cut off; the second
  /// starts now that a donor has answered. After `false`, call ask().
  bool give_up_after_trim_at(ServerId donor) {
    silent_ |= server_bit(donor);
    const bool round_ends = best_rank() == 2;
    if (round_ends && is_last_round_) return true;
    if (round_ends) {
      is_last_round_ = true;
      silent_ = server_bit(donor);
      if (best_rank() == 2) return true;  // There is no other donor.
    }
    for (Piece& piece : pieces_) {
      if (piece.done || (piece.donor != donor && !round_ends)) continue;
      piece.donor = 0;
      piece.asked_before_last_resend = false;
    }
    return false;
  }

  /// Notes that `donor` has trimmed its log up to `index`, and returns whether every donor has now said that it lacks the first
  /// missing entry (C9). A silent donor may only be slow, so it never counts. After `false`, call ask().
  bool is_lost_after_trim_at(ServerId donor, LogIndex index) {
    if (index < first_missing()) return false;  // It answers a request for entries that have arrived since.
    record_lack(donor);
    if ((known_ & ~lacking_) != 0) return false;
    resting_ = 0;
    return true;
  }

  /// Notes that `donor` cannot give the entry at `index`. That counts only after some donor has reported a trim, because until
  /// then `donor` may still get the entry.
  void record_empty_reply(ServerId donor, LogIndex index) {
    if (lacking_ != 0 && index == first_missing()) record_lack(donor);
  }

  bool complete() const {
    for (const Piece& piece : pieces_)
      if (!piece.done) return false;
    return true;
  }
  const std::vector<Piece>& pieces() const { return pieces_; }
  LogIndex first() const { return first_; }
  LogIndex end() const { return end_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(first_, end_, last_donor_, known_, silent_, lacking_, resting_,
                                  is_last_round_, donors_, pieces_, snapshot_));
  }

 private:
  LogIndex first_missing() const {
    for (const Piece& piece : pieces_)
      if (!piece.done) return piece.from;
    return end_;
  }
  void record_lack(ServerId donor) {
    silent_ |= server_bit(donor);
    lacking_ |= server_bit(donor);
    resting_ |= server_bit(donor);
    for (Piece& piece : pieces_) {
      if (piece.done || piece.donor != donor) continue;
      piece.donor = 0;
      piece.asked_before_last_resend = false;
    }
  }
  void record_progress() {
    is_last_round_ = false;
    lacking_ = resting_ = 0;
  }

  /// Who is asked first: donors that answer, then the one that leads, then the silent ones.
  uint32_t rank(ServerId donor) const { return contains(silent_, donor) ? 2 : donor == last_donor_ ? 1 : 0; }
  uint32_t best_rank() const {
    uint32_t best = 2;
    for (ServerId donor : donors_) best = rank(donor) < best ? rank(donor) : best;
    return best;
  }
  uint32_t asked_from(ServerId donor) const {
    uint32_t count = 0;
    for (const Piece& piece : pieces_) count += !piece.done && piece.donor == donor ? 1 : 0;
    return count;
  }

  LogIndex first_ = 1;
  LogIndex end_ = 1;
  ServerId last_donor_ = 0;
  ServerSet known_ = 0;
  ServerSet silent_ = 0;
  ServerSet lacking_ = 0;  ///< The donors that have said since the last progress that they lack the first missing entry.
  ServerSet resting_ = 0;  ///< Those of them that are not asked again before the next resend.
  bool is_last_round_ = false;  ///< Every donor has failed once since the last progress.
  std::vector<ServerId> donors_;
  std::vector<Piece> pieces_;
  SnapshotRef<T> snapshot_;
};

}  // namespace paxoscope::omnipaxos
