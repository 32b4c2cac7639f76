#include "ui/screens/lesson/host/handout.h"

#include "base/text.h"
#include "engine/export/xml_text.h"
#include "exam/marked_html.h"
#include "lesson/play.h"
#include "ui/screens/lesson/look.h"
#include "ui/screens/player/lesson_story.h"
#include "ui/screens/player/scene_painter.h"
#include "ui/screens/player/side_names.h"
#include "ui/views/cluster/shop_view.h"
#include "ui/views/figures/focus_figure.h"
#include "ui/views/logs/certificates/certificate_view.h"
#include "ui/views/logs/entry_focus.h"

namespace paxoscope::ui {
namespace {

/// A figure of this many CSS pixels is printed across the page, with its text at 0.9 of its size.
constexpr float kPageWidth = 800;
/// A wider figure would be too small in half of the page.
constexpr float kMaxHalfWidth = 500;
constexpr char kHandoutStyle[] =
    "@page{margin:14mm}body{font:11pt/1.45 Inter,system-ui,sans-serif;color:#111;max-width:190mm;margin:auto}"
    "h1{font-size:20pt;margin:0}h2{font-size:13pt;margin:0 0 1mm}h3{font-size:11pt;margin:2mm 0 1mm}"
    "p{margin:0 0 2mm}code{font-size:95%}section{break-inside:avoid;border-top:1px solid #bbb;padding:4mm 0}"
    ".pictures{display:flex;flex-wrap:wrap;gap:2mm 2%;align-items:center;justify-content:center}"
    ".half{width:49%}.whole{width:100%}svg{display:block;width:100%;height:auto}"
    ".question{font-weight:600;margin-top:3mm}ul{list-style:none;padding:0;margin:0}li{margin:1mm 0}"
    "article{margin-top:10mm}ul li::before{content:'\\2610\\a0'}.answers{break-before:page}"
    ".answers li::before,.summary li::before{content:none}.summary ul{list-style:disc;padding-left:5mm}";

class HandoutWriter {
 public:
  /// `drawings` counts the figures of the whole document.
  HandoutWriter(Run& run, int& drawings)
      : run_(run),
        scenario_(run.named_scenario()),
        steps_(run.lesson()),
        story_(LessonStory::of(run)),
        drawings_(drawings) {}

  Result<std::string> write() {
    const Lesson& about = *scenario_.lesson;
    std::string html = concat("<h1>", xml_escaped(scenario_.title), "</h1>\n<p>", xml_escaped(about.track),
                              " · ", about.minutes, " minutes · ", marked_html(about.learnt), "</p>\n");
    for (size_t position = 0; position < steps_.size(); ++position) {
      const LessonStep& step = steps_[position];
      if (!play_to_step(run_, position))
        return fail(concat("The step ", quote(step.title), " is never reached."));
      run_.seek(run_.lesson()[position].event);
      html += concat("<section><h2>", position + 1, ". ", marked_html(step.title), "</h2>\n<p>",
                     marked_html(step.text), "</p>\n", story_ ? scene(step) : pictures(step));
      if (step.question != nullptr) html += question(*step.question, right_answer(run_, position));
      html += "</section>\n";
    }
    if (const auto& last = about.concept_question) {
      std::optional<size_t> right;
      for (size_t i = 0; i < last->answers.size(); ++i)
        if (last->answers[i].right) right = i;
      html += concat("<section>", question(*last, right), "</section>\n");
    }
    if (answers_.empty() && about.answer.empty()) return html + summary();
    return concat(html, "<section class=\"answers\"><h2>Answers</h2>\n<ul>\n", answers_, "</ul>\n<p>",
                  marked_html(about.learnt), " ", marked_html(about.answer), "</p></section>\n", summary());
  }

 private:
  /// The summary gives the answers away, so it is printed after them.
  [[nodiscard]] std::string summary() const {
    std::string lines;
    for (const std::string& line : scenario_.lesson->summary)
      lines += concat("<li>", marked_html(line), "</li>");
    if (lines.empty()) return {};
    return concat("<section class=\"summary\"><h2>Summary</h2>\n<ul>", lines, "</ul></section>\n");
  }

  [[nodiscard]] Frame frame_for(const Observation& seen, const Timeline& timeline) const {
    return {{scenario_, steps_, seen.time_us, run_.end_us()}, seen, timeline};
  }

  std::string scene(const LessonStep& step) {
    story_->follow(run_);
    const StoryView::Side& first = story_->sides().front();
    Figure figure;
    figure.title = spoken(step.title);
    figure.description = spoken(step.text);
    return drawing(frame_for(first.seen, *first.timeline), with_scene(figure, story_->sides(), kPageWidth));
  }

