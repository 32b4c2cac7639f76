// The fields with which a teacher designs an assignment.
#pragma once

#include <string>

#include "replica/protocol_info.h"
#include "scenarios/assignment/assignment.h"
#include "ui/screens/common/form.h"

namespace paxoscope::ui {

class AssignmentEditor {
 public:
  /// Starts with an empty cluster and no goal.
  AssignmentEditor();
  explicit AssignmentEditor(assignment::Assignment start);

  void draw(Form& form);
  /// Returns what the fields say, which may be invalid.
  [[nodiscard]] assignment::Assignment draft() const;

 private:
  void draw_protocols(Form& form);
  void draw_start(Form& form, const ProtocolInfo& protocol);
  void draw_rules(Form& form, const ProtocolInfo& protocol);
  void draw_permissions(Form& form);
  void draw_goal(Form& form, const ProtocolInfo& protocol);

  assignment::Assignment choices_;  ///< draft() replaces the fields that are typed into the boxes below.
  std::string logs_;
  std::string opening_;
  std::string goal_;
  std::string max_moves_;
  bool lists_all_rules_ = false;
};

}  // namespace paxoscope::ui
