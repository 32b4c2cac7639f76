// Is there a run in which …? All that can follow a moment, breadth first, equal situations once: the first run found is a shortest one.
//
// Time plays no part: messages arrive in any order or late for ever, and a timer ends whenever it likes. A message that is lost is one
// that never arrives, so losing it is no move of its own.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "explore/effects.h"
#include "explore/spread.h"
#include "history/fingerprint_set.h"

namespace paxoscope {

/// How far a search goes. Each count is of a whole run.
struct ExploreBounds {
  uint64_t situations = 1'000'000;  ///< that are looked at
  uint32_t timers = 3;              ///< that end
  uint32_t crashes = 1;             ///< what has crashed may restart at any time
  uint32_t repeats = 0;             ///< messages that arrive once more
  std::vector<std::string> lost = {};  ///< messages of these names never arrive
  std::vector<Action> wishes;       ///< proposals, which come in this order, each at any time
  uint32_t lies = 1;                ///< Messages that a Byzantine server alters, if the protocol signs its messages.
};

enum class ExploreEnd : uint8_t {
  open,     ///< the search goes on
  found,
  none,     ///< within the bounds on what happens, no run leads there
  bounded,  ///< so many situations were looked at, and there are more
};

struct Exploration {
  ExploreEnd end = ExploreEnd::open;
  std::vector<Action> path;  ///< found: what leads there; World::perform plays it
  uint64_t situations = 0;   ///< different ones that were looked at
  uint64_t steps = 0;        ///< moves that were tried
};

/// What a search looks for, and what that depends on beside the chosen log. `holds` is asked once for each state of what it depends on,
/// so less is faster.
struct ExploreGoal {
  std::function<bool(const Situation&)> holds;
  bool of_servers = true;   ///< and of their disks
  bool of_messages = true;  ///< that are on their way
  bool of_checks = true;    ///< situations then also differ by what the checker remembers, such as the order of clients' answers
};

/// Writes at once only: `start.config().disk.max_us` must be 0.
class Explorer {
 public:
  Explorer(Situation start, ExploreBounds bounds, ExploreGoal goal);

  /// Tries the moves of up to so many more situations. False: the search is over. `spread` changes no result.
  bool go_on(uint64_t situations, const Spread& spread = {});
  /// As far as the search has come.
  const Exploration& result() const { return result_; }

 private:
  /// What tells situations apart.
  struct Sums {
    uint32_t timers = 0, crashes = 0, repeats = 0;
    uint16_t wishes = 0, lies = 0;
    uint64_t servers = 0, messages = 0;  ///< of their hashes
    Effects::Watch watch;

    Fingerprint fingerprint() const;
  };
  /// A situation in numbers.
  struct Place {
    Sums sums;
    size_t begin, end;  ///< in Layer::numbers: its servers and clients by position, then its messages
  };
  /// All situations that are equally many moves away.
  struct Layer {
    std::vector<Place> places;
    std::vector<uint32_t> numbers;
  };
  struct Step {
    uint32_t place;  ///< in `layer_`
    Move move;
    std::optional<Effects::Outcome> outcome = {};  ///< nothing: the real code is still to be asked
    Fingerprint print = {};                        ///< of where the move leads
  };
  /// The steps of a few places that may lead to something new. Aligned, since neighbours are written by different threads.
  struct alignas(64) Part {
    std::vector<Step> steps;
    size_t tried = 0;
  };

  void foresee(size_t from, size_t to, Part& part) const;
  void add_moves(uint32_t place, std::vector<Step>& steps) const;
  /// Fills in where the step leads. False: that is not known yet.
  bool look_up(Step& step) const;
  uint32_t state_before(const Step& step) const { return layer_.numbers[layer_.places[step.place].begin + step.move.position]; }
  Sums sums_after(const Step& step) const;
  void take(Part& part);
  /// Adds the new situation behind a step to the next layer.
  void keep(const Step& step);
  /// Of the newest situation.
  void ask_goal(const Sums& sums);

  const ExploreBounds bounds_;
  const ExploreGoal goal_;
  Walk walk_;  ///< all situations, in the order in which they were found
  Effects effects_;
  const size_t participants_;
  Layer layer_, next_;
  uint32_t layer_begin_ = 0;  ///< in `walk_`
  uint32_t done_ = 0;         ///< so many places of `layer_` have had their moves tried
  std::vector<Part> parts_;
  FingerprintSet known_, asked_;
  Exploration result_;
};

}  // namespace paxoscope
