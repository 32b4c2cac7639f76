#include "testing/simulation/checked_machine.h"

#include <utility>

#include "base/text.h"
#include "testing/simulation/snapshot_probe.h"
#include "view/observation.h"

namespace paxoscope::simulation {
namespace {

/// The store's entries begin with the length of their command, which is never this large.
constexpr std::string_view kProposalMark = "\xff\xff\xff\xff";

struct SnapshotHeader {
  LogIndex applied = 0;
  uint64_t parts = 0;  ///< How many of the following parts are the user's.
};
template <class A>
void fields(A& a, SnapshotHeader& m) {
  a(m.applied, m.parts);
}

}  // namespace

std::string encode_proposal(const Ledger& ledger, EntryNumber entry) {
  return concat(kProposalMark, to_bytes(entry), ledger.entry(entry).bytes);
}

std::optional<EntryNumber> entry_of_proposal(std::string_view proposal) {
  if (!proposal.starts_with(kProposalMark)) return std::nullopt;
  EntryNumber entry = 0;
  Reader(proposal.substr(kProposalMark.size())).value(entry);
  return entry;
}

CheckedMachine::CheckedMachine(ServerId server, NodeCore::Machine& store, Ledger& ledger, Listener listener)
    : server_(server),
      store_(store),
      ledger_(ledger),
      listener_(std::move(listener)),
      instance_(ledger.new_instance()) {
  if (Result<ObservedState> empty = instance_.observe())
    state_ = std::move(*empty);
  else
    listener_.found({Check::snapshot, 0, "before the first entry, " + empty.error().text});
  listener_.replaced({}, state_.rows);
}

bool CheckedMachine::is_well_formed(const std::string_view& proposal) const {
  const std::optional<EntryNumber> entry = entry_of_proposal(proposal);
  if (!entry) return true;
  const Result<bool> accepts = instance_.is_well_formed(ledger_.entry(*entry).bytes);
  if (!accepts)
    listener_.found({Check::application, 0,
                     concat("for ", in_quotes(ledger_.entry(*entry).label), ", ", accepts.error().text)});
  return accepts.value_or(false);
}

Result<std::string> CheckedMachine::try_apply(LogIndex index, const std::string_view& proposal) {
  const std::optional<EntryNumber> entry = entry_of_proposal(proposal);
  if (!entry) return store_.try_apply(index, proposal);
  PAXO_ASSERT(proposal == encode_proposal(ledger_, *entry));
  const bool is_first = ledger_.at(index) == nullptr;
  AppliedEntry applied{server_, *entry, std::exchange(applied_, index), restored_, "", state_, overwritten_};
  const ObservedState before = state_;
  std::optional<Finding> finding = apply_checked(index, applied);
  if (!finding && is_first && restored_ == 0) finding = probe_snapshots(ledger_, index, before, instance_);
  listener_.applied(index, applied, is_first, finding);
  return std::move(applied.answer);
}

std::optional<Finding> CheckedMachine::apply_checked(LogIndex index, AppliedEntry& applied) {
  const detail::GeneratedEntry& entry = ledger_.entry(applied.entry);
  const auto moment = [&] { return concat(in_quotes(entry.label), " at index ", index); };
  // A node reads a snapshot while it applies further entries.
  Result<std::string> answer;
  const Result<SavedState> read_late =
      instance_.save_around(index % 2 == 0, [&] { answer = instance_.apply(index, entry.bytes); });
  if (!answer)
    return Finding{Check::application, index, concat("for ", moment(), ", ", answer.error().text),
                   kFailedApplyAdvice};
  applied.answer = std::move(*answer);
  if (!read_late || !ledger_.is_same_snapshot(*read_late, state_.snapshot))
    return Finding{Check::snapshot, index,
                   concat("a snapshot was taken before ", moment(), " and read after it, and ",
                          read_late ? "it had changed" : read_late.error().text),
                   "The parts that snapshot() returns must not refer to state that apply() changes."};
  Result<ObservedState> after = instance_.observe();
  if (!after) return Finding{Check::snapshot, index, concat("after ", moment(), ", ", after.error().text)};
  applied.state = *after;
  ObservedState before = std::exchange(state_, std::move(*after));
  if (std::optional<Finding> finding = ledger_.add(index, applied)) return finding;
  std::optional<Finding> finding = check_invariant("after " + moment());
  if (finding) finding->states = {{"before the entry", std::move(before)}, {"after it", state_}};
  return finding;
}

std::optional<Finding> CheckedMachine::check_invariant(const std::string& moment) const {
  const std::string broken = instance_.check_invariant();
  if (broken.empty()) return {};
  return Finding{Check::invariant, applied_,
                 concat("server ", server_label(server_), " violated the invariant ", moment, ": ", broken)};
}

std::unique_ptr<Parts> CheckedMachine::snapshot() {
  SavedState parts = {to_bytes(SnapshotHeader{applied_, state_.snapshot.size()})};
  parts.insert(parts.end(), state_.snapshot.begin(), state_.snapshot.end());
  const Result<void> read = read_all(*store_.snapshot(), parts);
  PAXO_ASSERT(read.has_value());
  return parts_from(std::move(parts));
}

Result<void> CheckedMachine::restore(Parts& parts) {
  const Result<SnapshotHeader> header = from_bytes<SnapshotHeader>(parts.next());
  SavedState state(header ? header->parts : 0);
  for (std::string& part : state) part = parts.next();
  if (Result<void> restored = store_.restore(parts); !restored) return restored;
  // An injected disk fault can cut the parts short. The node then stops.
  if (!header || parts.broke_off()) return fail("it is incomplete");

  overwritten_ = applied_;
  applied_ = restored_ = header->applied;
  std::optional<Finding> finding = restore_checked(state);
  const Restore restore{server_, restored_};
  listener_.replaced(restore, state_.rows);
  if (finding) {
    finding->restore = restore;
    listener_.found(*finding);
  }
  return {};
}

std::optional<Finding> CheckedMachine::restore_checked(const SavedState& snapshot) {
  const std::string moment = "after restoring " + ledger_.describe_snapshot(applied_);
  const Result<ObservedState> again =
      instance_.restore(snapshot).and_then([this] { return instance_.observe(); });
  state_ = again.value_or(ObservedState{snapshot});
  const AppliedEntry* last = ledger_.at(applied_);
  const ObservedState saved{snapshot, last != nullptr ? last->state.rows : state_.rows};
  MachineInstance fresh = ledger_.new_instance();
  if (again && ledger_.is_same_state(*again, saved) &&
      (!fresh.restore(snapshot) || instance_.equals(fresh) != false))
    return applied_ != 0 ? check_invariant(moment) : std::nullopt;
  const std::string server = "at server " + server_label(server_);
  Finding finding{Check::snapshot, applied_,
                  concat(server, " ", moment, ", ",
                         again ? "the state was not the one that had been saved" : again.error().text),
                  kSnapshotAdvice};
  if (again) finding.states = {{"in the original", saved}, {server, state_}};
  return finding;
}

}  // namespace paxoscope::simulation
