// Finds what a state event has to say about a server's configurations, election and futures.
#pragma once

#include <string>
#include <vector>

#include "replica/replica.h"
#include "trace/trace_line.h"

namespace paxoscope::traces {

/// Returns whether the protocol's servers have anything to say in a DetailReport.
inline bool has_details(const ProtocolInfo& protocol) {
  return protocol.traits.reconfigures || protocol.traits.has_shadow_log;
}

/// Remembers what has been reported about one start of one server, and collects the changes.
class DetailDiff {
 public:
  /// `view` describes the server, and `configurations` are those that its log tells of. `next` is as in
  /// DiskFacts.
  void add_server(const ServerView& view, const std::vector<Configuration>& configurations, uint32_t quorum,
                  ServerSet next, const TextPool& texts);
  template <class T>
  void add_server(const ServerView& view, const Replica<T>& replica, const TextPool& texts) {
    std::vector<Configuration> configurations;
    replica.durable().configurations(configurations);
    add_server(view, configurations, view.configuration != 0 ? replica.quorum(view.log_length + 1).count : 0,
               replica.durable().facts().next, texts);
  }

  /// Adds how an attempt ended. Outcomes must precede add_open(), because a retry follows its cancellation.
  template <class T>
  void add_outcome(const News<T>& news, TextPool& texts) {
    FutureReport future{news.number, news.attempt, news.ballot, FutureState::resolved, news.index};
    if (news.fate == Fate::never)
      future = {news.number,
                news.attempt,
                news.ballot,
                FutureState::cancelled,
                0,
                0,
                news.ended_by,
                texts.intern(news.rule),
                news.again};
    if (news.fate != Fate::placed) changes_.futures.push_back(future);
  }
  /// Takes the open attempts, ascending by counter. `label(news)` names those that have changed.
  template <class T, class Label>
  void add_open(const std::vector<News<T>>& open, const Label& label, TextPool& texts) {
    const std::vector<FutureReport> before = std::exchange(open_, {});
    auto known = before.begin();
    for (const News<T>& news : open) {
      FutureReport future{news.number, news.attempt, news.ballot,
                          news.index != 0 ? FutureState::accepted : FutureState::pending, news.index};
      open_.push_back(future);
      while (known != before.end() && known->attempt.counter < news.attempt.counter) ++known;
      if (known != before.end() && known->attempt == news.attempt && known->ballot == news.ballot &&
          known->index == news.index)
        continue;
      future.label = texts.intern(label(news));
      changes_.futures.push_back(future);
    }
  }

  /// Moves the changes since the last call into `state`.
  void take(StateReport& state);
  /// Returns how many changes to futures take() would move.
  [[nodiscard]] size_t count_futures() const { return changes_.futures.size(); }

 private:
  DetailReport changes_;
  std::string membership_, election_, shadow_log_;  ///< As they were last written.
  std::optional<Epoch> accepted_;
  std::vector<FutureReport> open_;
};

}  // namespace paxoscope::traces
