// Simulated signatures. There is no cryptography: a signature cannot be forged because only a Signer can
// make a genuine one, and only the simulator can make a Signer.
#pragma once

#include <cstdint>

#include "base/hash.h"
#include "base/types.h"

namespace paxoscope {

/// States that a participant has signed the content with a given digest. Anyone may copy or forward it.
class Signature {
 public:
  Signature() = default;

  /// Returns the participant that it names, whether or not it is genuine.
  ServerId signer() const { return signer_; }
  uint64_t digest() const { return digest_; }
  /// Returns whether signer() has really signed the content with this digest.
  bool verifies(uint64_t digest) const { return genuine_ && digest == digest_; }

  /// Returns a signature that names `signer` but never verifies.
  static Signature forged(ServerId signer, uint64_t digest) { return {signer, digest, false}; }

  void add_to(Hasher& hasher) const { hasher.add(signer_, digest_, genuine_); }
  bool operator==(const Signature&) const = default;

  /// Bytes can come from anywhere, so a signature that is read from them is never genuine.
  template <class A>
  friend void fields(A& a, Signature& signature) {
    a(signature.signer_, signature.digest_, signature.genuine_);
    if constexpr (A::kReads) signature.genuine_ = false;
  }

 private:
  friend class Signer;
  Signature(ServerId signer, uint64_t digest, bool genuine)
      : digest_(digest), signer_(signer), genuine_(genuine) {}

  uint64_t digest_ = 0;
  ServerId signer_ = 0;
  bool genuine_ = false;
};

/// One participant's private key. Twins share their server's.
class Signer {
 public:
  /// Returns a server's ID or a client's address.
  ServerId identity() const { return identity_; }
  Signature sign(uint64_t digest) const { return {identity_, digest, true}; }

 private:
  friend class KeyAuthority;  // world/key_authority.h
  explicit Signer(ServerId identity) : identity_(identity) {}

  ServerId identity_;
};

}  // namespace paxoscope
