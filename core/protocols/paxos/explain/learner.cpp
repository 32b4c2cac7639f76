// Explains the reports of the learner.
#include "paxos/explain/explainer.h"

namespace paxoscope::paxos::detail {

void write_lines(const LineWriter& lines, const AcceptedReceived& received) {
  lines.run("learn.on", "{}, {}, {}",
            {received.accepted.ballot, received.accepted.value, line_server(received.acceptor)});
}

void write_lines(const LineWriter& lines, const LearnedValueChecked& check) {
  lines.test("learn.known", check.has_learned);
}

void write_lines(const LineWriter& lines, const AcceptancesCounted& count) {
  const Config& config = count.config;
  const Acceptances& acceptances = count.acceptances;
  const bool is_really_chosen = is_chosen(acceptances, config.accepts, {});
  const bool counts_quorum = is_chosen(acceptances, config.accepts, lines.rules().with(Switch::S5_one));
  lines.run("learn.add", "{}", {line_servers(acceptances.in_ballot)});
  lines.step("learn.ballot", Switch::S5_across, counts_quorum && !is_really_chosen, "{}",
             {line_servers(acceptances.in_ballot)});
  lines.guard("learn.quorum", Switch::S5_one, !counts_quorum, "{} < {}",
              {count_acceptances(acceptances, lines.rules()), config.accepts});
  if (!count.is_chosen) return;

  // The quorum sizes were settled when the server started, but this is where they matter.
  const uint32_t acceptors = count_of(config.acceptors());
  lines.step("learn.intersect", Switch::S5_intersect, config.promises + config.accepts <= acceptors,
             "{} + {} > {}", {config.promises, config.accepts, acceptors});
  // One step can count several ballots, so this line names the deciding one for the step's sentences.
  lines.run("learn.decide", "{}",
            {count.accepted.value, count.accepted.ballot, line_servers(acceptances.in_ballot)});
}

void write_notes(const NoteWriter& notes, const AcceptancesCounted& count) {
  if (!count.is_chosen) return;
  notes.add(Rule::S5, "{s} learns the chosen value: {1} acceptors have accepted it in ballot {0}",
            {note_ballot("ballot", count.accepted.ballot),
             note_count("servers", count_acceptances(count.acceptances, notes.rules()))});
}

// ---- Catching up

void write_lines(const LineWriter& lines, const QueryTimedOut&) {
  lines.step("query.send", Switch::S6_resend, true);
}

void write_lines(const LineWriter& lines, const QueryReceived& query) {
  lines.run("query.on", "from {}", {line_server(query.learner)});
  if (lines.test("query.learned", query.reply == QueryReply::decided)) return;
  lines.test("query.accepted", query.reply == QueryReply::accepted, "{}", {query.accepted});
}

void write_lines(const LineWriter& lines, const DecidedReceived& decided) {
  lines.run("query.decided", "{}", {decided.value});
}

}  // namespace paxoscope::paxos::detail
