// What the views need to know about a frame that shows a run of `paxoscope test`.
#pragma once

#include "engine/recording/tested_run.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Kept between frames.
struct TestViewOptions {
  static TestViewOptions& of(Memory& memory) { return memory.of<TestViewOptions>("test view options"); }

  bool prints = true;          ///< The timeline shows the program's prints.
  bool heartbeats = false;     ///< The timeline in event order shows heartbeats.
  bool verdict_in_bar = true;  ///< The top bar has room for the whole verdict.
};

/// Returns null unless the frame shows a recording that has a test's verdict.
const TestedRun* tested_run(const Frame& frame);
/// Returns null unless that verdict is a failure.
const TestedRun* failed_run(const Frame& frame);
/// Returns the message that the story is about at the frame's event, or 0.
uint64_t story_message(const Frame& frame);
/// Returns the server at fault if the frame shows the failure's own event, and otherwise 0.
ServerId faulty_server(const Frame& frame);

// A trace may name anything, so these return whether this program has what it names.
bool has_lesson(const TestedRun& test);
bool has_known_bug(const TestedRun& test);

/// Goes to the story's next event, or to its previous one if `direction` is negative.
void step_through_story(Context& context, int direction);

/// Draws a cross or a tick in a filled circle.
void draw_verdict_mark(ImVec2 centre, bool passed);
/// Draws the disc with the number of a story event, counted from 1. The last one is where the failure shows.
void draw_story_number(ImVec2 centre, float radius, size_t number, bool is_last);

}  // namespace paxoscope::ui
