#include "ui/screens/teachers/exam_setup.h"

#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "exam/topic_exam.h"
#include "ui/chrome/navigation.h"

namespace paxoscope::ui {
namespace {

constexpr uint32_t kExamLengths[] = {3, 5, 10, 15, 20, 30};
constexpr uint32_t kPassMarks[] = {40, 50, 60, 70, 80, 90};

/// Derives a seed from the clock. An exam uses consecutive seeds, so the step to the next exam is large.
uint64_t next_exam_seed(uint64_t previous, double now_s) {
  return 1 + (previous + 1000 + static_cast<uint64_t>(now_s * 1000) % 500'000) % 999'999;
}

void toggle_member(std::set<std::string_view>& set, std::string_view member) {
  if (set.erase(member) == 0) set.insert(member);
}

/// Returns "Quorum sizes, Commit index (Raft)" for the kinds that the plan gets to ask.
std::string list_asked_kinds(const exam::Plan& plan) {
  std::string list;
  for (const uint32_t number : plan.kinds) {
    const exam::Kind& kind = *exam::find_kind(number);
    append_item(list, ", ", kind.name, exam::is_about_protocol(kind) ? concat(" (", kind.protocol, ")") : "");
  }
  return list;
}

}  // namespace

std::vector<uint32_t> ExamSetup::chosen_kinds() const {
  std::vector<uint32_t> kinds;
  for (size_t turn = 0; turn < exam::kinds().size(); ++turn) {
    for (const std::string_view topic : exam::topics()) {
      if (!topics_.contains(topic)) continue;
      size_t position = 0;
      for (const exam::Kind& kind : exam::kinds()) {
        if (kind.topic != topic || excluded_protocols_.contains(kind.protocol)) continue;
        if (position++ == turn) kinds.push_back(kind.number);
      }
    }
  }
  kinds.resize(std::min<size_t>(kinds.size(), assignment_.plan.count));
  return kinds;
}

void ExamSetup::draw(Context& context, Form& form) {
  exam::Plan& plan = assignment_.plan;
  if (plan.seed == 0) plan.seed = next_exam_seed(0, context.frame.now_s);
  draw_choices(form);
  plan.kinds = chosen_kinds();
  draw_exports(context, form);
}

void ExamSetup::draw_choices(Form& form) {
  exam::Plan& plan = assignment_.plan;
  form.heading("Topics");
  for (const std::string_view topic : exam::topics())
    if (form.choice("Topic", topic, topics_.contains(topic))) toggle_member(topics_, topic);
  for (const exam::Kind& kind : exam::kinds())
    if (exam::introduces_origin(kind))
      form.paragraph(concat(kind.origin, " An exam asks about them only if you choose ", kind.topic, "."),
                     ink.text2);
  form.heading("Protocols");
  std::set<std::string_view> listed;
  for (const exam::Kind& kind : exam::kinds()) {
    if (!listed.insert(kind.protocol).second) continue;
    if (form.choice("Protocol", kind.protocol, !excluded_protocols_.contains(kind.protocol)))
      toggle_member(excluded_protocols_, kind.protocol);
  }
  form.heading("Number of questions");
  for (const uint32_t length : kExamLengths)
    if (form.choice("Questions", concat(length), plan.count == length)) plan.count = length;
  form.heading("Level");
  for (const exam::Level level : exam::kLevels)
    if (form.choice("Level", exam::level_id(level), plan.level == level)) plan.level = level;
  form.heading("Pass mark");
  for (const uint32_t mark : kPassMarks)
    if (form.choice("Pass mark", concat(mark, "%"), assignment_.pass_mark == mark))
      assignment_.pass_mark = mark;
  form.heading("Students");
  if (form.choice("Students", "Give each their own questions", assignment_.individual))
    assignment_.individual = !assignment_.individual;
  if (form.choice("Students", "Ask for a student number", assignment_.asks_number))
    assignment_.asks_number = !assignment_.asks_number;
}

void ExamSetup::draw_exports(Context& context, Form& form) {
  exam::Plan& plan = assignment_.plan;
  form.heading("Your exam");
  if (plan.kinds.empty()) {
    form.paragraph(topics_.empty() ? "Choose at least one topic."
                                   : "These topics have no questions for the chosen protocols. Choose "
                                     "another topic or protocol.");
    return;
  }
  const std::string id = grading::assignment_id(assignment_);
  form.paragraph(concat(quantity(plan.count, "question"), " on: ", list_asked_kinds(plan), "."));
  form.code("Exam ID", id);
  if (form.action("Copy the link for students", ButtonStyle::primary))
    ask_share(context, ShareKind::assignment_link, id);
  if (form.action("Export 30 printable sheets"))
    ask_share(context, ShareKind::exam_sheets, exam::plan_id(plan));
  if (can_share(context, ShareKind::assignment_package) && form.action("Export an LMS package"))
    ask_share(context, ShareKind::assignment_package, id);
  if (form.action("Preview with answers")) {
    exam::Plan preview = plan;
    preview.practice = true;
    ask(context, cmd::LoadScenario{exam::plan_id(preview)});
  }
  if (form.action("Generate new questions")) plan.seed = next_exam_seed(plan.seed, context.frame.now_s);
  form.paragraph(
      concat(assignment_.individual ? concat("Each student's questions are generated from their ",
                                             assignment_.asks_number ? "student number" : "name",
                                             ", or from their ID in an LMS. The preview shows a sample.")
                                    : "The link and the package give every student the same questions.",
             " The printed sheets have different questions on these topics, and come with answer keys."),
      ink.text2);
}

}  // namespace paxoscope::ui
