// What a protocol that tolerates Byzantine faults supplies besides its replica: its clients, the lies that
// its messages allow, and the signatures and certificates that the invariants examine.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/address.h"
#include "replica/command.h"
#include "replica/lie.h"
#include "replica/replica.h"
#include "replica/signature.h"

namespace paxoscope {

struct ClientProgress;  // view/byzantine_view.h

struct FaultBounds {
  uint32_t tolerated = 0;  ///< f, the number of Byzantine servers that the cluster is set up to survive.
  uint32_t quorum = 0;     ///< q, with every rule enabled.
  uint32_t replies = 0;    ///< The matching replies that a client needs, with every rule enabled.
};

struct ClientOutput {
  std::vector<Envelope> messages;  ///< From the client's address to servers' identities.
  std::vector<Note> notes;
  std::optional<ShortText> result;  ///< Set once for each request, when the client accepts a result.
};

/// The client's side of a protocol, as a state machine. It has at most one open request. The simulator owns
/// its timer.
class ProtocolClient {
 public:
  virtual ~ProtocolClient() = default;
  virtual std::unique_ptr<ProtocolClient> copy() const = 0;

  /// Signs `command` and sends it to server `first`, or to the presumed primary if that is 0. An earlier
  /// request that is still open is abandoned. Command::number must grow from one request to the next.
  virtual void request(const Command& command, ServerId first) = 0;
  /// Tells the client that its open request has had no result for a whole timeout.
  virtual void time_out() = 0;
  virtual void deliver(const Envelope& message) = 0;
  /// Adds to `out`.
  virtual void take(ClientOutput& out) = 0;

  virtual void trace_lines(LineTracer lines) = 0;
  virtual void describe(ClientProgress& view) const = 0;
  virtual void add_to(Hasher& hasher) const = 0;
};

/// What a liar has at hand.
struct LiarMeans {
  const Signer& key;  ///< Its own.
  ServerSet members = 0;
  FaultBounds bounds = {};
  /// One message from each recent request of a client, oldest first. Each carries the client's signature.
  std::span<const Envelope> requests = {};
};

/// A server's proof that a quorum has accepted one request at an index in an epoch.
struct HeldCertificate {
  Epoch epoch;
  LogIndex index = 0;
  Command request;  ///< Its client is 0 for a null request.
};

class ByzantineSupport {
 public:
  virtual FaultBounds bounds(ServerSet members, const ByzantineOptions& options) const = 0;
  /// Start::id is the client's address, and Start::signer is its key.
  virtual std::unique_ptr<ProtocolClient> start_client(const Start& start) const = 0;

  /// Returns the lies that can be told with this message, in the order of LieKind.
  virtual std::vector<LieKind> lies_for(const Envelope& message) const = 0;
  /// Returns the altered message, signed again by the liar, with the same sender and receiver. Fails with a
  /// sentence if the lie does not apply.
  virtual Result<Envelope> tell(const Envelope& message, const Lie& lie, const LiarMeans& means) const = 0;

  /// Adds every signature in the message to `out`, including those in nested proofs.
  virtual void signatures_in(const Envelope& message, std::vector<Signature>& out) const = 0;
  /// Adds the newest certificate that the server holds for each index to `out`, ascending by index.
  virtual void certificates(const Durable<Command>& storage, std::vector<HeldCertificate>& out) const = 0;

  /// Returns the headings of the phase diagram's columns. MessageSlot::phase counts them from 1.
  virtual std::span<const char* const> phases() const = 0;
  /// Returns how many of the first phases belong to the normal case. The others belong to a view change.
  virtual uint8_t normal_phases() const = 0;

 protected:
  ~ByzantineSupport() = default;
};

}  // namespace paxoscope
