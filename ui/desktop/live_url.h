// The URL of a cluster's live view, as `serve`, `cluster` and `watch` print it.
#pragma once

#include <string>
#include <string_view>

#include "node/address.h"

namespace paxoscope::ui {

/// Returns whether `text` is a URL without a fragment. One with a fragment is a link to a run.
bool names_live_view(std::string_view text);
/// Reads "http://HOST:PORT/", of which the scheme and the slash are optional. HOST must be on loopback.
Result<ServerAddress> parse_live_url(std::string_view text);
std::string live_url(const ServerAddress& address);

}  // namespace paxoscope::ui
