// What a person or a script may do to a world, as one small vocabulary: scenario files, journals, permalinks,
// JavaScript and menus all speak it.
//
//   cut A-B        both directions          cut A>B      one direction      heal A-B   heal A>B   heal all
//   cut A-B,C>D    several links at once; so do heal, latency, loss and duplication, the latter three also with: all
//   isolate C      cut all links of C       partition A,B|C,D,E             only A     cut every link not touching A
//   crash A        restart A                pause A      resume A           wipe A (crash and lose the disk)
//   propose A x=1  fire A election          reconnect A-B
//   prepare A 5 x=1                         (a proposal for which A uses ballot number 5)
//   deliver 42     drop 42                  duplicate 42 delay 42 by 20ms
//   drop 42,43,47  several messages at once
//   deliver Accept A>C                      lose Accept A>C                 duplicate Accept A>C
//   delay Accept A>C by 20ms                (the newest one on its way)
//   delay Accept 20ms                       (every one that is sent from now on)
//   latency A-B 20ms                        loss A>B 30%                    duplication all 10%   clock A +120ms
//   flap A-B 150ms                          (down for that long, then up for as long, until it is healed or the time is 0ms)
//   rate A 500ppm                           disk A full      disk A lies    disk A ok
//   disk A slow 500ms                       (each write takes that long, until "disk A ok")
//   reconfigure A,B,D                       reconfigure A,B,D lead B        reconfigure A,B,C,D lead B read 3 write 2
//   priority C 5                            (the priority of C's ballots from now on)
//   snapshot A     snapshot A 20            snapshot all     trim all 20    (no index: as far as it can)
//   client add A closed 50ms put 1          client add A open 20ms put 1, get 1                   client remove k2
//   retry off      retry on                 (whether servers propose a cancelled entry again)
//   reseed 17                               (draws every delay and timeout that has not ended yet from this seed)
//   spare F                                 (starts one more server, which a reconfiguration can make a member)
//   byzantine A                             (the invariants no longer cover A, and the actions below become possible)
//   twin A         twin A empty             (starts A', a copy of A or an instance with an empty disk: partition A,B|A',C)
//   play A         play A off               (marks A, and holds the messages that it sends in a tray)
//   send 42        send Commit A>C          send all                        withhold 42  withhold Commit A>C
//   lie 42 request y=2                      lie Commit A>C request y=2      (alters a held or travelling message, and sends it)
//   lie every Commit A>C next-index         withhold every Commit A>C       (from now on; also A>all, A>clients, and "message"
//   honest A                                (ends A's standing lies)         for every name)
// The lies are request [TEXT], next-view, previous-view, next-index, previous-index, far-index, wrong-reply, omit-certificate,
// invent-certificate [TEXT], corrupt-snapshot and forge D [TEXT]. A client is named as in k1: lie Reply A>k1 wrong-reply.
// A twin, written A' or A′, may stand wherever one running server is meant. A client may be an end of a link or of a message, and
// "isolate k1" and "fire k1 timeout" apply to it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.h"
#include "base/result.h"
#include "base/types.h"
#include "replica/lie.h"
#include "replica/options.h"
#include "world/mix.h"

