// A driver whose thread is blocked in its write callback.
#pragma once

#include <future>
#include <memory>
#include <string>
#include <thread>

#include "library/driver.h"
#include "tests/library/key_value.h"

namespace test_library {

/// A cluster of one. Its first write has begun when the constructor returns, and lasts until resume().
class StalledDriver {
 public:
  using Log = omnipaxos::Driver<KeyValue>;

  StalledDriver() {
    Log::Callbacks callbacks{.send = [](ServerId, const std::string&) {}};
    callbacks.write_changes = [this, is_first = true](const auto&, const auto& done) mutable {
      if (std::exchange(is_first, false)) {
        stalled_.set_value(std::this_thread::get_id());
        resumed_.get_future().wait();
      }
      done({});
    };
    std::future<std::thread::id> stalled = stalled_.get_future();
    log_ = Log::start(omnipaxos::Config::with(1, 1, {}).value(), {}, std::chrono::milliseconds(20), callbacks)
               .value();
    thread_ = stalled.get();
  }
  ~StalledDriver() { resume(); }

  void resume() {
    if (!std::exchange(is_resumed_, true)) resumed_.set_value();
  }
  Log& log() { return *log_; }
  [[nodiscard]] std::thread::id thread() const { return thread_; }

 private:
  std::promise<std::thread::id> stalled_;
  std::promise<void> resumed_;
  bool is_resumed_ = false;
  std::thread::id thread_;
  std::unique_ptr<Log> log_;
};

}  // namespace test_library
