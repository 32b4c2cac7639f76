#include "ui/screens/teachers/assignment_editor.h"

#include <algorithm>

#include "assignment/goal.h"
#include "assignment/log_lines.h"
#include "assignment/ready_made.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/debug/counterexample_script.h"
#include "protocols.h"

namespace paxoscope::ui {
namespace {

constexpr uint32_t kCrashLimits[] = {1, 2, 3, 5, 10};
constexpr size_t kListBoxBytes = 4000;

std::string list_box_text(const std::vector<std::string>& items) {
  std::string content;
  for (const std::string& item : items) append_item(content, "\n", item);
  return content;
}

std::vector<std::string> list_box_items(std::string_view content) {
  std::vector<std::string> items = split_at(content, '\n');
  for (std::string& item : items) item = WordReader(item).rest();
  std::erase(items, "");
  return items;
}

bool has_list_item(const std::vector<std::string>& items, std::string_view item) {
  return std::find(items.begin(), items.end(), item) != items.end();
}

void toggle_list_item(std::vector<std::string>& items, const std::string& item) {
  if (std::erase(items, item) == 0) items.push_back(item);
}

bool takes_initial_logs(const ProtocolInfo& protocol) {
  return protocol.supports.initial_logs || protocol.supports.initial_acceptors;
}

}  // namespace

AssignmentForm form_of(assignment::Assignment task) {
  AssignmentForm form{.logs = list_box_text(task.logs),
                      .opening = list_box_text(task.opening),
                      .goal = list_box_text(task.goal),
                      .max_moves = concat(task.max_moves)};
  form.choices = std::move(task);
  return form;
}

AssignmentForm blank_assignment_form() {
  using assignment::Permission;
  return form_of({.title = "Assignment 1",
                  .protocol = assignment::ready_made_tasks().front().assignment.protocol,
                  .permissions = assignment::permission_bits(
                      {Permission::drop, Permission::timeout, Permission::propose})});
}

assignment::Assignment AssignmentEditor::draft() const {
  const ProtocolInfo& protocol = find_protocol(form_.choices.protocol)->info();
  assignment::Assignment result = form_.choices;
  // What does not apply to this protocol stays in the form, in case the teacher switches back.
  result.logs = assignment::log_lines_for_link(takes_initial_logs(protocol) ? form_.logs : "");
  std::erase_if(result.disabled_rules, [&](const std::string& rule) { return !protocol.has_switch(rule); });
  result.opening = list_box_items(form_.opening);
  result.goal = list_box_items(form_.goal);
  result.max_moves =
      static_cast<uint32_t>(read_number(WordReader(form_.max_moves).rest(), UINT32_MAX).value_or(0));
  return result;
}

void AssignmentEditor::draw(Form& form) {
  form.heading("Title");
  form.text_box("Assignment title", form_.choices.title, {.max_bytes = assignment::kMaxTitleBytes});
  form.heading("Instructions");
  form.paragraph("Write a server as {A}, so that each variant can put in its own name for it.", ink.text2);
  form.text_box("Instructions for students", form_.choices.description,
                {.max_bytes = assignment::kMaxDescriptionBytes});
  draw_protocols(form);
  const ProtocolInfo& protocol = find_protocol(form_.choices.protocol)->info();
  draw_start(form, protocol);
  draw_rules(form, protocol);
  draw_permissions(form);
  draw_goal(form, protocol);
}

void AssignmentEditor::draw_protocols(Form& form) {
  form.heading("Protocol");
  for (const auto* protocol : protocols())
    if (const ProtocolInfo& info = protocol->info();
        form.choice("Protocol", info.name, form_.choices.protocol == info.id))
      form_.choices.protocol = info.id;
  form.space(8);
  if (form.choice("Mode", "As in the paper", form_.choices.textbook)) form_.choices.textbook = true;
  if (form.choice("Mode", "With optimizations", !form_.choices.textbook)) form_.choices.textbook = false;
}

void AssignmentEditor::draw_start(Form& form, const ProtocolInfo& protocol) {
  form.heading("Starting state");
  for (uint32_t size = assignment::kMinClusterSize; size <= assignment::kMaxClusterSize; ++size)
    if (form.choice("Cluster", concat(size, " servers"), form_.choices.servers == size))
      form_.choices.servers = size;
  if (takes_initial_logs(protocol)) {
    form.paragraph(protocol.supports.initial_acceptors
                       ? "Acceptors (optional), one on each line, as in “A: promised 5 accepted 3 x”."
                       : concat("Initial logs (optional), one on each line with the ", protocol.words.epoch,
                                " of each entry, as in “A: 1 1 2”."),
                   ink.text2);
    form.text_box("Initial logs", form_.logs, {.lines = 5, .max_bytes = kListBoxBytes});
  }
  form.paragraph(
      "Opening moves (optional) are played before the student's first move. Write one on each line, as in "
      "“crash C”, "
      "“propose A x=1” or “fire A election”.",
      ink.text2);
  form.text_box("Opening moves", form_.opening, {.lines = 4, .max_bytes = kListBoxBytes});
}

void AssignmentEditor::draw_rules(Form& form, const ProtocolInfo& protocol) {
  form.heading("Disabled rules");
  if (form.choice("Rules", "Show the rules that can be disabled", lists_all_rules_))
    lists_all_rules_ = !lists_all_rules_;
  form.space(0);
  for (const SwitchInfo& rule : protocol.switches) {
    // No goal is about liveness, and an assignment's quorums are always majorities.
    if (rule.kind != SwitchKind::safety || is_quorum_switch(rule.id)) continue;
    const bool disabled = has_list_item(form_.choices.disabled_rules, rule.id);
    if (!disabled && !lists_all_rules_) continue;
    if (form.choice("Disable", rule.id, disabled)) toggle_list_item(form_.choices.disabled_rules, rule.id);
    form.paragraph(concat("Without ", rule.id, ": ", rule.text), disabled ? ink.text : ink.text2);
  }
}

void AssignmentEditor::draw_permissions(Form& form) {
  form.heading("Permitted actions, besides delivering messages");
  for (const assignment::Permission permission : assignment::kPermissions)
    if (form.choice("Permit", permission_label(permission), form_.choices.permits(permission)))
      form_.choices.permissions ^= assignment::permission_bits({permission});
  if (form_.choices.permits(assignment::Permission::crash)) {
    form.heading("Limit on crashes");
    for (const uint32_t limit : kCrashLimits)
      if (form.choice("Crashes", concat(limit), form_.choices.max_crashes == limit))
        form_.choices.max_crashes = limit;
  }
  form.heading("Limit on moves");
  form.text_box("Maximum number of moves", form_.max_moves, {.max_bytes = 8});
}

void AssignmentEditor::draw_goal(Form& form, const ProtocolInfo& protocol) {
  std::vector<std::string> claims = list_box_items(form_.goal);
  const auto offer = [&](const char* caption, const std::vector<assignment::GoalChoice>& goals) {
    if (!goals.empty()) form.paragraph(caption, ink.text2);
    for (const assignment::GoalChoice& goal : goals) {
      if (!form.choice("Goal", goal.label, has_list_item(claims, goal.claim))) continue;
      ImGui::SetWindowFocus(nullptr);  // An active text box would undo the change.
      toggle_list_item(claims, goal.claim);
      form_.goal = list_box_text(claims);
    }
  };
  form.heading("Goal");
  offer("Reach a state:", assignment::progress_goals(protocol, form_.choices.servers));
  offer("Violate an invariant, which usually needs a disabled rule:", assignment::violation_goals(protocol));
  form.paragraph(
      "All of these conditions must hold at once. You can type others, such as “committed x=1” or “lacks B "
      "x=1”.",
      ink.text2);
  form.text_box("Claims of the goal", form_.goal, {.lines = 3, .max_bytes = kListBoxBytes});
}

}  // namespace paxoscope::ui
