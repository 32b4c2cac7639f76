// The simulated network: links, their faults, and the messages in flight.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "base/hash_members.h"
#include "base/rng.h"
#include "replica/codec.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/replica.h"
#include "world/action.h"
#include "world/address_index.h"
#include "world/event_queue.h"
#include "world/recorder.h"
#include "world/world_config.h"

namespace paxoscope {

/// A message in flight.
struct SimFlight {
  FlightInfo info;
  Envelope message;
};

/// One direction of the connection between two endpoints.
struct SimLink {
  bool up = true;
  LatencyConfig latency;
  uint32_t loss_permille = 0;
  uint32_t duplication_permille = 0;
  TimeUs last_deliver_us = 0;  ///< On a FIFO link, no later message is delivered before this time.
  TimeUs flap_us = 0;  ///< Unless 0, the link alternates between outages and working phases of this length.
  TimeUs flap_start_us = 0;  ///< When its first outage began.

  /// Returns whether flapping loses a message that is sent at `time_us`.
  bool is_in_outage(TimeUs time_us) const {
    return flap_us != 0 && (time_us - flap_start_us) / flap_us % 2 == 0;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add(up, loss_permille, duplication_permille, last_deliver_us, flap_us, flap_start_us),
                      skip(latency));
    hasher.add(latency.min_us, latency.max_us);
  }
};

/// Carries messages between endpoints, which are servers, twins and signing clients. It knows nothing about
/// an endpoint except its address.
///
/// A message in flight occupies a slot, and is in one of two states. A *scheduled* message has a delivery in
/// the event queue. A *parked* message waits for its paused receiver, and has none until unpark().
class SimNetwork {
 public:
  static constexpr size_t kMaxFlights = 20'000;  ///< While this many are in flight, new messages are lost.
  static constexpr size_t kMaxDelayedTypes = 16;

  /// Identifies a message until it leaves the network. Then the slot is reused.
  using Slot = uint32_t;
  /// Is called for each message that a fault loses, just before the message leaves the network.
  using LossHandler = std::function<void(const FlightInfo&)>;

  /// Links the configured servers. `protocol` must outlive the network and its copies.
  SimNetwork(const Protocol<Command>& protocol, const WorldConfig& config);

  // Endpoints and links

  bool has_endpoint(ServerId address) const {
    return is_client(address) ? client_number(address) <= client_count_ : hosts_.position_of(address) >= 0;
  }
  /// Both addresses must be endpoints, and at most one of them a client.
  const SimLink& link(ServerId from, ServerId to) const { return links_[link_position(from, to)]; }
  /// Adds a spare server with the links that `config` gives it, or a twin with copies of its server's links.
  void add_host(ServerId address, const WorldConfig& config);
  /// Adds the next client. `links` has one link for each host, by position, which both directions start as.
  void add_client(const std::vector<SimLink>& links);
  /// Performs a valid action on links, such as `cut`, `partition` or `set_loss`. A link that goes down loses
  /// its messages.
  void change_links(const Action& action, const WorldConfig& config, TimeUs now_us,
                    const LossHandler& on_loss);
  /// Adds `extra_us` to the latency of all later messages of this type, replacing the type's earlier delay.
  void delay_type(const ShortText& type, TimeUs extra_us);
  size_t delayed_type_count() const { return delayed_types_.size(); }

  // Messages in flight

  size_t flight_count() const { return slots_.size() - free_slots_.size(); }
  /// Returns the messages in ascending order of ID. The pointers last until the next change.
  std::vector<const SimFlight*> flights() const;
  /// The slot must be occupied, here and in every function that takes one.
  const SimFlight& flight(Slot slot) const { return *slots_[slot]; }
  std::optional<Slot> find(uint64_t message_id) const;
  /// Finds the message that an action names, either by its ID or as the newest of its type on a link.
  std::optional<Slot> find(const Action& action) const;
  /// Returns whether a delivery was cancelled, because its message is gone, parked or rescheduled.
  bool is_stale(const ScheduledEvent& delivery) const {
    const std::optional<SimFlight>& flight = slots_[delivery.position];
    return !flight || flight->info.id != delivery.generation || flight->info.deliver_us != delivery.time_us;
  }

  /// Returns the record of a message that is created in the current event, with the next ID.
  FlightInfo new_flight(ServerId from, ServerId to, const EventQueue& queue) {
    return {next_message_id_++, from, to, queue.now_us(), queue.now_us(), queue.event()};
  }
  /// Puts a message on its link, which may lose or duplicate it, and tells `recorder` unless that is null.
  /// `was_held` says that a Byzantine server had held it back. Returns false if the message is lost.
  bool send(FlightInfo info, Envelope&& message, bool was_held, EventQueue& queue, Rng& rng,
            Recorder* recorder);
  /// Removes a message from the network and returns it.
  Envelope take(Slot slot);
  /// Adds a copy with a new ID, which is due when the original is.
  void duplicate(Slot slot, EventQueue& queue, Recorder* recorder);
  /// Schedules a message for `extra_us` after its due time, or after the current time if it is overdue.
  void delay(Slot slot, TimeUs extra_us, EventQueue& queue);
  /// Gives each link with a fixed latency kAddedJitterPermille of jitter, and draws again when the messages
  /// in flight arrive, given that they have not yet. One whose latency is outside of its link's range keeps
  /// its time, and none overtakes another on a FIFO link.
  void redraw_latencies(EventQueue& queue, Rng& rng);
  /// Replaces a message's content with its Byzantine sender's lie.
  void alter(Slot slot, Envelope message, LieKind lie);

  /// Parks a message. It will not be delivered before `due_us`.
  void park(Slot slot, TimeUs due_us);
  /// Schedules the parked messages of a receiver that has resumed.
  void unpark(ServerId receiver, EventQueue& queue);
  /// Loses the parked messages of a receiver that has crashed.
  void drop_parked(ServerId receiver, const LossHandler& on_loss);

  /// Shifts all times to match EventQueue::postpone().
  void postpone(TimeUs duration_us);

  void add_to(Hasher& hasher) const;

 private:
  struct DelayedType {
    ShortText type;
    TimeUs extra_us;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(type, extra_us)); }
  };

  size_t link_position(ServerId from, ServerId to) const {
    const int source = hosts_.position_of(from), target = hosts_.position_of(to);
    if ((source | target) < 0) return client_link_position(from, to);
    return static_cast<size_t>(source) * hosts_.size() + static_cast<size_t>(target);
  }
  size_t client_link_position(ServerId from, ServerId to) const;
  void change_link(ServerId from, ServerId to, const Action& action, const WorldConfig& config, TimeUs now_us,
                   const LossHandler& on_loss);
  void set_link_up(ServerId from, ServerId to, bool up, const LossHandler& on_loss);
  TimeUs type_delay_us(const Envelope& message) const;
  void launch(const FlightInfo& info, Envelope&& message, EventQueue& queue);
  void free_slot(Slot slot);

  const Protocol<Command>* protocol_;
  bool is_fifo_;
  bool adds_jitter_ = false;  ///< After redraw_latencies(), a latency that an action sets gets jitter too.
  uint32_t client_count_ = 0;
  AddressIndex hosts_;
  /// A matrix with a column for each host. It has a row for each host, and then two for each client: its
  /// links to the hosts, and theirs to it.
  std::vector<SimLink> links_;
  std::vector<DelayedType> delayed_types_;  ///< Each type occurs at most once.
  std::vector<std::optional<SimFlight>> slots_;
  std::vector<Slot> free_slots_;  ///< Exactly the empty ones of `slots_`.
  uint64_t next_message_id_ = 1;
};

}  // namespace paxoscope
