#include "ui/views/figures/sheet.h"

#include "base/text.h"
#include "exam/marked_html.h"
#include "engine/export/xml_text.h"
#include "lesson/play.h"
#include "ui/views/logs/certificates/certificate_view.h"
#include "ui/views/cluster/shop_view.h"
#include "ui/views/logs/entry_focus.h"
#include "ui/views/figures/focus_figure.h"

namespace paxoscope::ui {
namespace {

constexpr LogWindow kPrintedWindow{1, 24};
constexpr char kStyle[] =
    "@page{margin:14mm}body{font:11pt/1.45 Inter,system-ui,sans-serif;color:#111;max-width:190mm;margin:auto}"
    "h1{font-size:20pt;margin:0}h2{font-size:13pt;margin:0 0 1mm}p{margin:0 0 2mm}code{font-size:95%}"
    "section{break-inside:avoid;border-top:1px solid #bbb;padding:4mm 0}"
    ".pictures{display:grid;grid-template-columns:1fr 1fr;gap:4mm;align-items:center}svg{width:100%;height:auto}"
    ".question{font-weight:600;margin-top:3mm}ul{list-style:none;padding:0;margin:0}li{margin:1mm 0}li::before{content:'\\2610\\a0'}"
    ".answers{break-before:page}.answers li::before,.summary li::before{content:none}.summary ul{list-style:disc;padding-left:5mm}";

class PrintedSheet {
 public:
  explicit PrintedSheet(Run& run) : run_(run), scenario_(run.named_scenario()), lesson_(run.lesson()) {}

  Result<std::string> write() {
    const Lesson& about = *scenario_.lesson;
    const std::string title = xml_escaped(scenario_.title);
    std::string html = concat("<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>", title, "</title><style>", kStyle,
                              "</style>\n<h1>", title, "</h1>\n<p>", xml_escaped(about.track), " \xc2\xb7 ", about.minutes,
                              " minutes \xc2\xb7 ", marked_html(about.learnt), "</p>\n");
    for (size_t step = 0; step < lesson_.size(); ++step) {
      if (!play_to_step(run_, step)) return fail(concat("The step ", quote(lesson_[step].title), " is never reached."));
      run_.seek(run_.lesson()[step].event);
      html += concat("<section><h2>", step + 1, ". ", marked_html(lesson_[step].title), "</h2>\n<p>", marked_html(lesson_[step].text), "</p>\n", pictures(lesson_[step]));
      if (const Question* question = lesson_[step].question) html += asked(*question, right_answer(run_, step));
      html += "</section>\n";
    }
    if (const auto& last = about.concept_question) {
      std::optional<size_t> right;
      for (size_t i = 0; i < last->answers.size(); ++i)
        if (last->answers[i].right) right = i;
      html += concat("<section>", asked(*last, right), "</section>\n");
    }
    return concat(html, "<section class=\"answers\"><h2>Answers</h2>\n<ul>\n", answers_, "</ul>\n<p>", marked_html(about.learnt), " ",
                  marked_html(about.answer), "</p></section>\n", summary(), "</html>\n");
  }

 private:
  /// The summary gives the answers away, so it is printed after them.
  std::string summary() const {
    std::string lines;
    for (const std::string& line : scenario_.lesson->summary) lines += concat("<li>", marked_html(line), "</li>");
    return lines.empty() ? "" : concat("<section class=\"summary\"><h2>Summary</h2>\n<ul>", lines, "</ul></section>\n");
  }

  /// Of the present moment: one side after the other.
  std::string pictures(const LessonStep& step) {
    std::string html = "<div class=\"pictures\">";
    for (const Run* side : {static_cast<const Run*>(&run_), run_.beside()}) {
      if (side == nullptr) continue;
      Observation seen = side->observe(kPrintedWindow);
      show_registers(seen);
      const Frame frame{{scenario_, lesson_, run_.now_us(), run_.end_us()}, seen, side->timeline()};
      if (run_.beside() == nullptr && uses_shop_view(scenario_, seen)) return drawing(frame, shop_figure({}));
      ClusterStyle cluster = teaching_cluster_style(31, 14);
      LogStyle logs = teaching_log_style(seen, 13);
      cluster.clients = seen.byzantine.is_signed;
      cluster.entry_index = entry_in_question(seen).index;
      // What will be overwritten could give away the answer to a question.
      cluster.shows_overwritten = logs.cell.shows_overwritten = step.question == nullptr;
      html += drawing(frame, cluster_figure(frame, cluster, {500, 340}));
      const FocusStyle focus = with_picture(
          {.focus = step.focus, .hides = step.question != nullptr, .verdict = step.question == nullptr},
          *side, seen, nullptr);
      html += drawing(frame, has_focus_view(seen, step.focus) ? focus_figure(frame, focus)
                             : has_certificates(seen)         ? logs_figure(frame)
                                                              : logs_figure(frame, logs));
    }
    return html + "</div>\n";
  }

  std::string drawing(const Frame& frame, const Figure& figure) {
    return figure_svg(frame, figure, {.title = false, .legend = false, .id_suffix = std::to_string(++drawings_)});
  }

  std::string asked(const Question& question, std::optional<size_t> right) {
    std::string html = concat("<p class=\"question\">", ++questions_, ") ", marked_html(question.words), "</p><ul>");
    for (const Answer& answer : question.answers) html += concat("<li>", marked_html(answer.words), "</li>");
    const std::string solution = right ? concat("<b>", marked_html(question.answers[*right].words), ".</b> ", marked_html(question.answers[*right].because)) : "";
    answers_ += concat("<li>", questions_, ") ", marked_html(question.words), " ", solution, "</li>\n");
    return html + "</ul>\n";
  }

  Run& run_;
  const Scenario& scenario_;
  const std::vector<LessonStep> lesson_;
  std::string answers_;
  int drawings_ = 0, questions_ = 0;
};

}  // namespace

Result<std::string> lesson_sheet(const Scenario& lesson, const RunOptions& options) {
  if (!lesson.lesson) return fail(concat(quote(lesson.title), " is not a lesson. Only lessons can be exported as handouts."));
  auto run = Run::create(lesson, options);
  if (!run) return tl::unexpected<Error>(run.error());
  const ThemeName shown = ink.name;
  use_theme(ThemeName::light);
  auto sheet = PrintedSheet(**run).write();
  use_theme(shown);
  return sheet;
}

}  // namespace paxoscope::ui
