// Explains the reports of relays, and of the servers behind them.
#include "omnipaxos/explain/explainer.h"

namespace paxoscope::omnipaxos::detail {

void write_lines(const LineWriter& lines, const RouteSearchStarted& search) {
  lines.run("route.on");
  lines.test("route.cut-off", search.takes_routes_as_rejections);
}

void write_lines(const LineWriter& lines, const RouteChosen& route) {
  lines.run("route.choose", "{}", {line_server(route.relay)});
}

void write_notes(const NoteWriter& notes, const RouteChanged& change) {
  if (change.route.next == 0 || change.unsettled == 0) return;
  notes.add(Rule::F9, "{s} cannot reach the leader: {0} relays its proposals to the leader of ballot {1}",
            {note_server("relay", change.route.next), note_ballot("ballot", change.route.ballot),
             note_count("relays", change.route.hops), note_count("pending proposals", change.unsettled)});
}

void write_lines(const LineWriter& lines, const RelayReceived& relay) {
  lines.run("relay.on", "{}, {}, length {}", {relay.ballot, line_server(relay.proposer), relay.count});
}

void write_lines(const LineWriter& lines, const RelayHandled& relay) {
  const RelayInputs& in = relay.inputs;
  lines.run("relay.remember", "{}", {line_server(relay.proposer)});
  if (lines.test("relay.leader", relay.outcome == RelayOutcome::append_here)) return;
  if (lines.test("relay.further", relay.outcome == RelayOutcome::pass_to_relay, "{}",
                 {line_server(in.next_relay)}))
    return;
  if (lines.test("relay.empty", relay.outcome == RelayOutcome::nothing_to_send)) return;
  const bool keeps_ballot =
      lines.step("relay.ballot", Switch::F9_tag, check_relay(in, {}) != relay.outcome, "{}", {in.ballot});
  if (!lines.test("relay.other", relay.outcome == RelayOutcome::other_ballot, "{} ≠ {}",
                  {keeps_ballot ? in.ballot : in.promised, in.promised}))
    lines.run("relay.send", "{}", {line_server(in.promised.server)});
}

void write_notes(const NoteWriter& notes, const RelayHandled& relay) {
  if (relay.outcome != RelayOutcome::send_to_leader) return;
  notes.add(Rule::F9,
            relay.count == 1 ? "{s} relays {1}'s proposal to the leader of ballot {2}"
                             : "{s} relays {0} of {1}'s proposals to the leader of ballot {2}",
            {note_count("proposals", relay.count), note_server("proposer", relay.proposer),
             note_ballot("proposal's ballot", relay.inputs.promised)});
}

void write_lines(const LineWriter& lines, const RefusalRelayed& refusal) {
  lines.run("rejected.relay", "\n{}", {line_server(refusal.proposer)});
}

void write_lines(const LineWriter& lines, const ReportPrepared& report) {
  const ReportedProgress certain = choose_reported_progress(report.inputs, {});
  lines.run("report.when", "{}", {line_server(report.proposer)});
  lines.step("report.certain", Switch::F9_certain,
             choose_reported_progress(report.inputs, lines.rules()) != certain, "{}, {}",
             {certain.decided, bool(certain.synced_ballot)});
}

void write_lines(const LineWriter& lines, const ReportSent& report) {
  lines.run("report.send", "{}, {}", {report.progress.decided, report.progress.synced_ballot});
}

void write_lines(const LineWriter& lines, const ReportReceived& report) {
  lines.run("report.on", "{}, {}, {}",
            {line_server(report.proposer), report.progress.decided, report.progress.synced_ballot});
  lines.test("report.further", report.is_passed_on);
}

void write_lines(const LineWriter& lines, const OwnReportChecked& report) {
  if (!lines.test("report.stale", !report.is_usable)) lines.run("report.settle", "{}", {report.decided});
}

void write_notes(const NoteWriter& notes, const OwnReportApplied& report) {
  if (report.settled == 0) return;
  notes.add(Rule::F9,
            report.settled == 1 ? "{s} learns the outcome of a proposal from a relay"
                                : "{s} learns the outcomes of {0} proposals from a relay",
            {note_count("outcomes", report.settled), note_index("relay's decided index", report.decided),
             note_ballot("its ballot", report.synced_ballot)});
}

void write_lines(const LineWriter& lines, const EntriesNeeded& entries) {
  lines.run("report.needs", "{}..{}", {entries.first, entries.last});
  lines.step("report.fetch", Switch::F9_fetch, true);
}

}  // namespace paxoscope::omnipaxos::detail
