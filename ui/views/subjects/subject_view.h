// The large view of a subject: the values that decided the current step.
#pragma once

#include "analysis/subjects/subject_picture.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// The smallest text of a picture, in CSS pixels. One that is too high even then has to scroll.
inline constexpr float kMinPictureText = 12;

/// The picture of the previous step. Whatever differs from it is marked, and has changed by `share`.
struct PictureChange {
  const SubjectPicture* before = nullptr;
  float share = 1;
};

/// Returns the picture's height in device pixels, with text of `size` CSS pixels.
float subject_picture_height(float width, const SubjectPicture& picture, float size);
/// Returns the largest text at which the picture fits into `room`. Its rows alone must also leave `reserve`
/// of the `whole_height` free, so that they keep their size when a later step adds something under them.
float fitting_picture_size(const SubjectPicture& picture, const Rect& room, float whole_height,
                           float reserve);
/// Draws the picture from the top of `area` down.
void draw_subject_picture(Context& context, const Rect& area, const SubjectPicture& picture, float size,
                          const PictureChange& change = {});

}  // namespace paxoscope::ui
