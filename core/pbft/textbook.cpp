#include "replica/textbook.h"

#include "pbft/rules.h"

namespace paxoscope::pbft {

const TextbookInfo& textbook() {
  static constexpr TextbookInfo kTextbook{"§4 of Practical Byzantine Fault Tolerance"};
  return kTextbook;
}

}  // namespace paxoscope::pbft
