// What clients ask of the register and what they get.
#pragma once

#include <cstdint>

#include "base/hash_members.h"
#include "base/result.h"
#include "quorum_register/values.h"
#include "replica/codec.h"

namespace paxoscope::quorum_register {

enum class RequestKind : uint8_t { read, write };

template <class V, class K>
struct Request {
  RequestKind kind = RequestKind::read;
  K key{};
  V value{};        ///< write
  Session session;  ///< write, with Config::drop_repeats
  /// With Config::drop_repeats: the same for all attempts of a write, or 0. Before any server takes another step, the host
  /// must pass the results of QuorumRegister::take_timestamps() to adopt_timestamp() wherever another attempt is open. It
  /// must do the same for a later attempt, directly after request().
  uint64_t write_id = 0;

  static Request read(K key = {}) { return {RequestKind::read, std::move(key), {}, {}}; }
  static Request write(V value, K key = {}, Session session = {}) {
    return {RequestKind::write, std::move(key), std::move(value), session};
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(kind, key, value, session, write_id)); }
};

/// The timestamp that a coordinator has given the write with this Request::write_id.
struct WriteTimestamp {
  uint64_t write_id = 0;
  Stamp stamp;
};

enum class Outcome : uint8_t {
  read,      ///< `value` is what the register held
  written,   ///< the value is stored
  repeated,  ///< the session's write was stored before; it is not stored again
  gave_up,   ///< no quorum answered in time, or the write would now be refused; `may_take_effect` says whether a write may still happen
};

template <class V>
struct Settled {
  uint64_t operation = 0;
  Outcome outcome = Outcome::read;
  Stamp stamp;                   ///< read: of the value; written: of the write; number 0: nothing was ever written
  V value{};                     ///< read
  bool may_take_effect = false;  ///< gave_up
};

/// Where a request stands at its coordinator.
enum class Phase : uint8_t {
  waiting,  ///< for its turn
  query,    ///< asks a quorum
  store,    ///< stores on a quorum
};

template <class V, class K>
struct Operation {
  uint64_t id = 0;
  Request<V, K> request;
  Phase phase = Phase::waiting;
  ServerSet answered = 0;   ///< in this phase
  uint32_t answers = 0;     ///< as counted: one for each of them (A3)
  uint64_t asked_at = 0;    ///< in ticks
  uint64_t sent_at = 0;     ///< the last round of messages
  Written<V> written;       ///< query: the highest that was heard of; store: what is stored
  bool repeated = false;    ///< somebody has stored it before
  Stamp adopted;            ///< The timestamp of another attempt of this write, if its number is not 0.

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add(id, request, phase, answered, answers, asked_at, sent_at, written, repeated, adopted));
  }
};

/// Why a server did not accept a request.
enum class RefusalKind : uint8_t {
  busy,                ///< Config::max_waiting requests are pending.
  too_many_registers,  ///< The write would exceed Config::max_registers.
  numbers_used_up,     ///< The server has handled 2^32 - 1 requests since it started.
  wrong_server,        ///< The session's client has another home_server().
  client_expired,      ///< The register may have forgotten the session's client (Config::max_sessions).
  stale_number,        ///< The session's client has sent a write with a higher number.
};

/// A refused request. It is an Error, so the result of a request converts to a plain Result.
struct Refusal : Error {
  Refusal(RefusalKind why, Error cause) : Error(cause), kind(why), reason(std::move(cause)) {}
  static tl::unexpected<Refusal> of(RefusalKind why, std::string message) {
    return tl::unexpected<Refusal>(Refusal(why, Error{std::move(message)}));
  }

  RefusalKind kind;
  Error reason;  ///< The same message as `text`.
};

}  // namespace paxoscope::quorum_register
