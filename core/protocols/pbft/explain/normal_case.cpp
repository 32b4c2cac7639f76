// Explains the reports of the normal case, from a request's arrival to its execution.
#include <iterator>

#include "pbft/explain/conditions.h"

namespace paxoscope::pbft {
namespace {

const char* ordinal(uint32_t number) {
  static constexpr const char* kOrdinals[] = {"first",   "second", "third", "fourth", "fifth",   "sixth",
                                              "seventh", "eighth", "ninth", "tenth",  "eleventh"};
  return number - 1 < std::size(kOrdinals) ? kOrdinals[number - 1] : "last";
}

bool write_view_check(const LineWriter& lines, const Storage& storage, View view) {
  return write_rejection(lines, "view.left", Switch::Z7_stop, has_left(lines.rules(), storage, view),
                         has_left(with_rule(lines.rules(), Switch::Z7_stop), storage, view), "{} < {}",
                         {view, storage.view});
}

void write_digest_check(const LineWriter& lines, const VoteLog& votes, Phase phase,
                        const PrePrepare& proposal, Tally counted) {
  const Tally matching = count_matching(with_rule(lines.rules(), Switch::Z3_digest), votes, phase, proposal);
  lines.step("count.digest", Switch::Z3_digest, matching.is_short() && !counted.is_short(), "{}",
             {proposal.request.command});
}

}  // namespace

void write_lines(const LineWriter& lines, const RequestChecked& check) {
  lines.run("request.on", "{}", {check.request.command});
  if (write_rejection(lines, "request.unsigned", Switch::Z2_request,
                      check.outcome == RequestOutcome::unsigned_request, !is_signed_by_client(check.request)))
    return;
  if (lines.test("request.executed", check.outcome == RequestOutcome::executed)) return;
  lines.run("request.queue", "", {check.storage.is_changing_view(), check.leads});
  lines.test("request.relay", check.relays, "", {line_server(lines.rules().primary(check.storage.view))});
}

void write_lines(const LineWriter& lines, const IndexAssigned& next) {
  lines.run("propose.on", "{}", {next.request});
  if (lines.test("propose.full", next.is_window_full, "{} > {}", {next.index, next.storage.high_watermark()}))
    return;
  lines.run("propose.send", "{}, {}, {}", {next.storage.view, next.index, next.request});
}

void write_notes(const NoteWriter& notes, const IndexAssigned& next) {
  if (next.is_window_full) return;
  notes.add(Rule::Z2, "{s} assigns index {0} in view {1} and sends PrePrepare",
            {note_index("index", next.index), note_count("view", next.storage.view)});
}

void write_lines(const LineWriter& lines, const ProposalChecked& check) {
  const Cluster& cluster = lines.rules();
  const PrePrepare& proposal = check.proposal;
  const Storage& storage = check.storage;
  const auto guard = [&](const char* id, Switch rule, ProposalOutcome outcome, const char* format,
                         LineWriter::Values values) {
    const ProposalOutcome if_enabled =
        check_proposal(with_rule(cluster, rule), lines.self(), storage, proposal);
    return lines.guard(id, rule, if_enabled == outcome, format, values);
  };

  lines.run("proposal.on", "{}, {}, {}", {proposal.view, proposal.index, proposal.request.command});
  if (write_signature_check(lines, proposal.signature, digest_of(proposal))) return;
  if (lines.test("proposal.primary", check.outcome == ProposalOutcome::not_from_primary, "{} ≠ {}",
                 {line_server(proposal.signature.signer()), line_server(cluster.primary(proposal.view))}))
    return;
  if (write_view_check(lines, storage, proposal.view)) return;
  if (guard("proposal.unsigned", Switch::Z2_request, ProposalOutcome::unsigned_request, "", {})) return;
  if (lines.test("proposal.early", check.outcome == ProposalOutcome::hold_for_view, "{} > {}",
                 {proposal.view, storage.entered}))
    return;
  if (lines.test("proposal.low", check.outcome == ProposalOutcome::settled, "{} ≤ {}",
                 {proposal.index, last_settled(storage), storage.low_watermark()}))
    return;
  // A full log enforces the window even while Z2.window is disabled.
  const LineWriter::Values window = {proposal.index, storage.high_watermark()};
  if (is_log_full(cluster, storage)
          ? lines.test("proposal.high", check.outcome == ProposalOutcome::hold_for_window, "{} > {}", window)
          : guard("proposal.high", Switch::Z2_window, ProposalOutcome::hold_for_window, "{} > {}", window))
    return;
  if (lines.test("proposal.repeat", check.outcome == ProposalOutcome::duplicate)) return;
  const PrePrepare* accepted = storage.accepted_at(proposal.index);
  if (guard("proposal.conflict", Switch::Z2_one, ProposalOutcome::conflict, "{}",
            {accepted != nullptr ? LineValue(accepted->request.command) : LineValue("none")}))
    return;
  lines.run("proposal.accept");
}

void write_notes(const NoteWriter& notes, const ProposalChecked& check) {
  if (check.outcome != ProposalOutcome::accept) return;
  notes.add(Rule::Z2, "{s} accepts the primary's proposal for index {0} in view {1}",
            {note_index("index", check.proposal.index), note_count("view", check.proposal.view)});
}

void write_lines(const LineWriter& lines, const ProposalStored& stored) {
  lines.run("accept.store", "{}, {}", {stored.proposal.index, stored.proposal.request.command});
  lines.test("accept.prepare", stored.sends_prepare);
}

void write_lines(const LineWriter& lines, const VoteChecked& check) {
  const Vote& vote = check.logged.vote;
  const Storage& storage = check.storage;
  const auto guard = [&](const char* id, Switch rule, VoteOutcome outcome) {
    const Cluster enabled = with_rule(lines.rules(), rule);
    return lines.guard(id, rule,
                       check_vote(enabled, storage, check.votes, check.logged, check.digest) == outcome);
  };

  lines.run("vote.on", "{}, {}, {}\n{}",
            {vote.view, vote.index, vote.request, line_server(vote.signature.signer()),
             check.logged.phase == Phase::prepare ? "Prepare" : "Commit"});
  if (write_signature_check(lines, vote.signature, check.digest)) return;
  if (write_view_check(lines, storage, vote.view)) return;
  if (lines.test("vote.outside", check.outcome == VoteOutcome::outside_window, "{}",
                 {vote.index, storage.low_watermark(), storage.high_watermark()}))
    return;
  if (guard("vote.primary", Switch::Z3_backups, VoteOutcome::from_primary)) return;
  if (guard("vote.repeat", Switch::Z1_distinct, VoteOutcome::duplicate)) return;
  const Slot* slot = storage.find(vote.index);
  const bool has_proposal = slot != nullptr && slot->accepted.view != 0 && slot->accepted.view == vote.view;
  lines.run("vote.keep", "",
            {has_proposal, has_proposal ? slot->accepted.request.command : vote.request,
             has_proposal && !check.logged.is_for(slot->accepted), has_proposal && slot->is_prepared(),
             slot != nullptr && slot->is_committed()});
}

void write_lines(const LineWriter& lines, const PreparesCounted& counted) {
  const Command& request = counted.proposal.request.command;
  const Tally prepares = counted.prepares;
  write_digest_check(lines, counted.votes, Phase::prepare, counted.proposal, prepares);
  if (write_shortfall(lines, "prepared.short", Switch::Z1_size, prepares, lines.rules().bounds.quorum - 1,
                      request))
    return;
  lines.run("prepared.store", "{}, {}",
            {counted.proposal.index, request, prepares.count, ordinal(prepares.count)});
  lines.run("prepared.send");
}

void write_notes(const NoteWriter& notes, const PreparesCounted& counted) {
  if (counted.prepares.is_short()) return;
  notes.add(Rule::Z3, "{s} is prepared at index {0}: it holds the PrePrepare and {1} matching Prepares",
            {note_index("index", counted.proposal.index), note_count("Prepares", counted.prepares.count)});
}

void write_lines(const LineWriter& lines, const CommitsCounted& counted) {
  const Command& request = counted.proposal.request.command;
  const Tally commits = counted.commits;
  write_digest_check(lines, counted.votes, Phase::commit, counted.proposal, commits);
  if (lines.step("committed.wait", Switch::Z4_commit, commits.is_short()) &&
      write_shortfall(lines, "committed.short", Switch::Z1_size, commits, lines.rules().bounds.quorum,
                      request))
    return;
  lines.run("committed.store", "{}, {}",
            {counted.proposal.index, request, commits.count, ordinal(commits.count)});
}

void write_notes(const NoteWriter& notes, const CommitsCounted& counted) {
  if (!is_committed(notes.rules(), counted.commits)) return;
  notes.add(Rule::Z4, "{s} commits index {0} with {1} matching Commits",
            {note_index("index", counted.proposal.index), note_count("Commits", counted.commits.count)});
}

void write_lines(const LineWriter& lines, const RequestExecuted& executed) {
  lines.run("execute.next", "\n{}", {executed.index, executed.request});
  lines.test("execute.new", executed.is_new, "{}", {executed.request});
  lines.test("execute.checkpoint", executed.takes_checkpoint, "{}", {executed.index});
}

}  // namespace paxoscope::pbft
