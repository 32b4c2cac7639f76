// Where a command can send the user, or something that the user has made.
#pragma once

#include <cstdint>

namespace paxoscope::ui {

/// A part of the application that the navigation bar leads to.
enum class Section : uint8_t { home, course, lab, practice, reference, teachers, solve, work };

/// Something that only the platform can do, because it leaves the canvas: the clipboard, files, other pages.
/// Each comment says what the request's text holds; where there is none, the text is empty.
enum class ShareKind : uint8_t {
  link,                ///< Copy a link to the current moment or exam.
  lesson_link,         ///< Copy a link to an authored lesson or to a lecture. Text: its file.
  progress_link,       ///< Copy a link with the user's progress. Text: the URL fragment.
  bug_report,          ///< Text: the report, to which the platform adds a link.
  screenshot,          ///< Save the next frame as a PNG.
  cluster_svg,         ///< Text: the figure.
  logs_svg,            ///< Text: the figure.
  timeline_svg,        ///< Text: the figure.
  handout,             ///< Text: a lesson as printable HTML.
  exam_sheets,         ///< Save many exams as printable HTML. Text: an exam's id; empty for the open exam.
  reference_sheet,     ///< Text: a page of the reference as printable HTML.
  lms_package,         ///< Save a SCORM package. Text: its title.
  mermaid,             ///< Text: a sequence diagram.
  shiviz,              ///< Text: the event log.
  trace,               ///< Text: recent events as JSON lines.
  scenario_file,       ///< Text: the scenario with the user's changes; empty if there are none.
  qr_code,             ///< Show or hide a QR code for the lesson's current step.
  text_view,           ///< Switch between the canvas and the text-only view.
  manual,              ///< Open the manual. Text: the name of a page, such as "index".
  assignment_link,     ///< Copy a link to an exam that need not be open. Text: its id.
  assignment_package,  ///< Save such an exam as a SCORM package. Text: its id.
  results_csv,         ///< Text: a class's results.
  figure_svg,          ///< Text: a lesson's figure.
  figure_png,          ///< Text: a lesson's figure as SVG, which the platform rasterizes.
  metrics_csv,         ///< Text: latency and throughput over time.
  connectivity_table,  ///< Open the partition atlas.
  history_html,        ///< Text: the picture of a recorded history.
  state_trace,         ///< Text: a trace that reopens with the servers' state.
  command_line,        ///< Text: a command to copy.
  slides,         ///< Export figures of the open lesson or run for slides. Text: the first figure, or "".
  metrics_slide,  ///< The same, beginning with the metrics plots.
  task_link,      ///< Copy a link to an assignment that is solved in the lab. Text: its text form.
  task_package,   ///< Save such an assignment as a SCORM package. Text: its text form.
  hand_in_file,   ///< Text: a student's hand-in code.
  book,           ///< Open the book. Text: the name of a page, such as "index" or a lesson's id.
  question_link,  ///< Copy a link to a typed exam question or to a sweep. Text: the URL fragment.
  embed_code,     ///< Copy HTML that embeds the current moment in another page.
  work_file,      ///< Text: the items exported from My work.
};

/// What to do with an item of My work.
enum class WorkUse : uint8_t { open, present, edit };

}  // namespace paxoscope::ui
