// Arranges the lab's views, and remembers which tool is open.
#pragma once

#include <optional>
#include <vector>

#include "ui/chrome/layout.h"
#include "ui/chrome/phone.h"
#include "ui/screens/lab/beside.h"
#include "ui/views/tools/panels.h"

namespace paxoscope::ui {

/// What the workspace draws besides the frame.
struct WorkspaceContent {
  const Observation& cluster;  ///< What the cluster view shows, which may lag behind the frame.
  BesideLab* comparison;       ///< Null for a single run.
  float speed;
  RunMenu& menu;
  float notice_height;  ///< The height to leave free for a notice at the foot of the tool.
};

class Workspace {
 public:
  [[nodiscard]] Layout layout(const Rect& view, bool comparison, bool with_subject_tabs = false) const;
  void draw(Context& context, const Layout& layout, const WorkspaceContent& content);

  /// Opens a tool, and whatever has to be open for it to be seen. It replaces a maximized part.
  void show_panel(PanelId id);
  /// Chooses the tool without opening a phone's sheet or the presenter's panel.
  void choose_panel(PanelId id);
  /// Closes whatever hides the cluster and the logs on a phone.
  void show_stage();
  /// Returns to the run's first tool if `id` is the open one.
  void close_panel(PanelId id);
  /// Forgets the user's choice, so that the next run starts with the tool that suits it.
  void reset();
  [[nodiscard]] bool shows_panel(PanelId id) const { return open_ == id; }
  [[nodiscard]] const Panel& open_panel(const Frame& frame, const Layout& layout) const;
  /// Returns nothing until a tool has been chosen for this run.
  [[nodiscard]] std::optional<PanelId> chosen_panel() const { return open_; }
  /// Returns whether the tool can be seen.
  [[nodiscard]] bool shows_tool(const Layout& layout) const;

  /// Restores the maximized part, or else maximizes the one under the pointer, the tool or the cluster.
  void toggle_maximized(const Layout& layout);
  /// Closes a phone's sheet of actions or else the maximized part, if a part is maximized. Returns false
  /// otherwise.
  bool restore_one_level();

  LabPart maximized = LabPart::none;
  PhoneSheet sheet = PhoneSheet::none;
  bool wants_side_tools = false;
  bool presenting = false;
  bool presenter_panel = false;  ///< Presenter mode has the three columns.

 private:
  /// Opens the Traitor tool for a new message that has paused Play, or that the script leaves to the user.
  void follow_tray(Context& context, const Layout& layout);
  /// Returns the magnification.
  float draw_runs(Context& context, const MaximizeButtons& buttons, const WorkspaceContent& content);
  void draw_tool(Context& context, const MaximizeButtons& buttons, const WorkspaceContent& content);
  void draw_foot(Context& context, const MaximizeButtons& buttons, const WorkspaceContent& content);

  std::optional<PanelId> open_;       ///< Unset until a tool has been chosen for this run.
  std::optional<PanelId> last_used_;  ///< The last open panel that has no tab of its own.
  float picker_height_ = 0;           ///< What the server picker needed at the end of the last frame.
  bool shows_side_tools_ = false;     ///< The last frame had room for them.
  bool was_violated_ = false;
  bool was_comparing_ = false;
  bool was_playing_ = false;
  bool shows_phases_ = false;
  uint64_t newest_waiting_ = 0;  ///< The newest message that waited in the tray in the last frame.
};

}  // namespace paxoscope::ui
