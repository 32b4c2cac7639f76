// Keeps all servers of a register on the same quorum sizes. A read quorum of one size need not intersect a
// write quorum that was chosen to go with another, so a read could miss an acknowledged write.
#pragma once

#include <string>
#include <utility>

#include "node/host/common/hello.h"
#include "node/host/storage/wal_record.h"

namespace paxoscope::native {

/// The quorum sizes with which a server runs. Both are 0 unless its protocol is the register.
class RegisterQuorums {
 public:
  RegisterQuorums() = default;

  /// Takes the sizes from the data directory, or else from the options. Fails if the two differ.
  ///
  /// Releases before 0.7.0 recorded no sizes. Those in the options, or else majorities, are then only
  /// assumed, and are recorded once every peer has announced them. Until then, a restart can correct the
  /// assumption.
  static Result<RegisterQuorums> choose(const RecoveredState& stored, const NodeOptions& options);

  [[nodiscard]] QuorumSizes sizes() const { return sizes_; }
  /// Returns the sizes for the WAL, which are 0 while they are only assumed.
  [[nodiscard]] QuorumSizes recorded() const { return unconfirmed_by_ == 0 ? sizes_ : QuorumSizes{}; }
  /// Returns whether recorded() has changed since the last call, and so must be stored.
  bool take_changed() { return std::exchange(changed_, false); }

  void announce(Hello& hello) const;
  /// Returns why the sender of `hello` is refused, or an empty string.
  std::string admit(const Hello& hello);

 private:
  QuorumSizes sizes_ = {};
  ServerSet unconfirmed_by_ = 0;  ///< The peers that have yet to announce sizes that are only assumed.
  bool changed_ = false;
};

}  // namespace paxoscope::native
