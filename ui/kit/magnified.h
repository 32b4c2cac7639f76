// Draws one part of the screen larger than the rest.
#pragma once

namespace paxoscope::ui {

/// Multiplies `scale()`, and with it all sizes and text, while it is in scope. Rectangles and the pointer
/// stay in device pixels, so a view needs no code of its own for it.
class Magnified {
 public:
  explicit Magnified(float factor);
  ~Magnified();
  Magnified(const Magnified&) = delete;
  Magnified& operator=(const Magnified&) = delete;

 private:
  float outer_scale_;
  float outer_magnification_;
};

/// Returns the combined factor of every `Magnified` in scope, or 1.
float magnification();

}  // namespace paxoscope::ui
