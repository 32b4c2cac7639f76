// The base of every screen, and the state that all screens share.
#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "ui/chrome/help_card.h"
#include "ui/chrome/notice.h"
#include "ui/chrome/topbar.h"
#include "ui/screens/common/platform.h"
#include "ui/screens/common/progress.h"
#include "ui/views/timeline/timeline.h"
#include "work/work_library.h"

namespace paxoscope::ui {

struct RevisionRoute;

/// What the App lends to its screens. It holds no run.
struct Shell {
  Platform platform;
  Semantics semantics;
  NoticeCard notice{semantics};
  TopBarView bar;
  Progress progress;
  std::vector<std::string> lecture_places;  ///< See Settings::lectures.
  WorkLibrary work;
  const RevisionRoute* route = nullptr;  ///< The revision route that is selected on the course map, if any.
  uint32_t today = 0;                    ///< Days since 1970; 0 if the platform has not said.
  bool reduced_motion = false;
  bool letter_keys = true;  ///< Single letters, digits and signs are shortcuts.

  // The current frame.
  Rect view{{0, 0}, {1440, 900}};
  double now_s = 0;
  Pinch pinch;
  bool searching = false;         ///< The search is open over the screen and takes all input.
  bool can_go_back = false;       ///< A run is waiting behind the course map or the reference.
  std::vector<Command> commands;  ///< Applied after the frame has been drawn.

  /// Passes `request` to the platform, or shows an error if the platform cannot share.
  void share(const ShareRequest& request);
  /// Saves these items of My work as a file.
  void share_work(std::span<const WorkLibrary::Entry* const> entries, const std::string& name = {});
  /// Returns the milliseconds since 1970, or 0 if the platform has no clock.
  [[nodiscard]] uint64_t now_ms() const { return platform.now_ms ? platform.now_ms() : 0; }
};

/// One screen of the App. It keeps its run and its state while another screen is shown.
class AppScreen {
 public:
  explicit AppScreen(Shell& shell) : shell_(shell) {}
  AppScreen(const AppScreen&) = delete;
  AppScreen& operator=(const AppScreen&) = delete;
  virtual ~AppScreen() = default;

  /// Handles the keyboard and draws one frame. Returns whether something moves, so that another is needed.
  virtual bool draw() = 0;
  /// Carries out a command that the App does not handle itself. By default, only sharing is passed on.
  virtual void apply(const Command& command);
  /// Called when another screen takes over.
  virtual void on_hidden() {}

  /// Returns the section that the navigation bar highlights.
  [[nodiscard]] virtual Section section() const = 0;
  /// Returns the device pixels per CSS pixel with which the screen fills a projector; 0 unless it presents.
  [[nodiscard]] virtual float presentation_scale() const { return 0; }
  virtual void end_presentation() {}
  /// These return whether the screen uses the wheel, or a pinch, at `pointer`. Otherwise a web page does.
  [[nodiscard]] virtual bool wants_wheel(ImVec2 /*pointer*/) const { return false; }
  [[nodiscard]] virtual bool wants_zoom(ImVec2 /*pointer*/) const { return false; }

  /// Returns a context for drawing `frame` with this screen's view state. Views set `animating`.
  Context context_for(const Frame& frame, bool& animating);
  /// Handles a character that means the same on every screen. Returns whether it was one.
  bool handle_common_key(unsigned character);
  /// Closes the help card and the notice. Returns whether one was open.
  bool dismiss_cards();
  /// Discards the selection and everything that views remember. Call it when the run is replaced.
  void reset_views();

 protected:
  /// Returns the content of the help card. The keys that work everywhere are added to it.
  [[nodiscard]] virtual HelpWords help(const Frame& frame) const = 0;

  /// Clears the view and returns the context for this frame's views.
  Context begin_frame(const Frame& frame, bool& animating);
  /// Draws the notice in `notice_area`, then the help card, the bar's menu and the tooltip.
  void end_frame(Context& context, const Rect& notice_area, NoticePlace place = NoticePlace::top);
  void send(Command command) { shell_.commands.push_back(std::move(command)); }

  Shell& shell_;
  Selection selection_;
  TimelineView timeline_view_;
  Memory memory_;
};

/// Returns the presentation scale at which a layout of at least `css_size` fills `view`.
float scale_to_fill(const Rect& view, ImVec2 css_size);

/// Returns the characters typed in this frame that may be shortcuts: none while a text field has the keyboard
/// or a modifier key is held.
std::vector<unsigned> typed_shortcuts();

}  // namespace paxoscope::ui
