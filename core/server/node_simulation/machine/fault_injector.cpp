#include "node_simulation/machine/fault_injector.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::native::sim {

void FaultInjector::unless_healed(TimeUs delay, std::function<void()> action) {
  surroundings_.simulation.after(delay, [this, healings = healings_, action = std::move(action)] {
    if (healings == healings_) action();
  });
}

void FaultInjector::schedule(const Fault& fault) {
  const TimeUs delay = std::max<TimeUs>(fault.at - surroundings_.simulation.now(), 0);
  if (fault.trigger == Trigger::time) return unless_healed(delay, [this, fault] { strike(fault, nullptr); });
  unless_healed(delay, [this, fault] { waiting_.push_back(fault); });
}

void FaultInjector::on_trigger(MachineId source, Trigger trigger) {
  const auto found = std::ranges::find_if(waiting_, [&](const Fault& fault) {
    return fault.trigger == trigger &&
           (fault.victim != Victim::picked || fault.pick % machines_.size() == source);
  });
  if (found == waiting_.end()) return;
  const Fault fault = *found;
  waiting_.erase(found);
  // A fault that comes a little later hits what follows from the trigger, such as the reply after a write.
  Rng random(~fault.seed);
  const bool late = fault.victim != Victim::picked && random.chance_permille(400);
  const TimeUs delay = late ? random.between(0, one_of<TimeUs>(random, {2'000, 20'000})) : 0;
  unless_healed(delay, [this, fault, source] { strike(fault, &machines_[source]); });
}

void FaultInjector::cut_until_healed(MachineId from, MachineId to) {
  machines_[from].log(concat("fault: its connections to machine ", to, " are cut"));
  surroundings_.network.cut(from, to);
  held_.emplace(++holds_, [this, from, to](bool) { surroundings_.network.mend(from, to); });
}

void FaultInjector::heal() {
  ++healings_;
  waiting_.clear();
  for (const auto& entry : std::exchange(held_, {})) entry.second(false);
  for (Machine& machine : machines_) machine.recover();
}

bool FaultInjector::hold(const Fault& fault, std::function<void(bool)> set) {
  set(true);
  held_.emplace(++holds_, std::move(set));
  unless_healed(fault.duration, [this, hold = holds_] { held_.extract(hold).mapped()(false); });
  return true;
}

// --- Victims

Machine* FaultInjector::leader() const {
  Machine* leader = nullptr;
  Epoch highest;
  for (Machine& machine : machines_) {
    const Epoch leads = machine.host() != nullptr ? machine.host()->replica().facts().leads : Epoch();
    if (!leads || leads < highest) continue;
    highest = leads;
    leader = &machine;
  }
  return leader;
}

Machine* FaultInjector::choose_victim(const Fault& fault, Machine* source) const {
  if (machines_.empty()) return nullptr;
  if (fault.victim == Victim::picked) return &machines_[fault.pick % machines_.size()];
  if (fault.victim == Victim::source && source != nullptr) return source;
  Machine* const leading = leader();
  if (fault.victim == Victim::leader && leading != nullptr) return leading;
  std::vector<Machine*> running;
  for (Machine& machine : machines_)
    if (machine.process() != nullptr && (fault.victim != Victim::follower || &machine != leading))
      running.push_back(&machine);
  return running.empty() ? leading : running[fault.pick % running.size()];
}

// --- Striking

void FaultInjector::strike(const Fault& fault, Machine* source) {
  Machine* const victim = choose_victim(fault, source);
  if (victim == nullptr) return;
  if (surroundings_.recorder != nullptr) {
    victim->log("fault " + describe(fault));
    const Host* host = victim->host();
    surroundings_.recorder->add_action(concat(
        "Fault: ", name_of(fault.kind), host != nullptr ? concat(" at server ", host->identity().id) : ""));
  }
  Rng random(fault.seed);
  if (!hit(fault, *victim, random)) return;
  ++kinds_[static_cast<size_t>(fault.kind)];
  ++triggers_[static_cast<size_t>(fault.trigger)];
}

