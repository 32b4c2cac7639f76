// The connection to one other server, without its socket: the hello, batching, the queue limit, and
// reconnection with exponential back-off.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/links/link_context.h"
#include "node/node_metrics.h"

namespace paxoscope::native {

/// Returns the record that opens a connection. `hello.seed` seeds the checksums of all later records.
std::string hello_record(const Hello& hello);

/// A subclass supplies the socket and the timer, and reports what happens to them. It reports nothing about a
/// socket or timer after disconnect().
class OutgoingLink {
 public:
  /// The silence is counted in checks, so a pause of this process does not add to it.
  static constexpr uint32_t kMaxSilentChecks = 10;

  /// `context` must stay alive until close().
  OutgoingLink(const LinkContext& context, Hello own, ServerAddress to);
  OutgoingLink(const OutgoingLink&) = delete;
  OutgoingLink& operator=(const OutgoingLink&) = delete;
  virtual ~OutgoingLink() = default;

  void open() { dial(); }
  /// Ends the link for good.
  void close();

  /// Queues a message for the next flush(), or drops it if there is no connection or the queue is full.
  void send(std::string_view message);
  void flush();
  /// Sends a record of its own, after the messages that are queued.
  void send_apart(RecordKind kind, std::string_view payload);

  /// A proxy or a firewall can keep a connection open and discard its bytes, which TCP does not notice. This
  /// dials again once the server has sent nothing during kMaxSilentChecks calls, and otherwise gives it
  /// something to acknowledge. Returns true at the first replacement since the server last answered.
  bool replace_if_silent();

  [[nodiscard]] const ServerAddress& to() const { return to_; }
  [[nodiscard]] bool connected() const { return connected_; }
  /// Returns whether the connection is open and the server has welcomed it.
  [[nodiscard]] bool accepted() const { return connected_ && welcomed_; }
  /// Returns why the last attempt that reached the server failed, unless a later one has succeeded.
  [[nodiscard]] std::string problem() const { return accepted() ? "" : problem_; }
  [[nodiscard]] const PeerTraffic& traffic() const { return traffic_; }

 protected:
  /// Opens a socket. on_connected(), on_unreachable() or on_broken() follows, after this call has returned.
  virtual void dial() = 0;
  /// Calls dial() after a delay.
  virtual void dial_after(int64_t delay_ms) = 0;
  /// Sends all of `bytes`. Returns true if more may be sent at once; otherwise on_writable() follows.
  virtual bool transmit(std::string bytes) = 0;
  /// Closes the socket and cancels the timer.
  virtual void disconnect() = 0;

  /// The socket is connected, but a TLS handshake comes before on_connected().
  void on_dialed() { awaits_answers_ = true; }
  void on_connected();
  /// Nothing listens at the address.
  void on_unreachable();
  /// `problem` is empty unless the server, or its certificate, is to blame.
  void on_broken(std::string problem = {});
  void on_received(std::string_view bytes);
  void on_writable();

 private:
  static constexpr int64_t kFirstRetryMs = 20;
  static constexpr int64_t kLastRetryMs = 640;

  void write();
  void reset();
  void retry();

  const LinkContext& context_;
  Hello own_;
  ServerAddress to_;
  bool closed_ = false;
  int64_t retry_ms_ = kFirstRetryMs;
  std::string problem_;
  bool was_silent_ = false;  ///< A silent connection was replaced, and the server has sent nothing since.
  PeerTraffic traffic_;

  // The current connection.
  bool connected_ = false;
  bool welcomed_ = false;
  bool writing_ = false;
  bool awaits_answers_ = false;  ///< False while dialing.
  uint32_t silent_checks_ = 0;
  uint64_t records_ = 0;
  uint64_t messages_in_write_ = 0;  ///< While `writing_`.
  size_t largest_in_batch_ = 0;
  std::string batch_;   ///< The messages of the next record.
  std::string queue_;   ///< The records that wait for the socket.
  std::string answer_;  ///< The start of a record from the server.
};

}  // namespace paxoscope::native
