// Servers that are killed, stopped, cut off, out of disk, compacted and replaced while clients write, read and pipeline: nothing that was acknowledged is lost, and what the
// clients saw has an order that explains it.
#ifdef PAXOSCOPE_SERVERS

#include <atomic>
#include <charconv>
#include <condition_variable>
#include <fstream>
#include <mutex>
#include <random>
#include <set>
#include <thread>

#include "serve_processes.h"
#include "tests/effort.h"

using namespace paxoscope::test;

namespace {

constexpr int kKeys = 20;
/// The time between a client's requests. Without it, a faster machine would only make the history longer.
constexpr std::chrono::milliseconds kThinkTime{5};

/// What clients asked and saw, in the order in which it happened, as Jepsen writes it down. Any thread.
class Recorder {
 public:
  /// A number that no other process has.
  int process() { return ++processes_; }
  void line(int process, const char* type, bool writes, const std::string& key, const std::string& value) {
    std::string text = "{\"process\":" + std::to_string(process) + ",\"type\":\"" + type + "\",\"f\":\"" + (writes ? "put" : "get") +
                       "\",\"key\":\"" + key + "\",\"value\":\"" + value + "\"}\n";
    const std::lock_guard lock(mutex_);
    text_ += text;
    if (type != std::string("ok")) return;
    ++done_;
    changed_.notify_all();
  }
  /// Until so many more operations are acknowledged.
  void wait_for(size_t more) {
    std::unique_lock lock(mutex_);
    for (const size_t enough = done_ + more; done_ < enough;)
      REQUIRE(changed_.wait_for(lock, kBound, [&, before = done_] { return done_ > before; }));
  }
  size_t done() {
    const std::lock_guard lock(mutex_);
    return done_;
  }
  /// `paxoscope check-history`; 0: linearizable.
  int judge(const std::string& more = {}) {
    const std::lock_guard lock(mutex_);
    const Scratch scratch;
    std::ofstream(scratch.file("history.jsonl")) << text_ << more;
    return Process({"check-history", "--model", "kv", scratch.file("history.jsonl")}).wait();
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::string text_;
  size_t done_ = 0;
  std::atomic<int> processes_ = 0;
};

std::string key_of(uint64_t number) { return "k" + std::to_string(number % kKeys); }

/// Writes what nobody else writes, and reads, at one server after the other.
class ChaosClient {
 public:
  ChaosClient(const Cluster& servers, Recorder& recorder, uint64_t seed) : servers_(servers), recorder_(recorder), random_(seed), id_(seed) {}

  void run(const std::atomic<bool>& over) {
    for (; !over; std::this_thread::sleep_for(kThinkTime)) ask(random_() % 2 == 0, key_of(random_()));
  }

 private:
  void ask(bool writes, const std::string& key) {
    if (!client_ || !client_->connected()) {
      id_ = id_ % servers_.size() + 1;
      client_ = std::make_unique<RedisClient>(servers_.port(id_), std::chrono::seconds(3));
      if (!client_->connected()) return;
    }
    const std::string value = writes ? std::to_string(process_) + "." + std::to_string(++number_) : "";
    recorder_.line(process_, "invoke", writes, key, value);
    const auto reply = writes ? client_->ask({"SET", key, value}) : client_->ask({"GET", key});
    const bool failed = reply && reply->front() == '-';
    if (reply && !failed) return recorder_.line(process_, "ok", writes, key, writes ? value : *reply == "(none)" ? "" : *reply);
    const bool no_effect = failed && reply->rfind("-TRYAGAIN", 0) == 0;
    recorder_.line(process_, no_effect ? "fail" : "info", writes, key, value);
    if (!no_effect) process_ = recorder_.process();  // nobody knows whether it will still happen
    client_.reset();
  }

  const Cluster& servers_;
  Recorder& recorder_;
  std::mt19937_64 random_;
  size_t id_;
  std::unique_ptr<RedisClient> client_;
  int process_ = recorder_.process();
  int number_ = 0;
};

/// Pipelines rising values for a key of its own, with reads between them, and checks that each connection's commands take effect
/// in order.
class PipeliningClient {
 public:
  explicit PipeliningClient(const Cluster& servers) : servers_(servers) {}

  void run(const std::atomic<bool>& over) {
    for (size_t id = 1; !over; id = id % servers_.size() + 1) {
      RedisClient client(servers_.port(id), std::chrono::seconds(3));
      first_ = sent_ + 1;
      least_ = 0;
      for (int batch = 0; batch < 10 && !over && run_batch(client); ++batch) std::this_thread::sleep_for(kThinkTime);
      std::this_thread::sleep_for(kThinkTime);
    }
  }
  uint64_t checked_reads() const { return checked_reads_; }

 private:
  static constexpr int kRuns = 3, kWritesPerRun = 8;

