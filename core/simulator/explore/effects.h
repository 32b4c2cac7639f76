// What moves do, each asked of the real code once.
//
// A server answers the same message in the same state the same way, and watchers who know the same conclude the same from the same sight.
// So a situation is but the numbers of its servers' states and of the messages on their way, and a hash of what watchers remember.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "explore/walk.h"

namespace paxoscope {

/// Functions that are const touch no world, and may be called from several threads at a time.
class Effects {
 public:
  struct Server {
    uint64_t situation;  ///< by World::server_situation
    uint64_t sight;      ///< a hash of what watchers read of it
    ServerStatus status;
    bool waits = false;  ///< It is a client with an open request.
  };
  struct Message {
    uint64_t content;  ///< by content_of()
    uint8_t to;        ///< a position
    uint64_t lies = 0;  ///< The places in Walk::lies(), as bits, of those that its sender could tell with it.
  };
  /// What a move does at its server.
  struct Effect {
    uint32_t server;        ///< the number of its new state
    uint32_t first, count;  ///< for sent()
    uint64_t contents;      ///< the sum of the contents of what it sends
    uint64_t told;          ///< a hash of what it tells clients; 0: nothing
    uint64_t timestamps;    ///< Watch::timestamps after the move.
  };
  /// What watchers have before them.
  struct Watch {
    uint64_t past = 0;    ///< by past_of()
    uint64_t sights = 0;  ///< the sum over all servers
    /// World::timestamps_hash(). Choosing a timestamp also changes the coordinators of that write's other attempts, whose
    /// numbers stay as they were. So an effect holds only for the hash with which it was learnt.
    uint64_t timestamps = 0;
  };
  struct Outcome {
    const Effect* effect;
    Watch watch;
  };

  /// Messages with a name in `lost` never arrive. `checks`: the checker is among the watchers, beside the chosen log.
  Effects(const World& start, std::vector<std::string> lost, bool checks, std::vector<Lie> lies = {})
      : lost_(std::move(lost)), lies_(std::move(lies)), since_event_(start.event()), checks_(checks) {}

  /// Of a move at a server in state number `state`. Nothing: it is still to be learnt.
  std::optional<Outcome> outcome(const Move& move, uint32_t state, const Watch& watch) const;
  /// `behind` is what that move has led to.
  Outcome learn(const Move& move, uint32_t state, const Watch& watch, const Situation& behind);

  /// `position` may be a client's.
  uint32_t number_server(const World& world, size_t position);
  /// Appends the numbers of the messages on their way that were sent at `from_event` or later. Returns the sum of their contents.
  uint64_t number_messages(const World& world, uint64_t from_event, std::vector<uint32_t>& numbers);
  /// A hash of what the watchers remember.
  uint64_t past_of(const Situation& situation) const;

  const Server& server(uint32_t number) const { return servers_[number]; }
  const Message& message(uint32_t number) const { return messages_[number]; }
  std::span<const uint32_t> sent(const Effect& effect) const { return {sent_.data() + effect.first, effect.count}; }

 private:
  uint64_t key_of(const Watch& watch, const Effect& effect) const;

  std::vector<std::string> lost_;
  std::vector<Lie> lies_;
  uint64_t since_event_;
  bool checks_;
  std::vector<Server> servers_;
  std::vector<Message> messages_;
  std::vector<uint32_t> sent_;
  std::unordered_map<uint64_t, uint32_t> server_numbers_, message_numbers_;  ///< by what they say
  std::unordered_map<uint64_t, Effect> effects_;                             ///< by the move and its server's state
  std::unordered_map<uint64_t, uint64_t> pasts_;                             ///< Watch::past after an effect, by key_of()
};

}  // namespace paxoscope
