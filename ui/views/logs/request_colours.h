// What colour stands for. In a protocol that signs its messages it stands for the request, and views are
// neutral. In all others it stands for the term, view or ballot.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/run/properties/log_ballots.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {

/// The colours of one moment. Construct it once for each view and frame. It refers to its arguments.
class RequestColours {
 public:
  RequestColours(const Observation& seen, const Timeline& timeline);

  /// Returns whether several requests compete for one index. Such rivals never share a colour.
  bool competing() const { return !rivals_.empty(); }
  /// Returns whether an entry wears its term or ballot. It does not where that belongs to the whole log,
  /// unless it was typed into the scenario, and so has nothing else to tell it apart.
  bool shows_epoch_of(const LogCell& cell) const { return !accepts_whole_logs_ || is_typed(cell); }
  /// Returns the colours of a message, entry or vote that names `request` in `epoch`. Pass 0 for something
  /// that names no request, such as a server. Always show the request's name beside its colour.
  EpochColours of(uint64_t request, const Epoch& epoch) const;

 private:
  struct Rival {
    uint64_t request = 0;
    size_t colour = 0;
  };

  const Timeline& timeline_;
  bool by_request_;
  bool accepts_whole_logs_;
  std::vector<Rival> rivals_;
};

/// Returns a request's text, such as "x=1", or a description if the observation does not hold the text.
std::string request_name(const Observation& seen, uint64_t request);

}  // namespace paxoscope::ui
