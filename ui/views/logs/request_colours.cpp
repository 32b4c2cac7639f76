#include "ui/views/logs/request_colours.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/sort_items.h"

namespace paxoscope::ui {
namespace {

/// Returns the requests that share an index with another one in some log, vote or message, in ascending
/// order.
std::vector<uint64_t> contested_requests(const Observation& seen) {
  std::vector<std::pair<LogIndex, uint64_t>> claims;
  const auto claim = [&claims](LogIndex index, uint64_t request) {
    if (index != 0 && request != 0) claims.emplace_back(index, request);
  };
  for (const ServerView& server : seen.servers) {
    for (const CertificateView& certificate : server.certificates) {
      if (certificate.kind != CertificateKind::prepare && certificate.kind != CertificateKind::commit)
        continue;
      claim(certificate.index, certificate.request);
      for (const VoteView& vote : certificate.votes)
        if (vote.request != certificate.request) claim(certificate.index, vote.request);
    }
  }
  for (const MessageView& message : seen.messages) claim(message.slot.index, message.slot.request);
  sort_items(claims);

  std::vector<uint64_t> requests;
  for (size_t i = 1; i < claims.size(); ++i) {
    if (claims[i].first != claims[i - 1].first || claims[i].second == claims[i - 1].second) continue;
    requests.push_back(claims[i - 1].second);
    requests.push_back(claims[i].second);
  }
  // A traitor chooses among the open requests, so these compete before any of them has been sent.
  if (seen.byzantine.played != 0) {
    for (const ClientView& client : seen.clients)
      if (client.progress.request != 0 && !client.progress.accepted)
        requests.push_back(client.progress.request);
  }
  std::sort(requests.begin(), requests.end());
  requests.erase(std::unique(requests.begin(), requests.end()), requests.end());
  return requests;
}

constexpr size_t kRequestColours = std::size(Theme{}.epochs);

/// Neighbouring clients, and a client's consecutive requests, get different colours.
size_t usual_colour(uint64_t request) {
  const uint64_t client = request >> 32, number = request & UINT32_MAX;
  return static_cast<size_t>((client + kRequestColours - 1 + 3 * (number + kRequestColours - 1)) %
                             kRequestColours);
}

}  // namespace

RequestColours::RequestColours(const Observation& seen, const Timeline& timeline)
    : timeline_(timeline),
      by_request_(seen.byzantine.is_signed),
      accepts_whole_logs_(accepts_whole_logs(seen)) {
  if (!by_request_) return;
  const std::vector<uint64_t> requests = contested_requests(seen);
  if (requests.size() < 2) return;
  // A request keeps its usual colour unless an earlier rival has it.
  bool taken[kRequestColours] = {};
  for (const uint64_t request : requests) {
    size_t colour = usual_colour(request);
    for (size_t tries = 0; tries < kRequestColours && taken[colour]; ++tries)
      colour = (colour + 1) % kRequestColours;
    taken[colour] = true;
    rivals_.push_back({request, colour});
  }
}

EpochColours RequestColours::of(uint64_t request, const Epoch& epoch) const {
  if (!by_request_) return colours_of(epoch, timeline_);
  if (request == 0) return ink.neutral;
  for (const Rival& rival : rivals_)
    if (rival.request == request) return ink.epochs[rival.colour];
  return ink.epochs[usual_colour(request)];
}

std::string request_name(const Observation& seen, uint64_t request) {
  if (request == 0) return "a null request";
  for (const SignedRequestView& known : seen.byzantine.requests)
    if (known.request == request) return known.command;
  for (const ServerView& server : seen.servers) {
    for (const LogCell& cell : server.cells)
      if (cell.attempt_id == request) return cell.label;
  }
  return "another request";
}

}  // namespace paxoscope::ui
