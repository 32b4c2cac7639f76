#include "swarm/view_attack.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/text.h"
#include "replica/byzantine_support.h"
#include "swarm/liar_faults.h"

namespace paxoscope {

namespace {

/// A view change and a request take fewer hops than this; retransmissions could go on for ever.
constexpr int kMaxAttackHops = 12;

/// A phase whose messages reach only some servers.
struct MutedPhase {
  uint8_t phase = 0;
  ServerSet hearers = 0;
};

/// A lie that every liar tells to some receivers, with each message that allows it.
struct PlannedLie {
  Lie lie = {};
  ServerSet receivers = 0;  ///< Clients are always lied to.
  bool sends_original = false;
};

/// What the adversary does to the messages of one view.
struct ViewPlan {
  InstanceSet apart = {};  ///< These instances hear only each other.
  std::vector<MutedPhase> muted = {};
  std::vector<PlannedLie> lies = {};
  bool liars_repeat = false;           ///< Each message of a liar arrives twice.
  ControlledNetwork::Mark oldest = 0;  ///< Messages up to this one stay in flight.
};

/// A message that is about to be delivered.
struct SelectedMessage {
  uint64_t id = 0;
  bool from_liar = false;
  const PlannedLie* lie = nullptr;
};

class ViewAttack {
 public:
  ViewAttack(uint64_t draw, ControlledNetwork& network)
      : rng_(draw),
        network_(network),
        world_(network.world()),
        support_(*world_.protocol().byzantine()),
        servers_(set_of(world_.config().servers)) {}

  void play() {
    add_twins();
    for (int64_t views = rng_.between(2, 4); views > 0; --views) {
      draw_plan();
      if (!std::exchange(is_first_view_, false)) {
        time_out();
        exchange();
        if (chance(250)) draw_plan();
      }
      serve_requests();
      if (chance(200)) {
        network_.restart(draw_member(servers_, rng_));
        draw_plan();
        serve_requests();
      }
      if (chance(150)) retransmit();
    }
  }

 private:
  bool chance(uint32_t permille) { return rng_.chance_permille(permille); }
  ServerSet any_subset() { return servers_ & rng_.next(); }

  void add_twins() {
    if (!chance(400)) return;
    for (const ServerId liar : servers_in(world_.marked()))
      if (world_.host(twin_address(liar)) == nullptr)
        network_.perform(server_action(ActionKind::add_twin, liar));
  }

  void draw_plan() {
    plan_ = {};
    plan_.oldest = chance(250) ? 0 : network_.mark();
    plan_.liars_repeat = chance(150);
    draw_partition();
    for (int i = 0; i < 2; ++i)
      if (chance(i == 0 ? 600 : 200)) plan_.muted.push_back(draw_muted_phase());
    for (int i = 0; i < 2 && world_.marked() != 0; ++i) {
      if (!chance(500)) continue;
      PlannedLie& planned = plan_.lies.emplace_back();
      planned.lie = draw_lie(world_, first_of(world_.marked()), rng_);
      planned.receivers = chance(500) ? servers_ : any_subset();
      planned.sends_original = chance(planned.lie.kind == LieKind::forge ? 800 : 250);
    }
  }

  /// Leaves a quorum together in most views, because a view in which nothing is prepared proves little.
  void draw_partition() {
    const uint64_t shape = rng_.below(10);
    if (shape < 2) return;
    if (shape < 8)
      for (uint32_t left = tolerated_liars(count_of(servers_), world_.kind().servers_per_liar); left > 0;
           --left)
        plan_.apart.add(draw_member(servers_, rng_));
    else
      plan_.apart.originals = any_subset();
    plan_.apart.twins = world_.marked() & ~plan_.apart.originals;
  }

  /// Mostly picks a phase between the request and the reply, which leaves some servers a step ahead.
  MutedPhase draw_muted_phase() {
    MutedPhase muted;
    muted.phase = static_cast<uint8_t>(chance(850) ? rng_.between(2, support_.normal_phases() - 1)
                                                   : rng_.between(1, std::ssize(support_.phases())));
    muted.hearers = chance(600) ? server_bit(draw_member(servers_, rng_)) : any_subset();
    return muted;
  }

  /// Returns the running instance that leads the highest view, or null.
  const World::Host* leader() const {
    const World::Host* found = nullptr;
    for (const World::Host& host : world_.hosts())
      if (host.status == ServerStatus::up && host.facts.leads &&
          (found == nullptr || found->facts.leads < host.facts.leads))
        found = &host;
    return found;
  }

