// Explains the reports of the view change and its timer.
#include "pbft/explain/conditions.h"

namespace paxoscope::pbft {
namespace {

/// Records how the proposals follow from the message's ViewChanges, and returns whether it has exactly those.
bool write_plan(const LineWriter& lines, const NewView& message) {
  const Cluster& cluster = lines.rules();
  const ViewPlan plan = plan_view(cluster, message.view, message.view_changes);
  if (plan.is_too_long) return false;
  const ViewPlan by_highest =
      plan_view(with_rule(cluster, Switch::Z8_highest), message.view, message.view_changes);
  lines.run("plan.range", "{}\n{}", {plan.checkpoint, plan.checkpoint + plan.chosen.size()});
  for (size_t i = 0; i < plan.chosen.size(); ++i) {
    const LogIndex index = plan.checkpoint + i + 1;
    if (const PrePrepare* chosen = plan.chosen[i])
      lines.step("plan.highest", Switch::Z8_highest,
                 chosen->request.command != by_highest.chosen[i]->request.command, "index {}: {}\nview {}",
                 {index, chosen->request.command, chosen->view});
    else
      lines.step("plan.null", Switch::Z8_null, true, "index {}", {index});
  }
  return plan.matches(cluster, message);
}

}  // namespace

// ---- The timer

void write_lines(const LineWriter& lines, const RequestTimerChecked& check) {
  if (check.is_timing_oldest) lines.step("timer.keep", Switch::Z9_oldest, true, "{}", {check.oldest});
  if (check.restarts) lines.run("timer.start", "{}", {check.oldest});
}

void write_lines(const LineWriter& lines, const ViewChangeTimerChecked& check) {
  const bool would_wait = delays_view_change_timer(with_rule(lines.rules(), Switch::Z9_wait), check.asking);
  lines.guard("timer.wait", Switch::Z9_wait, would_wait, "{} < {}", {check.asking, lines.rules().quorum()});
}

void write_lines(const LineWriter& lines, const ViewTimerFired& fired) {
  lines.test("timeout.waiting", fired.is_waiting_for_quorum, "", {fired.asking, lines.rules().quorum()});
}

void write_lines(const LineWriter& lines, const ViewTimedOut& timeout) {
  const RequestQueue& pending = timeout.pending;
  lines.run("timeout.ask", "{}",
            {timeout.storage.view + 1, timeout.storage.is_changing_view(),
             pending.empty() ? LineValue("") : LineValue(pending.requests().front().command)});
}

void write_lines(const LineWriter& lines, const TimeoutDoubled&) {
  lines.step("timer.double", Switch::Z9_double, true);
}

// ---- ViewChange

void write_lines(const LineWriter& lines, const ViewLeft& left) {
  lines.run("ask.view", "{} → {}",
            {left.old_view, left.new_view, line_server(lines.rules().primary(left.new_view))});
}

void write_notes(const NoteWriter& notes, const ViewLeft& left) {
  notes.add(Rule::Z7, "{s} stops voting and asks for view {0}", {note_count("view", left.new_view)});
}

void write_lines(const LineWriter& lines, const CertificatesCollected& collected) {
  const size_t all =
      certificates_to_send(with_rule(lines.rules(), Switch::Z7_executed), collected.storage).size();
  lines.run("ask.collect", "{}", {collected.count, collected.storage.low_watermark()});
  lines.step("ask.executed", Switch::Z7_executed, collected.count < all);
}

void write_lines(const LineWriter& lines, const ViewChangeSent&) {
  lines.run("ask.send");
}

void write_lines(const LineWriter& lines, const ViewChangeChecked& check) {
  const ViewChange& message = check.message;
  lines.run("change.on", "{}, {}", {message.view, line_server(message.signature.signer())});
  if (write_signature_check(lines, message.signature, digest_of(message))) return;
  if (lines.test("change.stale", check.outcome == ViewChangeOutcome::stale, "", {check.entered})) return;
  if (lines.guard("change.invalid", Switch::Z7_proof, !has_valid_proofs(lines.rules(), message))) return;
  lines.run("change.keep");
}

void write_lines(const LineWriter& lines, const HigherViewsCounted& counted) {
  const HigherViews& higher = counted.higher;
  if (write_shortfall(lines, "change.few", Switch::Z9_alone, higher.asking,
                      lines.rules().bounds.tolerated + 1, counted.own_view))
    return;
  lines.step("change.join", Switch::Z9_join, true, "{}", {higher.view, higher.asking.count});
}

// ---- NewView

void write_lines(const LineWriter& lines, const ViewChangesCounted& counted) {
  lines.run("start.on", "{}", {counted.view});
  write_shortfall(lines, "start.short", Switch::Z8_quorum, counted.view_changes, lines.rules().bounds.quorum,
                  counted.view);
}

void write_lines(const LineWriter& lines, const NewViewSent& sent) {
  const NewView& message = sent.message;
  write_plan(lines, message);
  lines.run("start.send", "{}", {message.view, message.view_changes.size(), message.proposals.size()});
}

void write_lines(const LineWriter& lines, const NewViewChecked& check) {
  const Cluster& cluster = lines.rules();
  const NewView& message = check.message;
  const LineValue signer = line_server(message.signature.signer());
  lines.run("new-view.on", "{}", {message.view, signer, message.proposals.size()});
  if (write_signature_check(lines, message.signature, digest_of(message))) return;
  if (lines.test("new-view.stale", check.outcome == NewViewOutcome::stale, "", {check.own_view})) return;
  if (lines.test("new-view.primary", check.outcome == NewViewOutcome::not_from_primary, "{} ≠ {}",
                 {signer, line_server(cluster.primary(message.view))}))
    return;
  if (write_shortfall(lines, "new-view.short", Switch::Z8_quorum, count_view_changes(cluster, message),
                      cluster.bounds.quorum, message.view))
    return;
  if (lines.guard("new-view.invalid", Switch::Z7_proof, !has_valid_proofs(cluster, message))) return;
  const bool follows_plan = write_plan(lines, message);
  write_rejection(lines, "new-view.differs", Switch::Z8_check,
                  check.outcome == NewViewOutcome::wrong_proposals, !follows_plan);
}

void write_lines(const LineWriter& lines, const ViewEntered& entered) {
  lines.run("enter.view", "{} → {}", {entered.old_view, entered.new_view});
  lines.run("enter.log");
}

void write_notes(const NoteWriter& notes, const ViewEntered& entered) {
  notes.add(Rule::Z8, "{s} enters view {0}", {note_count("view", entered.new_view)});
}

void write_lines(const LineWriter& lines, const RequestRelayed& relayed) {
  lines.run("enter.relay", "{}", {relayed.request});
}

}  // namespace paxoscope::pbft
