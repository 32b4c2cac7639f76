#include "pbft/rules.h"

namespace paxoscope::pbft {

const char* narration() {
  return "";
}

}  // namespace paxoscope::pbft
