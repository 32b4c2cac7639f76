#include "ui/kit/magnified.h"

#include "ui/kit/theme.h"

namespace paxoscope::ui {
namespace {

float current_magnification = 1;

}  // namespace

Magnified::Magnified(float factor) : outer_scale_(scale()), outer_magnification_(current_magnification) {
  set_scale(outer_scale_ * factor);
  current_magnification *= scale() / outer_scale_;  // The scale has an upper limit.
}

Magnified::~Magnified() {
  set_scale(outer_scale_);
  current_magnification = outer_magnification_;
}

float magnification() {
  return current_magnification;
}

}  // namespace paxoscope::ui
