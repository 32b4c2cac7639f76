// The details of the milestones of the protocols that have no leader.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/epoch.h"
#include "view/client_history.h"

namespace paxoscope {

/// What an acceptor had accepted when it promised a ballot. Without a ballot, that is nothing.
struct AcceptedProposal {
  ServerId acceptor = 0;
  Epoch ballot = {};
  Command value = {};
};

/// For the stages from Stage::ballot_started to Stage::ballots_repeat.
struct BallotDetail {
  enum class Cause : uint8_t { request, refusal, timeout };

  uint32_t attempt = 0;          ///< Numbers the ballots of all proposers in the order of their starts.
  Cause cause = Cause::request;  ///< Why the ballot was started.
  bool is_phase_two = false;
  bool is_chosen = false;   ///< `value` is the chosen one.
  bool is_routine = false;  ///< The ballot serves a background client, and is not the story's first.
  bool has_reply = false;   ///< The refusing acceptor tells the proposer.
  uint32_t needed = 0;      ///< The size of the phase's quorum.
  Epoch rival = {};         ///< The proposer's previous ballot, or what the refusing acceptor has promised.
  ServerSet preempted = 0;  ///< With Stage::ballots_repeat: the proposers that were refused for a rival.
  std::optional<Command> value = {};           ///< What is proposed, chosen or learned.
  std::optional<Command> own_value = {};       ///< What the proposer's client has proposed.
  std::vector<AcceptedProposal> reports = {};  ///< One for each promise.
  HistoryEvent answer = {};                    ///< With Stage::proposal_ended.

  /// Returns the report with the highest accepted ballot, or null if none has one.
  [[nodiscard]] const AcceptedProposal* highest_report() const {
    const AcceptedProposal* highest = nullptr;
    for (const AcceptedProposal& report : reports)
      if (report.ballot && (highest == nullptr || report.ballot > highest->ballot)) highest = &report;
    return highest;
  }
};

/// A register's value with its timestamp. Without a timestamp, nothing has been written.
struct StampedValue {
  Epoch stamp = {};
  ShortText value = {};
};

/// For the stages from Stage::query_started to Stage::operation_ended. The milestone's epoch is the timestamp
/// of `value`.
struct OperationDetail {
  Command command = {};
  ShortText value = {};  ///< What is being stored, or what a read has returned.
  bool is_phase_two = false;
  bool is_write_back = false;         ///< It stores a value that it has found.
  bool is_local = false;              ///< It is a read that has asked no other server.
  uint32_t needed = 0;                ///< The size of the phase's quorum.
  std::optional<Epoch> highest = {};  ///< The highest timestamp in the replies to a write's query, if known.
  StampedValue newer =
      {};  ///< With a stale read: what an operation had completed with before the read began.
  HistoryEvent answer = {};  ///< With the last two stages.
};

/// Compares a register's timestamps: by their number, then their writer, and then the writer's own count.
inline bool is_newer_stamp(const Epoch& one, const Epoch& other) {
  if (one.number != other.number) return one.number > other.number;
  return one.owner != other.owner ? one.owner > other.owner : one.priority > other.priority;
}

}  // namespace paxoscope
