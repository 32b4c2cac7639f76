// The settled cluster with which the lab starts, and the three things to try in it.
#pragma once

#include <span>
#include <string>

#include "replica/subjects.h"
#include "scenarios/engine/run/run.h"

namespace paxoscope::ui {

/// An ordinary scenario, which the user can interfere with.
struct Demonstration {
  const char* title;
  const char* invitation;
  Subject subject;    ///< The view that shows it.
  TimeUs opens_us;    ///< The lab opens it at this time.
  const char* steps;  ///< In TOML. They follow the start's two writes.
};

/// Returns the start, followed by the things to try.
std::span<const Demonstration> demonstrations();
/// Returns null unless `scenario` is one of them, unchanged.
const Demonstration* find_demonstration(const Scenario& scenario);
/// Creates the run at event 0. An empty protocol stands for the default.
std::unique_ptr<Run> start_demonstration(const Demonstration& demonstration, const std::string& protocol);

}  // namespace paxoscope::ui
