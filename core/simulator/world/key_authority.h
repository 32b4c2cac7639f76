// The source of all signing keys. Only the simulator and tests may include this header, so that no protocol,
// scenario, link or JavaScript call can sign in another participant's name.
#pragma once

#include "replica/signature.h"

namespace paxoscope {

class KeyAuthority {
 public:
  static Signer key_of(ServerId identity) { return Signer(identity); }
};

}  // namespace paxoscope
