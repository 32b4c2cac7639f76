#include "ui/book/lesson_page.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "engine/export/xml_text.h"
#include "engine/file/lesson_text.h"
#include "engine/run/narration.h"
#include "exam/marked_html.h"
#include "ui/book/glossary_links.h"
#include "ui/book/rule_section.h"
#include "ui/book/step_figure.h"
#include "ui/views/tools/algorithm/code_listing.h"

namespace paxoscope::ui::book {
namespace {

/// Returns a question whose answer is shown only when the reader asks for it.
std::string question_html(std::string_view label, const Question& question,
                          const std::vector<size_t>& right) {
  const auto letter = [](size_t option) { return std::string(1, static_cast<char>('a' + option)); };
  std::string html = concat("<div class=\"question\">\n<p><span>", label, "</span> <strong>",
                            marked_html(question.words), "</strong></p>\n<ol>\n");
  for (const Answer& answer : question.answers) html += concat("<li>", marked_html(answer.words), "</li>\n");
  html += "</ol>\n<details><summary>Show the answer</summary>\n";
  for (const size_t option : right)
    html += concat("<p><strong>(", letter(option), ") ", marked_html(question.answers[option].words),
                   ".</strong> ", marked_html(question.answers[option].because), "</p>\n");
  return html + "</details>\n</div>\n";
}

std::string neighbour_html(const BuiltinScenario* lesson, std::string_view relation, std::string_view label) {
  if (lesson == nullptr) return "";
  return link_html(lesson_file(*lesson), concat("<small>", label, "</small> ", xml_escaped(lesson->title)),
                   concat("rel=\"", relation, "\""));
}

/// Returns the line above the title, and the links to the lessons before and after.
std::pair<std::string, std::string> place_in_course(const BuiltinScenario& lesson) {
  std::vector<const BuiltinScenario*> course = {nullptr};
  std::string place;
  for (const Track& track : course_tracks()) {
    course.insert(course.end(), track.lessons.begin(), track.lessons.end());
    const auto found = std::find(track.lessons.begin(), track.lessons.end(), &lesson);
    if (found != track.lessons.end())
      place = concat(xml_escaped(track.title), " · Lesson ", found - track.lessons.begin() + 1, " of ",
                     track.lessons.size(), " · ", lesson.minutes, " minutes");
  }
  course.push_back(nullptr);
  const auto own = std::find(course.begin(), course.end(), &lesson);
  return {concat("<p class=\"place\">", place, "</p>\n"),
          concat("<nav aria-label=\"Previous and next lesson\" class=\"neighbours\">",
                 neighbour_html(own[-1], "prev", "← Previous"), neighbour_html(own[1], "next", "Next →"),
                 "</nav>\n")};
}

class LessonWriter {
 public:
  LessonWriter(const BuiltinScenario& builtin, std::unique_ptr<LessonPlay> play, ThemedFigures& figures)
      : builtin_(builtin),
        play_(*play),
        lesson_(play_.lesson()),
        figures_(figures),
        terms_(builtin.protocol),
        hash_(lesson_hash(builtin)) {
    screen_.start(std::move(play));
  }

  Result<Page> write() {
    const Chapter* chapter = find_chapter(builtin_.id);
    if (chapter == nullptr) return fail(concat("ui/book/chapters.toml needs a table [", builtin_.id, "]"));
    const Result<std::string> rule = rule_section_html(*chapter);
    if (!rule) return tl::unexpected<Error>(rule.error());
    const auto [place, neighbours] = place_in_course(builtin_);
    std::string html = concat(place, "<h1>", xml_escaped(builtin_.title), "</h1>\n<p class=\"lead\">",
                              terms_.linked_html(chapter->subject), "</p>\n");
    if (lesson_.hook) {
      html += scene_html("opening", "An opening example", run_html("Run this example", hash_));
      html += "<p class=\"restart\">The story now starts again from the beginning.</p>\n";
    }
    for (size_t number = 1; number <= play_.steps(); ++number) {
      if (!screen_.go_to(number)) return fail(concat(builtin_.id, ": the run never reaches step ", number));
      html += scene_html(concat("step-", number),
                         concat("<span>", number, "</span> ", marked_html(play_.title())),
                         run_html("Run this step", step_hash(number)));
      if (const Question* question = play_.question())
        html += question_html("Predict", *question, right_answers(play_.run(), number - 1));
    }
    html += ending_html();
    html += *rule + terms_.list_html() + neighbours;
    return Page{.file = lesson_file(builtin_),
                .title = concat(builtin_.title, " – ", builtin_.topic),
                .description = without_marks(concat(lesson_.learnt, " ", lesson_.answer)),
                .main = html,
                .action = "Run this lesson",
                .action_hash = hash_,
                .track = builtin_.topic};
  }

