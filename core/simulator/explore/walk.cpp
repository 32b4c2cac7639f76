#include "explore/walk.h"

#include <algorithm>

#include "explore/lie_moves.h"

namespace paxoscope {

namespace {

Action lie_before(const Action& delivery, const Lie& lie) { return {.kind = ActionKind::lie, .message_id = delivery.message_id, .lie = lie}; }

}  // namespace

uint64_t content_of(const World& world, const World::Flight& flight) {
  Hasher hasher = Hasher::timeless();
  hasher.add(static_cast<uint64_t>(flight.info.from) << 8 | flight.info.to);
  world.protocol().add_to(flight.message, hasher);
  return hasher.value();
}

Walk::Walk(Situation start, std::vector<Action> wishes) : wishes_(std::move(wishes)) {
  World& world = start.world;
  bool loses = false, doubles = false, flaps = false;
  for (const World::Host& from : world.hosts())
    for (const World::Host& to : world.hosts()) {
      if (from.id == to.id) continue;
      loses |= world.link(from.id, to.id).loss_permille != 0;
      doubles |= world.link(from.id, to.id).duplication_permille != 0;
      flaps |= world.link(from.id, to.id).flap_us != 0;
    }
  if (loses) calming_.push_back({.kind = ActionKind::set_loss});
  if (doubles) calming_.push_back({.kind = ActionKind::set_duplication});
  if (flaps) calming_.push_back({.kind = ActionKind::flap});
  for (const Action& action : calming_) {
    const bool calmed = world.perform(action).has_value();
    PAXO_ASSERT(calmed);
  }
  // An action that is refused, such as a request beyond the limit on clients, is left out.
  const auto prepare = [&](const Action& action) {
    if (!world.perform(action)) return false;
    start.chosen.look(world);
    start.checker.after_event(world, start.chosen);
    calming_.push_back(action);
    return true;
  };
  for (const ServerId id : servers_in(world.played())) prepare({.kind = ActionKind::play_as, .a = id});
  if (world.traits().signs_messages)
    for (const Action& wish : wishes_) sent_requests_ |= prepare(wish);
  lies_ = lies_to_explore(world);
  path_.push_back({std::move(start)});
}

const Situation& Walk::go_to(uint32_t place) {
  route_.clear();
  for (uint32_t at = place; at != 0; at = places_[at].before) route_.push_back(at);
  std::reverse(route_.begin(), route_.end());
  size_t shared = 0;
  while (shared < std::min(depth_, route_.size()) && path_[shared + 1].place == route_[shared]) ++shared;
  for (depth_ = shared; depth_ < route_.size();) follow(places_[route_[depth_]].move, route_[depth_]);
  return path_[depth_].at;
}

const Situation& Walk::look_behind(uint32_t place, const Move& move) {
  go_to(place);
  return follow(move, 0);
}

const Situation& Walk::follow(const Move& move, uint32_t place) {
  if (++depth_ == path_.size()) path_.push_back(Node(path_.front()));
  Node& node = path_[depth_];
  node.at = path_[depth_ - 1].at;
  node.place = place;
  node.twice = move.kind == MoveKind::repeat;
  World& world = node.at.world;
  node.action = action_of(world, move);
  if (node.twice) {
    Action again = node.action;
    again.kind = ActionKind::duplicate;
    const bool doubled = world.perform(again).has_value();
    PAXO_ASSERT(doubled);
  }
  node.lie = move.kind == MoveKind::lie ? lies_[move.which % kMaxExploredLies] : Lie{};
  // A lie that would change nothing is refused, and the message arrives as it is.
  if (move.kind == MoveKind::lie && !world.perform(lie_before(node.action, node.lie))) node.lie = {};
  if (node.lie.kind != LieKind::none) node.at.checker.after_event(world, node.at.chosen);
  const bool played = world.perform(node.action).has_value();
  PAXO_ASSERT(played);
  node.at.chosen.look(world);
  node.at.checker.after_event(world, node.at.chosen);
  return node.at;
}

Action Walk::action_of(const World& world, const Move& move) const {
  if (move.kind == MoveKind::wish) return wishes_[move.which];
  Action action;
  const bool at_client = move.position >= world.hosts().size();
  action.a = at_client ? client_address(static_cast<uint32_t>(move.position - world.hosts().size()) + 1) : world.hosts()[move.position].id;
  switch (move.kind) {
    case MoveKind::timer:
      action.kind = ActionKind::fire;
      action.text = at_client ? "timeout" : world.protocol().info().timers[move.which];
      return action;
    case MoveKind::crash: action.kind = ActionKind::crash; return action;
    case MoveKind::restart: action.kind = ActionKind::restart; return action;
    default: break;
  }
  const std::vector<const World::Flight*> flights = world.flights();
  const auto flight = std::find_if(flights.begin(), flights.end(), [&](const World::Flight* one) {
    return one->info.to == action.a && content_of(world, *one) == move.content;
  });
  PAXO_ASSERT(flight != flights.end());
  action.kind = ActionKind::deliver;
  action.a = 0;
  action.message_id = (*flight)->info.id;
  return action;
}

std::vector<Action> Walk::way() const {
  if (depth_ == 0 && !sent_requests_) return {};
  std::vector<Action> actions = calming_;
  for (size_t i = 1; i <= depth_; ++i) {
    if (path_[i].lie.kind != LieKind::none) actions.push_back(lie_before(path_[i].action, path_[i].lie));
    actions.push_back(path_[i].action);
    if (!path_[i].twice) continue;
    actions.back().kind = ActionKind::duplicate;
    actions.push_back(path_[i].action);
  }
  return actions;
}

}  // namespace paxoscope
