#include "two_phase_commit/client_requests.h"

#include <algorithm>

#include "base/hash_members.h"
#include "two_phase_commit/explain/explainer.h"

namespace paxoscope::two_phase_commit {

uint64_t ClientRequests::add(Site& site, const Command& command) {
  Request& request = requests_.emplace_back(Request{next_request_++, command.identity()});
  const bool is_forwarded = site.config().id != site.config().coordinator();
  site.observer().report(RequestReceived{command, is_forwarded});
  if (is_forwarded) {
    // The incarnation must be on disk first, or a restart could reuse this ID.
    const ForwardId id{site.state().incarnation, request.number};
    site.send_when_durable(server_bit(site.config().coordinator()), Forward{id, command});
    request.deadline = site.now() + uint64_t{kForwardTimeouts} * site.config().timeout_ticks;
  }
  return request.number;
}

void ClientRequests::assign_transaction(const Command& command, TransactionId transaction) {
  for (Request& request : requests_) {
    if (request.transaction != 0 || request.identity != command.identity()) continue;
    request.transaction = transaction;
    request.deadline = kNoDeadline;
    return;
  }
}

void ClientRequests::take_results(const Site& site, std::vector<News<Command>>& out) {
  std::vector<Request> pending;
  for (Request& request : requests_) {
    News<Command> result{.number = request.number, .ballot = transaction_epoch(request.transaction)};
    const bool finished = request.transaction != 0 && request.transaction <= site.decided();
    if (finished && site.state().has_committed(request.transaction)) {
      result.fate = Fate::decided;
      result.index = request.transaction;
    } else if (finished) {
      result.fate = Fate::never;
      result.reason = "the transaction aborted";
    } else if (request.deadline <= site.now()) {
      result.fate = Fate::unknown;
      result.reason = "the coordinator did not answer";
    } else {
      const bool report =
          site.config().explain && request.transaction != 0 && !std::exchange(request.reported, true);
      pending.push_back(request);
      if (!report) continue;
      result.fate = Fate::placed;
      result.index = request.transaction;
    }
    out.push_back(result);
  }
  requests_ = std::move(pending);
}

uint32_t ClientRequests::ticks_to_first_deadline(const Site& site, uint64_t deadline) const {
  for (const Request& request : requests_) deadline = std::min(deadline, request.deadline);
  if (deadline == kNoDeadline) return UINT32_MAX;
  return deadline <= site.now() ? 1 : static_cast<uint32_t>(deadline - site.now());
}

void ClientRequests::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher, add(next_request_, requests_));
}

}  // namespace paxoscope::two_phase_commit
