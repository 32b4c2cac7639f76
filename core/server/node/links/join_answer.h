// What a new server learns from its request to join.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "base/text.h"
#include "node/files/records.h"

namespace paxoscope::native {

/// Returns the error for a request that the cluster may have carried out, or still may.
inline tl::unexpected<Error> unknown_join_outcome(std::string_view server, std::string_view reason) {
  return fail(
      concat("it is unknown whether ", server, " has added this server: ", reason,
             ". Check the peer port and --tls, and start this server again once the cluster has a quorum; "
             "this attempt may have used up a server ID, which MEMBERS REMOVE drops"));
}

/// Returns the encoded Identity that `server` has sent, or why it has sent none.
inline Result<std::string> read_join_answer(const Record& record, std::string_view server) {
  if (record.kind == RecordKind::answer) return std::string(record.payload);
  if (record.kind == RecordKind::unknown_outcome) return unknown_join_outcome(server, record.payload);
  return fail(concat(server, " refused to let this server join: ", record.payload));
}

}  // namespace paxoscope::native
