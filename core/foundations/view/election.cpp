#include "view/election.h"

#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope {

std::string hand_over_summary(const std::vector<std::string>& names, const ElectionView& election) {
  const std::string promised = ballot_name(names, election.promised);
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
