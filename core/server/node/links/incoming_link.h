// A connection that somebody has opened to the peer port, without its socket: admission and framing.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "node/host/common/deadline.h"
#include "node/links/link_context.h"

namespace paxoscope::native {

class PeerLinks;

/// A subclass supplies the socket. Whoever calls a member holds a shared pointer, because the call may remove
/// the link from its PeerLinks.
class IncomingLink : public std::enable_shared_from_this<IncomingLink> {
 public:
  /// on_hello_timeout() is due this long after the connection was accepted.
  static constexpr int64_t kHelloTimeoutMs = 10'000;

  /// Arriving bytes are acknowledged at most this often. See OutgoingLink::replace_if_silent().
  static constexpr int64_t kAcknowledgementIntervalMs = 500;

  IncomingLink() = default;
  IncomingLink(const IncomingLink&) = delete;
  IncomingLink& operator=(const IncomingLink&) = delete;
  virtual ~IncomingLink() = default;

  /// Returns the server that has been admitted, or 0.
  [[nodiscard]] ServerId from() const { return from_; }
  /// Returns whether the link belongs to a PeerLinks.
  [[nodiscard]] bool is_open() const { return links_ != nullptr; }
  /// Closes the socket. Does nothing unless is_open().
  void close();

 protected:
  virtual void transmit(std::string bytes) = 0;
  virtual void disconnect() = 0;
  /// Returns why the connection's certificate does not entitle it to send this hello, or an empty string.
  virtual std::string check_certificate(const Hello& /*hello*/) { return {}; }
  /// Handles a watcher's first record, by calling close(), release() or answer().
  virtual void take_watcher(std::string_view /*request*/) { close(); }

  /// Handles the whole records at the front of `bytes`, and returns their size.
  size_t on_received(std::string_view bytes);
  void on_hello_timeout();

  /// Returns true until the first record has arrived.
  [[nodiscard]] bool is_new() const { return records_ == 0; }
  /// Leaves the PeerLinks without closing the socket.
  void release();
  /// Sends the last record, and leaves it to the other side to hang up. Input is discarded until then,
  /// because closing a socket with unread bytes could lose the answer.
  void answer(uint64_t seed, RecordKind kind, std::string_view payload);

 private:
  friend class PeerLinks;

  /// These return false for a record that violates the protocol.
  bool take_record(const Record& record);
  bool take_hello(std::string_view payload);
  bool take_messages(std::string_view payload);
  void acknowledge();
  void send(uint64_t seed, RecordKind kind, std::string_view payload);

  PeerLinks* links_ = nullptr;
  ServerId from_ = 0;
  uint64_t seed_ = 0;
  uint64_t records_ = 0;
  int64_t next_acknowledgement_ms_ = kNoDeadline;  ///< Never, until the hello is admitted.
  bool answered_ = false;
};

}  // namespace paxoscope::native
