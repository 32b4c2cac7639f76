// Explains the reports of the view change and of its timeout.
#include "vr/explain/explainer.h"

namespace paxoscope::vr::detail {

// ---- Leaving a view

void write_lines(const LineWriter& lines, const ViewTimedOut& timeout) {
  lines.run("timeout.on", "\n{}", {timeout.next_view});
}

void write_lines(const LineWriter& lines, const ViewAbandoned& change) {
  lines.run("change.on", "{}", {change.next_view});
}

void write_notes(const NoteWriter& notes, const ViewAbandoned& change) {
  notes.add(Rule::V3, "{s} starts a view change from view {0} to view {1}",
            {note_count("view", change.view), note_count("next view", change.next_view)});
}

void write_lines(const LineWriter& lines, const TimeoutDoubled& timeout) {
  lines.step("change.backoff", Switch::V3_backoff, true, "\n× {}", {timeout.factor});
}

void write_notes(const NoteWriter& notes, const TimeoutDoubled& timeout) {
  if (notes.rules().is_disabled(Switch::V3_backoff)) return;
  notes.add(Rule::V3,
            "{s} doubles its view-change timeout: messages keep arriving after it has abandoned their view",
            {note_count("timeout factor", timeout.factor)});
}

void write_lines(const LineWriter& lines, const ViewChangeStarted& change) {
  lines.run("change.view", "{} → {}", {change.own.view(), change.view});
  lines.step("change.normal", Switch::V3_normal, true, "{}", {change.own.last_normal_view()});
  lines.run("change.persist");
  lines.run("change.votes", "{}", {line_servers(server_bit(lines.self()))});
  lines.run("change.send", "{}", {change.view});
}

// ---- StartViewChange

void write_lines(const LineWriter& lines, const VoteSent& vote) {
  lines.run("beat.on");
  lines.test("beat.primary", false);
  lines.test("beat.recovering", false);
  lines.run("beat.changing");
  lines.run("beat.change", "{}", {vote.view});
  if (vote.repeats_log) lines.run("beat.repeat");
}

void write_lines(const LineWriter& lines, const OwnVoteCounted& count) {
  lines.guard("change.wait", Switch::V3_wait, !has_vote_quorum(count.votes, count.own), "{} < {}",
              {count_of(count.votes), count.own.majority()});
}

void write_lines(const LineWriter& lines, const LateVoteRepeated& vote) {
  lines.run("vote.late", "\n\n{}", {vote.view});
}

void write_lines(const LineWriter& lines, const VoteReceived& vote) {
  lines.run("vote.on", "{}", {vote.view});
  lines.test("vote.newer", vote.view > vote.own_view, "{} > {}", {vote.view, vote.own_view});
}

void write_lines(const LineWriter& lines, const VoteChecked& vote) {
  lines.test("vote.stale", vote.is_stale, "{} ≠ {}\n{}", {vote.view, vote.own.view(), status_name(vote.own)});
}

void write_lines(const LineWriter& lines, const VoteCounted& count) {
  const auto& [own, votes, has_sent_log, sends_log] = count;
  lines.run("vote.count", "{}", {line_servers(votes)});
  lines.test("vote.quorum", sends_log, "{} ≥ {}{}",
             {count_of(votes), own.majority(), has_sent_log ? ", again" : ""});
  if (!sends_log) return;
  lines.run("vote.send", "{}, log\n{}, {}\n{}",
            {own.view(), own.last_normal_view(), own.op_number(), own.commit_number()});
}

// ---- DoViewChange

void write_lines(const LineWriter& lines, const LogReceived& received) {
  const auto& [message, own_view] = received;
  lines.run("collect.on", "{}, l, {}, {}, {}",
            {message.view, message.last_normal, message.log.length(), message.commit});
  if (lines.rules().has(Optimization::do_view_change_vote)) return lines.run("collect.vote");
  lines.test("collect.newer", message.view > own_view, "{} > {}", {message.view, own_view});
}

void write_lines(const LineWriter& lines, const LogChecked& check) {
  lines.test("collect.stale", check.is_stale);
}

void write_lines(const LineWriter& lines, const LogsCounted& count) {
  lines.run("collect.keep", "{}", {line_servers(count.senders)});
  lines.test("collect.quorum", !count.has_quorum, "{} < {}, {}",
             {count_of(count.senders), count.own.majority(), line_servers(count.senders)});
}

void write_lines(const LineWriter& lines, const LogChosen& choice) {
  const auto& [sender, chosen] = choice.chosen;
  lines.step("collect.rank", Switch::V4_order, choose_log(choice.logs, {}).sender != sender);
  lines.run("collect.best", "{}: {}, length {}",
            {line_server(sender), chosen.last_normal, chosen.log.length()});
  lines.run("collect.commit", "{}", {choice.commit});
  lines.run("collect.enter");
}

void write_notes(const NoteWriter& notes, const LogChosen& choice) {
  const auto& [sender, chosen] = choice.chosen;
  notes.add(Rule::V4,
            "{s} starts view {0} with {1}'s log: it is the most recent of the {4} logs received (last normal "
            "view {3}, op-number {2})",
            {note_count("view", chosen.view), note_server("server", sender),
             note_count("operations", chosen.log.length()),
             note_count("last normal view", chosen.last_normal), note_count("logs", choice.logs.size())});
}

// ---- StartView

void write_lines(const LineWriter& lines, const StartViewSent& sent) {
  lines.run("collect.start", "{}, log\n{}, {}",
            {sent.own.view(), sent.own.op_number(), sent.own.commit_number()});
}

void write_lines(const LineWriter& lines, const StartViewReceived& received) {
  const auto& [own, start] = received;
  lines.run("start.on", "{}, l, {}, {}", {start.view, start.log.length(), start.commit});
  if (lines.test("start.old", start.view < own.view(), "{} < {}", {start.view, own.view()})) return;
  if (lines.guard("start.late", Switch::V5_late, !accepts_start_view(start.view, own, {}), "{} = {}, {}",
                  {start.view, own.view(), status_name(own)}))
    return;
  lines.run("start.enter");
}

void write_lines(const LineWriter& lines, const ViewEntered& entry) {
  const auto& [own, start, commit, acknowledges] = entry;
  const LogIndex op_number = start.log.length();
  lines.run("enter.on", "{}, length {}, {}", {start.view, op_number, start.commit});
  lines.run("enter.log", "{} → {}", {own.op_number(), op_number});
  lines.run("enter.view", "{} → {}", {own.last_normal_view(), start.view});
  lines.run("enter.status");
  lines.run("enter.commit", "{} → {}", {own.commit_number(), commit});
  lines.run("enter.persist");
  if (!lines.rules().has(Optimization::eager_prepare_ok))
    lines.test("enter.uncommitted", acknowledges, "{} < {}", {start.commit, op_number});
  if (acknowledges) lines.run("enter.reply", "{}, {}", {start.view, op_number});
}

void write_notes(const NoteWriter& notes, const ViewEntered& entry) {
  if (entry.own.primary_of(entry.start.view) == entry.own.config.id) return;
  notes.add(Rule::V5, "{s} enters view {0} with op-number {1}",
            {note_count("view", entry.start.view), note_count("operations", entry.start.log.length())});
}

}  // namespace paxoscope::vr::detail
