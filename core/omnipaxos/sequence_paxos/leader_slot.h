// Holds a server's LeaderRole, and offers it to programs as the LeaderState of earlier releases. Nothing here
// affects the protocol: read `leader_` in SequencePaxos as a std::optional.
#pragma once

#include <utility>
#include <vector>

#include "omnipaxos/sequence_paxos/leader_progress.h"
#include "omnipaxos/sequence_paxos/leader_state.h"
#include "replica/role_slot.h"

namespace paxoscope::omnipaxos::detail {

/// Overwrites `copy` in place, so that pointers to its followers stay valid.
void copy_as_released(const LeaderProgress& leader, LeaderState& copy);

/// A program may keep the reference that released_state() returns. Once one has asked for it, the copy is
/// therefore refreshed after each call that can change the role. Until then, no copy is made.
template <class Role>
class LeaderSlot {
 public:
  /// Lives until the end of the expression `slot->function()`.
  class Access {
   public:
    explicit Access(LeaderSlot& slot) : slot_(slot) {}
    Access(const Access&) = delete;
    Access& operator=(const Access&) = delete;
    ~Access() { slot_.refresh(); }
    Role* operator->() { return slot_.role_.operator->(); }

   private:
    LeaderSlot& slot_;
  };

  LeaderSlot() = default;
  LeaderSlot(const LeaderSlot& other) : role_(other.role_) {}
  LeaderSlot(LeaderSlot&& other) noexcept : role_(std::move(other.role_)) {}
  /// The copy belongs to the object that a program has asked, and not to its value.
  LeaderSlot& operator=(LeaderSlot other) {
    role_ = std::move(other.role_);
    refresh();
    return *this;
  }
  ~LeaderSlot() = default;

  void emplace(const Ballot& ballot, const std::vector<ServerId>& peers) {
    role_.emplace(ballot, peers);
    refresh();
  }
  void reset() {
    role_.reset();
    refresh();
  }

  explicit operator bool() const { return role_.has_value(); }
  Access operator->() { return Access(*this); }
  const Role* operator->() const { return role_.operator->(); }
  /// Returns an empty state unless the server leads.
  [[nodiscard]] const LeaderProgress& progress() const { return role_.or_empty().state(); }

  [[nodiscard]] const LeaderState& released_state() const {
    if (!is_copied_) {
      is_copied_ = true;
      refresh();
    }
    return copy_;
  }

 private:
  void refresh() const {
    if (is_copied_) [[unlikely]]
      copy_as_released(progress(), copy_);
  }

  paxoscope::detail::RoleSlot<Role> role_;
  mutable LeaderState copy_;
  mutable bool is_copied_ = false;
};

}  // namespace paxoscope::omnipaxos::detail