  bool run_batch(RedisClient& client) {
    std::string commands;
    uint64_t value = sent_;
    for (int run = 0; run < kRuns; ++run) {
      for (int i = 0; i < kWritesPerRun; ++i)
        commands += paxoscope::resp::command(std::vector<std::string_view>{"SET", "pipelined", std::to_string(++sent_)});
      commands += paxoscope::resp::command(std::vector<std::string_view>{"GET", "pipelined"});
    }
    client.send(commands);
    for (int run = 0; run < kRuns; ++run) {
      for (int i = 0; i < kWritesPerRun; ++i) {
        ++value;
        if (client.reply() == "+OK") least_ = value;
      }
      const std::optional<std::string> reply = client.reply();
      if (!reply) return false;
      if (reply->front() != '-') check_read(*reply == "(none)" ? 0 : std::stoull(*reply), value);
    }
    return true;
  }
  void check_read(uint64_t read, uint64_t newest_written) {
    // A write of an earlier connection that got no answer may take effect at any time.
    if (read != 0 && read < first_) return;
    CHECK(read >= least_);
    CHECK(read <= newest_written);
    least_ = read;
    ++checked_reads_;
  }

  const Cluster& servers_;
  uint64_t sent_ = 0;   ///< The newest value that was sent.
  uint64_t first_ = 0;  ///< The first value of this connection.
  uint64_t least_ = 0;  ///< The newest value that this connection saw acknowledged or read.
  std::atomic<uint64_t> checked_reads_ = 0;
};

constexpr const char* kPrograms[] = {"redis-cli", "curl", "redis-py", "ioredis"};

/// One request by one of kPrograms. Returns whether it was acknowledged.
bool ask_by(const std::string& program, bool writes, const Cluster& servers, Recorder& recorder) {
  const int process = recorder.process();
  const size_t id = process % servers.size() + 1;
  const std::string key = key_of(process), value = writes ? program + std::to_string(process) : "";
  std::vector<std::string> arguments{source_path("tests/server/process/client.sh"), program,
                                     std::to_string(servers.port(id)), std::to_string(servers.page(id)), key};
  if (writes) arguments.push_back(value);
  recorder.line(process, "invoke", writes, key, value);
  // A child of popen() would inherit the sockets of the links, and keep those that have ended half open.
  Process client(arguments, false, "sh");
  const std::string said = client.line();
  const bool done = client.wait_or_kill() == 0;
  recorder.line(process, done ? "ok" : "info", writes, key, writes || !done ? value : said.substr(0, said.find('\n')));
  return done;
}

/// Six of our own, one that pipelines, and with `programs` those of kPrograms in turn, until this ends.
class ChaosClients {
 public:
  ChaosClients(const Cluster& servers, Recorder& recorder, bool programs) : pipelining_(servers) {
    threads_.emplace_back([this] { pipelining_.run(over_); });
    for (uint64_t seed = 1; seed <= 6; ++seed)
      threads_.emplace_back([&, seed] { ChaosClient(servers, recorder, seed).run(over_); });
    if (programs) threads_.emplace_back([&] { run_programs(servers, recorder); });
  }
  /// Each of kPrograms has had a write and a read acknowledged.
  bool all_served() const { return all_served_; }
  uint64_t pipelined_reads() const { return pipelining_.checked_reads(); }
  ~ChaosClients() {
    over_ = true;
    for (std::thread& thread : threads_) thread.join();
  }

 private:
  void run_programs(const Cluster& servers, Recorder& recorder) {
    constexpr size_t kWays = 2 * std::size(kPrograms);
    std::set<size_t> served;
    for (size_t way = 0; !over_; way = (way + 1) % kWays) {
      if (served.contains(way) && effort(1, 1, 0) == 0) {  // Starting a program is costly, so only the deep run repeats it.
        std::this_thread::sleep_for(kThinkTime);
        continue;
      }
      if (ask_by(kPrograms[way / 2], way % 2 == 0, servers, recorder)) served.insert(way);
      all_served_ = served.size() == kWays;
    }
  }

