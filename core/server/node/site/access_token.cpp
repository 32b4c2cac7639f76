#include "node/site/access_token.h"

#include <array>
#include <cstdint>

#include "base/assert.h"
#include "base/hash.h"
#include "node/platform/system_calls.h"

namespace paxoscope::native {

AccessToken::AccessToken() {
  std::array<uint64_t, 2> bits{};
  const int drawn = ::getentropy(bits.data(), sizeof bits);
  PAXO_ASSERT(drawn == 0);
  secret_ = hex16(bits[0]) + hex16(bits[1]);
}

bool AccessToken::is_in(std::string_view target) const {
  constexpr std::string_view kName = "token=";
  const size_t name = target.find(kName);
  if (name == std::string_view::npos) return false;
  std::string_view given = target.substr(name + kName.size());
  given = given.substr(0, given.find('&'));
  if (given.size() != secret_.size()) return false;
  volatile int differences = 0;  // Keeps the compiler from ending the loop early.
  for (size_t i = 0; i < given.size(); ++i) differences = differences | (given[i] ^ secret_[i]);
  return differences == 0;
}

}  // namespace paxoscope::native
