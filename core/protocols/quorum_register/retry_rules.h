// The rules that make a retried write take effect at most once, as pure functions.
//
// A write that gets two timestamps can be read, overwritten and then read again. An attempt that no quorum
// has seen is known only to its coordinator, so each client has one home server, which alone coordinates its
// numbered writes. That server persists a write's timestamp before any other server can learn it, and never
// chooses a second one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "base/text.h"
#include "quorum_register/config.h"
#include "quorum_register/request.h"

namespace paxoscope::quorum_register {

/// Returns the server that accepts the numbered writes of `client`, which is at least 1. Clients 1, 2, 3 and
/// so on belong to the members in turn, in the order of their IDs.
inline ServerId home_server(uint64_t client, ServerSet members) {
  uint64_t skipped = (client - 1) % count_of(members);
  for (const ServerId id : servers_in(members))
    if (skipped-- == 0) return id;
  return 0;
}

namespace detail {

/// Returns whether these rules apply to a write with `session`.
inline bool has_home_server(const Session& session, const Config& config) {
  return session && config.drop_repeats && !config.retry_anywhere;
}

/// Returns the session with the lowest client ID. `sessions` must not be empty.
template <class Sessions>
auto& lowest_session(Sessions& sessions) {
  return *std::min_element(sessions.begin(), sessions.end(),
                           [](const Session& a, const Session& b) { return a.client < b.client; });
}

template <class Sessions>
auto find_session(Sessions& sessions, uint64_t client) {
  return std::find_if(sessions.begin(), sessions.end(),
                      [client](const Session& known) { return known.client == client; });
}

/// Returns whether `cell` may have forgotten `client`. A full table keeps the highest client IDs, so every
/// forgotten ID is below all remembered ones.
template <class V, class K>
bool may_be_forgotten(uint64_t client, const Cell<V, K>& cell, const Config& config) {
  return cell.sessions.size() >= config.max_sessions &&
         std::all_of(cell.sessions.begin(), cell.sessions.end(),
                     [&](const Session& known) { return known.client > client; });
}

/// Records that the write of `session` has been stored. A full table forgets its lowest client ID.
template <class V, class K>
void remember_highest_clients(Cell<V, K>& cell, const Session& session, const Config& config) {
  const auto known = find_session(cell.sessions, session.client);
  if (known != cell.sessions.end())
    known->number = std::max(known->number, session.number);
  else if (cell.sessions.size() < config.max_sessions)
    cell.sessions.push_back(session);
  else if (!may_be_forgotten(session.client, cell, config))
    lowest_session(cell.sessions) = session;
}

/// Returns why this server cannot tell a first attempt of `session` from a retry, if it cannot. `cell` is its
/// copy of the register, or null.
template <class V, class K>
std::optional<Refusal> check_session(const Session& session, const Cell<V, K>* cell, const Config& config) {
  if (!has_home_server(session, config)) return std::nullopt;
  if (const ServerId home = home_server(session.client, config.members); home != config.id)
    return Refusal(RefusalKind::wrong_server, {concat("client ", session.client, " belongs to server ", home,
                                                      "; send its writes and their retries there")});
  if (cell == nullptr) return std::nullopt;
  if (may_be_forgotten(session.client, *cell, config))
    return Refusal(
        RefusalKind::client_expired,
        {concat("client ", session.client, " has expired, because the register remembers only the ",
                config.max_sessions, " highest client IDs; continue with an unused ID above ",
                lowest_session(cell->sessions).client)});
  const auto known = find_session(cell->sessions, session.client);
  if (known != cell->sessions.end() && known->number > session.number)
    return Refusal(RefusalKind::stale_number,
                   {concat("client ", session.client, " has already sent write number ", known->number,
                           "; give a new write a higher number")});
  return std::nullopt;
}

}  // namespace detail
}  // namespace paxoscope::quorum_register
