// The black screen with which a lecturer turns the class's attention elsewhere.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns whether `character` blanks the screen: a period, or in a lecture B, which some clickers send.
bool is_blanking_key(unsigned character, bool in_lecture);
/// Hides the screen that owns `memory`, from the next frame until a key is pressed or the screen is clicked.
void blank_screen(Memory& memory);
void end_blanking(Memory& memory);
/// Fills `view` with black if the screen is blanked, and returns whether it is. The screen must then be left
/// out of this frame, so that the key that ends the blanking does nothing else.
bool draw_blank_screen(Context& context, const Rect& view);

}  // namespace paxoscope::ui
