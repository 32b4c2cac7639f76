// Runs that a command line names: by a file, or by a link.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "engine/run/run.h"

namespace paxoscope::command {

/// A run and what it was read from.
struct Opened {
  std::unique_ptr<Run> run;
  std::string source;
  TimeUs until_us = 0;
  std::optional<uint64_t> at;  ///< the event to play to, in place of a time
};

/// A scenario's file, and how it is to be played. Empty texts: as the scenario says.
struct AskedRun {
  std::string file, protocol, seed, until;
  std::vector<std::string> without;
  bool uses_names = true;  ///< As in RunOptions.
};
Result<Opened> open_file(const AskedRun& asked);
/// Says on standard error if the link is of an older version.
Result<Opened> open_linked(std::string_view link, bool uses_names = true);
/// To where it is to be looked at. A time is not passed by a violation; a link's event may lie behind one.
void play(Opened& opened);

}  // namespace paxoscope::command
