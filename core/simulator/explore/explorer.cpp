#include "explore/explorer.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "explore/lie_moves.h"

namespace paxoscope {

namespace {

constexpr size_t kPartPlaces = 64;  ///< their steps stay in a processor's own cache
constexpr size_t kMostParts = 64;   ///< at a time, where they are spread

}  // namespace

Explorer::Explorer(Situation start, ExploreBounds bounds, ExploreGoal goal)
    : bounds_(std::move(bounds)), goal_(std::move(goal)), walk_(std::move(start), bounds_.wishes), effects_(walk_.start(), bounds_.lost, goal_.of_checks, walk_.lies()),
      participants_(participant_count(walk_.start())) {
  const World& world = walk_.start();
  PAXO_ASSERT(world.config().disk.max_us == 0);
  Sums sums;
  sums.watch.past = effects_.past_of(walk_.go_to(0));
  sums.watch.timestamps = world.timestamps_hash();
  if (world.traits().signs_messages) sums.wishes = static_cast<uint16_t>(bounds_.wishes.size());  // The walk has sent them.
  for (size_t i = 0; i < participants_; ++i) {
    next_.numbers.push_back(effects_.number_server(world, i));
    sums.servers += effects_.server(next_.numbers.back()).situation;
    sums.watch.sights += effects_.server(next_.numbers.back()).sight;
  }
  sums.messages = effects_.number_messages(world, 0, next_.numbers);
  known_.insert(sums.fingerprint());
  next_.places.push_back({sums, 0, next_.numbers.size()});
  ask_goal(sums);
}

bool Explorer::go_on(uint64_t situations, const Spread& spread) {
  while (result_.end == ExploreEnd::open && situations > 0) {
    if (done_ == layer_.places.size()) {
      layer_begin_ += std::exchange(done_, 0);
      layer_ = std::exchange(next_, {});
      if (layer_.places.empty()) result_.end = ExploreEnd::none;
    }
    const auto count = static_cast<size_t>(std::min<uint64_t>({situations, layer_.places.size() - done_, kPartPlaces * (spread ? kMostParts : 1)}));
    parts_.resize((count + kPartPlaces - 1) / kPartPlaces);
    const auto job = [&](size_t i) { foresee(done_ + i * kPartPlaces, done_ + std::min(count, (i + 1) * kPartPlaces), parts_[i]); };
    if (parts_.size() > 1) spread(parts_.size(), job);
    if (parts_.size() == 1) job(0);
    for (Part& part : parts_) take(part);
    done_ += count;
    situations -= count;
  }
  return result_.end == ExploreEnd::open;
}

Fingerprint Explorer::Sums::fingerprint() const {
  const uint64_t rest = hash_of(uint64_t{timers} << 32 | crashes, uint64_t{repeats} << 32 | uint64_t{lies} << 16 | wishes, watch.past + watch.timestamps);
  return {hash_of(rest, servers, messages), hash_of(messages, rest, servers)};
}

// --- what can be done side by side

void Explorer::foresee(size_t from, size_t to, Part& part) const {
  part.steps.clear();
  for (size_t place = from; place < to; ++place) add_moves(static_cast<uint32_t>(place), part.steps);
  part.tried = part.steps.size();
  for (Step& step : part.steps)
    if (look_up(step)) known_.expect(step.print);
  std::erase_if(part.steps, [&](const Step& step) { return step.outcome && known_.contains(step.print); });
}

void Explorer::add_moves(uint32_t place, std::vector<Step>& steps) const {
  const Place& here = layer_.places[place];
  const World& world = walk_.start();
  const auto status = [&](uint8_t position) { return effects_.server(layer_.numbers[here.begin + position]).status; };
  const auto add = [&](const Move& move) { steps.push_back({place, move}); };
  for (size_t i = here.begin + participants_; i < here.end; ++i) {
    const uint32_t message = layer_.numbers[i];
    const auto [content, to, lies] = effects_.message(message);
    if (status(to) != ServerStatus::up) continue;
    add({MoveKind::deliver, to, message, content});
    if (here.sums.repeats < bounds_.repeats) add({MoveKind::repeat, to, message, content});
    if (here.sums.lies >= bounds_.lies) continue;
    for (uint64_t left = lies; left != 0; left &= left - 1)
      add({MoveKind::lie, to, message * kMaxExploredLies + static_cast<uint32_t>(std::countr_zero(left)), content});
  }
  const size_t timers = here.sums.timers < bounds_.timers ? world.protocol().info().timers.size() : 0;
  for (uint8_t at = 0; at < world.hosts().size(); ++at) {
    if (status(at) == ServerStatus::down) add({MoveKind::restart, at});
    if (status(at) != ServerStatus::up) continue;
    for (uint32_t timer = 0; timer < timers; ++timer) add({MoveKind::timer, at, timer});
    if (here.sums.crashes < bounds_.crashes) add({MoveKind::crash, at});
  }
  for (size_t at = world.hosts().size(); at < participants_ && here.sums.timers < bounds_.timers; ++at)
    if (effects_.server(layer_.numbers[here.begin + at]).waits) add({MoveKind::timer, static_cast<uint8_t>(at)});
  if (here.sums.wishes == bounds_.wishes.size() || world.host(bounds_.wishes[here.sums.wishes].a) == nullptr) return;
  const uint8_t asked = position_in(world, bounds_.wishes[here.sums.wishes].a);
  if (status(asked) == ServerStatus::up) add({MoveKind::wish, asked, here.sums.wishes});
}

bool Explorer::look_up(Step& step) const {
  step.outcome = effects_.outcome(step.move, state_before(step), layer_.places[step.place].sums.watch);
  if (step.outcome) step.print = sums_after(step).fingerprint();
  return step.outcome.has_value();
}

Explorer::Sums Explorer::sums_after(const Step& step) const {
  const MoveKind kind = step.move.kind;
  const Effects::Effect& effect = *step.outcome->effect;
  Sums sums = layer_.places[step.place].sums;
  sums.timers += kind == MoveKind::timer ? 1 : 0;
  sums.crashes += kind == MoveKind::crash ? 1 : 0;
  sums.repeats += kind == MoveKind::repeat ? 1 : 0;
  sums.wishes += kind == MoveKind::wish ? 1 : 0;
  sums.lies += kind == MoveKind::lie ? 1 : 0;
  sums.servers += effects_.server(effect.server).situation - effects_.server(state_before(step)).situation;
  sums.messages += effect.contents - (kind == MoveKind::deliver || kind == MoveKind::lie ? step.move.content : 0);
  sums.watch = step.outcome->watch;
  return sums;
}

// --- what is done in order

void Explorer::take(Part& part) {
  if (result_.end != ExploreEnd::open) return;
  result_.steps += part.tried;
  for (const Step& step : part.steps) known_.expect(step.print);
  for (Step& step : part.steps) {
    if (!step.outcome && !look_up(step)) {
      const Situation& behind = walk_.look_behind(layer_begin_ + step.place, step.move);
      step.outcome = effects_.learn(step.move, state_before(step), layer_.places[step.place].sums.watch, behind);
      step.print = sums_after(step).fingerprint();
    }
    if (!known_.insert(step.print)) continue;
    if (result_.situations >= bounds_.situations)
      result_.end = ExploreEnd::bounded;
    else
      keep(step);
    if (result_.end != ExploreEnd::open) return;
  }
}

void Explorer::keep(const Step& step) {
  const Place& here = layer_.places[step.place];
  std::vector<uint32_t>& numbers = next_.numbers;
  const size_t begin = numbers.size();
  const auto servers = numbers.insert(numbers.end(), layer_.numbers.data() + here.begin, layer_.numbers.data() + here.end);
  servers[step.move.position] = step.outcome->effect->server;
  const auto messages = servers + static_cast<std::ptrdiff_t>(participants_);
  if (step.move.kind == MoveKind::deliver) numbers.erase(std::find(messages, numbers.end(), step.move.which));
  if (step.move.kind == MoveKind::lie) numbers.erase(std::find(messages, numbers.end(), step.move.which / kMaxExploredLies));
  for (const uint32_t message : effects_.sent(*step.outcome->effect)) numbers.push_back(message);
  next_.places.push_back({sums_after(step), begin, numbers.size()});
  walk_.add(layer_begin_ + step.place, step.move);
  ask_goal(next_.places.back().sums);
}

void Explorer::ask_goal(const Sums& sums) {
  ++result_.situations;
  const bool fresh = goal_.of_messages || asked_.insert({sums.watch.past + (goal_.of_servers ? sums.servers : 0), sums.watch.past});
  if (!fresh || !goal_.holds(walk_.go_to(walk_.size() - 1))) return;
  result_.end = ExploreEnd::found;
  result_.path = walk_.way();
}

}  // namespace paxoscope
