#include "ui/desktop/options.h"

#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "ui/app/settings.h"

namespace paxoscope::ui {
namespace {

bool read_number(const char* text, int64_t& number) {
  char* end = nullptr;
  number = std::strtoll(text, &end, 10);
  return end != text && *end == 0 && number >= 0;
}

bool read_size(const char* text, DesktopOptions& options) {
  char rest = 0;
  return std::sscanf(text, "%dx%d%c", &options.width, &options.height, &rest) == 2 && options.width >= 320 &&
         options.height >= 240 && options.width <= 8192 && options.height <= 8192;
}

/// Takes one option with its value. Returns whether both are understood.
bool take(const std::string& name, const char* value, DesktopOptions& options) {
  int64_t number = 0;
  if (name == "--screenshot") return options.screenshot = value, true;
  if (name == "--film") return options.film = value, true;
  if (name == "--drag") {
    float x = 0, y = 0;
    if (std::sscanf(value, "%f,%f", &x, &y) != 2) return false;
    return options.drag.emplace_back(x, y), true;
  }
  if (name == "--break") return options.breakpoints.push_back(value), true;
  if (name == "--debug-event") return options.debug_event = value, options.debug_event == "violation" || read_number(value, options.at_event);
  if (name == "--press") return options.press.push_back(value), true;
  if (name == "--fixture") return options.fixture = value, true;
  if (name == "--size") return options.sized = read_size(value, options);
  if (name == "--scale")
    return options.scale = std::strtof(value, nullptr), options.scale >= 0.5f && options.scale <= 4;
  if (name == "--theme") {
    options.theme = theme_named(value);
    return options.theme.has_value();
  }
  if (name == "--select") {
    const auto server = parse_server(value);
    if (server) options.select = *server;
    return server.has_value();
  }
  if (!read_number(value, number)) return false;
  if (name == "--seed") return options.seed = static_cast<uint64_t>(number), true;
  if (name == "--step") return options.step = number, number > 0;
  if (name == "--at-event") return options.at_event = number, true;
  if (name == "--at-us") return options.at_us = number, true;
  return false;
}

}  // namespace

const char* usage() {
  return "Usage: paxoscope-desktop [LINK|SCENARIO|URL|FILE...] [OPTION]...\n"
         "Opens a link, a scenario, a history or the traces of one cluster in a native window; without one, the home screen.\n"
         "A URL that 'paxoscope serve' prints opens that live cluster. A single trace is followed while it grows.\n"
         "\n"
         "  --seed N              Random seed of the run (default 1, or the scenario's).\n"
         "  --theme NAME          dark, light or projector.\n"
         "  --step N              Start at step N of a lesson.\n"
         "  --at-event N          Start at event N.\n"
         "  --at-us T             Start at T microseconds of simulated time.\n"
         "  --select SERVER       Open the State tool for this server (A, B, ...).\n"
         "  --break WHERE         Set a breakpoint: 'line ID', 'message NAME', 'invariant ID', 'server B', 'event N',\n"
         "                        'when CONDITION' or 'watch B VARIABLE'. Can be repeated.\n"
         "                        Under a debugger, the program traps just before such an event runs.\n"
         "  --debug-event EVENT   Go to this event, or to the first 'violation', and stop a debugger there.\n"
         "  --resume              Return to the lab's last run, event and breakpoints.\n"
         "  --restart-on-rebuild  Restart and resume whenever this program is rebuilt.\n"
         "  --size WIDTHxHEIGHT   Window size, from 320x240 to 8192x8192.\n"
         "  --scale FACTOR        Device pixel ratio, from 0.5 to 4.\n"
         "  --screenshot OUT.png  Save a screenshot and exit.\n"
         "  --press NAME          First activate the control with this accessible name. Can be repeated.\n"
         "  --drag X,Y            Then drag the pointer to this position. Can be repeated.\n"
         "  --film DIRECTORY      Record 12 frames per second of animation as 0001.png, 0002.png, ...;\n"
         "                        a frame in which nothing moves is named like 0003-still.png.\n";
}

std::string read_options(int count, char** arguments, DesktopOptions& options) {
  std::error_code error;
  options.program = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) options.program = arguments[0];
  for (int i = 1; i < count; ++i) {
    const std::string name = arguments[i];
    if (name == "--help" || name == "-h") {
      options.help = true;
    } else if (name == "--resume") {
      options.resumes = true;
    } else if (name == "--restart-on-rebuild") {
      options.restarts = true;
    } else if (name.substr(0, 2) != "--") {
      (options.scenario.empty() ? options.scenario : options.more_files.emplace_back()) = name;
    } else if (i + 1 >= count) {
      return "Option " + name + " requires a value.\n";
    } else if (!take(name, arguments[++i], options)) {
      return "Unknown option or invalid value: " + name + " " + arguments[i] + "\n";
    }
  }
  if (options.resumes && (!options.scenario.empty() || options.seed)) return "--resume cannot be combined with a scenario or --seed.\n";
  if (!(options.screenshot + options.film).empty() && options.scale == 0) options.scale = 1;
  return {};
}

}  // namespace paxoscope::ui
