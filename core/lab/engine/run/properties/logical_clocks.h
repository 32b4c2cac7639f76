// Happened-before, Lamport clocks and vector clocks, computed from the messages of a simulated or recorded
// run.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/file/state_claim.h"
#include "view/timeline.h"

namespace paxoscope {

enum class CausalOrder : uint8_t { same, before, after, concurrent };

/// A receipt, or all that a process sends in one step. Without ClockOptions::separate_events, it is both.
struct ClockEvent {
  uint64_t run_event = 0;  ///< Its number on the timeline. Several processes may send in event 0.
  EventName name;
  uint32_t lamport = 0;
};

/// The sending or the receipt of a message.
struct MessageEnd {
  uint32_t arrow = 0;  ///< The position in Timeline::arrows.
  bool received = false;
};

struct ClockOptions {
  bool (*counts)(const ArrowRecord&) = nullptr;  ///< Selects the messages that count; null selects all.
  bool copies_are_resent = false;  ///< A duplicate made in transit counts as another send by its sender.
  bool separate_events = false;  ///< A receipt is an event of its own, which precedes the sends of its step.
};

/// The clock events of a run, in the run's order and identified by their position. A process is a server, a
/// twin or a client that sends messages. Its clocks survive a crash.
class LogicalClocks {
 public:
  LogicalClocks() = default;
  LogicalClocks(const Timeline& timeline, uint64_t last_event, const ClockOptions& options = {});

  /// Adds the events up to `last_event`, at a cost that depends only on them and on the messages in flight.
  /// Since the previous call, `timeline` may only have grown.
  void extend(const Timeline& timeline, uint64_t last_event);

  [[nodiscard]] size_t size() const { return records_.size(); }
  [[nodiscard]] const ClockEvent& operator[](size_t event) const { return records_[event].event; }
  /// Returns the processes that have an event, in ascending order.
  [[nodiscard]] const std::vector<ServerId>& processes() const { return addresses_; }
  /// Returns one component of a vector timestamp: how many of `process`'s events are `event` or precede it.
  [[nodiscard]] uint32_t counter(size_t event, ServerId process) const;
  /// Returns `before` if `first` happened before `second`.
  [[nodiscard]] CausalOrder order(size_t first, size_t second) const;
  /// Returns what the event receives, followed by what it sends.
  [[nodiscard]] std::span<const MessageEnd> messages(size_t event) const;
  /// Returns the event that sent a message, unless a recording lacks it.
  [[nodiscard]] std::optional<size_t> sender(const Timeline& timeline, const ArrowRecord& arrow) const;

  [[nodiscard]] std::optional<size_t> find(const EventName& name) const;
  /// Returns the last event that `process` has in `run_event`.
  [[nodiscard]] std::optional<size_t> find(uint64_t run_event, ServerId process) const;
  /// Returns whether the step of `event` continues with another event, as when a reply follows a receipt.
  [[nodiscard]] bool step_continues(size_t event) const;
  /// Returns how many clock events have happened by the end of `run_event`.
  [[nodiscard]] size_t count_until(uint64_t run_event) const;

 private:
  struct Record {
    ClockEvent event;
    size_t counters_end = 0;  ///< Its part of `counters_` begins where the previous record's ends.
    size_t messages_end = 0;  ///< Its part of `messages_` is delimited in the same way.
  };
  struct Process {
    ServerId address = 0;
    std::vector<uint32_t> events = {};
  };

  /// Returns the position in `processes_`, or their number for an unknown address.
  [[nodiscard]] size_t slot_of(ServerId address) const;
  [[nodiscard]] std::span<const uint32_t> counters(size_t event) const;
  [[nodiscard]] bool has_own_send(const ArrowRecord& arrow) const;
  /// Adds an event whose messages are already at the end of `messages_`.
  void add_event(const Timeline& timeline, uint64_t run_event, ServerId address);

  ClockOptions options_;
  std::vector<Record> records_;
  std::vector<Process> processes_;  ///< In order of their first events, so that old vectors stay valid.
  std::vector<ServerId> addresses_;
  std::vector<uint32_t> counters_;  ///< All vector timestamps, each ordered like `processes_`.
  std::vector<MessageEnd> messages_;
  uint32_t next_arrow_ = 0;
  std::vector<uint32_t> in_flight_;  ///< The arrows before `next_arrow_` that may still be received.
};

/// Returns "B2". A dot follows a process name that ends in a digit: "k1.2". `process_name` replaces the
/// letter.
std::string event_label(const EventName& name, const std::string& process_name = {});
/// Returns "[1,2,0]", with one counter for each of `processes`.
std::string vector_label(const LogicalClocks& clocks, size_t event, const std::vector<ServerId>& processes);

}  // namespace paxoscope
