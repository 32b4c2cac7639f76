// Questions on paper: a sheet for each student, the answers apart.
#include "scenarios/exam/sheets.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "scenarios/run/run_inputs.h"

namespace paxoscope::exam {

namespace {

constexpr const char* kHead = R"(<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><title>Exam</title><style>
body { font: 11pt/1.4 system-ui, sans-serif; max-width: 18cm; margin: 1cm auto; color: #111 }
section { break-after: page } article { break-inside: avoid; margin: 0 0 1.2em }
h1 { font-size: 14pt } h2 { font-size: 12pt; margin: 0 0 .2em } p { margin: .2em 0 }
table { border-collapse: collapse; margin: .5em 0 } th, td { border: 1px solid #888; padding: .15em .6em; text-align: center; min-width: 2.2em }
td small { display: block; color: #444; font-size: 8pt } .final { background: #d5e4f3; font-weight: 600 } .none { border-color: #ddd }
ul { list-style: none; padding: 0 } li::before { content: "\2610\00a0 " } code { border: 1px solid #888; padding: 0 .3em; border-radius: 3px }
</style></head><body>
)";

std::string escaped(std::string_view text) {
  std::string out;
  bool code = false, bold = false;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '`') out += (code = !code) ? "<code>" : "</code>";
    else if (text.substr(i, 2) == "**") out += (bold = !bold) ? "<b>" : "</b>", ++i;
    else out += c == '<' ? "&lt;" : c == '&' ? "&amp;" : std::string(1, c);
  }
  return out;
}

std::string logs(const Observation& seen) {
  LogIndex longest = 1;
  for (const ServerView& server : seen.servers) longest = std::max(longest, server.log_length);
  std::string html = "<table><tr><th></th>";
  for (LogIndex index = 1; index <= longest; ++index) html += concat("<th>", index, "</th>");
  for (const ServerView& server : seen.servers) {
    html += concat("</tr><tr><th>", server_label(server.id), server.status == ServerStatus::up ? "" : " (down)", "</th>");
    for (LogIndex index = 1; index <= longest; ++index) {
      const auto cell = std::find_if(server.cells.begin(), server.cells.end(), [&](const LogCell& one) { return one.index == index; });
      html += cell == server.cells.end()
                  ? "<td class=\"none\"></td>"
                  : concat("<td", index <= server.decided_index ? " class=\"final\"" : "", ">", epoch_label(cell->epoch), "<small>", escaped(cell->label), "</small></td>");
    }
  }
  return html + "</tr></table>";
}

std::string acceptors(const Observation& seen) {
  std::string html = "<table><tr><th></th><th>has promised</th><th>has accepted</th></tr>";
  for (const ServerView& server : seen.servers)
    html += concat("<tr><th>", server_label(server.id), "</th><td>", epoch_label(server.epoch), "</td><td>",
                   server.cells.empty() ? "nothing" : concat(escaped(server.cells[0].label), " in ", epoch_label(server.cells[0].epoch)), "</td></tr>");
  return html + "</table>";
}

std::string history(const Observation& seen) {
  constexpr int kWidth = 620, kLane = 56;
  const auto x_of = [&](uint64_t event) { return 30 + (kWidth - 60) * place_permille(event, seen.operations) / 1000; };
  std::string svg = concat("<svg width=\"", kWidth, "\" height=\"", kLane * seen.servers.size(), "\" font-size=\"11\">");
  for (const ServerView& server : seen.servers)
    svg += concat("<text x=\"4\" y=\"", kLane * (server.id - 1) + 32, "\" font-weight=\"bold\">", server_label(server.id), "</text>");
  for (size_t i = 0; i < seen.operations.size(); ++i) {
    const OperationView& one = seen.operations[i];
    const int left = x_of(one.invoked_event), width = x_of(one.returned_event) - left;
    const uint32_t top = kLane * (one.server - 1) + 18;
    const bool reads = one.command.starts_with("get");
    svg += concat("<rect x=\"", left, "\" y=\"", top, "\" width=\"", width, "\" height=\"20\" fill=\"", reads ? "#fff" : "#d5e4f3", "\" stroke=\"#333\"/><text x=\"", left + 4,
                  "\" y=\"", top + 14, "\">", operation_letter(i), "</text><text x=\"", left, "\" y=\"", top - 4, "\">",
                  reads ? concat("reads ", one.result.empty() ? "nothing" : one.result) : "writes " + one.command.substr(2), "</text>");
  }
  return svg + "</svg>";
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
    case 4:
    case 5: return acceptors(seen);
    case 6: return history(seen);
    case 9: return "";
    case 10: return links(seen);
    default: return logs(seen);
  }
}

}  // namespace

std::string write_sheets(const Plan& plan, uint32_t copies) {
  std::string sheets, answers = "<section><h1>Answers</h1>";
  Plan own = plan;
  for (uint32_t copy = 1; copy <= copies; ++copy) {
    std::vector<Question> asked;
    uint64_t last = own.seed;
    sheets += concat("<section><h1>Sheet ", copy, "</h1><p>Name: ______________________________</p>");
    answers += concat("<article><h2>Sheet ", copy, "</h2><p>", link_start(), plan_id(own), "</p><ol>");
    while (asked.size() < own.count) {
      asked.push_back(next_question(own, asked));
      const Question& question = asked.back();
      sheets += concat("<article><h2>", asked.size(), ". ", escaped(question.text), "</h2><p>", escaped(question.detail), "</p>", picture(question), "<ul>");
      for (const Option& option : question.options) sheets += concat("<li>", escaped(option.words), "</li>");
      sheets += "</ul></article>";
      answers += concat("<li>", escaped(question.answer), "</li>");
      last = std::max(last, question.seed);
    }
    own.seed = last + 1;  // the next sheet has other questions
    sheets += "</section>\n";
    answers += "</ol></article>\n";
  }
  return concat(kHead, sheets, answers, "</section></body></html>\n");
}

}  // namespace paxoscope::exam
