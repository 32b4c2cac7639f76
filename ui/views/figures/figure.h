// Figures for papers, slides and handouts: the screen's own views, drawn on an SVG canvas in the current
// theme.
#pragma once

#include <functional>
#include <string>

#include "ui/kit/svg/svg_canvas.h"
#include "ui/kit/view.h"
#include "ui/views/cluster/cluster_style.h"
#include "ui/views/logs/legend/legend.h"
#include "ui/views/logs/log_view.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

/// The state behind a context of its own, in which views show no selection and change nothing on the screen.
struct DetachedState {
  Selection selection;
  TimelineView timeline_view;
  Memory memory;
  Semantics semantics;
  std::vector<Command> commands;
  bool animating = false;

  Context context(const Frame& frame) {
    return {frame, selection, timeline_view, memory, semantics, commands, animating};
  }
};

/// A picture that can be exported. The functions below describe the lab's figures, and `LessonScreen::figure`
/// describes a lesson's current step.
struct Figure {
  std::string title;
  std::string subtitle;     ///< One line of plain text under the title.
  std::string caption;      ///< Wrapped text under that, with **bold** and `code`.
  std::string description;  ///< The text alternative for screen readers.
  ImVec2 size;              ///< The picture's size in CSS pixels, without title and legend.
  float legend_size = 12;
  /// Draws the picture into an area, and returns the symbols that the legend should explain.
  std::function<SymbolSet(Context&, const Rect&)> draw;
};

struct FigureOptions {
  bool title = true;  ///< Shows the title, subtitle and caption.
  bool legend = true;
  std::string id_suffix = {};  ///< Must differ between figures that are embedded in one document.
  SvgColourHook colour_hook = {};
};

/// Returns the scenario's title. The empty lab's says nothing about the run, so it is replaced by a title
/// such as "Raft with 5 servers".
std::string figure_title(const Frame& frame);

/// Returns a figure of `frame` as an SVG document. Text is measured with the screen's fonts, so they must
/// have been built.
std::string figure_svg(const Frame& frame, const Figure& figure, const FigureOptions& options = {});

Figure cluster_figure(const Frame& frame, const ClusterStyle& style = {}, ImVec2 size = {960, 500});
/// Shows the newest observed entries of each log. `style.columns` must not be 0.
Figure logs_figure(const Frame& frame, const LogStyle& style);
/// Shows the logs as the lab does, or the registers of a protocol that has no log.
Figure logs_figure(const Frame& frame);
/// Shows the part of the run that `visible` selects.
Figure timeline_figure(const Frame& frame, const TimelineView& visible);

}  // namespace paxoscope::ui
