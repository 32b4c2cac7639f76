// Sends messages to a register server of release 0.0.1, so that a cluster can be upgraded one server at a
// time.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>

#include "node/node.h"

namespace paxoscope::native {

/// It has one request in flight. Messages that cannot be delivered are dropped; the protocol resends them.
class JsonPeer : public std::enable_shared_from_this<JsonPeer> {
 public:
  JsonPeer(boost::asio::io_context& context, ServerId from) : context_(context), from_(from) {}

  /// `message` comes from format_json_message().
  void send(const ServerAddress& to, std::string message);
  uint64_t delivered() const { return delivered_; }
  /// Returns whether the latest request succeeded, and was recent.
  bool reachable() const;

 private:
  struct Exchange;
  void post_batch();
  void finish_batch(size_t messages, bool accepted);

  boost::asio::io_context& context_;
  ServerId from_;
  ServerAddress to_;
  std::deque<std::string> queue_;
  size_t queued_bytes_ = 0;
  bool busy_ = false;
  uint64_t delivered_ = 0;
  int64_t reachable_until_ms_ = 0;
};

}  // namespace paxoscope::native
