// The URL of a cluster's live view, as `serve`, `cluster` and `watch` print it.
#pragma once

#include <string>
#include <string_view>

#include "node/address.h"

namespace paxoscope::ui {

struct LiveUrl {
  ServerAddress address;
  std::string token = {};  ///< What `watch` requires for a cluster with TLS. Empty for any other live view.
};

/// Returns whether `text` is a URL without a fragment. One with a fragment is a link to a run.
bool names_live_view(std::string_view text);
/// Reads "http://HOST:PORT/", of which the scheme and the slash are optional. HOST must be on loopback.
/// "?token=…" may follow.
Result<LiveUrl> parse_live_url(std::string_view text);
/// Returns the URL for messages, which leave out the token.
std::string live_url(const ServerAddress& address);

}  // namespace paxoscope::ui
