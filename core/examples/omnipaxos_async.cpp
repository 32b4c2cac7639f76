// Three replicas, each with a thread, timers and a storage file of its own. Nothing polls: messages and
// writes leave through callbacks, and append() returns a future. The files are in the working
// directory. Pass --first-start once to create them; every later run restarts from them.
#include <paxoscope/library/driver.h>
#include <paxoscope/node/storage_file/storage_file.h>

#include <future>
#include <iostream>
#include <map>
#include <mutex>

using namespace paxoscope;
using namespace paxoscope::omnipaxos;
using namespace std::chrono_literals;

using StringDriver = Driver<std::string>;

/// Stands in for sockets: it passes bytes to the replicas that are running.
class Transport {
 public:
  ~Transport() {
    for (auto& [pid, replica] : replicas_) (void)replica->stop();
  }
  StringDriver& add(ServerId pid, std::unique_ptr<StringDriver> replica) {
    const std::lock_guard lock(mutex_);
    return *(replicas_[pid] = std::move(replica));
  }
  void send(ServerId to, std::string message) {
    const std::lock_guard lock(mutex_);
    if (replicas_.contains(to)) replicas_.at(to)->receive(std::move(message));
  }

 private:
  std::mutex mutex_;
  std::map<ServerId, std::unique_ptr<StringDriver>> replicas_;
};

StringDriver& start(Transport& network, ServerId pid, const std::vector<ServerId>& peers,
                    bool is_first_start) {
  using File = native::StorageFile<std::string>;
  const std::string path = "replica-" + std::to_string(pid) + ".storage";
  // Only the operator knows whether a missing file is new or lost, so do not test whether it exists.
  const auto file = std::make_shared<File>((is_first_start ? File::create(path) : File::open(path)).value());

  StringDriver::Callbacks callbacks;
  callbacks.send = [&network](ServerId to, std::string message) { network.send(to, std::move(message)); };
  callbacks.write_changes = [file](const auto& changes, const auto& done) { done(file->write(changes)); };
  callbacks.error = [](const Error& error) { std::cerr << error.text << '\n'; };

  const auto election_timeout = 100ms;
  const Config config = Config::with(1, pid, peers).value();
  return network.add(pid, StringDriver::start(config, file->storage(), election_timeout, callbacks).value());
}

void run(bool is_first_start) {
  Transport network;
  start(network, 1, {2, 3}, is_first_start);
  StringDriver& replica = start(network, 2, {1, 3}, is_first_start);
  start(network, 3, {1, 2}, is_first_start);

  // Wait for a future...
  const AppendResult result = replica.append("first").wait();
  if (result.state == FutureState::resolved)
    std::cout << "first is decided at index " << result.index << '\n';

  // ...or give it a callback.
  const auto index = std::make_shared<std::promise<LogIndex>>();
  replica.append("second").then([index](const AppendResult& second) { index->set_value(second.index); });
  std::cout << "second is decided at index " << index->get_future().get() << '\n';
}

int main(int count, char** arguments) try {
  run(count > 1 && std::string_view(arguments[1]) == "--first-start");
} catch (const std::exception& failure) {
  std::cerr << failure.what() << '\n';
  return 1;
}
