// Holds the state of a role that a server has only at times.
#pragma once

#include <utility>

#include "base/assert.h"

namespace paxoscope::detail {

/// Works like std::optional, except that leaving the role empties its state instead of destroying it. So a
/// reference that a program has taken to a leader's state stays valid for as long as the server exists.
template <class Role>
class RoleSlot {
 public:
  template <class... Arguments>
  Role& emplace(Arguments&&... arguments) {
    role_ = Role(std::forward<Arguments>(arguments)...);
    is_active_ = true;
    return role_;
  }
  void reset() {
    if (std::exchange(is_active_, false)) role_ = Role();
  }

  [[nodiscard]] bool has_value() const { return is_active_; }
  explicit operator bool() const { return is_active_; }
  Role* operator->() {
    PAXO_ASSERT(is_active_);
    return &role_;
  }
  const Role* operator->() const {
    PAXO_ASSERT(is_active_);
    return &role_;
  }
  /// Returns the role's state, which is empty while the server has another role.
  [[nodiscard]] const Role& or_empty() const { return role_; }

 private:
  Role role_;
  bool is_active_ = false;
};

}  // namespace paxoscope::detail
