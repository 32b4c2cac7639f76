// The contents of WAL records: the replica's durable state, and what the host stores beside it.
//
// A checkpoint holds everything, and each later record holds the changes since the one before. Newer formats
// only append fields, so a record's length tells which release wrote it.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "node/host/common/identity.h"
#include "node/host/state/founding_gate.h"
#include "node/host/state/restore_gate.h"
#include "node/node.h"
#include "raft/gossip.h"

namespace paxoscope::native {

/// What the host stores beside the replica's state.
struct ServerMetadata {
  Identity identity = {};
  bool used_tls = false;                     ///< Stored only in checkpoints.
  std::vector<raft::Contact> contacts = {};  ///< The servers that have moved.
  RestoreRecord restore = {};
  QuorumSizes quorums = {};  ///< A register's sizes. Zeros if none are recorded, as under other protocols.
  /// The checkpoint is an outline, whose entries up to this index are no-ops. Stored only in checkpoints.
  LogIndex omitted_to = 0;
  FoundingRecord founding = {};
};

/// `durable` comes from Durable::bytes().
std::string encode_checkpoint(const ServerMetadata& metadata, std::string_view durable);
/// `changes` comes from Durable::changes(). `metadata` is null if it has not changed.
std::string encode_changes(const ServerMetadata* metadata, std::string_view changes);

/// The state that a WAL adds up to.
struct RecoveredState {
  ServerMetadata metadata = {};
  const Protocol<Payload>* protocol = nullptr;
  std::unique_ptr<Durable<Payload>> durable = {};  ///< Null until a checkpoint has been replayed.

  /// Applies the next record. After a failure, the state is of no use.
  Result<void> replay(std::string_view record, bool is_checkpoint, NodeCore::Protocols protocols);
};

/// Returns null if no protocol has this ID.
const Protocol<Payload>* find_server_protocol(NodeCore::Protocols protocols, std::string_view id);

}  // namespace paxoscope::native
