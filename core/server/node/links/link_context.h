// What the links between servers need from the server that owns them.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "node/files/records.h"
#include "node/host/common/hello.h"

namespace paxoscope::native {

/// The limit for a hello, and for the record that answers it.
inline constexpr size_t kMaxHelloBytes = 4'096;

/// Only `gossip`, `update_hello` and `fragment` may be empty.
struct LinkContext {
  using JoinReply = std::function<void(RecordKind kind, std::string_view payload)>;

  std::function<void(ServerId from, std::string_view message)> receive = {};
  /// Receives the requests and answers that PeerNetwork::send_apart() sent.
  std::function<void(ServerId from, RecordKind kind, std::string_view payload)> receive_apart = {};
  std::function<void(std::string_view message)> gossip = {};
  /// Handles a request to join. The reply may be called later, once.
  std::function<void(const Hello&, JoinReply)> join = {};
  /// Reports a new connection to or from a server. Earlier messages may have been lost.
  std::function<void(ServerId)> connected = {};
  /// Returns why a hello is refused, or an empty string to admit it.
  std::function<std::string(const Hello&)> refuse = {};
  std::function<void(ServerId by, const std::string& reason)> refused = {};
  /// Brings a hello up to date just before it is sent.
  std::function<void(Hello&)> update_hello = {};

  std::function<int64_t()> now_ms = {};
  std::function<uint64_t()> draw_seed = {};
  size_t max_queued_bytes = 0;  ///< Messages to one server are dropped beyond this backlog.
  std::function<void(ServerId from)> fragment = {};  ///< Reports that a part of a record has arrived.
};

}  // namespace paxoscope::native
