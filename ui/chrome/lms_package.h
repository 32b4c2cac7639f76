// Whether the app runs from a SCORM package in a learning management system (LMS).
#pragma once

namespace paxoscope::ui {

/// Declares that the app runs from a SCORM package. A retake there has the same questions, so an exam reveals
/// only its score, and no screen offers an answer key.
void use_lms_package(bool on);

/// Returns the value last given to use_lms_package(); initially false.
bool in_lms_package();

}  // namespace paxoscope::ui
