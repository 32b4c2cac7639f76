// What the Byzantine servers of a simulation have decided: which of them the user plays, their standing lies,
// and the tray of messages that they hold back. This is only state; world/traitor_control.h acts on it.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "base/hash.h"
#include "replica/envelope.h"
#include "view/byzantine_view.h"
#include "world/recorder.h"

namespace paxoscope {

/// A message that is in the tray or has recently left it.
struct TrayMessage {
  FlightInfo info = {};   ///< Its ID and addresses, and the time and event at which it was produced.
  Envelope message = {};  ///< As it was when it entered the tray.
  uint64_t digest = 0;    ///< The hash of `message`, by which a retransmission is recognized.
  TrayState state = TrayState::waiting;
  bool by_standing_lie = false;  ///< A standing lie withheld it, and the user has not touched it since.
  Lie told = {};
  uint64_t sent_event = 0;

  bool is_held() const { return state == TrayState::waiting || state == TrayState::withheld; }
};

class Traitors {
 public:
  // The tray forgets the oldest message of each sort beyond these limits. A held message is then lost.
  static constexpr size_t kMaxHeld = 256;
  static constexpr size_t kMaxWithheldByStandingLies = 32;
  static constexpr size_t kMaxSent = 64;
  static constexpr size_t kMaxStandingLies = 64;

  std::unique_ptr<Traitors> copy() const { return std::make_unique<Traitors>(*this); }

  ServerSet played() const { return played_; }
  void set_played(ServerId server, bool is_played);

  /// Returns the standing lies, oldest first.
  std::span<const StandingLie> standing_lies() const { return standing_lies_; }
  /// Returns whether add_standing_lie() would stay within kMaxStandingLies.
  bool has_room_for(const StandingLie& lie) const;
  /// Replaces an earlier lie about the same messages.
  void add_standing_lie(const StandingLie& lie);
  void end_standing_lies(ServerId address);

  /// Returns the messages in ascending order of ID.
  std::span<const TrayMessage> tray() const { return tray_; }
  size_t waiting_count() const;
  /// Returns null if the tray has no such message.
  const TrayMessage* find(uint64_t message_id) const;
  TrayMessage* find(uint64_t message_id);
  /// Returns the newest message with this content on this link, or null.
  const TrayMessage* find_same(ServerId from, ServerId to, uint64_t digest) const;
  /// Adds a message, or replaces the one with its ID.
  void put(const TrayMessage& message);
  /// Enforces the limits above. A waiting message that is forgotten is reported to `recorder` as withheld.
  void trim(Recorder* recorder);
  /// Records that a message was delivered or lost, if it came from the tray.
  void note_end(uint64_t message_id, TrayState end);

  void add_to(Hasher& hasher) const;
  /// Adds what determines the future behavior of one instance, without message IDs.
  void add_situation_to(ServerId address, Hasher& hasher) const;

 private:
  ServerSet played_ = 0;
  std::vector<StandingLie> standing_lies_;
  std::vector<TrayMessage> tray_;
};

}  // namespace paxoscope
