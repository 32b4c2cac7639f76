// A recording that grows while the lab shows it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/recording/recording.h"
#include "ui/screens/common/run_player.h"
#include "ui/views/recording/live/live_view.h"

namespace paxoscope::ui {

/// The platform owns the connection to the cluster: it asks need(), and passes on what it receives.
class LiveSession {
 public:
  static constexpr uint64_t kMaxEvents = 200'000;
  static constexpr size_t kMaxBytes = size_t{64} << 20;

  enum class Need : uint8_t {
    nothing,
    events,         ///< The lines that continue the recording.
    new_recording,  ///< A trace from its header on, for App::open_live().
  };

  /// `recording` outlives this, and has read `trace`.
  LiveSession(Recording& recording, std::string trace) : recording_(recording) {
    view_.trace = std::move(trace);
  }

  // --- For the platform

  [[nodiscard]] Need need() const;
  /// Records whole lines, unless the recording has stopped. A line that cannot be read ends it.
  void append(std::string_view lines);
  /// Reports that the connection works. `clock` is the time of day.
  void set_servers(std::string clock, std::vector<LiveServer> servers);
  /// Reports that the connection is broken. `problem` is a sentence.
  void set_reconnecting(std::string problem);
  /// Ends the recording for good. If the playhead is following, a new one is needed. `reason` is a sentence.
  void end(std::string reason);
  /// Sets LiveView::headline. The text must outlive the session.
  void set_headline(const char* headline) { view_.headline = headline; }
  [[nodiscard]] const LiveView& view() const { return view_; }

  // --- For the lab

  /// Moves the playhead to the newest event if it is following. Call it before each frame.
  void advance(RunPlayer& player);
  /// Notes whether a command leaves or rejoins the present. Returns true if nothing more is to be done for
  /// it.
  bool apply(const Command& command, RunPlayer& player);
  /// Widens the timeline with the recording's first seconds, because a simulation's scale would rush past.
  void size_timeline(TimelineView& timeline);
  void add_to(Frame& frame) const;
  [[nodiscard]] bool following() const { return view_.following; }

 private:
  [[nodiscard]] bool attached() const;

  Recording& recording_;
  LiveView view_;
  bool grown_ = true;  ///< Events have arrived since the last frame.
  bool wants_new_recording_ = false;
  bool timeline_sized_ = false;
};

}  // namespace paxoscope::ui
