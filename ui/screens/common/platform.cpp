#include "ui/screens/common/platform.h"

#include "base/text.h"
#include "reference/page_html.h"

namespace paxoscope::ui {

std::string share_id(const ShareRequest& request) {
  switch (request.kind) {
    case ShareKind::link:
      return "link";
    case ShareKind::lesson_link:
      return "lesson";
    case ShareKind::progress_link:
      return "progress";
    case ShareKind::question_link:
      return "question";
    case ShareKind::embed_code:
      return "embed";
    case ShareKind::bug_report:
      return "report";
    case ShareKind::screenshot:
      return "png";
    case ShareKind::cluster_svg:
      return "stage";
    case ShareKind::logs_svg:
      return "logs";
    case ShareKind::timeline_svg:
      return "svg";
    case ShareKind::handout:
      return "sheet";
    case ShareKind::exam_sheets:
      return "sheets";
    case ShareKind::reference_sheet:
      return concat(reference::kSharePrefix, request.name);
    case ShareKind::lms_package:
      return "scorm";
    case ShareKind::mermaid:
      return "mermaid";
    case ShareKind::shiviz:
      return "shiviz";
    case ShareKind::trace:
    case ShareKind::state_trace:
      return "trace";
    case ShareKind::scenario_file:
      return "toml";
    case ShareKind::qr_code:
      return "code";
    case ShareKind::text_view:
      return "text";
    case ShareKind::book:
      return "book";
    case ShareKind::manual:
      return "manual";
    case ShareKind::assignment_link:
    case ShareKind::task_link:
      return "assignment-link";
    case ShareKind::task_package:
      return "task-package";
    case ShareKind::hand_in_file:
      return "hand-in";
    case ShareKind::assignment_package:
      return "assignment-package";
    case ShareKind::results_csv:
      return "results";
    case ShareKind::figure_svg:
      return "figure";
    case ShareKind::figure_png:
      return "figure-png";
    case ShareKind::slides:
      return "slides";
    case ShareKind::metrics_slide:
      return "metrics-slide";
    case ShareKind::metrics_csv:
      return "metrics";
    case ShareKind::connectivity_table:
      return "connectivity-table";
    case ShareKind::history_html:
      return "history";
    case ShareKind::work_file:
      return "work";
    case ShareKind::command_line:
      return "command";
  }
  return {};
}

}  // namespace paxoscope::ui
