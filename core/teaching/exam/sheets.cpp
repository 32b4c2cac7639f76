// Questions on paper: a sheet for each student, the answers apart.
#include "exam/sheets.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>

#include "base/text.h"
#include "engine/export/xml_text.h"
#include "engine/run/properties/log_ballots.h"
#include "engine/run/run_inputs.h"
#include "exam/consistency_models.h"
#include "exam/kind_numbers.h"
#include "exam/marked_html.h"
#include "exam/new_views.h"
#include "exam/sheet_diagrams.h"
#include "exam/timeline_questions.h"
#include "engine/export/xml_text.h"
#include "engine/run/run_inputs.h"
#include "view/difference.h"

namespace paxoscope::exam {

namespace {

constexpr const char* kHead = R"(<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><title>Exam</title><style>
body { font: 11pt/1.4 system-ui, sans-serif; max-width: 18cm; margin: 1cm auto; color: #111 }
section { break-after: page } article { break-inside: avoid; margin: 0 0 1.2em }
h1 { font-size: 14pt } h2 { font-size: 12pt; margin: 0 0 .2em } p { margin: .2em 0 }
table { border-collapse: collapse; margin: .5em 0 } th, td { border: 1px solid #888; padding: .15em .6em; text-align: center; min-width: 2.2em }
td small { display: block; color: #444; font-size: 8pt } .final { background: #d5e4f3; font-weight: 600; border-bottom: 5px solid #111 } .none { border-color: #ddd }
ul { list-style: none; padding: 0 } li::before { content: "\2610\00a0 " } code { border: 1px solid #888; padding: 0 .3em; border-radius: 3px }
</style></head><body>
)";

std::string logs(const Observation& seen, ServerId hidden) {
  LogIndex longest = 1;
  for (const ServerView& server : seen.servers) longest = std::max(longest, server.log_length);
  const bool is_whole = accepts_whole_logs(seen);
  std::string html =
      is_whole ? "<table><tr><th></th><th>Promised</th><th>Accepted</th>" : "<table><tr><th>Index</th>";
  for (LogIndex index = 1; index <= longest; ++index) html += concat("<th>", index, "</th>");
  for (const ServerView& server : seen.servers) {
    html += concat("</tr><tr><th>", server_label(server.id),
                   server.id == hidden                 ? " (hidden)"
                   : server.status == ServerStatus::up ? ""
                                                       : " (down)",
                   "</th>");
    if (const Epoch* accepted = server.id != hidden ? accepted_ballot(server) : nullptr; is_whole)
      html += accepted == nullptr
                  ? "<td class=\"none\"></td><td class=\"none\"></td>"
                  : concat("<th>", epoch_label(server.epoch), "</th><th>", epoch_label(*accepted), "</th>");
    for (LogIndex index = 1; index <= longest; ++index) {
      const LogCell* cell = cell_at(server, index);
      html += cell == nullptr ? "<td class=\"none\"></td>"
                              : concat("<td", index <= server.decided_index ? " class=\"final\"" : "", ">",
                                       is_whole ? xml_escaped(cell->label)
                                                : concat(epoch_label(cell->epoch), "<small>",
                                                         xml_escaped(cell->label), "</small>"),
                                       "</td>");
    }
  }
  const char* key = is_whole ? "Each log has one promised and one accepted ballot. A thick bar marks an "
                               "entry that its server knows to be decided."
                             : "Each entry shows its term above its command. A thick bar marks an entry that "
                               "its server knows to be committed.";
  return concat(html, "</tr></table><p><small>", key, "</small></p>");
}

std::string acceptors(const Observation& seen) {
  std::string html = "<table><tr><th></th><th>Promised ballot</th><th>Accepted value</th></tr>";
  for (const ServerView& server : seen.servers)
    html += concat("<tr><th>", server_label(server.id), "</th><td>", epoch_label(server.epoch), "</td><td>",
                   server.cells.empty() ? "none" : concat(xml_escaped(server.cells[0].label), " in ballot ", epoch_label(server.cells[0].epoch)), "</td></tr>");
  return html + "</table>";
}

std::string view_changes(const Run& run) {
  const std::vector<ViewChangeRow> rows = view_change_table(run);
  std::string html = "<table><tr><th>Index</th>";
  for (size_t index = 1; index <= rows.front().by_index.size(); ++index) html += concat("<th>", index, "</th>");
  for (const ViewChangeRow& row : rows) {
    html += concat("</tr><tr><th>From ", server_label(row.sender), "</th>");
    for (const ReportedCertificate& cell : row.by_index)
      html += concat("<td>", cell.view == 0 ? "none" : concat(xml_escaped(cell.request), "<small>view ", cell.view, "</small>"), "</td>");
  }
  return html + "</tr></table>";
}

/// Servers in a ring, and the links that work both ways.
std::string links(const Observation& seen) {
  constexpr double kMiddle = 110, kRadius = 85;
  const auto place = [&](ServerId id, bool x) {
    const double turn = 6.28318530718 * (id - 1) / static_cast<double>(seen.servers.size());
    return static_cast<int>(std::lround(kMiddle + kRadius * (x ? std::sin(turn) : -std::cos(turn))));
  };
  const auto back_is_up = [&](const LinkView& link) {
    return std::any_of(seen.links.begin(), seen.links.end(), [&](const LinkView& back) { return back.up && back.from == link.to && back.to == link.from; });
  };
  std::string svg = "<svg width=\"220\" height=\"220\" font-size=\"13\" text-anchor=\"middle\">";
  for (const LinkView& link : seen.links)
    if (link.up && link.from < link.to && back_is_up(link) && seen.servers[link.from - 1].status == ServerStatus::up && seen.servers[link.to - 1].status == ServerStatus::up)
      svg += concat("<line x1=\"", place(link.from, true), "\" y1=\"", place(link.from, false), "\" x2=\"", place(link.to, true), "\" y2=\"", place(link.to, false), "\" stroke=\"#666\"/>");
  for (const ServerView& server : seen.servers)
    svg += concat("<circle cx=\"", place(server.id, true), "\" cy=\"", place(server.id, false), "\" r=\"14\" fill=\"#fff\" stroke=\"#333\"",
                  server.status == ServerStatus::up ? "" : " stroke-dasharray=\"3\"", "/><text x=\"", place(server.id, true), "\" y=\"", place(server.id, false) + 5, "\">",
                  server_label(server.id), "</text>");
  return svg + "</svg>";
}

std::string picture(const Question& question) {
  Observation seen = open(question.at)->observe({1, 24});
  hide_log(seen, question.hidden);
  switch (question.kind) {
    case kAcceptorRepliesKind:
    case kChosenValuesKind: return acceptors(seen);
    case kHistoriesKind: return history_svg(seen, false);
    case kConsistencyModelsKind: return history_svg(seen, true);
    case kQuorumSizesKind:
    case kTwoGeneralsKind:
    case kByzantineQuorumsKind:
    case kCertificatesKind:
    case kJointConsensusKind:
      return "";
    case kNewViewKind:
      return view_changes(*open(question.at));
    case kPartitionsKind:
    case kTerminationKind:
    case kBallotElectionsKind: return links(seen);
    case kLogicalClocksKind: return clock_diagram_svg(*open(question.at));
    case kFailureDetectorsKind: return detector_question_html(question);
    default: return logs(seen, question.hidden);
  }
}

/// Returns everything that a sheet shows of a question before its options. Questions that agree in this are the same to a student.
std::string statement(const Question& question) {
  return concat(marked_html(question.text), "</h2><p>", marked_html(detail_beside_picture(question)), "</p>", picture(question));
}

/// Collects numbered sheets and their answer key.
class SheetDocument {
 public:
  /// `link` opens the same questions on screen; it may be empty.
  void add_sheet(const std::vector<Question>& questions, std::string_view link) {
    ++count_;
    sheets_ += concat("<section><h1>Sheet ", count_, "</h1><p>Name: ______________________________</p>");
    key_ += concat("<article><h2>Sheet ", count_, "</h2><p>", xml_escaped(link), "</p><ol>");
    if (questions.empty()) sheets_ += "<p>There are no other questions of this kind and level.</p>";
    for (size_t i = 0; i < questions.size(); ++i) {
      sheets_ += concat("<article><h2>", i + 1, ". ", statement(questions[i]), questions[i].several ? "<p>Select all that apply.</p>" : "", "<ul>");
      for (const Option& option : questions[i].options) sheets_ += concat("<li>", marked_html(option.words), "</li>");
      sheets_ += "</ul></article>";
      key_ += concat("<li>", marked_html(questions[i].answer), "</li>");
    }
    sheets_ += "</section>\n";
    key_ += "</ol></article>\n";
  }

  std::string html() const { return concat(kHead, sheets_, "<section><h1>Answers</h1>", key_, "</section></body></html>\n"); }

 private:
  std::string sheets_, key_;
  uint32_t count_ = 0;
};

std::vector<Question> all_questions(const Plan& plan) {
  Drawer drawer(plan);
  while (drawer.asked().size() < plan.count) drawer.draw();
  return drawer.asked();
}

uint64_t seed_after(const std::vector<Question>& questions) {
  uint64_t last = 0;
  for (const Question& question : questions) last = std::max(last, question.seed);
  return last + 1;
}

/// Returns the next question from `seed` on whose statement is not in `used`, and adds it there. Returns nothing if the kind has
/// no such question: quorum sizes, for example, have only 50 to 135 questions per level.
std::optional<Question> unused_question(uint32_t kind, const Plan& plan, uint64_t& seed, std::set<std::string>& used) {
  constexpr int kMaxAttempts = 150;
  for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
    Plan single = plan;
    single.kinds = {kind};
    single.seed = seed++;
    Question question = next_question(single, {});
    if (used.insert(statement(question)).second) return question;
  }
  return std::nullopt;
}

}  // namespace

std::string write_sheets(const Plan& plan, uint32_t copies) {
  SheetDocument document;
  Plan own = plan;
  for (uint32_t copy = 1; copy <= copies; ++copy) {
    const std::vector<Question> questions = all_questions(own);
    document.add_sheet(questions, link_start() + plan_id(own));
    own.seed = seed_after(questions);  // the next sheet has other questions
  }
  return document.html();
}

std::string write_other_sheets(const Plan& plan, uint32_t copies) {
  const std::vector<Question> exam = all_questions(plan);
  std::set<std::string> in_exam;
  for (const Question& question : exam) in_exam.insert(statement(question));
  std::vector<uint64_t> seeds(plan.kinds.size(), seed_after(exam));
  SheetDocument document;
  for (uint32_t copy = 1; copy <= copies; ++copy) {
    std::set<std::string> used = in_exam;
    std::vector<Question> questions;
    while (questions.size() < plan.count) {
      const uint32_t kind = plan.kinds[questions.size() % plan.kinds.size()];
      // All turns of a kind share a seed, or the next sheet would repeat a question of this one.
      const auto first_turn = static_cast<size_t>(std::find(plan.kinds.begin(), plan.kinds.end(), kind) - plan.kinds.begin());
      std::optional<Question> question = unused_question(kind, plan, seeds[first_turn], used);
      if (!question) break;
      questions.push_back(std::move(*question));
    }
    // No exam ID describes a sheet from which questions were skipped, so there is no link.
    document.add_sheet(questions, "");
  }
  return document.html();
}

}  // namespace paxoscope::exam
