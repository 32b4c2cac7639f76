// The kind of single-decree Paxos.
#include "base/text.h"
#include "kinds/consensus_invariants.h"
#include "kinds/kinds.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/named_text.h"
#include "view/state_table.h"

namespace paxoscope {
namespace {

std::string learned_by(const EntryEvidence& evidence) {
  const std::string_view value = evidence.entry->label();
  return concat("server ", evidence.name(evidence.server), " learned ", value.empty() ? "a no-op" : value);
}

constexpr InvariantWording kSingleValueWordings[] = {
    {.id = "decided-agree",
     .explain =
         [](const EntryEvidence& evidence) {
           return learned_by(evidence) + ", but a different proposal had already been chosen or learned";
         }},
    {.id = "decided-proposed",
     .explain =
         [](const EntryEvidence& evidence) { return learned_by(evidence) + ", but no client proposed it"; }},
    {.id = "decided-durable", .explain = [](const EntryEvidence& evidence) {
       return concat(learned_by(evidence), ", but too few servers have it on disk (found ", evidence.holders,
                     ", need ", evidence.needed, ")");
     }}};

/// Returns the cell of an acceptor's variable, which has a value once `ballot` is set.
StateTable::Cell acceptor_cell(const Field& field, const Epoch& ballot) {
  if (!ballot) return {.style = StateTable::Style::empty, .changed = field.old.has_value()};
  return {.style = StateTable::Style::tentative,
          .text = field.value.text,
          .epoch = ballot,
          .changed = field.old.has_value(),
          .durable = !field.on_disk};
}

std::vector<StateTable::Cell> acceptor_cells(const ServerView& server) {
  if (!server.accepts) return std::vector<StateTable::Cell>(3);
  const Field* promised = find_field(server, field_id::kPromised);
  const Field* ballot = find_field(server, field_id::kAcceptedBallot);
  const Field* value = find_field(server, field_id::kAcceptedValue);
  if (promised != nullptr && ballot != nullptr && value != nullptr)
    return {acceptor_cell(*promised, promised->value.epoch), acceptor_cell(*ballot, ballot->value.epoch),
            acceptor_cell(*value, ballot->value.epoch)};

  // A trace reports no variables, only the server's ballot and a log with one entry.
  std::vector<StateTable::Cell> cells(3, {.style = StateTable::Style::empty});
  if (server.epoch) cells[0] = {StateTable::Style::tentative, epoch_label(server.epoch), "", server.epoch};
  if (server.cells.empty() || !server.cells.front().epoch) return cells;
  const LogCell& entry = server.cells.front();
  const bool is_pending = entry.state != CellState::decided;
  cells[1] = {StateTable::Style::tentative, epoch_label(entry.epoch), "", entry.epoch,
              entry.changed && is_pending};
  // Once a value is learned, the entry holds that value, which may differ from the accepted one.
  cells[2] = cells[1];
  cells[2].text = is_pending ? entry.label : "?";
  return cells;
}

StateTable::Cell learner_cell(const Observation& seen, const ServerView& server) {
  if (server.decided_index == 0 || server.cells.empty())
    return {.style = server.learns ? StateTable::Style::empty : StateTable::Style::absent};
  const LogCell& entry = server.cells.front();
  const Field* learned = find_field(server, field_id::kLearnedValue);
  const bool is_chosen = !seen.chosen.empty() && seen.chosen.front().cell.attempt_id == entry.attempt_id;
  return {.style = StateTable::Style::final,
          .text = entry.label,
          .epoch = is_chosen ? seen.chosen.front().epoch : Epoch{},
          .changed = learned != nullptr ? learned->old.has_value() : entry.changed,
          .durable = learned == nullptr || !learned->on_disk};
}

StateTable single_value_table(const Observation& seen) {
  StateTable table{.title = "Acceptors",
                   .subtitle = "what each has promised and accepted",
                   .columns = {{"ballot", "Promised"},
                               {"ballot", "Accepted"},
                               {"value", "Accepted"},
                               {"value", "Learned"}},
                   .legend = {{StateTable::Style::tentative, "promised or accepted"},
                              {StateTable::Style::final, "learned by this server"}}};
  for (const ServerView& server : seen.servers) {
    table.rows.push_back({server.id, acceptor_cells(server)});
    table.rows.back().cells.push_back(learner_cell(seen, server));
  }
  if (!seen.chosen.empty()) {
    const ChosenView& chosen = seen.chosen.front();
    table.global_view = concat(chosen.cell.label.empty() ? "A value" : chosen.cell.label,
                               " is chosen: ", name_list(seen.names, chosen.by), " accepted it in ballot ",
                               epoch_name(seen, chosen.epoch), ".");
  }
  return table;
}

}  // namespace

constinit const ProtocolKind kSingleValueKind{
    .name = "single value",
    .built_in_invariants = kConsensusInvariants,
    .wordings = kSingleValueWordings,
    // A request is cancelled because another value was chosen, so a retry could never succeed.
    .clients = {.retries_cancelled = false, .waits_for = "a quorum"},
    .state_table = single_value_table,
    .legend = {.dot = "query for the chosen value", .refusal = "rejection", .decision = "decision"}};

}  // namespace paxoscope
