// Streams a cluster's trace from the HTTP port of one of its servers.
#pragma once

#include <string>
#include <vector>

#include "node/address.h"
#include "ui/desktop/line_feed.h"

namespace paxoscope::ui {

struct LiveRequest {
  std::vector<ServerAddress> servers;  ///< They are tried in this order, until one streams.
  bool continues = false;              ///< The recording has its header already.
  bool keeps_trying = false;           ///< The servers are tried twice a second, instead of once and at once.
  std::string token = {};              ///< See LiveUrl.
};

/// A LineFeed::Reader. It returns when the stream ends or stalls, or when no server has provided one.
std::string read_live_stream(const LiveRequest& request, LineSink& sink);

}  // namespace paxoscope::ui
