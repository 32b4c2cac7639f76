// What the roles report to their observer. A report is valid only during the call that passes it.
#pragma once

#include <cstdint>

#include "quorum_register/config.h"
#include "quorum_register/request.h"

namespace paxoscope::quorum_register::detail {

// ---- The coordinator

template <class V>
struct RequestReceived {
  uint64_t id;
  const V* value;  ///< Null for a read.
  Reads reads;
};
struct OperationStarted {
  bool is_write;
  ServerSet members;
};
template <class V>
struct QueryReplyReceived {
  uint64_t id;
  uint64_t matched_id;  ///< The operation that takes the reply, or 0.
  const Written<V>& reported;
};
struct TimestampsCompared {
  const Stamp& reported;
  const Stamp& highest;
};
struct SenderChecked {
  Phase phase;
  ServerId from;
  ServerSet replied;
};
struct QueryRepliesCounted {
  uint32_t replies;
  bool is_write;
  const Config& config;
};
struct QueryPhaseEnded {
  const Stamp& highest;
  uint32_t replies;
  const Writer* writer;  ///< Null for a write-back.
  bool is_adopted;       ///< `highest` is another attempt's timestamp, which no reply has reported.
};
template <class V>
struct StoreSent {
  const Written<V>& written;
  bool is_new_write;
};
struct StoreReplyReceived {
  uint64_t id;
  uint64_t matched_id;  ///< The operation that takes the reply, or 0.
};
struct StoreRepliesCounted {
  const Stamp& stamp;
  uint32_t replies;
  uint32_t quorum;
  bool is_write;
  bool has_quorum;
};
template <class V>
struct OperationCompleted {
  const V& value;
};
struct ResendTimedOut {
  uint64_t id;
  ServerSet unanswered;
};

// ---- The responder

template <class V>
struct QueryAnswered {
  uint64_t id;
  const Written<V>& stored;
};
template <class V>
struct StoreReceived {
  uint64_t id;
  const Written<V>& written;
};
struct StoreChecked {
  const Stamp& received;
  const Stamp& stored;
  bool replaces;
};

// ---- The disk

struct MessageHeld {
  ServerId to;
  bool is_query;
  bool is_store_reply;
  bool is_durable;  ///< The write for which it waits is on disk.
};

}  // namespace paxoscope::quorum_register::detail