  PipeliningClient pipelining_;
  std::atomic<bool> over_ = false, all_served_ = false;
  std::vector<std::thread> threads_;
};

enum class Fault : uint8_t { kill, freeze, silent_links, broken_links, kill_all };
constexpr uint64_t kFaultKinds = 5;

/// One fault at server `id`, some operations meanwhile, and its end.
void strike(Cluster& servers, Recorder& recorder, Fault fault, size_t id, size_t meanwhile) {
  switch (fault) {
    case Fault::kill_all:
      for (size_t each = 1; each <= servers.size(); ++each) servers[each].signal(SIGKILL);
      for (size_t each = 1; each <= servers.size(); ++each) servers.kill(each);
      for (size_t each = 1; each <= servers.size(); ++each) servers.start(each);
      return;
    case Fault::freeze:
      servers[id].freeze();
      recorder.wait_for(meanwhile);
      servers[id].signal(SIGCONT);
      return;
    case Fault::silent_links:
    case Fault::broken_links: {
      servers.set_links(id, fault == Fault::silent_links ? Links::State::silent : Links::State::broken);
      recorder.wait_for(meanwhile);
      servers.set_links(id, Links::State::open);
      return;
    }
    case Fault::kill:
      servers.kill(id);
      recorder.wait_for(meanwhile);
      servers.start(id);
  }
}

/// Server 1 starts without room for its next log, and goes on once there is some.
void fill_disk(Cluster& servers, Recorder& recorder, const SmallDisk& disk) {
  const auto wait_until_said = [&](const char* words) {
    for (std::string line; (line = servers[1].line()).find(words) == std::string::npos;) REQUIRE(!line.empty());
  };
  servers.kill(1);
  disk.leave_room(0);
  servers.launch(1);
  wait_until_said("pausing until");
  recorder.wait_for(20);
  disk.leave_room(1'000);
  wait_until_said("resuming");
}

/// Compacts the logs while one server is down. It then needs a snapshot, as does the server that replaces it if the protocol can.
void compact_and_replace(Cluster& servers, const std::string& protocol, std::mt19937_64& random) {
  const size_t id = random() % 3 + 1;
  servers.kill(id);
  REQUIRE(servers.compact({id % 3 + 1, (id + 1) % 3 + 1}));
  servers.start(id);
  if (protocol != "multipaxos") servers.replace(random() % 3 + 1);
}

/// The first seed begins with each kind of fault at the leader, and has full disks and other people's clients.
void play(const std::string& protocol, uint64_t seed, uint64_t faults) {
  CAPTURE(seed);
  const bool first = seed == 1;
  const SmallDisk disk(1'000);
  Cluster servers(3, {"--protocol", protocol, "--timeout-ms", "1000"}, first ? disk.file("d1") : "");
  Recorder recorder;
  {
    const ChaosClients clients(servers, recorder, first);
    std::mt19937_64 random(seed);
    recorder.wait_for(100);
    for (uint64_t fault = 0, strikes = 0; fault < faults; ++fault) {
      if (first && disk && fault % 16 == 2)
        fill_disk(servers, recorder, disk);
      else if (protocol != "register" && fault % 32 == 4)
        compact_and_replace(servers, protocol, random);
      else if (first && strikes < kFaultKinds)
        strike(servers, recorder, static_cast<Fault>(strikes++), protocol == "register" ? fault % 3 + 1 : servers.leader(1), 100);
      else
        strike(servers, recorder, static_cast<Fault>(random() % kFaultKinds), random() % 3 + 1, random() % (random() % 8 == 0 ? 1'000 : 20));
      recorder.wait_for(random() % 20);
    }
    CHECK(eventually([&] { return clients.all_served() == first; }));
    CHECK(eventually([&] { return clients.pipelined_reads() > 0; }));
  }
  for (size_t id = 1; id <= 3; ++id) servers.kill(id);
  for (size_t id = 1; id <= 3; ++id) servers.start(id);
  for (size_t id = 1; id <= 3; ++id)
    for (int key = 0; key < kKeys; ++key) {
      const int process = recorder.process();
      std::optional<std::string> reply;
      recorder.line(process, "invoke", false, key_of(key), "");
      REQUIRE(eventually([&] { return (reply = RedisClient(servers.port(id)).ask({"GET", key_of(key)})) && reply->front() != '-'; }));
      recorder.line(process, "ok", false, key_of(key), *reply == "(none)" ? "" : *reply);
    }
  MESSAGE(std::string(first ? "# | " : "# ") << protocol << ": " << faults << " faults, " << recorder.done() << " operations were acknowledged");
  CHECK(recorder.judge() == 0);
  // It would have seen a lost write.
  CHECK(recorder.judge("{\"process\":0,\"type\":\"invoke\",\"f\":\"get\",\"key\":\"k1\",\"value\":\"\"}\n"
                       "{\"process\":0,\"type\":\"ok\",\"f\":\"get\",\"key\":\"k1\",\"value\":\"\"}\n") == 1);
}

/// Returns the number of faults for each protocol. PAXOSCOPE_FAULTS overrides the default.
uint64_t total_faults() {
  const char* variable = std::getenv("PAXOSCOPE_FAULTS");
  const std::string text = variable != nullptr ? variable : "";
  if (text.empty()) return effort(2'500, 20, 10);
  uint64_t faults = 0;
  const char* end = std::from_chars(text.data(), text.data() + text.size(), faults).ptr;
  if (faults == 0 || end != text.data() + text.size()) FAIL("PAXOSCOPE_FAULTS is '" << text << "', but must be a positive number, such as 500.");
  return faults;
}

/// Anew every few faults, so that each history is judged in a moment.
void play(const std::string& protocol) {
  for (uint64_t seed = 1, left = total_faults(); left > 0; ++seed) {
    const uint64_t faults = std::min<uint64_t>(left, 50);
    play(protocol, seed, faults);
    left -= faults;
  }
}

}  // namespace

TEST_SUITE("serve chaos") {
  TEST_CASE("Raft") { play("raft-both"); }
  TEST_CASE("OmniPaxos") { play("omnipaxos"); }
  TEST_CASE("Multi-Paxos") { play("multipaxos"); }
  TEST_CASE("Registers") { play("register"); }
}

#endif