  std::string pictures(const LessonStep& step) {
    if (run_.beside() == nullptr) return pictures_of(run_, step);
    const SideNames names = names_of_sides(run_);
    std::string html;
    for (const size_t side : {0U, 1U})
      html += concat("<h3>", side == 0 ? "Left: " : "Right: ", xml_escaped(names[side]), "</h3>",
                     pictures_of(side_of(run_, side), step));
    return html;
  }

  std::string pictures_of(const Run& side, const LessonStep& step) {
    Observation seen = side.observe({1, 24});
    show_registers(seen);
    Frame frame = frame_for(seen, side.timeline());
    frame.shown_us = run_.now_us();
    if (run_.beside() == nullptr && uses_shop_view(scenario_, seen)) return drawing(frame, shop_figure({}));
    const bool asks = step.question != nullptr;
    ClusterStyle cluster = teaching_cluster_style(31, 14);
    LogStyle logs = teaching_log_style(seen, 13);
    cluster.clients = seen.byzantine.is_signed;
    cluster.entry_index = entry_in_question(seen).index;
    // What will be overwritten could give away the answer to a question.
    cluster.shows_overwritten = logs.cell.shows_overwritten = !asks;
    const FocusStyle focus = with_picture(
        {.focus = step.focus, .zoom = 7.0f / 6, .hides = asks, .verdict = !asks}, side, seen, nullptr);
    const std::string first = drawing(frame, cluster_figure(frame, cluster, {kMaxHalfWidth, 340}));
    return concat("<div class=\"pictures\">", first,
                  drawing(frame, has_focus_view(seen, step.focus) ? focus_figure(frame, focus, kPageWidth)
                                 : has_certificates(seen)         ? logs_figure(frame)
                                                                  : logs_figure(frame, logs)),
                  "</div>\n");
  }

  /// A figure is never printed larger than it is on the screen.
  std::string drawing(const Frame& frame, const Figure& figure) {
    return concat("<div class=\"", figure.size.x <= kMaxHalfWidth ? "half" : "whole",
                  "\" style=\"max-width:", static_cast<int>(figure.size.x), "px\">",
                  figure_svg(frame, figure,
                             {.title = false, .legend = false, .id_suffix = std::to_string(++drawings_)}),
                  "</div>");
  }

  /// Returns the question with boxes to tick, and adds its answer to the last page.
  std::string question(const Question& asked, std::optional<size_t> right) {
    std::string html =
        concat("<p class=\"question\">", ++questions_, ") ", marked_html(asked.words), "</p><ul>");
    for (const Answer& answer : asked.answers) html += concat("<li>", marked_html(answer.words), "</li>");
    const std::string solution = right ? concat("<b>", marked_html(asked.answers[*right].words), ".</b> ",
                                                marked_html(asked.answers[*right].because))
                                       : "";
    answers_ += concat("<li>", questions_, ") ", marked_html(asked.words), " ", solution, "</li>\n");
    return html + "</ul>\n";
  }

  Run& run_;
  const Scenario& scenario_;
  const std::vector<LessonStep> steps_;
  std::unique_ptr<LessonStory> story_;  ///< Null unless the lesson was made from a story.
  int& drawings_;
  std::string answers_;
  int questions_ = 0;
};

Result<std::string> handout_body(const Scenario& lesson, const RunOptions& options, int& drawings) {
  auto run = Run::create(lesson, options);
  if (!run) return tl::unexpected<Error>(run.error());
  const ThemeName shown = ink.name;
  use_theme(ThemeName::light);
  auto body = HandoutWriter(**run, drawings).write();
  use_theme(shown);
  return body;
}

std::string handout_document(const std::string& title, const std::string& body) {
  return concat("<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>", xml_escaped(title),
                "</title><style>", kHandoutStyle, "</style>\n", body, "</html>\n");
}

}  // namespace

Result<std::string> lesson_sheet(const Scenario& lesson, const RunOptions& options) {
  if (!lesson.lesson)
    return fail(concat(quote(lesson.title), " is not a lesson. Only lessons can be exported as handouts."));
  int drawings = 0;
  return handout_body(lesson, options, drawings).map([&](const std::string& body) {
    return handout_document(lesson.title, body);
  });
}

Result<std::string> lecture_sheet(const std::string& title, std::span<const HandoutPart> parts) {
  std::string html = concat("<h1>", xml_escaped(title), "</h1>\n<ol>");
  for (const HandoutPart& part : parts) html += concat("<li>", xml_escaped(part.title), "</li>");
  html += "</ol>\n";
  int drawings = 0;
  for (const HandoutPart& part : parts) {
    const Result<std::string> body =
        part.lesson ? handout_body(*part.lesson, {"", part.lesson->seed, {}}, drawings)
                    : concat("<h1>", xml_escaped(part.title), "</h1>\n<p>", xml_escaped(part.text), "</p>\n");
    if (!body) return body;
    html += concat("<article>", *body, "</article>\n");
  }
  return handout_document(title, html);
}

}  // namespace paxoscope::ui