  void serve_requests() {
    const World::Host* primary = leader();
    if (primary == nullptr) return;
    const ServerId target = identity_of(primary->id);
    const bool has_twin = world_.host(twin_address(target)) != nullptr;
    view_ = std::max(view_, primary->facts.leads.number);
    // A server that gives up on the view early must not vote in it afterwards.
    if (chance(200)) fire(draw_member(servers_, rng_), "election");
    // Twins that lead get different requests.
    for (int64_t left = !has_twin && chance(600) ? 1 : rng_.between(2, 3); left > 0; --left) {
      const ServerId instance = has_twin && left % 2 == 0 ? twin_address(target) : target;
      network_.perform(server_action(ActionKind::propose, instance, concat("x=", ++requests_)));
    }
    exchange();
  }

  /// Makes most of the instances that have not left the current view ask for the next one.
  void time_out() {
    std::vector<ServerId> instances;
    for (const World::Host& host : world_.hosts())
      if (host.status == ServerStatus::up && host.facts.promised.number <= view_ && chance(900))
        instances.push_back(host.id);
    for (const ServerId instance : instances) fire(instance, "election");
    ++view_;
  }

  /// Lets lagging servers ask for what they lack, which the liars may answer first.
  void retransmit() {
    draw_plan();
    for (const ServerId id : servers_in(any_subset())) fire(id, "resend");
    exchange();
  }

  void fire(ServerId instance, const char* timer) {
    network_.perform(server_action(ActionKind::fire, instance, timer));
  }

  /// Delivers what the plan allows, one hop at a time and in random order, until nothing is left.
  void exchange() {
    for (int hop = 0; hop < kMaxAttackHops; ++hop) {
      network_.finish_writes();
      std::vector<SelectedMessage> messages = select_messages();
      if (messages.empty()) return;
      for (size_t i = messages.size(); i > 1; --i) std::swap(messages[i - 1], messages[rng_.below(i)]);
      for (const SelectedMessage& message : messages) deliver(message);
    }
  }

  std::vector<SelectedMessage> select_messages() const {
    std::vector<SelectedMessage> messages;
    for (const World::Flight* flight : world_.flights()) {
      if (!arrives(*flight)) continue;
      const bool from_liar = contains(world_.marked(), flight->info.from);
      messages.push_back({flight->info.id, from_liar, from_liar ? lie_for(*flight) : nullptr});
    }
    return messages;
  }

  bool arrives(const World::Flight& flight) const {
    const FlightInfo& info = flight.info;
    if (info.id <= plan_.oldest) return false;
    if (is_client(info.to)) return true;
    if (world_.host(info.to)->status != ServerStatus::up) return false;
    if (!is_client(info.from) && plan_.apart.has(info.from) != plan_.apart.has(info.to)) return false;
    if (plan_.muted.empty()) return true;
    const uint8_t phase = world_.protocol().label(flight.message).slot.phase;
    return std::none_of(plan_.muted.begin(), plan_.muted.end(), [&](const MutedPhase& muted) {
      return muted.phase == phase && !contains(muted.hearers, info.to);
    });
  }

  const PlannedLie* lie_for(const World::Flight& flight) const {
    if (plan_.lies.empty()) return nullptr;
    const std::vector<LieKind> possible = support_.lies_for(flight.message);
    for (const PlannedLie& planned : plan_.lies)
      if ((is_client(flight.info.to) || contains(planned.receivers, flight.info.to)) &&
          std::find(possible.begin(), possible.end(), planned.lie.kind) != possible.end())
        return &planned;
    return nullptr;
  }

  void deliver(const SelectedMessage& message) {
    const bool twice =
        message.lie != nullptr ? message.lie->sends_original : message.from_liar && plan_.liars_repeat;
    if (twice && network_.perform(message_action(ActionKind::duplicate, message.id)))
      network_.deliver({network_.mark()});
    if (message.lie != nullptr) network_.perform(lie_action(message.id, message.lie->lie));
    network_.deliver({message.id});
  }

  Rng rng_;
  ControlledNetwork& network_;
  const World& world_;
  const ByzantineSupport& support_;
  const ServerSet servers_;
  ViewPlan plan_;
  bool is_first_view_ = true;
  uint64_t view_ = 0;  ///< The view that the attack has reached.
  uint32_t requests_ = 0;
};

}  // namespace

void attack_views(uint64_t draw, ControlledNetwork& network) {
  if (network.world().protocol().byzantine() != nullptr) ViewAttack(draw, network).play();
}

}  // namespace paxoscope
