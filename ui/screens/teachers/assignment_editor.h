// The fields with which a teacher designs an assignment.
#pragma once

#include <utility>

#include "replica/protocol_info.h"
#include "ui/screens/common/form.h"
#include "work/saved_assignment.h"

namespace paxoscope::ui {

AssignmentForm form_of(assignment::Assignment task);
/// Returns a form with an empty cluster and no goal.
AssignmentForm blank_assignment_form();

class AssignmentEditor {
 public:
  explicit AssignmentEditor(AssignmentForm start = blank_assignment_form()) : form_(std::move(start)) {}

  void draw(Form& form);
  /// Returns what the fields say, which may be invalid.
  [[nodiscard]] assignment::Assignment draft() const;
  [[nodiscard]] const AssignmentForm& contents() const { return form_; }

 private:
  void draw_protocols(Form& form);
  void draw_start(Form& form, const ProtocolInfo& protocol);
  void draw_rules(Form& form, const ProtocolInfo& protocol);
  void draw_permissions(Form& form);
  void draw_goal(Form& form, const ProtocolInfo& protocol);

  AssignmentForm form_;
  bool lists_all_rules_ = false;
};

}  // namespace paxoscope::ui
