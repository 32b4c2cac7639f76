// What a world tells whoever watches it. Recording never changes a run.
#pragma once

#include <string>
#include <vector>

#include "base/rules.h"
#include "replica/envelope.h"
#include "replica/lie.h"
#include "view/observation.h"
#include "world/action.h"

namespace paxoscope {

/// One event, as it begins.
struct EventInfo {
  uint64_t number = 0;
  TimeUs time_us = 0;
  EventKind kind = EventKind::initial;
  ServerId server = 0;       ///< where it happens (0: the network)
  uint64_t message_id = 0;   ///< delivery: which message
  uint64_t cause_event = 0;  ///< delivery: the event that sent it; disk: that wrote
  std::string timer;         ///< timer: its id ("election", "resend")
  Action action;             ///< action, script: what is done
  bool lied = false;         ///< disk: it reports a write that it has not made
};

/// A message's way, as a recorder sees it; the description is made only when asked for.
struct FlightInfo {
  uint64_t id = 0;
  ServerId from = 0;
  ServerId to = 0;
  TimeUs sent_us = 0;
  TimeUs deliver_us = 0;  ///< planned; < 0: held back by a paused server, -due - 1
  uint64_t sent_event = 0;
  LieKind lie = LieKind::none;  ///< How its Byzantine sender altered it.

  /// The planned delivery, whether or not it is held back: what decisions and hashes use.
  TimeUs due_us() const { return is_parked() ? -deliver_us - 1 : deliver_us; }
  /// Returns whether the message waits for its paused receiver.
  bool is_parked() const { return deliver_us < 0; }
  /// Parks the message, and makes due_us() return `time_us`.
  void park_until(TimeUs time_us) { deliver_us = -time_us - 1; }
};

/// Whoever watches a world derives from it. All of it is told within an event.
class Recorder {
 public:
  virtual ~Recorder() = default;
  /// False: event_begins is not called, and the world is spared making an EventInfo.
  virtual bool wants_events() const { return true; }
  virtual void event_begins(const EventInfo&) {}
  virtual void sent(const FlightInfo&, const Envelope&) {}
  virtual void delivered(const FlightInfo&) {}
  /// `by_person`: dropped by an action; otherwise lost on the way, cut or refused by a server that is down.
  virtual void lost(const FlightInfo&, bool by_person) { (void)by_person; }
  virtual void noted(const std::vector<Note>&) {}

  /// A Byzantine server keeps a new message back. Each message is reported first by either this or sent(), in order of ID.
  virtual void held(const FlightInfo&, const Envelope&) {}
  /// A held or travelling message is withheld. It may still be released later.
  virtual void withheld(const FlightInfo&) {}
  /// A held message leaves its sender, or a travelling one is altered. It keeps its ID, and ends as a sent message does.
  virtual void released(const FlightInfo&, const Envelope&) {}
};

}  // namespace paxoscope
