// The stable ids of the lab's tools.
#pragma once

#include <cstdint>

namespace paxoscope::ui {

/// Identifies a row in the table of panels. A program that adds rows numbers them from `first_custom`.
enum class PanelId : uint8_t {
  state,
  algorithm,
  pending,
  setup,
  servers,
  recording,
  script,
  futures,
  election,
  epochs,
  key_value,
  history,
  metrics,
  model_checker,
  breakpoints,
  differences,
  timeline,
  why,
  invariants,
  exam_answers,
  prints,
  failure,
  traitor,
  task,
  progress,
  journey,
  source,
  first_custom,
};

}  // namespace paxoscope::ui
