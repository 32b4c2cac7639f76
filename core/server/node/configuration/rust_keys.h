// The keys and tables with which the Rust OmniPaxos library is configured.
#pragma once

#include <string_view>

#include "node/configuration/settings.h"

namespace paxoscope::native {

/// Returns our name for a key of the Rust library, or else `key` itself.
std::string_view canonical_key(std::string_view key);

/// Returns whether `key` names one of the Rust library's tables, such as `cluster_config`.
bool is_rust_table(std::string_view key);

/// Moves the contents of the Rust library's tables to the top level. Keys keep their spelling and line.
Setting without_rust_tables(const Setting& root);

}  // namespace paxoscope::native
