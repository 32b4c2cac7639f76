#include "ui/kit/motion.h"

#include <utility>

namespace paxoscope::ui {

void Motion::start(std::vector<Leg> legs) {
  *this = {};
  legs_ = std::move(legs);
}

bool Motion::advance(double now_s) {
  if (!start_s_) start_s_ = now_s;
  double passed_s = now_s - *start_s_;
  for (leg_ = 0; leg_ < legs_.size(); passed_s -= legs_[leg_++].seconds) {
    if (passed_s >= legs_[leg_].seconds) continue;
    share_ = passed_s / legs_[leg_].seconds;
    return true;
  }
  finish();
  return false;
}

double Motion::seconds() const {
  double sum = 0;
  for (const Leg& leg : legs_) sum += leg.seconds;
  return sum;
}

TimeUs Motion::moment_us(double share) const {
  const Leg& leg = legs_[leg_];
  return leg.from_us + static_cast<TimeUs>(static_cast<double>(leg.to_us - leg.from_us) * share);
}

}  // namespace paxoscope::ui