namespace paxoscope {

enum class DiskState : uint8_t;  // world/disk.h

enum class ActionKind : uint8_t {
  cut, heal, heal_all, isolate, partition, only,
  crash, restart, pause, resume, wipe,
  propose, fire, reconnect,
  deliver, drop, duplicate, delay,
  set_latency, set_loss, set_duplication, set_clock, set_rate,
  reconfigure, snapshot, trim, set_disk,
  add_client, remove_client,
  set_retry, add_spare,
  mark_byzantine, add_twin, play_as, send_held, withhold, lie, stop_lying,
  set_priority, flap, reseed,
};

/// A link, both ways or from `a` to `b` only.
struct LinkEnds {
  ServerId a = 0, b = 0;
  bool directed = false;
  bool operator==(const LinkEnds&) const = default;
};

inline constexpr char kSlowDisk[] = "slow";

struct Action {
  ActionKind kind = ActionKind::heal_all;
  ServerId a = 0;             ///< the server, or a link's one end (its source if `directed`); snapshot, trim, latency…: 0 = all
  ServerId b = 0;             ///< a link's other end; reconfigure: who leads first without a prepare (0: an election)
  bool directed = false;
  uint64_t message_id = 0;
  int64_t amount = 0;         ///< us, permille or ppm, by kind; log index for snapshot and trim (0: as far as it can);
                              ///< add_client: us from one operation to the next; remove_client: its number;
                              ///< set_retry: 1 for on, 0 for off; propose: the ballot number (0: the server's choice);
                              ///< set_priority: the priority; reseed: the seed; reconfigure: see quorums()
  std::vector<LinkEnds> more = {};  ///< further links; each pair of servers stands once, except one way and the other
  std::vector<ServerSet> groups = {};  ///< partition; reconfigure: groups[0] = the new members
  std::string text = {};      ///< propose: the command; fire: the timer's id; disk: its state, or kSlowDisk; drop and delay
                              ///< without a number: the message's name, from `a` to `b` (0: whoever sends one from now on)
  bool open_loop = false;     ///< add_client: it does not wait for answers
  OperationMix mix{};         ///< add_client: what it asks for
  TimeUs hold_us = 0;         ///< Time that passes before the action, with all messages, timers and disks paused.
  std::vector<uint64_t> more_messages = {};  ///< drop: further messages besides `message_id`, all different.
  // The Byzantine actions name their server in `a`, and a message as `deliver` does. `amount` is 1 for "twin A empty" and "play A",
  // and 0 for "twin A" and "play A off". "send all" names no message.
  std::vector<ServerSet> twin_groups = {};  ///< partition: the twins in each of `groups`; empty if it names no twin.
  Lie lie = {};
  bool standing = false;  ///< lie, withhold: it concerns all later messages, which `text`, `a` and `b` name as in StandingLie.

  /// It concerns all messages of a name that are still to be sent.
  bool slows_kind() const { return kind == ActionKind::delay && message_id == 0 && a == 0; }
  /// Whether it names this direction of a link.
  bool names(ServerId from, ServerId to) const;
  /// Returns the state that set_disk names in `text`: "full", "lies" or "ok". Returns nothing for any other action or text.
  std::optional<DiskState> disk_state() const;
  /// Returns whether this is "disk A slow", with the time of a write in `amount`.
  bool slows_disk() const { return kind == ActionKind::set_disk && text == kSlowDisk; }
  /// Returns the quorum sizes of a reconfiguration. Both are 0 for majorities.
  QuorumSizes quorums() const { return {static_cast<uint32_t>(amount >> 8), static_cast<uint32_t>(amount & 0xff)}; }
  void set_quorums(QuorumSizes sizes) { amount = sizes.read << 8 | sizes.write; }
  bool operator==(const Action&) const = default;
};

Action disk_action(ServerId server, DiskState state);

inline constexpr size_t kMaxActionLength = 512;
inline constexpr uint32_t kMaxPriority = 1'000'000;
inline constexpr uint32_t kMaxClients = 32;  ///< that a world ever has, those removed included

/// Reads one action in the form above. Errors are one sentence.
Result<Action> parse_action(std::string_view text);
/// The form that `parse_action` reads back to an equal value.
std::string format_action(const Action& action);
/// A sentence for the screen: "cut A–B", "C crashes".
std::string describe_action(const Action& action);

/// "20ms", "1.5s", "300us" → microseconds, at most 1 hour.
Result<TimeUs> parse_duration(std::string_view text);
/// "30%", "2.5%" → permille.
Result<int64_t> parse_permille(std::string_view text);
/// "A" → 1 … "P" → 16; also "1".."16".
Result<ServerId> parse_server(std::string_view text);
/// Reads a server or its twin ("A'" or "A′"), and returns its address (base/address.h).
Result<ServerId> parse_instance(std::string_view text);
/// Reads a server, a twin or a client ("k1"), and returns its address.
Result<ServerId> parse_address(std::string_view text);

}  // namespace paxoscope
