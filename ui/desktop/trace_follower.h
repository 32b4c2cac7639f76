// Continues the lab's recording with the lines that are appended to its file. It does no I/O.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "ui/app/app.h"

namespace paxoscope::ui {

/// The recording stays an ordinary one until its file grows.
class TraceFollower {
 public:
  /// The lab shows `recording`, which has read `trace`. `obstacle` is a sentence that says why new lines
  /// cannot be appended, or is empty.
  TraceFollower(App& app, Recording& recording, std::string trace, std::string obstacle)
      : app_(app), recording_(&recording), trace_(std::move(trace)), obstacle_(std::move(obstacle)) {}

  /// Returns whether it has given up, or the lab shows something else. It must not be used any further then.
  [[nodiscard]] bool is_finished() const;
  /// Returns false while the user has detached. The lines then wait in the file.
  [[nodiscard]] bool wants_lines() const;
  /// Takes whole lines, or none. `clock` is the time of day.
  void take_lines(std::string_view lines, const std::string& clock);
  /// Reports that the file cannot be read any further. `problem` is a sentence.
  void take_end(const std::string& problem);

 private:
  void give_up(const std::string& reason, const char* outcome = "The file is no longer followed. ");

  App& app_;
  Recording* recording_;  ///< Null once it has given up.
  std::string trace_, obstacle_;
  std::string clock_;  ///< When the file last grew.
  bool has_grown_ = false;
};

}  // namespace paxoscope::ui
