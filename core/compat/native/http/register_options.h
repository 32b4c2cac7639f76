// The options of RegisterServer, as release 0.0.1 declared them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "quorum_register/config.h"

namespace paxoscope::native {

inline constexpr size_t kMaxValueBytes = size_t{64} << 10;
inline constexpr size_t kMaxBodyBytes = size_t{1} << 20;
/// The times below are rounded to ticks of this length.
inline constexpr uint32_t kTickMs = 10;

struct RegisterAddress {
  ServerId id = 0;
  std::string host = "127.0.0.1";
  int port = 0;
};

struct RegisterOptions {
  ServerId id = 0;
  std::vector<RegisterAddress> servers;  ///< All servers, including this one.
  std::string file;               ///< Imported if it exists. New data goes to register_directory_for(file).
  uint32_t timeout_ms = 2000;     ///< A request without a quorum gets status 503 after this time.
  uint32_t io_timeout_ms = 5000;  ///< How long an HTTP request may take to arrive.
  uint32_t resend_ms =
      200;  ///< Unanswered messages are resent after this time, or after 50 ms if that is longer.
  uint32_t read_quorum = 0;    ///< 0: a majority.
  uint32_t write_quorum = 0;   ///< 0: a majority.
  bool read_local = false;     ///< Answer reads from this server's own copy, which may be stale.
  bool one_at_a_time = false;  ///< Each request waits for the earlier ones.
  bool drop_repeats = false;   ///< RegisterServer always stores a write with a client and a number once.
};

// node/address.h has a function of the same name with another result type, so this one needs its own symbol.
inline namespace register_options {
/// Parses "ID=HOST:PORT" or "ID=PORT", several of them separated by commas.
Result<std::vector<RegisterAddress>> parse_addresses(std::string_view text);
}  // namespace register_options

/// Validates the options and returns them as settings for quorum_register::QuorumRegister.
Result<quorum_register::Config> core_config(const RegisterOptions& options);
/// Returns this server's entry in `options.servers`, or null if there is none.
const RegisterAddress* own_address(const RegisterOptions& options);

}  // namespace paxoscope::native
