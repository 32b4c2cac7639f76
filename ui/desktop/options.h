// The desktop program's command line.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/run/run_types.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {

struct DesktopOptions {
  std::string scenario;  ///< a link, a file or the id of a built-in scenario; empty: the home screen
  std::vector<std::string> more_files;  ///< The traces after the first, which is `scenario`.
  std::optional<uint64_t> seed;    ///< nothing: the scenario's
  std::optional<ThemeName> theme;  ///< nothing: as last time, else dark
  std::string screenshot;          ///< write a picture here and end
  std::string film;                ///< instead, a picture for each moment of what moves, into this folder
  int width = 1440, height = 900;  ///< CSS pixels
  bool sized = false;              ///< the size was asked for
  float scale = 0;                 ///< device pixels per CSS pixel, 0 = the monitor's
  int64_t at_event = -1;
  TimeUs at_us = -1;
  int64_t step = 0;                ///< of a lesson, from 1; 0: as it begins
  ServerId select = 0;
  std::vector<std::string> press;  ///< items pressed by name before the picture is taken
  std::vector<std::pair<float, float>> drag;  ///< the pointer goes there with its button down, CSS pixels; it is still down in the picture
  std::string fixture;             ///< fixed values instead of a run, where the program has them (window.h)
  std::vector<std::string> breakpoints;  ///< as App::add_breakpoint() takes them
  std::string debug_event;  ///< The event in whose handler gdb is to stop: a number or "violation". Empty: none.
  std::string program;      ///< The path of the running program.
  bool resumes = false;
  bool restarts = false;    ///< The program restarts and resumes when its file changes.
};

}  // namespace paxoscope::ui
