// Explains the reports of ballot leader election.
#include <string>

#include "base/text.h"
#include "omnipaxos/explain/explainer.h"

namespace paxoscope::omnipaxos::detail {
namespace {

/// Logs a sentence whose subject is this server, if there is a logger.
void log_info(const Config& config, const std::string& predicate) {
  if (config.logger == nullptr) return;
  config.logger->log(LogLevel::info,
                     concat("configuration ", config.configuration, ": server ", config.pid, " ", predicate));
}

std::string logged_ballot(const Ballot& ballot) {
  return concat("ballot ", ballot.n, " (priority ", ballot.priority, ") of server ", ballot.server);
}

/// Writes the lines in which the known ballots raise the elected one, each in turn.
void write_known_ballots(const LineWriter& lines, const KnownBallots& known) {
  const Ballot with_promise = current_leader({known.elected, known.promised, {}, {}}, lines.rules());
  const Ballot with_rejection = current_leader({with_promise, {}, known.rejected, {}}, lines.rules());
  lines.step("round.promised", Switch::P9_promise, known.promised > known.elected, "{}, {}",
             {known.elected, known.promised});
  lines.run("round.refused", "{}, {}", {with_promise, known.rejected});
  lines.step("round.gossip", Switch::B5_gossip, known.gossip > with_rejection);
}

}  // namespace

// ---- Rounds

void write_lines(const LineWriter& lines, const ElectionRestarted& restart) {
  lines.run("restart.ballot", "{}", {restart.leader});
}

void write_lines(const LineWriter& lines, const RoundTimedOut&) {
  lines.run("round.on");
}

void write_lines(const LineWriter& lines, const DiskChecked& disk) {
  lines.guard("round.disk", Switch::B2_disk, disk.blocks_progress);
}

void write_notes(const NoteWriter& notes, const DiskStallChanged& disk) {
  notes.add(Rule::B2,
            disk.is_stalled
                ? "{s} withdraws from leader election: its disk has stalled, so it stops answering heartbeats"
                : "{s} rejoins leader election: its disk is completing writes again",
            {note_boolean("disk stalled", disk.is_stalled)});
}

void write_log(const Config& config, const DiskStallChanged& disk) {
  log_info(config, disk.is_stalled ? "withdraws from leader election: its disk has stalled"
                                   : "rejoins leader election: its disk has recovered");
}

void write_lines(const LineWriter& lines, const RoundTooShort& round) {
  lines.step("round.backoff", Switch::B1_backoff, true, "\n× {}", {round.factor});
}

void write_notes(const NoteWriter& notes, const RoundTooShort& round) {
  if (!notes.rules().has(Switch::B1_backoff)) return;
  notes.add(
      Rule::B1,
      "{s} doubles the length of its heartbeat rounds: replies keep arriving after their round has ended",
      {note_count("timeout factor", round.factor)});
}

void write_lines(const LineWriter& lines, const RoundEnded& end) {
  lines.run("round.next", "{} → {}", {end.round, end.round + 1, end.was_quorum_connected});
  lines.run("round.request", "{}", {end.round + 1});
  lines.guard("round.quorum", Switch::B1_quorum, !is_quorum_connected(end.heard, end.quorum, {}), "{} < {}",
              {end.heard, end.quorum});
}

void write_notes(const NoteWriter& notes, const RoundEnded& end) {
  if (end.is_quorum_connected == end.was_quorum_connected) return;
  notes.add(
      Rule::B1,
      end.is_quorum_connected
          ? "{s} is quorum-connected: it reached {0} servers in this heartbeat round, including itself"
          : "{s} is not quorum-connected: it reached only {0} of the {1} servers needed, including itself",
      {note_count("servers heard from", end.heard), note_count("quorum", end.quorum),
       with_id(kQuorumConnectedNote, note_boolean("quorum-connected", end.is_quorum_connected))});
}

void write_lines(const LineWriter& lines, const LeaderChecked& check) {
  const LeaderCheckInputs& in = check.inputs;
  const LeaderCheck by_the_rules = check_leader(in, {});
  const bool is_lost = by_the_rules != LeaderCheck::keep_leader && by_the_rules != LeaderCheck::elect_top;
  lines.run("round.check");
  write_known_ballots(lines, check.known);
  lines.run("round.top", "{}", {in.top});
  if (!lines.test("round.lost", is_lost, "{} < {}", {in.top, in.leader})) {
    if (lines.test("round.higher", check.outcome == LeaderCheck::elect_top, "{} > {}", {in.top, in.leader}))
      lines.run("round.elect", "{} → {}", {in.leader, in.top});
    return;
  }
  if (lines.test("round.wait", check.outcome == LeaderCheck::leave_to_others)) return;
  if (lines.guard("round.grace", Switch::C6_grace, by_the_rules == LeaderCheck::wait_for_members)) return;
  if (lines.step("round.raise", Switch::B3_raise, true, "{} → {}", {check.own_ballot, check.raised_ballot}) &&
      lines.rules().has(Optimization::immediate_takeover))
    lines.run("round.take-over", "{} → {}", {in.leader, check.raised_ballot});
}

void write_notes(const NoteWriter& notes, const LeaderChecked& check) {
  const NoteValue heard = note_count("servers heard from", check.heard);
  if (check.outcome == LeaderCheck::raise_ballot)
    notes.add(Rule::B3,
              "{s} raises its ballot to {0}: the leader of ballot {1} is unreachable or not quorum-connected",
              {note_ballot("own ballot", check.raised_ballot),
               with_id(kPreviousLeaderNote, note_ballot("previous leader", check.inputs.leader)),
               note_ballot("highest candidate", check.inputs.top), heard});
  if (check.outcome == LeaderCheck::elect_top)
    notes.add(
        Rule::B4,
        "{s} elects the owner of ballot {0}: it is the highest ballot among the quorum-connected servers",
        {note_ballot("leader", check.inputs.top), note_ballot("own ballot", check.own_ballot), heard});
}

void write_log(const Config& config, const LeaderChecked& check) {
  if (check.outcome == LeaderCheck::raise_ballot &&
      on(config.optimizations, Optimization::immediate_takeover))
    log_info(config, "has lost the leader and takes over with " + logged_ballot(check.raised_ballot));
  if (check.outcome == LeaderCheck::elect_top) log_info(config, "follows " + logged_ballot(check.inputs.top));
}

void write_log(const Config& config, const TookOverOnRequest& takeover) {
  log_info(config, "takes over on request with " + logged_ballot(takeover.ballot));
}

// ---- Heartbeats

void write_lines(const LineWriter& lines, const HeartbeatRequestReceived& request) {
  lines.run("heartbeat.on", "{}", {request.round});
}

void write_lines(const LineWriter& lines, const HeartbeatAnswered& answer) {
  lines.test("heartbeat.withdrawn", answer.reply == nullptr);
  if (answer.reply == nullptr) return;
  const HeartbeatReply& reply = *answer.reply;
  lines.run("heartbeat.reply", "{}, {}, {}", {reply.round, reply.ballot, reply.quorum_connected});
  if (reply.orphaned) lines.run("heartbeat.orphan", "{}", {reply.orphaned});
}

void write_lines(const LineWriter& lines, const HeartbeatReplyReceived& received) {
  const HeartbeatReply& reply = received.reply;
  lines.run("heartbeat-reply.on", "{}, {}, {}", {reply.round, reply.ballot, reply.quorum_connected});
  if (!received.is_from_peer) return;
  if (lines.test("heartbeat-reply.late", received.is_late, "{} ≠ {}", {reply.round, received.round})) return;
  lines.run("heartbeat-reply.keep", "{}", {line_server(received.from)});
}

void write_lines(const LineWriter& lines, const OrphanedPromiseConfirmed& orphan) {
  lines.step("round.orphan", Switch::P9_orphan, true, "{}\n{}",
             {line_server(orphan.reporter), orphan.ballot});
}

// ---- Lower ballots

void write_lines(const LineWriter& lines, const PrepareReceived& received) {
  const Prepare& prepare = received.prepare;
  const PrepareOutcome by_the_rules = check_prepare(received.inputs, {});
  lines.run("prepare.on", "{}, {}, {}, {}",
            {prepare.ballot, prepare.accepted, prepare.length, prepare.decided});
  if (lines.guard("prepare.one-way", Switch::P9_one_way, by_the_rules == PrepareOutcome::one_way_link, "{}",
                  {prepare.ballot}))
    return;
  lines.guard("prepare.lower", Switch::P1_order, by_the_rules == PrepareOutcome::lower_ballot, "{} < {}",
              {prepare.ballot, received.inputs.promised});
}

void write_lines(const LineWriter& lines, const LowerBallotRejected& rejection) {
  lines.run("reject.on", "from {}", {line_server(rejection.from)});
}

void write_lines(const LineWriter& lines, const NotAcceptedSent& sent) {
  lines.run("reject.heard", "{}", {sent.message.heard});
  lines.run("reject.reply", "{}, {}", {sent.message.promised, sent.message.heard});
}

}  // namespace paxoscope::omnipaxos::detail
