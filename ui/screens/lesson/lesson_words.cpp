#include "ui/screens/lesson/lesson_words.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/quantity.h"
#include "base/text.h"
#include "exam/lesson_practice.h"
#include "scenarios/builtin.h"
#include "ui/chrome/lms_package.h"
#include "ui/screens/lesson/traitor_tools.h"

namespace paxoscope::ui {

std::string lesson_heading(const ShownLesson& lesson) {
  if (lesson.heading_asks()) return lesson.question.asked().words;
  return lesson.is_at(LessonPlace::task) ? lesson.told.text : lesson.told.title;
}

std::string lesson_sentence(const ShownLesson& lesson) {
  const Asked& asked = lesson.question.asked();
  if (lesson.is_at(LessonPlace::task))
    return lesson.task.status(lesson.play, lesson.playhead.seen(), lesson.playhead.moving());
  if (lesson.reveals_here() && !asked.open && !asked.because.empty()) return asked.because;
  // An earlier step's question has taken the heading, and a story's text depends on its title.
  if (lesson.story != nullptr && lesson.heading_asks() && !asked.open && !lesson.reveals_here() &&
      !lesson.is_at(LessonPlace::last_question))
    return concat(lesson.told.title, ". ", lesson.told.text);
  return lesson.is_at(LessonPlace::last_question) && !asked.open ? asked.because : lesson.told.text;
}

std::string lesson_values(const LessonPlay& play, const Observation& seen, const Observation* right) {
  const Emphasis* emphasis = play.emphasis();
  if (emphasis == nullptr) return {};
  std::string values = printed_values(*emphasis, seen);
  const std::string other = right != nullptr ? printed_values(*emphasis, *right) : values;
  if (other == values) return values;
  if (!values.empty()) values.insert(0, "On the left, ");
  if (!other.empty()) append_item(values, " ", "On the right, ", other);
  return values;
}

std::string lesson_announcement(const ShownLesson& lesson) {
  const Asked& asked = lesson.question.asked();
  if ((lesson.is_at(LessonPlace::last_question) || lesson.reveals_here()) && !asked.open && asked.right)
    return spoken(asked.verdict());
  if (lesson.is_at(LessonPlace::task) && lesson.play.judged() != LessonPlay::Judged::open)
    return spoken(lesson_sentence(lesson));
  std::string said;
  if (lesson.is_at_step()) said = concat("Step ", lesson.told.step + 1, " of ", lesson.play.steps(), ": ");
  said += spoken(lesson.told.title);
  if (!said.ends_with('?')) said += '.';
  for (const std::string& words :
       {lesson.told.text, lesson.told.values, asked.open ? asked.words : std::string()})
    if (!words.empty()) said += concat(" ", spoken(words));
  if (lesson.is_at(LessonPlace::end) && !lesson.play.lesson().summary.empty()) {
    said += " Summary:";
    for (const std::string& line : lesson.play.lesson().summary) said += concat(" ", spoken(line));
  }
  return said;
}

Terms lesson_terms(const ShownLesson& lesson) {
  Terms terms;
  terms.resting = ImGui::GetIO().MousePos;
  if (lesson.play.lesson().hook && !lesson.is_at(LessonPlace::hook))
    terms.met = lesson.play.lesson().hook->text;
  size_t narrated = 0;
  for (const ScenarioStep& step : lesson.play.scenario().steps) {
    if (lesson.is_at(LessonPlace::hook) ||
        (lesson.is_at_step() && !step.title.empty() && narrated++ == lesson.told.step))
      break;
    terms.met += " " + step.text;
  }
  terms.met = ascii_lowercase(terms.met);
  if (lesson.play.question() != nullptr) terms.tells = lesson.play.question()->tells;
  return terms;
}

FootLook lesson_foot(const ShownLesson& lesson, const std::string& next_title, bool ends_route) {
  const Asked& asked = lesson.question.asked();
  FootLook foot;
  const auto steps = static_cast<int>(lesson.play.steps()), step = static_cast<int>(lesson.told.step);
  foot.steps = steps;
  const bool is_past_steps = lesson.is_at(LessonPlace::last_question) ||
                             lesson.is_at(LessonPlace::hook_again) || lesson.is_at(LessonPlace::recall) ||
                             lesson.is_at(LessonPlace::end);
  foot.step = lesson.is_at(LessonPlace::hook) ? -1 : is_past_steps ? steps : step;
  foot.can_back = !lesson.play.is_at_start();
  foot.can_again = step > 0 && lesson.is_at_step();
  foot.minutes_left = std::max(1, static_cast<int>(lesson.play.lesson().minutes) *
                                      (steps - std::max(foot.step, 0)) / std::max(steps, 1));
  if (lesson.lecture) foot.note = lesson.play.scenario().title;
  if (lesson.question.is_waiting()) {
    foot.next = "Show the question";
    return foot;
  }
  switch (lesson.told.place) {
    case LessonPlace::question:
      foot.next = lesson.reveals_here() ? "Show the answer" : "Show what happens";
      if (lesson.lecture)
        foot.note = concat("Show of hands: press 1 to ", asked.options.size(), " to count votes.");
      break;
    case LessonPlace::step:
      if (lesson.heading_asks()) foot.note = spoken(lesson.told.title);
      if (lesson.lecture && asked.all_hands() > 0) foot.note = quantity(asked.all_hands(), "vote");
      break;
    case LessonPlace::last_question:
      if (asked.open) foot.next = "Show the answer";
      if (!lesson.lecture) foot.note = "One last question";
      break;
    case LessonPlace::task: {
      const LessonPlay::Judged judged = lesson.play.judged();
      foot.next = judged == LessonPlay::Judged::open ? "Let it run" : "Back to the lesson";
      if (judged == LessonPlay::Judged::open && !lesson.playhead.moving() &&
          is_stalled_on_tray(lesson.playhead.seen()))
        foot.next = "Send the rest and run";
      foot.note = judged == LessonPlay::Judged::reached ? "Task complete" : "Your turn";
      foot.back = "Undo";
      foot.again = "Start over";
      foot.can_back = lesson.play.can_undo();
      foot.can_again = true;
      foot.minutes_left = -1;
      break;
    }
    case LessonPlace::end:
      foot.next = next_title.empty() ? "Open the lab" : "Next lesson";
      foot.note = next_title.empty() ? "Done" : concat("Next: ", next_title);
      if (ends_route) {
        foot.next = "Start practice";
        foot.note = "Next: questions on the whole revision route";
      }
      foot.minutes_left = -1;
      break;
    case LessonPlace::hook:
      if (lesson.play.ends_hook())
        foot.next = lesson.play.lesson().hook->switches_off.empty() ? "Rewind and find out"
                                                                    : "Rewind and do it right";
      if (!lesson.lecture)
        foot.note = concat("Opening example, then ", quantity(lesson.play.steps(), "step"));
      break;
    case LessonPlace::hook_again:
      foot.note = "The opening example";
      break;
    case LessonPlace::recall:
      foot.next = "Show the answer";
      if (!lesson.lecture) foot.note = "Check your understanding";
      foot.minutes_left = -1;
      break;
    case LessonPlace::rule_off:
      foot.note = "Rule disabled";
      foot.minutes_left = -1;
      break;
  }
  return foot;
}

std::vector<Offer> lesson_offers(const ShownLesson& lesson) {
  std::vector<Offer> offers;
  if (!lesson.is_at(LessonPlace::end)) return offers;
  if (lesson.play.has_task())
    offers.push_back({Offer::Kind::task, "Your turn", "Try a hands-on task", icon::flag});
  if (!lesson.play.rule_switch().empty())
    offers.push_back(
        {Offer::Kind::rule, "Replay with the rule disabled", "See why the rule is needed", icon::bolt});
  if (lesson.lecture || in_lms_package()) return offers;
  for (const char* id : {"omni-links-fail", "omni-behind", "omni-chain", "raft-one-way", "cloudflare-outage"})
    if (lesson.play.scenario().id == id)
      offers.push_back({Offer::Kind::atlas, "Open the partition atlas",
                        "Which networks stall which protocol?", icon::map});
  std::string kinds;
  for (const exam::Kind* kind : exam::kinds_for_lesson(lesson.play.scenario().id))
    append_item(kinds, " · ", kind->name);
  if (!kinds.empty()) offers.push_back({Offer::Kind::practice, "Practise this topic", kinds, icon::pencil});
  if (find_builtin(lesson.play.scenario().id) == nullptr)
    return offers;  // A teacher has sent this lesson, and keeps its answer key.
  offers.push_back(
      {Offer::Kind::sheet, "Export a class handout", "Printable, with a separate answer key", icon::save});
  if (!phone() && lesson.exports_packages)
    offers.push_back(
        {Offer::Kind::scorm, "Export an LMS package", "SCORM, for Moodle, ILIAS or Canvas", icon::share});
  return offers;
}

}  // namespace paxoscope::ui
