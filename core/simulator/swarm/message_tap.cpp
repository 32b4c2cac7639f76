#include "swarm/message_tap.h"

#include <algorithm>
#include <cstdlib>

#include "swarm/swarm_faults.h"

namespace paxoscope {

namespace {

MessageStream stream_of_message(const FlightInfo& info, const Envelope& message) {
  return {info.from, info.to, message.kind};
}

uint64_t message_content_hash(const World& world, const FlightInfo& info, const Envelope& message) {
  Hasher hasher;
  hasher.add(info.from, info.to, message.kind);
  world.protocol().add_to(message, hasher);
  return hasher.value();
}

void add_second_copy(SentMessage& message, TimeUs arrival_us) {
  message.is_duplicated = true;
  message.copy_lag_us = std::abs(arrival_us - message.arrival_us);
  message.arrival_us = std::min(message.arrival_us, arrival_us);
}

}  // namespace

MessageTap::MessageTap(const SwarmCase& played, const World& world)
    : case_(&played), counts_(played.message_faults.size()) {
  PAXO_ASSERT(world.event() == 0);
  PAXO_ASSERT(!played.records_messages || played.message_faults.empty());
  if (played.records_messages) {
    record_first_messages(world);
    return;
  }
  for (const World::Flight* flight : world.flights()) sent(world, flight->info, flight->message);
}

/// No Recorder sees what the servers send as the world is constructed, so a lossless world supplies the list.
void MessageTap::record_first_messages(const World& world) {
  WorldConfig config = case_->world;
  config.loss_permille = config.duplication_permille = 0;
  const World lossless(world.protocol(), config, world.switches(), case_->world_seed);
  const std::vector<const World::Flight*> survivors = world.flights();
  for (const World::Flight* flight : lossless.flights()) {
    const uint64_t hash = message_content_hash(world, flight->info, flight->message);
    SentMessage message{.stream = stream_of_message(flight->info, flight->message), .is_lost = true};
    for (const World::Flight* survivor : survivors) {
      if (message_content_hash(world, survivor->info, survivor->message) != hash) continue;
      if (std::exchange(message.is_lost, false))
        message.arrival_us = survivor->info.due_us();
      else
        add_second_copy(message, survivor->info.due_us());
    }
    record_.push_back(message);
  }
}

void MessageTap::sent(const World& world, const FlightInfo& info, const Envelope& message) {
  if (case_->records_messages) return record(world, info, message);
  const MessageStream stream = stream_of_message(info, message);
  for (size_t i = 0; i < counts_.size(); ++i) {
    const MessageFault& fault = case_->message_faults[i];
    if (fault.stream == stream && fault.from_us <= world.now_us() && counts_[i]++ == fault.skip)
      apply(fault, world, info, message);
  }
}

/// The network reports a random duplicate by passing the same envelope twice in a row.
void MessageTap::record(const World& world, const FlightInfo& info, const Envelope& message) {
  const LastMessage before =
      std::exchange(last_, {info.id, world.event(), message_content_hash(world, info, message), &message});
  if (world.link(info.from, info.to).duplication_permille != 0 && before.event == last_.event &&
      before.envelope == &message && before.content_hash == last_.content_hash && !record_.back().is_lost &&
      !record_.back().is_duplicated) {
    add_second_copy(record_.back(), info.due_us());
    last_ = {};
    return;
  }
  record_.push_back(
      {.stream = stream_of_message(info, message), .sent_us = world.now_us(), .arrival_us = info.due_us()});
}

/// Random loss takes a message in the event that sends it, on a link that works.
void MessageTap::lost(const World& world, const FlightInfo& info) {
  if (info.id != last_.id || world.event() != last_.event) return;
  const World::Link& link = world.link(info.from, info.to);
  record_.back().is_lost = link.loss_permille != 0 && link.up && !link.is_in_outage(world.now_us());
}

void MessageTap::apply(const MessageFault& fault, const World& world, const FlightInfo& info,
                       const Envelope& message) {
  switch (fault.effect) {
    case MessageFault::Effect::lose:
      drops_.push_back(message_action(ActionKind::drop, info.id));
      return;
    case MessageFault::Effect::delay:
      if (fault.arrival_us > info.due_us())
        other_actions_.push_back(
            message_action(ActionKind::delay, info.id, fault.arrival_us - info.due_us()));
      return;
    case MessageFault::Effect::duplicate:
      other_actions_.push_back(message_action(ActionKind::duplicate, info.id));
      if (fault.copy_lag_us == 0) return;
      // The copy has no number yet, but it will be the newest message of its type on the link.
      other_actions_.push_back(link_action(ActionKind::delay, info.from, info.to, true, fault.copy_lag_us));
      other_actions_.back().text = type_of(world.protocol().label(message));
      return;
  }
}

/// An action can name only the newest message of a type, so the newest is dropped first.
std::vector<Action> MessageTap::take_actions() {
  std::vector<Action> actions = std::exchange(other_actions_, {});
  actions.insert(actions.begin(), drops_.rbegin(), drops_.rend());
  drops_.clear();
  return actions;
}

}  // namespace paxoscope