bool FaultInjector::hit(const Fault& fault, Machine& victim, Rng& random) {
  Network& network = surroundings_.network;
  const MachineId id = victim.id();
  switch (fault.kind) {
    case FaultKind::power_loss:
    case FaultKind::blackout:
    case FaultKind::kill:
    case FaultKind::stop:
    case FaultKind::reconfigure:
    case FaultKind::move:
    case FaultKind::pause:
      return hit_process(fault, victim, random);
    case FaultKind::failing_disk:
      return hold(fault, [&victim](bool on) { victim.disk().set_failing(on); });
    case FaultKind::failing_reads:
      return hold(fault, [&victim](bool on) { victim.disk().set_failing_reads(on); });
    case FaultKind::full_disk:
      return hold(fault, [&victim](bool on) { victim.disk().set_full(on); });
    case FaultKind::slow_disk:
      return hold(fault, [&victim, latency = one_of<TimeUs>(random, {30, 150, 600}) * kMillisecondUs](
                             bool on) { victim.set_extra_disk_latency(on ? latency : 0); });
    case FaultKind::isolate:
    case FaultKind::partition:
    case FaultKind::cut_link:
    case FaultKind::mute:
    case FaultKind::deafen:
      return cut(fault, id, random);
    case FaultKind::reset_links:
      return network.reset_peers(id, random) != 0;
    case FaultKind::half_open_links:
      return network.silence_peers(id, random) != 0;
    case FaultKind::drop_clients:
      return network.reset_clients(id, random) != 0;
    case FaultKind::slow_network:
      return hold(fault, [&network, id, delay = one_of<TimeUs>(random, {20, 100, 400}) * kMillisecondUs](
                             bool on) { network.set_delay(id, on ? delay : 0); });
    case FaultKind::packet_loss:
      return hold(fault, [&network, id, permille = one_of<uint32_t>(random, {20, 100, 300})](bool on) {
        network.set_loss(id, on ? permille : 0);
      });
    case FaultKind::clock_drift: {
      // Leases allow for clock rates that differ by 5%.
      const int64_t drift_ppm = (leases_ ? 24'000 : 400'000) * one_of<int64_t>(random, {-1, 1});
      return hold(fault, [this, &victim, drift_ppm](bool on) {
        victim.clock().set_drift(on ? drift_ppm : 0, surroundings_.simulation.now());
      });
    }
    case FaultKind::clock_jump:
      return hold(fault, [&victim, error_ms = random.between(-600'000, 600'000)](bool on) {
        victim.clock().set_wall_error(on ? error_ms : 0);
      });
  }
  return false;
}

bool FaultInjector::hit_process(const Fault& fault, Machine& victim, Rng& random) {
  const bool was_running = victim.process() != nullptr;
  if (fault.kind == FaultKind::reconfigure) {
    ServerSettings settings = draw_settings(random, leases_);
    if (has_bandwidth_) allow_for_large_values(settings);
    victim.set_settings(settings);
  }
  if (fault.kind == FaultKind::move) victim.change_address();
  switch (fault.kind) {
    case FaultKind::blackout:
      for (Machine& machine : machines_)
        machine.lose_power(random.between(fault.duration / 2, fault.duration), random);
      break;
    case FaultKind::power_loss:
      victim.lose_power(fault.duration, random);
      break;
    case FaultKind::kill:
    case FaultKind::move:
      victim.kill(fault.duration, random);
      break;
    case FaultKind::pause:
      hold(fault, [&victim](bool on) { victim.set_paused(on); });
      break;
    default:
      victim.terminate(fault.duration);
  }
  return was_running;
}

std::vector<FaultInjector::Link> FaultInjector::links_to_cut(FaultKind kind, MachineId victim,
                                                             Rng& random) const {
  std::vector<MachineId> side = {victim};
  std::vector<MachineId> others;
  for (const Machine& machine : machines_) {
    if (machine.id() == victim || (kind == FaultKind::cut_link && machine.process() == nullptr)) continue;
    (kind == FaultKind::partition && random.chance_permille(350) ? side : others).push_back(machine.id());
  }
  if (kind == FaultKind::cut_link && !others.empty()) {
    others.front() = others[random.below(others.size())];
    others.resize(1);
  }
  std::vector<Link> links;
  for (const MachineId inside : side) {
    for (const MachineId outside : others) {
      if (kind != FaultKind::deafen) links.emplace_back(inside, outside);
      if (kind != FaultKind::mute) links.emplace_back(outside, inside);
    }
  }
  return links;
}

bool FaultInjector::cut(const Fault& fault, MachineId victim, Rng& random) {
  std::vector<Link> links = links_to_cut(fault.kind, victim, random);
  if (links.empty()) return false;
  return hold(fault, [&network = surroundings_.network, links = std::move(links)](bool on) {
    for (const Link& link : links)
      on ? network.cut(link.first, link.second) : network.mend(link.first, link.second);
  });
}

}  // namespace paxoscope::native::sim
