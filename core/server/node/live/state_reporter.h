// Writes the `state` events of a server: its role, its log and its registers.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "node/live/trace.h"
#include "view/observation.h"

namespace paxoscope::traces {
class DescriptionDiff;
class DetailDiff;
}  // namespace paxoscope::traces

namespace paxoscope::native {

/// Remembers what it has reported, and reports only what differs.
class StateReporter {
 public:
  /// Returns the label of an entry, given the bytes that the host proposed.
  using EntryLabeller = std::function<std::string(std::string_view entry)>;

  /// The full state includes this many committed entries.
  static constexpr LogIndex kRecentEntries = 64;

  /// The first report has the full state.
  StateReporter(const Replica<Payload>& replica, const EntryLabeller& labeller, Trace& trace);
  StateReporter(StateReporter&&) noexcept;
  ~StateReporter();

  /// `news` is the step's.
  void report_step(const ProtocolInfo& protocol, const std::vector<News<Payload>>& news);

 private:
  /// Tells cheaply whether an uncommitted entry has been replaced.
  struct EntryMark {
    std::optional<Payload> payload;  ///< Compared by address. Nothing for a hole.
    uint64_t no_op = 0;              ///< The identity of an entry without bytes.
    Epoch accepted;
    bool operator==(const EntryMark& other) const;
  };

  [[nodiscard]] EntryMark mark_of(LogIndex index) const;
  /// Returns the first index whose entry has to be reported, and updates the marks.
  LogIndex first_changed_entry(const Facts& facts, LogIndex gone);
  void add_entries(LogIndex first, LogIndex last, LogIndex commit_index, traces::StateReport& state) const;
  void report_changes(const std::vector<News<Payload>>& news);
  void add_details(const std::vector<News<Payload>>& news, traces::StateReport& state);
  void add_description(const Facts& facts, traces::StateReport& state);

  const Replica<Payload>& replica_;
  const EntryLabeller& labeller_;
  Trace& trace_;
  bool started_ = false;
  LogIndex settled_ = 0;  ///< Entries up to here are committed and need no further report.
  LogIndex gone_ = 0;
  std::deque<EntryMark> marks_;  ///< Of the reported entries after `settled_`.
  std::unique_ptr<traces::DescriptionDiff> description_;
  std::unique_ptr<traces::DetailDiff> details_;  ///< Null while they are not reported.
  Epoch promised_, leads_, stands_;              ///< As of the last description.
  std::tuple<Epoch, ConfigurationId, ServerSet>
      log_;  ///< The accepted ballot, the configuration and its successor.
  int64_t described_us_ = 0;
};

}  // namespace paxoscope::native
