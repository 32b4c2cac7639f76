#include "ui/cli/reports/solution_report.h"

#include "base/text.h"
#include "engine/link/link.h"
#include "solve/solution_runs.h"
#include "solve/solve.h"
#include "ui/cli/reports/terminal.h"

namespace paxoscope::command {
namespace solution_report {
namespace {

using solve::Diagram;
using solve::Evidence;

// By AnswerTone.
constexpr const char* kTones[] = {"yes", "maybe", "no"};
// By solve::Topic.
constexpr const char* kTopics[] = {"occurs",           "winners",         "safe_entries", "chosen_values",
                                   "next_proposal",    "linearizable",    "sequential",   "causal",
                                   "timestamps",       "happened_before", "cut",          "replies",
                                   "concurrent_pairs", "event_order",     "adopted_log"};
static_assert(std::size(kTopics) == static_cast<size_t>(solve::Topic::adopted_log) + 1);

const char* tone_name(AnswerTone tone) {
  return kTones[static_cast<size_t>(tone)];
}

/// Plays the run, and returns its link, scenario and actions, or an error.
Json offer_json(const solve::Question& question, const solve::RunOffer& offer) {
  Json json{{"claim", offer.claim}, {"label", offer.label}};
  const auto with_error = [&json](const Error& error) {
    json["error"] = error.text;
    return json;
  };
  const Result<ProofRun> proof = solve::find_run(question, offer.claim);
  if (!proof) return with_error(proof.error());
  const Result<std::unique_ptr<Run>> run = Run::create(proof->scenario, {});
  if (!run) return with_error(run.error());
  if (const Result<void> played = (*run)->branches().play(offer.label, proof->moves); !played)
    return with_error(played.error());
  json["link"] = encode_link(link_to(**run, proof->scenario.edited_source));
  json["scenario"] = proof->scenario.edited_source;
  json["actions"] = Json::array();
  for (const JournalEntry& entry : (*run)->journal())
    json["actions"].push_back({{"after_event", entry.after_event}, {"action", format_action(entry.action)}});
  return json;
}

std::string item_name(const Diagram& diagram, uint32_t position) {
  const solve::DiagramItem& item = diagram.items[position];
  return concat(diagram.rows[item.row].name, ": ", item.label);
}

void print_evidence(const Diagram& diagram, const solve::Answer& answer) {
  const Evidence& evidence = answer.evidence;
  if (!evidence.notes_title.empty())
    say("  ", evidence.notes_title, evidence.notes_title.ends_with('?') ? "" : ":");
  for (size_t row = 0; row < evidence.notes.size(); ++row) {
    const solve::RowNote& note = evidence.notes[row];
    if (note.verdict.empty() && note.detail.empty()) continue;
    say("    ", diagram.rows[row].name, ": ", note.verdict,
        note.verdict.empty() || note.detail.empty() ? note.detail : concat(" (", note.detail, ")"));
  }
  std::string order;
  for (const uint32_t item : evidence.order) append_item(order, ", ", item_name(diagram, item));
  if (!order.empty()) say("  Order: ", order);
  size_t number = 0;
  for (const solve::DiagramArrow& arrow : evidence.arrows)
    say("  ", ++number, ". ", item_name(diagram, arrow.from), " -> ", item_name(diagram, arrow.to),
        arrow.label.empty() ? "" : concat(" (", arrow.label, ")"));
  // Other answers draw the same timestamps, which need not be printed again.
  for (uint32_t item = 0; answer.topic == solve::Topic::timestamps && item < evidence.timestamps.size();
       ++item)
    say("    ", item_name(diagram, item), ": Lamport time ", evidence.timestamps[item].lamport, ", vector ",
        evidence.timestamps[item].vector);
  if (evidence.cut.empty()) return;
  std::vector<uint32_t> remaining = evidence.cut;
  std::string inside;
  for (uint32_t item = 0; item < diagram.items.size(); ++item) {
    uint32_t& count = remaining[diagram.items[item].row];
    if (count == 0) continue;
    --count;
    append_item(inside, ", ", diagram.items[item].label);
  }
  say("  Inside the cut: ", inside.empty() ? "nothing" : inside);
}

Json arrows_json(const std::vector<solve::DiagramArrow>& arrows) {
  Json json = Json::array();
  for (const solve::DiagramArrow& arrow : arrows)
    json.push_back({{"from", arrow.from}, {"to", arrow.to}, {"label", arrow.label}});
  return json;
}

Json diagram_json(const Diagram& diagram) {
  Json rows = Json::array(), items = Json::array();
  for (const solve::DiagramRow& row : diagram.rows)
    rows.push_back({{"name", row.name}, {"down", row.is_down}});
  for (const solve::DiagramItem& item : diagram.items)
    items.push_back({{"row", item.row}, {"begin", item.begin}, {"end", item.end}, {"label", item.label}});
  return {
      {"rows", rows}, {"items", items}, {"messages", arrows_json(diagram.messages)}, {"axis", diagram.axis}};
}

Json evidence_json(const Evidence& evidence) {
  Json notes = Json::array(), marks = Json::array(), timestamps = Json::array();
  for (const solve::RowNote& note : evidence.notes)
    notes.push_back({{"tone", tone_name(note.tone)}, {"verdict", note.verdict}, {"detail", note.detail}});
  for (const solve::ItemMark& mark : evidence.marks)
    marks.push_back({{"item", mark.item}, {"tone", tone_name(mark.tone)}});
  for (const solve::Timestamp& stamp : evidence.timestamps)
    timestamps.push_back({{"lamport", stamp.lamport}, {"vector", stamp.vector}});
  return {{"notes_title", evidence.notes_title},
          {"notes", notes},
          {"marks", marks},
          {"arrows", arrows_json(evidence.arrows)},
          {"order", evidence.order},
          {"timestamps", timestamps},
          {"cut", evidence.cut}};
}

}  // namespace
}  // namespace solution_report

void print_solution(const solve::Question& question, const solve::Solution& solution) {
  say("Understood: ", solution.understood);
  for (const std::string& line : solution.plain) say("  ", line);
  for (const notation::SkippedText& skipped : solution.skipped)
    say("Skipped on line ", skipped.line, ": ", skipped.text);
  if (!solution.warning.empty()) say("Warning: ", solution.warning, ".");
  bool has_links = false;
  for (const solve::Answer& answer : solution.answers) {
    say("");
    say(answer.question, " ", answer.verdict);
    if (!answer.reason.empty()) say("  ", answer.reason);
    if (answer.topic != solve::Topic::timestamps)  // Its evidence has the same timestamps.
      for (const std::string& detail : answer.details) say("  ", detail);
    solution_report::print_evidence(solution.diagram, answer);
    for (const solve::RunOffer& offer : answer.runs) {
      const Json run = solution_report::offer_json(question, offer);
      const bool has_link = run.contains("link");
      say("  Run (", offer.label,
          "): ", has_link ? "" : "not available: ", run[has_link ? "link" : "error"].get<std::string>());
      has_links |= has_link;
    }
  }
  if (!has_links) return;
  say("");
  say("To watch a run, pass its link in quotes to 'paxoscope open'.");
}

Json solution_json(const solve::Question& question, const solve::Solution& solution) {
  using namespace solution_report;
  Json answers = Json::array();
  for (const solve::Answer& answer : solution.answers) {
    Json runs = Json::array();
    for (const solve::RunOffer& offer : answer.runs) runs.push_back(offer_json(question, offer));
    answers.push_back({{"topic", kTopics[static_cast<size_t>(answer.topic)]},
                       {"question", answer.question},
                       {"verdict", answer.verdict},
                       {"tone", tone_name(answer.tone)},
                       {"reason", answer.reason},
                       {"details", answer.details},
                       {"subjects", answer.subjects},
                       {"evidence", evidence_json(answer.evidence)},
                       {"runs", runs}});
  }
  Json skipped = Json::array();
  for (const notation::SkippedText& text : solution.skipped)
    skipped.push_back({{"line", text.line}, {"text", text.text}});
  return {{"kind", solve::kKindNames[static_cast<size_t>(question.kind)]},
          {"understood", solution.understood},
          {"plain", solution.plain},
          {"skipped", skipped},
          {"warning", solution.warning},
          {"diagram", diagram_json(solution.diagram)},
          {"answers", answers}};
}

}  // namespace paxoscope::command