 private:
  [[nodiscard]] std::string step_hash(size_t number) const { return concat(hash_, "?step=", number); }
  static std::string run_html(std::string_view label, std::string_view hash) {
    return concat("<p>", link_html(app_url(hash), label, "class=\"run\""), "</p>\n");
  }

  /// Returns the text and the figure of the place at which the lesson stands.
  std::string scene_html(const std::string& id, std::string_view heading, std::string_view link) {
    const Figure figure = step_figure(screen_, play_, explained_);
    return concat("<section class=\"scene\" id=\"", id, "\">\n<div>\n<h2>", heading, "</h2>\n<p>",
                  terms_.linked_html(play_.text()), "</p>\n", link, "</div>\n<figure data-event=\"",
                  play_.moment(), "\">\n", figures_.svg(step_frame(screen_, play_), figure, "-" + id),
                  "</figure>\n</section>\n");
  }

  std::string ending_html() {
    std::string html;
    if (!lesson_.rule_switch.empty() && play_.without_rule()) {
      screen_.return_to_lesson();
      html += scene_html("without-the-rule",
                         "Rule disabled: " + xml_escaped(disabled_rule_name(screen_.run())), "");
    }
    html += concat("<section id=\"summary\">\n<h2>Summary</h2>\n<p><strong>", marked_html(lesson_.learnt),
                   "</strong> ", marked_html(lesson_.answer), "</p>\n");
    if (lesson_.hook)
      html += concat("<p><strong>Back to the ", link_html("#opening", "opening example"), ".</strong> ",
                     marked_html(lesson_.hook->answer), "</p>\n");
    std::string points;
    for (const std::string& point : lesson_.summary) points += concat("<li>", marked_html(point), "</li>\n");
    if (!points.empty()) html += concat("<ul>\n", points, "</ul>\n");
    if (const auto& last = lesson_.concept_question) {
      std::vector<size_t> right;
      for (size_t option = 0; option < last->answers.size(); ++option)
        if (last->answers[option].right) right.push_back(option);
      html += question_html("Check", *last, right);
    }
    if (lesson_.task)
      html += concat("<p><strong>Your turn.</strong> The app offers this task at the lesson's end: ",
                     marked_html(lesson_.task->words), "</p>\n",
                     run_html("Run the last step", step_hash(play_.steps())));
    return html + "</section>\n";
  }

  const BuiltinScenario& builtin_;
  LessonPlay& play_;  ///< Owned by `screen_`.
  const Lesson& lesson_;
  ThemedFigures& figures_;
  GlossaryLinks terms_;
  std::string hash_;
  LessonScreen screen_;
  SymbolSet explained_;
};

}  // namespace

Result<Page> lesson_page(const BuiltinScenario& lesson, ThemedFigures& figures) {
  const auto scenario = load_scenario({lesson.toml, lesson.size}, lesson.id);
  if (!scenario) return tl::unexpected<Error>(scenario.error());
  auto play = LessonPlay::create(*scenario, {});
  if (!play) return tl::unexpected<Error>(play.error());
  Result<Page> page = LessonWriter(lesson, std::move(*play), figures).write();
  if (!figures.are_consistent())
    return fail(
        concat("a figure of ", lesson.id, " has other shapes in the dark theme than in the light one"));
  return page;
}

}  // namespace paxoscope::ui::book
