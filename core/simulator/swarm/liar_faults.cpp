#include "swarm/liar_faults.h"

#include <algorithm>
#include <utility>

#include "replica/byzantine_support.h"

namespace paxoscope {

namespace {

Lie lie_of_kind(const World& world, LieKind kind, ServerId liar, Rng& rng) {
  Lie lie{.kind = kind};
  const bool names_request =
      kind == LieKind::other_request || kind == LieKind::invent_certificate || kind == LieKind::forge;
  // No client signs this request. Without a text, the lie names one that a client has signed.
  if (names_request && rng.chance_permille(300)) lie.request = ShortText("x=forged");
  if (kind == LieKind::forge)
    lie.in_name_of = draw_member(set_of(world.config().servers) & ~server_bit(liar), rng);
  return lie;
}

class LiarFaultMaker {
 public:
  LiarFaultMaker(const World& world, Rng& rng, std::vector<Deed>& deeds)
      : world_(world), rng_(rng), deeds_(deeds), liar_(draw_member(world.marked(), rng)) {}

  /// A lie of LieKind::none withholds the messages.
  void tell_from_now_on(const Lie& lie) {
    const ServerId instance = any_instance();
    Action action =
        server_action(lie.kind == LieKind::none ? ActionKind::withhold : ActionKind::lie, instance);
    action.standing = action.directed = true;
    action.lie = lie;
    // Most kinds of lie apply to few types of message, so most lies name no type.
    const auto types = world_.protocol().info().message_names;
    if (!types.empty() && rng_.chance_permille(lie.kind == LieKind::none ? 700 : 300))
      action.text = types[rng_.below(types.size())];
    if (rng_.chance_permille(450)) {
      add(0, action);
    } else {
      std::vector<ServerId> receivers = world_.config().servers;
      std::erase(receivers, liar_);
      if (world_.traits().signs_messages) receivers.push_back(kClientAddressBase);
      for (const ServerId receiver : receivers) {
        action.b = receiver;
        if (rng_.chance_permille(500)) add(0, action);
      }
    }
    if (rng_.chance_permille(600)) add(a_while(), server_action(ActionKind::stop_lying, instance));
  }

  void lie_from_now_on() {
    if (world_.traits().signs_messages) tell_from_now_on(draw_lie(world_, liar_, rng_));
  }

  /// Alters some of the messages in flight, each in its own way. The honest message may arrive as well.
  void alter_messages() {
    const ByzantineSupport* support = world_.protocol().byzantine();
    if (support == nullptr) return;
    for (const World::Flight* flight : world_.flights()) {
      if (identity_of(flight->info.from) != liar_ || rng_.chance_permille(400)) continue;
      const std::vector<LieKind> kinds = support->lies_for(flight->message);
      if (kinds.empty()) continue;
      const Lie lie = lie_of_kind(world_, kinds[rng_.below(kinds.size())], liar_, rng_);
      if (rng_.chance_permille(400)) add(0, message_action(ActionKind::duplicate, flight->info.id));
      add(0, lie_action(flight->info.id, lie));
    }
  }

  /// Puts each liar and its twin on opposite sides, and the correct servers on either.
  void partition_twins() {
    std::vector<InstanceSet> sides(2);
    for (const ServerId id : world_.config().servers) {
      const uint64_t side = rng_.below(2);
      sides[side].add(id);
      if (!contains(world_.marked(), id)) continue;
      add_twin(id);
      sides[1 - side].add(twin_address(id));
    }
    add(0, partition_action(sides));
    // Each side gets a request of its own, and a reason to choose a new leader.
    const bool has_elections = world_.protocol().info().has_timer("election");
    for (const ServerId id : world_.config().servers) {
      if (has_elections && rng_.chance_permille(300)) add(0, server_action(ActionKind::fire, id, "election"));
      if (!rng_.chance_permille(400) || !world_.traits().has_log) continue;
      add(a_while() / 4, server_action(ActionKind::propose, id, {'p', '=', static_cast<char>('a' + id)}));
    }
    add(a_while(), server_action(ActionKind::heal_all, 0));
  }

