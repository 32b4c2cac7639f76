// The clients of a key-value store under test, and what they have seen.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing {

/// A client gives up after this long, as in Maelstrom.
inline constexpr TimeUs kClientTimeoutUs = 1'000'000;

/// Follows a transcript. It only steers the test; no verdict about safety rests on it.
class ClientPool {
 public:
  /// Gives the operation an idle client of its server, or a new one. A client that has given up is never idle
  /// again, because its request may still be answered.
  void assign_client(Operation& operation);
  void observe(const Transcript& transcript, const Event& event);

  [[nodiscard]] bool is_answered(int64_t id) const { return outcome(id) != Outcome::open; }
  /// Returns whether the operation has had a result, which may be "no such key" or a mismatch.
  [[nodiscard]] bool has_result(int64_t id) const { return outcome(id) == Outcome::result; }
  /// Returns the value that an answer last showed the key to have, or 0.
  [[nodiscard]] int64_t last_value(int64_t key) const;

 private:
  enum class Outcome : uint8_t { open, result, error };
  struct Client {
    ServerId server = 0;
    int64_t waits_for = 0;  ///< 0: it is idle.
    bool gave_up = false;
  };
  [[nodiscard]] Outcome outcome(int64_t id) const;

  std::vector<Client> clients_;
  std::vector<Outcome> outcomes_;  ///< By operation, from kFirstCommand.
  std::map<int64_t, int64_t> values_;
};

}  // namespace paxoscope::testing
