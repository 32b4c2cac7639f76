// The kind of two-phase and three-phase commit.
#include <algorithm>

#include "base/text.h"
#include "kinds/kinds.h"
#include "view/difference.h"
#include "view/fields.h"
#include "view/state_table.h"

namespace paxoscope {
namespace {

constexpr const char* kCommitInvariants[] = {"decided-agree",   "decided-grow", "decided-proposed",
                                             "decided-durable", "applied-once", "failed-never",
                                             "stores-agree",    "linearizable"};

std::string explain_both_outcomes(const EntryEvidence& evidence) {
  const bool aborted = evidence.entry->label().empty();  // The outcome of an abort is a no-op.
  return concat("server ", evidence.name(evidence.server), aborted ? " aborted" : " committed",
                " transaction ", evidence.index, ", which had already ", aborted ? "committed" : "aborted");
}

std::string explain_missing_votes(const EntryEvidence& evidence) {
  return concat("server ", evidence.name(evidence.server), " committed transaction ", evidence.index,
                ", but only ", evidence.holders, " of ", evidence.needed,
                " servers have prepared it on disk");
}

constexpr InvariantWording kCommitWordings[] = {
    {"decided-agree", "Atomicity", "no transaction both commits and aborts",
     "No transaction commits on one server and aborts on another.", explain_both_outcomes},
    {"decided-durable", "Unanimity", "a commit needs every server's Yes",
     "A transaction commits only if every server has prepared it on disk, which is what a Yes vote promises.",
     explain_missing_votes},
    {"decided-grow", "Stability", "outcomes survive crashes",
     "A server never loses an outcome that it has persisted, even in a crash."}};

/// One transaction's two columns.
class TransactionColumns {
 public:
  TransactionColumns(const Observation& seen, LogIndex transaction) : seen_(seen), transaction_(transaction) {
    const ServerView& coordinator = seen.servers.front();
    const LogCell* own = cell_at(coordinator, transaction);
    if (own != nullptr && own->outcome == TransactionOutcome::undecided &&
        coordinator.role_id != RoleId::recovering)
      yes_votes_ = find_field(coordinator, field_id::kYesVotes);
  }

  void add_to(StateTable& table) const {
    const std::string heading = concat("Transaction ", transaction_, command());
    table.columns.push_back({"vote", heading});
    table.columns.push_back({"outcome", heading});
    for (size_t row = 0; row < table.rows.size(); ++row) {
      const ServerView& server = seen_.servers[row];
      const LogCell* entry = cell_at(server, transaction_);
      table.rows[row].cells.push_back(row == 0 ? tally(entry) : vote(server.id, entry));
      table.rows[row].cells.push_back(outcome(entry, row == 0));
    }
  }

 private:
  /// Returns ": x=1", or nothing if every server has dropped the command.
  std::string command() const {
    for (const ServerView& server : seen_.servers) {
      const LogCell* entry = cell_at(server, transaction_);
      if (entry != nullptr && entry->vote == TransactionVote::yes &&
          entry->outcome != TransactionOutcome::aborted)
        return ": " + entry->label;
    }
    return "";
  }

  /// The coordinator does not vote, so its cell counts the votes that it is collecting.
  StateTable::Cell tally(const LogCell* entry) const {
    if (yes_votes_ == nullptr) return {};
    return {.style = StateTable::Style::tentative,
            .text = concat(yes_votes_->value.servers.size(), " of ", seen_.servers.size() - 1),
            .note = "Yes votes",
            .epoch = entry->epoch,
            .changed = entry->changed || yes_votes_->old.has_value()};
  }

  StateTable::Cell vote(ServerId server, const LogCell* entry) const {
    if (entry == nullptr || entry->vote == TransactionVote::none) return {.style = StateTable::Style::empty};
    if (entry->vote == TransactionVote::no)
      return {StateTable::Style::negative, "No", "", entry->epoch, entry->changed};
    const bool in_doubt = entry->outcome == TransactionOutcome::undecided;
    StateTable::Cell cell{StateTable::Style::tentative, "Yes", "", entry->epoch, in_doubt && entry->changed,
                          !in_doubt || entry->durable};
    if (yes_votes_ != nullptr) {
      const std::vector<ServerId>& counted = yes_votes_->value.servers;
      cell.note =
          std::find(counted.begin(), counted.end(), server) != counted.end() ? "received" : "not received";
    }
    return cell;
  }

  static StateTable::Cell outcome(const LogCell* entry, bool at_coordinator) {
    if (entry == nullptr) return {.style = StateTable::Style::empty};
    const bool persisted = entry->state == CellState::decided;
    switch (entry->outcome) {
      case TransactionOutcome::committed:
        return {StateTable::Style::final, "Commit", "", entry->epoch, entry->changed, persisted};
      case TransactionOutcome::aborted:
        return {StateTable::Style::negative, "Abort", "", entry->epoch, entry->changed, persisted};
      case TransactionOutcome::undecided:
        break;
    }
    // Being pre-committed is never written to disk.
    if (entry->pre_committed)
      return {StateTable::Style::tentative, "Pre-commit", "", entry->epoch, entry->changed, false};
    // A trace reports neither votes nor outcomes, only the entry that stands for the outcome.
    if (persisted) return {StateTable::Style::final, entry->label, "", entry->epoch, entry->changed};
    return {.style = StateTable::Style::empty, .note = at_coordinator ? "undecided" : "in doubt"};
  }

  const Observation& seen_;
  LogIndex transaction_;
  const Field* yes_votes_ = nullptr;  ///< Set while the coordinator collects the votes on this transaction.
};

StateTable atomic_commit_table(const Observation& seen) {
  StateTable table{.title = "Transactions",
                   .subtitle = "each server's vote and outcome",
                   .legend = {{StateTable::Style::tentative, "voted Yes"},
                              {StateTable::Style::final, "committed"},
                              {StateTable::Style::negative, "No or Abort"}},
                   .is_history = true};
  if (seen.servers.empty()) return table;
  LogIndex last = seen.window_first;
  for (const ServerView& server : seen.servers) {
    table.rows.push_back({server.id});
    if (!server.cells.empty()) last = std::max(last, server.cells.back().index);
  }
  for (LogIndex transaction = seen.window_first; transaction <= last; ++transaction)
    TransactionColumns(seen, transaction).add_to(table);
  return table;
}

}  // namespace

constinit const ProtocolKind kAtomicCommitKind{
    .name = "atomic commit",
    .has_fixed_coordinator = true,
    .built_in_invariants = kCommitInvariants,
    .wordings = kCommitWordings,
    .clients = {.waits_for = "the coordinator"},
    .state_table = atomic_commit_table,
    .legend = {.crown = "coordinator", .ring = "timeout", .refusal = "No or Abort", .decision = "Commit"}};

}  // namespace paxoscope
