// Reads what makes a scenario a lesson: [lesson], [[task]] and [[concept]].
#pragma once

#include "engine/file/step_reader.h"

namespace paxoscope {

/// [lesson], before the steps are read.
void read_lesson(StepReader& from, const TomlNode& table);
/// [[task]] and [[concept]], after them.
void read_lesson_end(StepReader& from, const TomlNode& root);

}  // namespace paxoscope
