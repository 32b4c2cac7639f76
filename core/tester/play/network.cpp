#include "play/network.h"

#include <algorithm>
#include <optional>

#include "base/rng.h"

namespace paxoscope::testing {

Network::Network(const TestCase& test_case)
    : case_(test_case),
      max_latency_us_(test_case.max_latency_us),
      links_(test_case.servers * test_case.servers) {}

Route Network::route(ServerId from, ServerId to, bool faulty, bool repeatable) {
  const uint32_t number = ++links_[position(from, to)].sent;
  // Every value is drawn whether or not it is used, so that none depends on the rates of loss and lateness.
  Rng rng(hash_of(case_.seed, from, to, number));
  Route route{.delay_us = rng.between(max_latency_us_ / 4, max_latency_us_)};
  const TimeUs usual_us = case_.max_latency_us + 75'000;
  route.failure_delay_us = rng.between(
      case_.max_latency_us, rng.below(5) == 0 ? std::max(usual_us, 4 * case_.election_timeout_us) : usual_us);
  const bool lost = rng.below(1000) < case_.loss_permille;
  const bool late = rng.below(1000) < case_.late_permille;
  const TimeUs lateness_us =
      rng.between(30, 30 + case_.election_timeout_us * (rng.below(3) == 0 ? 3 : 1) / 1'000) * 1'000;

  const bool times_out = rng.below(2) == 0;
  const bool duplicated = rng.below(1000) < case_.duplicate_permille;
  const TimeUs copy_delay_us = rng.below(2) == 0 ? 1'000 : lateness_us;

  route.lost = is_cut(from, to);
  if (route.lost || !faulty) return route;
  std::optional<MessageFault> fault;
  if (duplicated) fault = MessageFault{from, to, number, copy_delay_us, true};
  if (lost || late) fault = MessageFault{from, to, number, lost ? 0 : lateness_us};
  for (const MessageFault& listed : case_.message_faults)
    if (listed.number == number && listed.from == from && listed.to == to) fault = listed;
  if (!fault || (fault->duplicated && !repeatable)) return route;
  injected_.push_back(*fault);
  if (fault->duplicated) {
    route.copy_delay_us = fault->delay_us;
    return route;
  }
  route.lost = fault->delay_us == 0;
  route.delay_us = fault->delay_us;
  route.times_out = times_out && route.failure_delay_us + case_.max_latency_us < route.delay_us;
  return route;
}

bool Network::add_cuts(ServerId from, ServerId to, int32_t count) {
  const bool was_cut = is_cut(from, to);
  links_[position(from, to)].cuts += count;
  PAXO_ASSERT(links_[position(from, to)].cuts >= 0);
  return was_cut != is_cut(from, to);
}

}  // namespace paxoscope::testing
