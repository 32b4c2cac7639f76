#include "explore/effects.h"

#include <algorithm>

#include "explore/lie_moves.h"

namespace paxoscope {

namespace {

uint64_t move_key(const Move& move, uint32_t state, const Effects::Watch& watch) {
  return hash_of(uint64_t{move.which} << 8 | static_cast<uint64_t>(move.kind), state) + watch.timestamps;
}

/// All that Checker and ChosenLog read of a server.
uint64_t sight_of(const World::Host& host) {
  Hasher hasher = Hasher::timeless();
  hasher.add(host.id, host.state_lost, host.applied, host.store->digest, host.storage());
  const Facts& facts = host.facts;
  if (host.server) hasher.add(facts.promised, facts.leads, facts.decided, facts.length, facts.left, facts.broken != nullptr);
  if (host.server)
    for (const UnstoredAcceptance& acceptance : host.server->unstored_acceptances()) hasher.add(acceptance);
  return hasher.value();
}

/// All that Checker and ChosenLog read of the last event itself; 0: there is nothing.
uint64_t told_in(const World& world) {
  Hasher hasher;
  for (const World::Told& told : world.told()) hasher.add(told.news.fate, told.news.attempt.key(), told.news.index);
  for (const World::ReadAt& read : world.reads()) hasher.add(read.command, read.index, read.stamp);
  world.history().add_to(hasher, world.event() - 1);
  return hasher.value() - Hasher().value();
}

}  // namespace

std::optional<Effects::Outcome> Effects::outcome(const Move& move, uint32_t state, const Watch& watch) const {
  const auto known = effects_.find(move_key(move, state, watch));
  if (known == effects_.end()) return std::nullopt;
  const Effect& effect = known->second;
  const uint64_t sights = watch.sights - servers_[state].sight + servers_[effect.server].sight;
  if (sights == watch.sights && effect.told == 0) return Outcome{&effect, {watch.past, sights, effect.timestamps}};
  const auto past = pasts_.find(key_of(watch, effect));
  if (past == pasts_.end()) return std::nullopt;
  return Outcome{&effect, {past->second, sights, effect.timestamps}};
}

Effects::Outcome Effects::learn(const Move& move, uint32_t state, const Watch& watch, const Situation& behind) {
  const World& world = behind.world;
  const auto [at, fresh] = effects_.try_emplace(move_key(move, state, watch));
  Effect& effect = at->second;
  if (fresh) {
    effect.server = number_server(world, move.position);
    effect.first = static_cast<uint32_t>(sent_.size());
    effect.contents = number_messages(world, world.event(), sent_);
    effect.count = static_cast<uint32_t>(sent_.size()) - effect.first;
    effect.told = checks_ ? told_in(world) : 0;
    effect.timestamps = world.timestamps_hash();
  }
  pasts_.try_emplace(key_of(watch, effect), past_of(behind));
  return *outcome(move, state, watch);
}

uint64_t Effects::key_of(const Watch& watch, const Effect& effect) const {
  return hash_of(watch.past, watch.sights, servers_[effect.server].sight, effect.told);
}

uint64_t Effects::past_of(const Situation& situation) const {
  Hasher hasher;
  situation.chosen.add_to(hasher);
  if (checks_) situation.checker.add_to(hasher, situation.world.history(), since_event_);
  return hasher.value();
}

uint32_t Effects::number_server(const World& world, size_t position) {
  const size_t hosts = world.hosts().size();
  const uint64_t situation = position < hosts ? world.server_situation(position) : hash_of(position, world.client_situation(position - hosts));
  const auto [at, fresh] = server_numbers_.insert({situation, static_cast<uint32_t>(servers_.size())});
  if (position >= hosts) {
    // Watchers see a client only through the history.
    if (fresh) servers_.push_back({situation, 0, ServerStatus::up, world.clients()[position - hosts].waiting()});
    return at->second;
  }
  const World::Host& host = world.hosts()[position];
  // An invariant that the protocol or its kind adds may read anything of a server.
  if (fresh) servers_.push_back({situation, added_invariants(world.protocol().info()).empty() ? sight_of(host) : situation, host.status});
  return at->second;
}

uint64_t Effects::number_messages(const World& world, uint64_t from_event, std::vector<uint32_t>& numbers) {
  uint64_t contents = 0;
  for (const World::Flight* flight : world.flights()) {
    if (flight->info.sent_event < from_event) continue;
    if (std::find(lost_.begin(), lost_.end(), type_of(world.protocol().label(flight->message))) != lost_.end()) continue;
    const uint64_t content = content_of(world, *flight);
    const auto [at, fresh] = message_numbers_.insert({content, static_cast<uint32_t>(messages_.size())});
    if (fresh) messages_.push_back({content, position_in(world, flight->info.to), applicable_lies(world, *flight, lies_)});
    numbers.push_back(at->second);
    contents += content;
  }
  return contents;
}

}  // namespace paxoscope
