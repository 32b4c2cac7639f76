// The actions of Byzantine servers, and what becomes of the messages that their honest code produces.
#pragma once

#include "base/result.h"
#include "world/action.h"
#include "world/traitors.h"
#include "world/world.h"

namespace paxoscope {

/// Acts on a simulation within one event.
class TraitorControl {
 public:
  TraitorControl(World& world, Recorder* recorder) : world_(world), recorder_(recorder) {}

  /// Returns whether this is a Byzantine action, or an action on a message that is in the tray.
  static bool handles(const World& world, const Action& action);
  static Result<void> check(const World& world, const Action& action);
  /// The action must have passed check().
  void perform(const Action& action);

  /// Sends, alters or holds a message that the Byzantine instance `from` has produced for the instance `to`.
  void intercept(ServerId from, ServerId to, const Envelope& message);

 private:
  /// The message that an action names. Both members are null if there is none.
  struct Target {
    const TrayMessage* held = nullptr;
    const World::Flight* flight = nullptr;

    const FlightInfo& info() const { return held != nullptr ? held->info : flight->info; }
    const Envelope& message() const { return held != nullptr ? held->message : flight->message; }
  };

  static Target target_of(const World& world, const Action& action);
  static Result<void> check_on_message(const World& world, const Action& action);

  void mark(ServerId server);
  void perform_on_message(const Action& action);
  /// Sends the waiting messages of these servers.
  void release_waiting(ServerSet senders);
  void release(uint64_t message_id, const Lie& lie);
  void alter_in_flight(uint64_t message_id, const Lie& lie);
  void withhold(uint64_t message_id);
  /// Puts a new message into the tray, unless the tray already holds one with the same content.
  void hold(ServerId from, ServerId to, const Envelope& message, bool by_standing_lie);
  /// Sends a new message with a lie. Returns false, and does nothing, if the lie does not apply to it.
  bool send_altered(ServerId from, ServerId to, const Envelope& message, const Lie& lie);
  /// Tells a lie that is known to apply. Completes `lie` with the request that the altered message names.
  Envelope altered(ServerId from, const Envelope& message, Lie& lie);
  /// Returns the tray's record of a message in flight, which it adds if there is none.
  TrayMessage& record_of(const World::Flight& flight);

  World& world_;
  Recorder* recorder_;
};

}  // namespace paxoscope
