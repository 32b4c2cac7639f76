// Builds the timeline of a recording. It only grows, so unlike TimelineBuilder it takes constant time per
// change.
#pragma once

#include <array>
#include <functional>
#include <set>

#include "engine/recording/server_history.h"
#include "engine/recording/tested_run.h"
#include "replica/protocol_info.h"
#include "view/timeline.h"

namespace paxoscope::traces {

class RecordedTimeline {
 public:
  /// How long a message is drawn in flight if the trace never says what became of it.
  static constexpr TimeUs kAssumedFlightUs = 1'000;

  explicit RecordedTimeline(const TextPool& texts);

  void set_protocol(const ProtocolInfo& protocol) { protocol_ = &protocol; }
  void begin_event(TimeUs time_us, const OriginRecord& origin);
  /// Records a `send`, `receive` or `drop` line. Returns the message's arrow, which is valid until the next
  /// call; null if the line has none, as for a message to oneself.
  const ArrowRecord* add_message(const TraceLine& line, const ProtocolWords& words);
  /// Marks the message with this id as held back. Returns its arrow, or null if it is not in flight.
  const ArrowRecord* hold(TextId id);
  /// Keeps the held messages that are still in flight visible up to the current event.
  void extend_held();
  /// Makes the current event the delivery of a message.
  void set_delivered(uint64_t message_id) { timeline_.origins.back().message_id = message_id; }
  /// Makes the current event a consequence of an earlier one at its server.
  void set_cause(uint64_t event) { timeline_.origins.back().since_event = event; }
  /// Ends the messages that were sent by `until_us`, and have been in flight for longer than most take.
  /// `fate_of` gets one with the time by which it should have arrived.
  void settle(TimeUs until_us, const std::function<MessageFate(const ArrowRecord&, TimeUs)>& fate_of);
  void change_state(ServerId server, const ServerState& before, const ServerState& after);
  void change_link(ServerId from, ServerId to, bool up);
  void add_epoch(const Epoch& epoch);
  /// Adds a mark at `event`, which may lie in the past.
  void mark(MarkKind kind, uint64_t event, ServerId server, std::string label);

  [[nodiscard]] const Timeline& timeline() const { return timeline_; }
  [[nodiscard]] bool link_is_up(ServerId from, ServerId to, uint64_t event) const;
  /// Returns the messages that are in flight after `event`.
  [[nodiscard]] std::vector<MessageView> messages(uint64_t event, const ProtocolWords& words) const;
  [[nodiscard]] MessageView message(const ArrowRecord& arrow, const ProtocolWords& words) const;
  /// Returns the MessageView::id of the message with this id in the trace, or 0.
  [[nodiscard]] uint64_t message_id(TextId id) const {
    return id < arrows_by_text_.size() ? arrows_by_text_[id] : 0;
  }
  [[nodiscard]] MessageContents contents(uint64_t message_id) const;

 private:
  void change_membership(ServerId server, const ServerState& before, const ServerState& after);
  /// Returns the oldest message with this id that may still arrive, or else the newest, or 0.
  [[nodiscard]] uint64_t awaited_message(TextId id) const;
  ArrowRecord& add_arrow(const TraceLine& line, ServerId from, ServerId to, const ProtocolWords& words);
  /// Returns a time within which nearly all messages have arrived.
  [[nodiscard]] TimeUs usual_flight_us() const;

  const TextPool& texts_;
  const ProtocolInfo* protocol_ = nullptr;  ///< Null unless the recording is of one of our protocols.
  Timeline timeline_;
  std::vector<TextId> values_;            ///< For each arrow.
  std::vector<uint32_t> arrows_by_text_;  ///< For the text of each message id: its arrow's message_id, or 0.
  struct ArrowState {
    uint32_t earlier = 0;  ///< The message_id of the previous message with the same id, or 0.
    bool has_id = false;
    bool has_ended = false;  ///< A line has said what became of it.
  };
  std::vector<ArrowState> states_;              ///< For each arrow.
  size_t settled_ = 0;                          ///< How many arrows settle() has passed.
  std::map<uint64_t, MessageReport> contents_;  ///< By message_id, for the messages that report any.
  std::vector<uint64_t> held_;                  ///< The messages that were held since extend_held().
  /// How many messages have ended, by the number of bits in their flight time in microseconds.
  std::array<uint64_t, 65> flights_by_magnitude_{};
  std::set<Epoch> epochs_;
  /// For each server: one more than the position of its open span, or 0.
  std::array<size_t, kMaxTraceAddress + 1> open_leaders_{}, open_downs_{};
  std::map<std::pair<ServerId, ServerId>, Versioned<bool>> cuts_;
  size_t cut_links_ = 0;
  ConfigurationId newest_configuration_ = 0;
};

}  // namespace paxoscope::traces
