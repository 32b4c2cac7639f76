#include "ui/desktop/command_line.h"

#include <CLI/CLI.hpp>
#include <cstdio>
#include <filesystem>
#include <sstream>

#include "base/text.h"
#include "base/words.h"
#include "ui/app/settings.h"
#include "ui/arguments/help.h"
#include "ui/arguments/option_readers.h"

namespace paxoscope::ui {
namespace {

/// Unlike CLI::Range alone, it does not print its upper limit in --help.
CLI::Validator at_least(int64_t minimum) {
  return CLI::Range(minimum, std::numeric_limits<int64_t>::max()).description("");
}

/// Makes an option take one value each time that it is given.
CLI::Option* repeatable(CLI::Option* option) {
  return option->allow_extra_args(false)->take_all();
}

template <class Number>
std::pair<Number, Number> read_pair(const char* option, const std::string& text, char separator) {
  std::istringstream stream(text);
  std::pair<Number, Number> pair;
  char found = 0;
  if (!(stream >> pair.first >> found >> pair.second) || found != separator || !stream.eof())
    throw CLI::ValidationError(option, quote(text) + " is not two numbers joined by '" + separator + "'");
  return pair;
}

void describe_start(CLI::App& app, DesktopOptions& options) {
  const auto open = [&options](const std::vector<std::string>& names) {
    options.scenario = names.front();
    options.more_files.assign(names.begin() + 1, names.end());
  };
  const auto select = [&options](const std::string& name) {
    const Result<ServerId> server = parse_server(name);
    if (!server) throw CLI::ValidationError("--select", server.error().text);
    options.select = *server;
  };
  CLI::Option* files =
      app.add_option_function<std::vector<std::string>>(
             "FILE", open,
             "A link, a scenario's file or ID, a history, the traces of one cluster, or the URL that\n"
             "'paxoscope serve' prints. A single trace is followed while it grows. Default: the home screen.")
          ->take_all();
  CLI::Option* seed = app.add_option_function<uint64_t>(
                             "--seed", [&options](uint64_t value) { options.seed = value; },
                             "Random seed of the run. Default: the scenario's, or 1.")
                          ->check(at_least(0));
  app.add_option("--step", options.step, "Start at this step of a lesson.")->check(at_least(1));
  app.add_option("--at-event", options.at_event, "Start at this event.")->check(at_least(0));
  app.add_option("--at-us", options.at_us, "Start at this simulated time, in microseconds.")
      ->check(at_least(0));
  app.add_option_function<std::string>("--select", select, "Open the State tool for this server (A, B, ...).")
      ->type_name("SERVER");
  app.add_flag("--resume", options.resumes, "Return to the lab's last run, event and breakpoints.")
      ->excludes(files, seed);
}

void describe_debugging(CLI::App& app, DesktopOptions& options) {
  const auto debug = [&options](const std::string& event) {
    options.debug_event = event;
    if (event == "violation") return;
    options.at_event = parse_integer<int64_t>(event).value_or(-1);
    if (options.at_event < 0)
      throw CLI::ValidationError("--debug-event",
                                 quote(event) + " is neither an event's number nor 'violation'");
  };
  repeatable(
      app.add_option("--break", options.breakpoints,
                     "Set a breakpoint: 'line ID', 'message NAME', 'invariant ID', 'server B', 'event N',\n"
                     "'when CONDITION' or 'watch B VARIABLE'. Can be repeated.\n"
                     "Under a debugger, the program traps just before such an event runs."))
      ->type_name("WHERE");
  app.add_option_function<std::string>(
         "--debug-event", debug, "Go to this event, or to the first 'violation', and stop a debugger there.")
      ->type_name("EVENT");
  app.add_flag("--restart-on-rebuild", options.restarts,
               "Restart and resume whenever this program is rebuilt.");
  app.add_option("--fixture", options.fixture)->group("");
}

void describe_window(CLI::App& app, DesktopOptions& options) {
  const auto choose_theme = [&options](const std::string& name) {
    options.theme = theme_named(name);
    if (!options.theme)
      throw CLI::ValidationError("--theme", quote(name) + " is not dark, light or projector");
  };
  // CLI11's own conversion to a pair would accept three numbers, and its range check a NaN.
  const auto resize = [&options](const std::string& text) {
    std::tie(options.width, options.height) = read_pair<int>("--size", text, 'x');
    if (options.width < 320 || options.height < 240 || std::max(options.width, options.height) > 8192)
      throw CLI::ValidationError("--size", quote(text) + " is not from 320x240 to 8192x8192");
    options.sized = true;
  };
  const auto drag = [&options](const std::vector<std::string>& positions) {
    for (const std::string& text : positions) options.drag.push_back(read_pair<float>("--drag", text, ','));
  };
  const auto rescale = [&options](float scale) {
    const bool is_in_range = scale >= 0.5F && scale <= 4;
    if (!is_in_range) throw CLI::ValidationError("--scale", "the factor must be from 0.5 to 4");
    options.scale = scale;
  };
  app.add_option_function<std::string>("--theme", choose_theme, "dark, light or projector.")
      ->type_name("NAME");
  app.add_option_function<std::string>("--size", resize, "Window size, from 320x240 to 8192x8192.")
      ->type_name("WIDTHxHEIGHT");
  app.add_option_function<float>("--scale", rescale, "Device pixel ratio, from 0.5 to 4.");
  app.add_option("--screenshot", options.screenshot, "Save a screenshot and exit.")->type_name("OUT.png");
  repeatable(app.add_option("--press", options.press,
                            "First activate the control with this accessible name. Can be repeated."))
      ->type_name("NAME");
  repeatable(app.add_option_function<std::vector<std::string>>(
                 "--drag", drag, "Then drag the pointer to this position. Can be repeated."))
      ->type_name("X,Y");
  app.add_option("--film", options.film,
                 "Record 12 frames per second of animation as 0001.png, 0002.png, ...;\n"
                 "a frame in which nothing moves is named like 0003-still.png.")
      ->type_name("DIRECTORY");
}

}  // namespace

std::optional<int> read_command_line(int count, char** arguments, DesktopOptions& options) {
  CLI::App app{"Opens Paxoscope's course and lab in a native window.", "paxoscope-desktop"};
  command::use_fixed_help_layout(app);
  app.option_defaults()->take_last();
  describe_start(app, options);
  describe_debugging(app, options);
  describe_window(app, options);
  command::use_shared_readers(app);
  try {
    app.parse(count, arguments);
  } catch (const CLI::Success& help) {
    return app.exit(help);
  } catch (const CLI::ParseError& error) {
    std::fprintf(stderr, "paxoscope-desktop: %s (see paxoscope-desktop --help)\n", error.what());
    return 2;
  }
  std::error_code error;
  options.program = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) options.program = arguments[0];
  if (!(options.screenshot + options.film).empty() && options.scale == 0) options.scale = 1;
  return std::nullopt;
}

}  // namespace paxoscope::ui
