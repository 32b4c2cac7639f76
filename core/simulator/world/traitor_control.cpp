#include "world/traitor_control.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/text.h"
#include "replica/byzantine_support.h"
#include "world/absence.h"
#include "world/key_authority.h"
#include "world/lie_text.h"
#include "world/placement.h"
#include "world/signing_clients.h"

namespace paxoscope {

namespace {

uint64_t content_digest(const World& world, const Envelope& message) {
  Hasher hasher;
  world.protocol().add_to(message, hasher);
  return hasher.value();
}

bool offers_lie(const World& world, const Envelope& message, LieKind kind) {
  const std::vector<LieKind> offered = world.protocol().byzantine()->lies_for(message);
  return std::find(offered.begin(), offered.end(), kind) != offered.end();
}

/// The liar gets no key but its own.
Result<Envelope> try_lie(const World& world, ServerId liar, const Envelope& message, const Lie& lie) {
  const Signer key = KeyAuthority::key_of(identity_of(liar));
  const LiarMeans means{key, first_members(world.config(), world.traits().reconfigures), world.fault_bounds(),
                        world.signing_clients()->recent_requests()};
  return world.protocol().byzantine()->tell(message, lie, means);
}

bool covers(const StandingLie& standing, ServerId from, ServerId to, std::string_view type) {
  const bool to_receiver =
      standing.to == 0 || standing.to == to || (standing.to == kClientAddressBase && is_client(to));
  return standing.from == from && to_receiver &&
         (standing.type.view().empty() || standing.type.view() == type);
}

StandingLie standing_lie_of(const Action& action) {
  return {action.a, action.b, ShortText(action.text), action.lie};
}

Result<void> check_is_byzantine(const World& world, ServerId address) {
  if (is_client(address))
    return fail(
        concat("clients are always correct, so ", server_name(world.config().names, address), " cannot lie"));
  if (world.host(address) == nullptr) return fail(why_absent(world, address));
  if (!world.is_correct(address)) return {};
  const std::string name = server_name(world.config().names, address);
  return fail(concat("server ", name, " is correct; mark it first with: byzantine ", name));
}

/// Checks what can be checked without a message.
Result<void> check_lie_exists(const World& world, ServerId liar, const Lie& lie) {
  if (world.protocol().byzantine() == nullptr)
    return fail(concat(world.protocol().info().name,
                       " has no messages that can be altered; use a twin or withhold messages instead"));
  if (lie.kind == LieKind::none) return fail("the action names no lie");
  if (lie.kind != LieKind::forge) return {};
  if (world.host(lie.in_name_of) == nullptr) return fail(why_absent(world, lie.in_name_of));
  if (lie.in_name_of == identity_of(liar)) return fail("a forged message needs another server's name");
  return {};
}

Result<void> check_standing_lie(const World& world, const Action& action) {
  if (Result<void> marked = check_is_byzantine(world, action.a); !marked) return marked;
  // A lie may name a client that a later proposal will create.
  const bool names_clients = action.b >= kClientAddressBase;
  if (names_clients && !world.traits().signs_messages) return fail(why_absent(world, client_address(1)));
  if (!names_clients && action.b != 0 && world.host(action.b) == nullptr)
    return fail(why_absent(world, action.b));
  const ProtocolInfo& protocol = world.protocol().info();
  const auto& types = protocol.message_names;
  if (!action.text.empty() && !types.empty() &&
      std::find(types.begin(), types.end(), action.text) == types.end())
    return fail(concat(protocol.name, " has no message named ", quote(action.text)));
  if (!world.traitors()->has_room_for(standing_lie_of(action)))
    return fail(concat("at most ", Traitors::kMaxStandingLies,
                       " standing lies can apply at once; end some with: honest ",
                       server_name(world.config().names, action.a)));
  return action.kind == ActionKind::lie ? check_lie_exists(world, action.a, action.lie) : Result<void>();
}

Result<void> check_lie_applies(const World& world, ServerId liar, const Envelope& message, const Lie& lie) {
  if (Result<void> exists = check_lie_exists(world, liar, lie); !exists) return exists;
  if (offers_lie(world, message, lie.kind))
    return try_lie(world, liar, message, lie).map([](const Envelope&) {});
  std::string offered;
  for (const LieKind kind : world.protocol().byzantine()->lies_for(message))
    offered += concat(offered.empty() ? "; it allows " : ", ", lie_name(kind));
  return fail(concat("the lie ", quote(lie_name(lie.kind)), " does not apply to this ",
                     type_of(world.protocol().label(message)), offered));
}

bool names_message(const Action& action) {
  return action.message_id != 0 || !action.text.empty();
}

}  // namespace

bool TraitorControl::handles(const World& world, const Action& action) {
  switch (action.kind) {
    case ActionKind::mark_byzantine:
    case ActionKind::add_twin:
    case ActionKind::play_as:
    case ActionKind::send_held:
    case ActionKind::withhold:
    case ActionKind::lie:
    case ActionKind::stop_lying:
      return true;
    case ActionKind::deliver:
    case ActionKind::drop:
    case ActionKind::duplicate:
    case ActionKind::delay:
      return world.traitors_ && action.more_messages.empty() && !action.slows_kind() &&
             target_of(world, action).held != nullptr;
    default:
      return false;
  }
}

/// A name means the newest message to which the action can apply.
TraitorControl::Target TraitorControl::target_of(const World& world, const Action& action) {
  Target target;
  if (const auto slot = world.network_.find(action); slot && action.kind != ActionKind::send_held)
    target.flight = &world.network_.flight(*slot);
  const bool prefers_flight = action.kind == ActionKind::deliver || action.kind == ActionKind::delay;
  if (!world.traitors_ || (prefers_flight && target.flight != nullptr)) return target;
  for (const TrayMessage& message : world.traitors_->tray()) {
    if (!message.is_held()) continue;
    if (action.message_id == message.info.id) return {&message, nullptr};
    const bool is_named = action.message_id == 0 && message.info.from == action.a &&
                          message.info.to == action.b &&
                          action.text == type_of(world.protocol().label(message.message));
    const bool is_newer = target.flight == nullptr || target.flight->info.id < message.info.id;
    const bool is_done = action.kind == ActionKind::withhold && message.state == TrayState::withheld;
    if (is_named && is_newer && !is_done) target = {&message, nullptr};
  }
  return target;
}

Result<void> TraitorControl::check(const World& world, const Action& action) {
  switch (action.kind) {
    case ActionKind::mark_byzantine:
    case ActionKind::play_as:
      if (world.host(action.a) == nullptr) return fail(why_absent(world, action.a));
      if (action.kind == ActionKind::play_as && action.amount == 0 && !contains(world.played(), action.a))
        return fail(concat("server ", server_name(world.config().names, action.a), " is not being played"));
      return {};
    case ActionKind::add_twin:
      if (Result<void> marked = check_is_byzantine(world, action.a); !marked) return marked;
      if (is_twin(action.a) || world.host(twin_address(action.a)) != nullptr)
        return fail(concat("server ", server_name(world.config().names, identity_of(action.a)),
                           " already has a twin"));
      return {};
    case ActionKind::stop_lying:
      return check_is_byzantine(world, action.a);
    default:
      if (action.standing) return check_standing_lie(world, action);
      if (names_message(action)) return check_on_message(world, action);
      if (action.kind != ActionKind::send_held) return fail("the action names no message");
      return world.traitors_ ? Result<void>()
                             : fail("there is no tray, because no server is Byzantine; start with: play A");
  }
}

Result<void> TraitorControl::check_on_message(const World& world, const Action& action) {
  const Target target = target_of(world, action);
  if (target.held == nullptr && target.flight == nullptr) {
    const char* place = action.kind == ActionKind::send_held ? "in the tray" : "in the tray or in flight";
    if (action.message_id != 0) return fail(concat("message ", action.message_id, " is not ", place));
    if (Result<void> marked = check_is_byzantine(world, action.a); !marked) return marked;
    return fail(concat("no ", action.text, " from ", server_name(world.config().names, action.a), " to ",
                       server_name(world.config().names, action.b), " is ", place));
  }
  const FlightInfo& info = target.info();
  if (Result<void> marked = check_is_byzantine(world, info.from); !marked) return marked;
  if (action.kind == ActionKind::deliver || action.kind == ActionKind::delay)
    return fail(concat("message ", info.id, " is still in the tray; send it first with: send ", info.id));
  if (action.kind == ActionKind::lie)
    return check_lie_applies(world, info.from, target.message(), action.lie);
  return {};
}

void TraitorControl::perform(const Action& action) {
  switch (action.kind) {
    case ActionKind::mark_byzantine:
      return mark(action.a);
    case ActionKind::add_twin:
      return world_.add_twin(action.a, action.amount != 0, recorder_);
    case ActionKind::play_as:
      mark(action.a);
      world_.traitors_->set_played(action.a, action.amount != 0);
      if (action.amount == 0) release_waiting(server_bit(action.a));
      break;
    case ActionKind::stop_lying:
      return world_.traitors_->end_standing_lies(action.a);
    default:
      if (action.standing) return world_.traitors_->add_standing_lie(standing_lie_of(action));
      world_.touched_ = 0;
      if (names_message(action))
        perform_on_message(action);
      else
        release_waiting(world_.marked_);
      break;
  }
  world_.traitors_->trim(recorder_);
}

void TraitorControl::mark(ServerId server) {
  if (!world_.traitors_) world_.traitors_ = std::make_unique<Traitors>();
  world_.marked_ |= server_bit(server);
}

void TraitorControl::perform_on_message(const Action& action) {
  // Write access may copy the tray, so it comes before any pointer into the tray.
  Traitors& traitors = *world_.traitors_;
  const Target target = target_of(world_, action);
  const FlightInfo info = target.info();
  if (action.kind == ActionKind::withhold) return withhold(info.id);
  if (target.held == nullptr) return alter_in_flight(info.id, action.lie);
  if (action.kind == ActionKind::drop) {
    traitors.note_end(info.id, TrayState::lost);
    if (recorder_ != nullptr) recorder_->lost(info, true);
  } else if (action.kind == ActionKind::duplicate) {
    TrayMessage copy = *target.held;
    copy.info = world_.network_.new_flight(info.from, info.to, world_.queue_);
    copy.info.lie = info.lie;
    copy.state = TrayState::waiting;
    copy.by_standing_lie = false;
    traitors.put(copy);
    if (recorder_ != nullptr) recorder_->held(copy.info, copy.message);
  } else {
    release(info.id, action.lie);
  }
}

void TraitorControl::release_waiting(ServerSet senders) {
  // Releasing changes the tray's entries, but neither adds nor removes one.
  for (const TrayMessage& message : world_.traitors_->tray())
    if (message.state == TrayState::waiting && contains(senders, message.info.from))
      release(message.info.id, {});
}

void TraitorControl::release(uint64_t message_id, const Lie& lie) {
  TrayMessage& held = *world_.traitors_->find(message_id);
  Envelope message = held.message;
  FlightInfo info = held.info;
  if (lie.kind != LieKind::none) {
    held.told = lie;
    message = altered(info.from, message, held.told);
    info.lie = lie.kind;
  }
  held.state = TrayState::sent;
  held.by_standing_lie = false;
  held.sent_event = info.sent_event = world_.event();
  info.sent_us = info.deliver_us = world_.now_us();
  world_.send(info, std::move(message), recorder_, true);
}

void TraitorControl::alter_in_flight(uint64_t message_id, const Lie& lie) {
  const SimNetwork::Slot slot = *world_.network_.find(message_id);
  const World::Flight& flight = world_.network_.flight(slot);
  TrayMessage& record = record_of(flight);
  record.told = lie;
  record.sent_event = world_.event();
  world_.network_.alter(slot, altered(flight.info.from, flight.message, record.told), lie.kind);
  if (recorder_ != nullptr) recorder_->released(flight.info, flight.message);
}

void TraitorControl::withhold(uint64_t message_id) {
  if (const auto slot = world_.network_.find(message_id)) {
    const World::Flight& flight = world_.network_.flight(*slot);
    TrayMessage& record = record_of(flight);
    // A message that was altered stays so.
    record.info.lie = flight.info.lie;
    record.message = world_.network_.take(*slot);
  }
  TrayMessage& held = *world_.traitors_->find(message_id);
  held.by_standing_lie = false;
  held.sent_event = 0;
  const bool was_withheld = std::exchange(held.state, TrayState::withheld) == TrayState::withheld;
  if (recorder_ != nullptr && !was_withheld) recorder_->withheld(held.info);
}

TrayMessage& TraitorControl::record_of(const World::Flight& flight) {
  Traitors& traitors = *world_.traitors_;
  if (traitors.find(flight.info.id) == nullptr) {
    TrayMessage record{flight.info, flight.message, content_digest(world_, flight.message), TrayState::sent};
    record.told.kind = flight.info.lie;
    traitors.put(record);
  }
  return *traitors.find(flight.info.id);
}

void TraitorControl::intercept(ServerId from, ServerId to, const Envelope& message) {
  const Traitors& traitors = *world_.traitors_;
  const bool is_played = contains(traitors.played(), from);
  if (is_played || !traitors.standing_lies().empty()) {
    const MessageLabel label = world_.protocol().label(message);
    const std::span<const StandingLie> standing = traitors.standing_lies();
    for (auto newest = standing.rbegin(); newest != standing.rend(); ++newest) {
      if (!covers(*newest, from, to, type_of(label))) continue;
      if (newest->lie.kind == LieKind::none) return hold(from, to, message, true);
      if (send_altered(from, to, message, newest->lie)) return;
    }
    // Periodic messages would flood the tray, and a retransmission repeats the choice made for the original.
    if (is_played && label.family != MessageFamily::heartbeat) {
      const TrayMessage* original = traitors.find_same(from, to, content_digest(world_, message));
      if (original == nullptr || original->is_held()) return hold(from, to, message, false);
      if (original->told.kind != LieKind::none && send_altered(from, to, message, original->told)) return;
    }
  }
  world_.send(world_.network_.new_flight(from, to, world_.queue_), Envelope(message), recorder_);
}

void TraitorControl::hold(ServerId from, ServerId to, const Envelope& message, bool by_standing_lie) {
  Traitors& traitors = *world_.traitors_;
  const uint64_t digest = content_digest(world_, message);
  const TrayMessage* original = traitors.find_same(from, to, digest);
  if (original != nullptr && original->is_held()) return;
  const FlightInfo info = world_.network_.new_flight(from, to, world_.queue_);
  if (recorder_ != nullptr) {
    recorder_->held(info, message);
    if (by_standing_lie) recorder_->withheld(info);
  }
  // Nobody wants to send an old heartbeat, and keeping them would displace the other messages.
  if (world_.protocol().label(message).family == MessageFamily::heartbeat) return;
  traitors.put(
      {info, message, digest, by_standing_lie ? TrayState::withheld : TrayState::waiting, by_standing_lie});
  traitors.trim(recorder_);
}

bool TraitorControl::send_altered(ServerId from, ServerId to, const Envelope& message, const Lie& lie) {
  if (!offers_lie(world_, message, lie.kind)) return false;
  Result<Envelope> told = try_lie(world_, from, message, lie);
  if (!told) return false;
  world_.signing_clients_->note_message(world_.event(), {from, *told, lie.kind});
  FlightInfo info = world_.network_.new_flight(from, to, world_.queue_);
  info.lie = lie.kind;
  world_.send(info, std::move(*told), recorder_);
  return true;
}

Envelope TraitorControl::altered(ServerId from, const Envelope& message, Lie& lie) {
  Result<Envelope> told = try_lie(world_, from, message, lie);
  PAXO_ASSERT(told.has_value());
  SigningClients& clients = *world_.signing_clients_;
  clients.note_message(world_.event(), {from, *told, lie.kind});
  if (lie.kind == LieKind::other_request && lie.request.view().empty()) {
    const uint64_t named = world_.protocol().label(*told).slot.request;
    for (const Command& command : clients.recent_commands())
      if (command.identity() == named) lie.request = command.text;
  }
  return std::move(*told);
}

}  // namespace paxoscope
