// A replicated job queue. One state machine gives replies, answers reads and survives a restart and a
// reconfiguration. All servers run in this process, each with a storage file of its own.
#include <paxoscope/library/machine_driver.h>
#include <paxoscope/node/storage_file/storage_file.h>

#include <filesystem>
#include <iostream>
#include <map>
#include <mutex>

using namespace paxoscope;
using namespace paxoscope::omnipaxos;
using namespace std::chrono_literals;

/// Adds a job, or takes the oldest one if `job` is empty.
struct Request {
  std::string job;
};
template <class A>
void fields(A& a, Request& m) {
  a(m.job);
}

class Jobs final : public StateMachine<Request> {
 public:
  std::string apply(LogIndex index, const Request& request) override {
    if (request.job.empty())
      return waiting_.empty() ? "nothing" : waiting_.extract(waiting_.begin()).mapped();
    waiting_.emplace(index, request.job);
    return "queued";
  }
  std::unique_ptr<Parts> snapshot() override { return parts_of(waiting_); }
  Result<void> restore(Parts& parts) override {
    if (!read_parts(parts, waiting_)) return fail("the snapshot does not contain jobs");
    return {};
  }
  [[nodiscard]] size_t size() const { return waiting_.size(); }

 private:
  std::map<LogIndex, std::string> waiting_;
};

using JobDriver = MachineDriver<Request>;
using File = native::StorageFile<MachineEntry>;

struct Server {
  Jobs jobs;  // It outlives the driver.
  std::unique_ptr<JobDriver> driver;
};

/// Stands for your network: it passes each message to the receiver's receive(), if that is running.
class Cluster {
 public:
  Cluster() = default;
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;
  ~Cluster() {
    while (!servers_.empty()) stop(servers_.begin()->first);
  }

  /// Servers 1 to 3 are the first members, and any other is a spare.
  Server& start(ServerId id, bool is_first_start) {
    const std::string path = "jobs-" + std::to_string(id) + ".storage";
    if (is_first_start) std::filesystem::remove(path);  // Only an example may do this.
    std::vector<ServerId> peers = {1, 2, 3};
    const bool is_member = std::erase(peers, id) == 1;
    const Config config = Config::with(1, id, peers).value();
    auto server = std::make_unique<Server>();

    const auto file =
        std::make_shared<File>((is_first_start ? File::create(path) : File::open(path)).value());
    JobDriver::Settings settings;
    settings.send = [this](ServerId to, std::string message) { send(to, std::move(message)); };
    settings.write_changes = [file](const auto& changes, const auto& done) { done(file->write(changes)); };
    const auto start = is_member ? JobDriver::start : JobDriver::start_spare;
    server->driver = start(config, file->storage(), 100ms, server->jobs, settings, {}).value();

    const std::scoped_lock lock(mutex_);
    return *(servers_[id] = std::move(server));
  }

  void stop(ServerId id) {
    std::unique_lock lock(mutex_);
    const auto stopped = servers_.extract(id);
    lock.unlock();  // The driver may be sending while it stops.
  }

 private:
  void send(ServerId to, std::string message) {
    const std::scoped_lock lock(mutex_);
    if (servers_.contains(to)) servers_[to]->driver->receive(std::move(message));
  }

  std::mutex mutex_;
  std::map<ServerId, std::unique_ptr<Server>> servers_;
};

std::string count_jobs(Server& server) {
  const auto count = [&jobs = server.jobs] { return std::to_string(jobs.size()); };
  return server.driver->read(count).within(60s).wait().reply.value_or("unknown");
}

int main() {
  Cluster cluster;
  JobDriver& driver = *cluster.start(1, true).driver;
  for (const ServerId id : {2U, 3U}) cluster.start(id, true);
  Server& spare = cluster.start(4, true);

  for (const char* job : {"build", "test", "deploy"}) {
    const AppendResult result = driver.append({job}).within(60s).wait();
    std::cout << "reply: " << result.reply.value_or("none") << '\n';
  }

  // A session makes it safe to retry after a deadline: only one job is taken.
  const Request take;
  const CommandId id{std::stoull(driver.open_session().wait().reply.value()), 1};
  AppendResult taken = driver.append(id, take).within(1s).wait();
  while (taken.state == FutureState::unknown) taken = driver.append(id, take).within(1s).wait();
  std::cout << "reply: " << taken.reply.value_or("none") << '\n';

  cluster.stop(2);
  std::cout << "jobs at server 2, after its restart: " << count_jobs(cluster.start(2, false)) << '\n';

  if (driver.reconfigure({1, 2, 4}).wait().state != FutureState::resolved) return 1;
  // A spare cancels requests until it has joined.
  std::string count = count_jobs(spare);
  for (; count == "unknown"; count = count_jobs(spare)) std::this_thread::sleep_for(10ms);
  std::cout << "jobs at the new server 4: " << count << '\n';
}
