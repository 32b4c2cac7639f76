// The links between the servers under test, and the fate of each message on them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "play/test_case.h"

namespace paxoscope::testing {

/// The directed links from every server in `from` to every other server in `to`, and back if `both_ways`.
struct Cut {
  ServerSet from = 0;
  ServerSet to = 0;
  bool both_ways = true;

  [[nodiscard]] bool covers(ServerId sender, ServerId receiver) const {
    return sender != receiver && ((contains(from, sender) && contains(to, receiver)) ||
                                  (both_ways && contains(to, sender) && contains(from, receiver)));
  }
};

struct Route {
  bool lost = false;
  bool times_out = false;  ///< It is late, and if it is a request, the call fails before it arrives.
  TimeUs delay_us = 0;
  TimeUs failure_delay_us =
      0;  ///< How long the requester waits before its call fails, if the message never arrives.
  TimeUs copy_delay_us = 0;  ///< Not 0: a copy arrives this long after the message itself.
};

/// The longest latency of a network that has been sped up.
inline constexpr TimeUs kFastLatencyUs = 3'000;

/// Derives a message's fate from the seed, its link and its number on that link, so that removing one fault
/// from a case disturbs little else.
class Network {
 public:
  explicit Network(const TestCase& test_case);

  /// Decides the fate of the next message on a link. With `faulty` false, nothing is lost or late by chance.
  /// Only a message that is `repeatable` can be duplicated.
  Route route(ServerId from, ServerId to, bool faulty, bool repeatable = false);

  /// Limits the latency of later messages to kFastLatencyUs.
  void speed_up() { max_latency_us_ = std::min(max_latency_us_, kFastLatencyUs); }

  /// Cuts may overlap, so each link counts them. Returns whether the link has changed between up and down.
  bool add_cuts(ServerId from, ServerId to, int32_t count);
  [[nodiscard]] bool is_cut(ServerId from, ServerId to) const { return links_[position(from, to)].cuts != 0; }

  /// Returns the messages that have been lost, late or duplicated so far, other than on a cut link.
  [[nodiscard]] const std::vector<MessageFault>& injected() const { return injected_; }

 private:
  struct Link {
    int32_t cuts = 0;
    uint32_t sent = 0;
  };
  [[nodiscard]] size_t position(ServerId from, ServerId to) const {
    return (from - 1) * case_.servers + to - 1;
  }

  const TestCase& case_;
  TimeUs max_latency_us_;
  std::vector<Link> links_;
  std::vector<MessageFault> injected_;
};

}  // namespace paxoscope::testing
