#include "node/host/storage/wal_record.h"

#include <utility>

#include "base/text.h"
#include "replica/codec.h"

namespace paxoscope::native {

namespace {

/// Two fields once listed the peers that ran older releases. They keep their places, and are ignored.
constexpr ServerSet kUnusedServerSet = 0;

}  // namespace

std::string encode_checkpoint(const ServerMetadata& metadata, std::string_view durable) {
  ByteWriter out;
  out(metadata.identity, durable, metadata.used_tls, kUnusedServerSet, metadata.contacts, kUnusedServerSet,
      metadata.restore, metadata.omitted_to, metadata.quorums.read, metadata.quorums.write,
      metadata.founding);
  return out.take();
}

std::string encode_changes(const ServerMetadata* metadata, std::string_view changes) {
  ByteWriter out;
  out.value(metadata != nullptr);
  if (metadata != nullptr) out(metadata->identity);
  out(changes);
  if (metadata != nullptr)
    out(metadata->contacts, kUnusedServerSet, metadata->restore, metadata->quorums.read,
        metadata->quorums.write, metadata->founding);
  return out.take();
}

Result<void> RecoveredState::replay(std::string_view record, bool is_checkpoint,
                                    NodeCore::Protocols protocols) {
  Reader in(record);
  bool has_metadata = is_checkpoint;
  if (!is_checkpoint) in(has_metadata);
  if (has_metadata) in(metadata.identity);
  std::string_view replica_bytes;
  in(replica_bytes);
  ServerSet unused = 0;
  // Format 1 ends here.
  if (is_checkpoint && !in.done()) in(metadata.used_tls, unused);
  if (has_metadata && !in.done()) in(metadata.contacts);
  // Format 2 ends here.
  if (has_metadata && !in.done()) in(unused);
  // Formats 3 and 4 end here.
  if (has_metadata && !in.done()) in(metadata.restore);
  if (is_checkpoint && !in.done()) in(metadata.omitted_to);
  if (has_metadata && !in.done()) in(metadata.quorums.read, metadata.quorums.write);
  // Format 5 ends here.
  if (has_metadata && !in.done()) in(metadata.founding);
  if (!in.done()) return fail("a record cannot be decoded");
  if (!is_checkpoint) return durable ? durable->apply(replica_bytes) : fail("its first record is missing");

  protocol = find_server_protocol(protocols, metadata.identity.protocol);
  if (protocol == nullptr)
    return fail(concat("it was written by the protocol ", metadata.identity.protocol,
                       ", which this program does not support"));
  auto read = protocol->read(replica_bytes);
  if (!read) return tl::unexpected<Error>(read.error());
  durable = std::move(*read);
  return {};
}

const Protocol<Payload>* find_server_protocol(NodeCore::Protocols protocols, std::string_view id) {
  for (const Protocol<Payload>* protocol : protocols)
    if (protocol->info().id == id) return protocol;
  return nullptr;
}

}  // namespace paxoscope::native
