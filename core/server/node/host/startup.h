// Works out who a server is before its host starts: from its data directory, from its options if it founds a
// cluster, or from another server's answer if it joins one.
//
//   auto startup = Startup::load(protocols, options, uses_tls, storage, runtime);
//   if (startup->must_join()) startup->accept_join(/* the answer to join_request() from options.join */);
//   auto host = Host::start(std::move(*startup), ports);
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "node/host/common/hello.h"
#include "node/host/common/ports.h"
#include "node/host/peers/register_quorums.h"
#include "node/host/storage/wal_record.h"
#include "node/node.h"

namespace paxoscope::native {

/// What a host starts from.
struct InitialHostState {
  NodeOptions options;
  RecoveredState stored;  ///< `durable` is null if the data directory is new.
  bool uses_tls = false;
  bool moved = false;  ///< The server's address differs from the one that its peers know.
  RegisterQuorums quorums = {};
};

/// Puts `name` in the place of `flag`, which begins `error` or is in its closing advice. The functions that a
/// node shares with the command line name flags in their errors.
std::string rename_option(std::string error, std::string_view flag, std::string_view name);

class Startup {
 public:
  /// Reads the WAL, and checks that the options agree with it. `protocols` must outlive the result.
  static Result<Startup, NodeFailure> load(NodeCore::Protocols protocols, const NodeOptions& options,
                                           bool uses_tls, Storage& storage, HostRuntime& runtime);

  /// Returns true until accept_join() has succeeded, if the server is new and is to join a cluster.
  bool must_join() const { return join_request_.has_value(); }
  /// Returns the hello to send to NodeOptions::join, without its seed. Sending it twice does no harm.
  const Hello& join_request() const;
  /// Takes the payload of the `answer` record that the cluster returned.
  Result<void, NodeFailure> accept_join(std::string_view answer);

  /// Requires !must_join().
  ServerId id() const { return state_.stored.metadata.identity.id; }

  /// Makes the last checks and hands over the result. Requires !must_join().
  Result<InitialHostState, NodeFailure> finish() &&;

 private:
  Startup(NodeCore::Protocols protocols, const NodeOptions& options, bool uses_tls);

  Result<void, NodeFailure> resume();
  Result<void, NodeFailure> found_cluster(uint64_t directory);
  Result<void, NodeFailure> prepare_join(uint64_t directory);
  Result<void, NodeFailure> check_tls_is_kept() const;
  Result<void, NodeFailure> check_absent_founders() const;

  NodeCore::Protocols protocols_;
  InitialHostState state_;
  std::optional<Hello> join_request_;
  std::optional<ServerAddress> stored_address_;  ///< This server's address according to its data directory.
};

}  // namespace paxoscope::native
