#include "view/election.h"

#include "base/text.h"
#include "view/observation.h"

namespace paxoscope {

std::string hand_over_text(const ElectionView& election) {
  const std::string promised = epoch_label(election.promised);
  switch (election.hand_over) {
    case HandOver::none:
      return "no leader yet";
    case HandOver::preparing:
      return concat("sent Prepare ", promised);
    case HandOver::leading:
      return concat("leads with ", promised);
    case HandOver::awaiting_prepare:
      return "waiting for Prepare";
    case HandOver::awaiting_sync:
      return concat("promised ", promised);
    case HandOver::following:
      return concat("follows ", promised);
    case HandOver::preempted:
      return "stepped down";
  }
  return {};
}

}  // namespace paxoscope
