// Drivers in one process that can start late, stop and start again.
#pragma once

#include <doctest/doctest.h>

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "library/driver.h"
#include "tests/library/key_value.h"
#include "tests/server/process/processes.h"

namespace test_library {

/// Servers 1, 2 and 3 are the first members.
template <class DriverType>
class DriverNetwork {
 public:
  static constexpr std::chrono::milliseconds kTimeout{40};

  DriverNetwork() = default;
  DriverNetwork(const DriverNetwork&) = delete;
  DriverNetwork& operator=(const DriverNetwork&) = delete;
  ~DriverNetwork() {
    while (!drivers_.empty()) stop(drivers_.begin()->first);
  }

  static omnipaxos::Config config_of(ServerId id) {
    std::vector<ServerId> peers = {1, 2, 3};
    std::erase(peers, id);
    return omnipaxos::Config::with(1, id, peers).value();
  }
  auto sender() {
    return [this](ServerId to, std::string message) {
      const std::scoped_lock lock(mutex_);
      if (drivers_.contains(to)) drivers_[to]->receive(std::move(message));
    };
  }
  DriverType& add(ServerId id, std::unique_ptr<DriverType> driver) {
    const std::scoped_lock lock(mutex_);
    return *(drivers_[id] = std::move(driver));
  }
  /// Starts a Driver with an empty storage.
  template <class Start>
  DriverType& start(ServerId id, Start start_driver) {
    return add(id, start_driver(config_of(id), {}, kTimeout, {.send = sender()}, {}).value());
  }
  /// Lets servers 1 and 2 found the cluster while server 3 is not running.
  template <class Log>
  static void found_without_third(Log& log) {
    REQUIRE(log.post([](auto& replica) { CHECK(replica.found_without({3})); }));
  }
  void stop(ServerId id) {
    std::unique_lock lock(mutex_);
    const auto stopped = drivers_.extract(id);
    lock.unlock();
  }

 private:
  std::mutex mutex_;
  std::map<ServerId, std::unique_ptr<DriverType>> drivers_;
};

}  // namespace test_library