  /// Lets each other server talk to only one of the liar's two instances.
  void divide_links() {
    add_twin(liar_);
    const TimeUs heal_us = a_while();
    for (const ServerId id : world_.config().servers) {
      if (id == liar_) continue;
      ServerId heard = liar_, unheard = twin_address(liar_);
      if (rng_.chance_permille(500)) std::swap(heard, unheard);
      add(0, link_action(ActionKind::heal, heard, id, false));
      add(0, link_action(ActionKind::cut, unheard, id, false));
      add(heal_us, link_action(ActionKind::heal, unheard, id, false));
    }
  }

  void forget() {
    const ServerId instance = any_instance();
    add(0, server_action(ActionKind::wipe, instance));
    add(0, server_action(ActionKind::restart, instance));
  }

  void raise_false_alarm() {
    const ServerId instance = any_instance();
    for (int64_t left = rng_.between(1, 3); left > 0; --left)
      add(0, server_action(ActionKind::fire, instance, "election"));
  }

 private:
  void add(TimeUs after_us, const Action& action) { deeds_.push_back({after_us, action}); }
  TimeUs a_while() {
    const TimeUs timeout_us = world_.config().election_timeout_us;
    return draw_log(rng_, timeout_us, timeout_us * 16);
  }
  void add_twin(ServerId id) {
    if (world_.host(twin_address(id)) == nullptr)
      add(0, server_action(ActionKind::add_twin, id, {}, rng_.chance_permille(250) ? 1 : 0));
  }
  ServerId any_instance() {
    const bool has_twin = world_.host(twin_address(liar_)) != nullptr;
    return has_twin && rng_.chance_permille(500) ? twin_address(liar_) : liar_;
  }

  const World& world_;
  Rng& rng_;
  std::vector<Deed>& deeds_;
  const ServerId liar_;
};

}  // namespace

void make_liar_fault(const World& world, FaultKind kind, Rng& rng, std::vector<Deed>& deeds) {
  if (world.marked() == 0) return;
  LiarFaultMaker maker(world, rng, deeds);
  if (kind == FaultKind::standing_lie) maker.lie_from_now_on();
  if (kind == FaultKind::single_lie) maker.alter_messages();
  if (kind == FaultKind::withhold) maker.tell_from_now_on({});
  if (kind == FaultKind::twin_partition) maker.partition_twins();
  if (kind == FaultKind::twin_links) maker.divide_links();
  if (kind == FaultKind::liar_forgets) maker.forget();
  if (kind == FaultKind::false_alarm) maker.raise_false_alarm();
}

Lie draw_lie(const World& world, ServerId liar, Rng& rng) {
  // Naming another request is the lie with the most variants, so it is drawn more often.
  if (rng.chance_permille(150)) return lie_of_kind(world, LieKind::other_request, liar, rng);
  const auto kind = static_cast<LieKind>(rng.between(1, static_cast<int64_t>(LieKind::forge)));
  return lie_of_kind(world, kind, liar, rng);
}

ServerId draw_member(ServerSet servers, Rng& rng) {
  for (uint64_t skipped = rng.below(count_of(servers)); skipped > 0; --skipped) servers &= servers - 1;
  return first_of(servers);
}

Action lie_action(uint64_t id, const Lie& lie) {
  Action action = message_action(ActionKind::lie, id);
  action.lie = lie;
  return action;
}

Action partition_action(const std::vector<InstanceSet>& groups) {
  Action action;
  action.kind = ActionKind::partition;
  for (const InstanceSet& group : groups) {
    if (group == InstanceSet{}) continue;
    action.groups.push_back(group.originals);
    action.twin_groups.push_back(group.twins);
  }
  if (std::all_of(groups.begin(), groups.end(), [](const InstanceSet& group) { return group.twins == 0; }))
    action.twin_groups.clear();
  return action;
}

}  // namespace paxoscope
