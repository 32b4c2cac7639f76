// Situations as a tree: each is the one before it and a move. The world of any of them can be made again.
#pragma once

#include <cstdint>
#include <vector>

#include "base/address.h"
#include "explore/situation.h"

namespace paxoscope {

enum class MoveKind : uint8_t { deliver, repeat, timer, crash, restart, wish, lie };

struct Move {
  MoveKind kind;
  uint8_t position;      ///< of the server or client where it happens
  uint32_t which = 0;    ///< message: its number, for whoever numbers them; timer: in ProtocolInfo::timers; wish: its place in the list;
                         ///< lie: its message's number * kMaxExploredLies + its place in Walk::lies()
  uint64_t content = 0;  ///< of a message, by content_of()
};

/// What a message says and where it goes, whenever it was sent.
uint64_t content_of(const World& world, const World::Flight& flight);
/// Returns how many servers, twins and clients can receive messages.
inline size_t participant_count(const World& world) { return world.hosts().size() + (world.traits().signs_messages ? world.clients().size() : 0); }
/// In World::hosts(); the server is one of them. Clients that receive messages come after the hosts.
inline uint8_t position_in(const World& world, ServerId id) {
  if (is_client(id)) return static_cast<uint8_t>(world.hosts().size() + client_number(id) - 1);
  return static_cast<uint8_t>(world.host(id) - world.hosts().data());
}

class Walk {
 public:
  /// Where links lose or double messages by chance, each way begins with the actions that end this: moves alone say what arrives.
  /// A played server's tray is emptied in the same way. Where requests are messages, which may arrive at any time, each way also
  /// begins with all the wishes, and no move is one.
  Walk(Situation start, std::vector<Action> wishes);

  const World& start() const { return path_.front().at.world; }
  const std::vector<Lie>& lies() const { return lies_; }
  uint32_t size() const { return static_cast<uint32_t>(places_.size()); }
  /// A place behind another one, which was added before it. The start is place 0.
  void add(uint32_t before, const Move& move) { places_.push_back({before, move}); }
  /// The next place in order shares most of its way, so that going there costs a move or two.
  const Situation& go_to(uint32_t place);
  /// What the move leads to, without a place of its own.
  const Situation& look_behind(uint32_t place, const Move& move);
  /// What leads to the place where it went last.
  std::vector<Action> way() const;

 private:
  struct Place {
    uint32_t before;
    Move move;
  };
  struct Node {
    Situation at;
    uint32_t place = 0;
    Action action = {};  ///< that led there…
    bool twice = false;  ///< …with a message that stays on its way, too
    Lie lie = {};        ///< What the message's sender changed before it arrived.
  };

  const Situation& follow(const Move& move, uint32_t place);
  Action action_of(const World& world, const Move& move) const;

  const std::vector<Action> wishes_;
  std::vector<Action> calming_;  ///< what has ended chance on the links
  bool sent_requests_ = false;   ///< `calming_` ends with the wishes.
  std::vector<Lie> lies_;
  std::vector<Place> places_{{0, {MoveKind::wish, 0}}};
  std::vector<Node> path_;  ///< from the start on; what lies behind `depth_` is memory to be used again
  size_t depth_ = 0;
  std::vector<uint32_t> route_;
};

}  // namespace paxoscope
