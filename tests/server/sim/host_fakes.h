// Ports and a replica that do only what a test tells them to.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/host/host.h"
#include "protocols.h"

namespace host_fakes {

using namespace paxoscope;
using namespace paxoscope::native;

struct FakeRuntime final : HostRuntime {
  int64_t now_us() override { return time_ms * 1'000; }
  uint64_t random() override { return ++draws * 1'000'003; }
  void post(std::function<void()> job) override { jobs.push_back(std::move(job)); }
  void set_timer(int64_t delay_ms) override { timers.push_back(delay_ms); }
  void stopped() override {}
  void run_jobs() {
    for (; !jobs.empty(); jobs.pop_front()) std::exchange(jobs.front(), nullptr)();
  }

  int64_t time_ms = 0;
  uint64_t draws = 0;
  std::deque<std::function<void()>> jobs;
  std::vector<int64_t> timers;
};

struct FakeNetwork final : PeerNetwork {
  void connect(const Hello&, const std::vector<ServerAddress>& servers) override { dialed = servers; }
  void send(ServerId, std::string_view) override {}
  void flush() override {}
  void send_apart(ServerId, RecordKind, std::string_view payload) override { records.emplace_back(payload); }
  void hang_up(ServerId from) override { hung_up |= server_bit(from); }
  void turn_away(ServerId from, std::string_view) override { turned_away |= server_bit(from); }
  void close() override {}
  bool connected(ServerId to) const override { return contains(reachable, to); }
  bool accepted(ServerId to) const override { return contains(reachable, to); }
  bool hears(ServerId from) const override { return contains(reachable, from); }
  std::string problem(ServerId) const override { return {}; }
  PeerTraffic traffic(ServerId) const override { return {}; }

  ServerSet reachable = ~ServerSet{0};
  ServerSet hung_up = 0;
  ServerSet turned_away = 0;
  std::vector<ServerAddress> dialed;
  std::vector<std::string> records;
};

struct PartList final : Parts {
  explicit PartList(std::vector<std::string> all, bool is_torn = false)
      : parts(std::move(all)), torn(is_torn) {}
  std::string next() override { return at++ < parts.size() ? parts[at - 1] : std::string(); }
  bool broke_off() const override { return torn && at > parts.size(); }

  std::vector<std::string> parts;
  bool torn;
  size_t at = 0;
};

/// Keeps snapshots in memory, and completes each write at once.
struct FakeStorage final : Storage {
  Result<void, StorageError> load(const std::function<Result<void>(std::string_view, bool)>&) override {
    return {};
  }
  void begin(std::string, Done done) override { done({}); }
  void write(std::string, Done done) override { done({}); }
  void rest(Done done) override { done({}); }
  size_t room() const override { return SIZE_MAX; }
  void write_state(LogIndex index, std::string part, Done done) override {
    if (part.empty())
      snapshots[index] = std::exchange(unfinished, {});
    else
      unfinished.push_back(std::move(part));
    done({});
  }
  Result<std::unique_ptr<Parts>, StorageError> read_state(LogIndex index) override {
    if (unreadable || !snapshots.contains(index)) return tl::unexpected<StorageError>({"missing"});
    return std::make_unique<PartList>(snapshots.at(index), torn);
  }
  void give_up_state() override { unfinished.clear(); }
  void drop_states_between(LogIndex after, LogIndex before) override {
    snapshots.erase(snapshots.upper_bound(after), snapshots.lower_bound(before));
  }

  std::map<LogIndex, std::vector<std::string>> snapshots;
  std::vector<std::string> unfinished;
  bool unreadable = false;
  bool torn = false;  ///< Every snapshot lacks its end.
};

/// Its state is the concatenation of its entries, and so is each reply.
struct TextMachine final : NodeCore::Machine {
  std::string apply(LogIndex, const std::string_view& entry) override { return text.append(entry); }
  std::unique_ptr<Parts> snapshot() override { return std::make_unique<PartList>(std::vector{text}); }
  Result<void> restore(Parts& parts) override {
    text.clear();
    for (std::string part = parts.next(); !part.empty(); part = parts.next()) text += part;
    return {};
  }

  std::string text;
};

/// Records what it is asked to do. A proposal's number is its place in `proposals`, from 1.
struct RecordingReplica final : Replica<Payload> {
  Result<uint64_t> propose(const Payload& entry) override {
    proposals.emplace_back(entry.bytes());
    return proposals.size();
  }
  Result<uint64_t> read() override { return propose(Payload()); }
  Result<void> compact(LogIndex index, Compaction) override {
    compactions.push_back(index);
    return {};
  }
  std::unique_ptr<Replica> copy() const override { return nullptr; }
  void tick(uint32_t) override {}
  void completed(uint64_t) override {}
  void deliver(const Envelope&) override {}
  void take(Output<Payload>&) override {}
  const Durable<Payload>& durable() const override { return *disk; }
  Facts facts() const override { return {}; }
  Aims aims() const override { return {}; }
  Quorum quorum(LogIndex) const override { return {}; }
  void describe(const LogWindow&, ServerView&) const override {}
  void add_to(Hasher&) const override {}

  std::vector<std::string> proposals;
  std::vector<LogIndex> compactions;
  std::unique_ptr<Durable<Payload>> disk = server_protocols().front()->empty();
};

/// Collects the outcomes of requests.
struct Outcomes {
  NodeCore::Done of(const std::string& name) {
    return [this, name](const Ending& ending) {
      constexpr const char* kKinds[] = {"done", "never", "unknown", "full", "no_leader", "refused"};
      text += (text.empty() ? "" : ", ") + name + " " + kKinds[static_cast<size_t>(ending.kind)];
      last = ending.text;
    };
  }
  /// Returns the outcomes since the last call, such as "a done, b unknown".
  std::string take() {
    replies.deliver();
    return std::exchange(text, {});
  }

  ReplyQueue replies;
  std::string text;
  std::string last;  ///< The text of the last outcome.
};

inline Identity three_servers(ServerId self = 1) {
  return {self,       "raft", 7,
          100 + self, 1,      0b111,
          0b111,      0,      {{{1, "127.0.0.1", 1}, 0}, {{2, "127.0.0.1", 2}, 0}, {{3, "127.0.0.1", 3}, 0}}};
}

}  // namespace host_fakes
