// A host's ports (host/common/ports.h) in a real process.
#pragma once

#include <utility>  // Boost 1.74 needs it first.
//
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <functional>

#include "node/files/records.h"
#include "node/host/common/ports.h"
#include "node/io/peers.h"
#include "node/live/reporter.h"
#include "node/platform/clock.h"

namespace paxoscope::native {

class AsioRuntime final : public HostRuntime {
 public:
  AsioRuntime(boost::asio::io_context& context, std::function<void()> on_timer, std::function<void()> on_stop)
      : context_(context), timer_(context), on_timer_(std::move(on_timer)), on_stop_(std::move(on_stop)) {}

  int64_t now_us() override { return native::now_us(); }
  uint64_t random() override { return draw_seed(); }
  void post(std::function<void()> job) override { boost::asio::post(context_, std::move(job)); }
  void set_timer(int64_t delay_ms) override {
    timer_.expires_after(std::chrono::milliseconds(delay_ms));
    timer_.async_wait([this](boost::system::error_code error) {
      if (!error) on_timer_();
    });
  }
  void stopped() override {
    on_stop_();
    // The last replies still have to reach their clients.
    timer_.expires_after(std::chrono::milliseconds(50));
    timer_.async_wait([this](boost::system::error_code) { context_.stop(); });
  }

 private:
  boost::asio::io_context& context_;
  boost::asio::steady_timer timer_;
  std::function<void()> on_timer_;
  std::function<void()> on_stop_;
};

/// Passes a host's events to the reporter while it has a trace file or a watcher.
class ReportingObserver final : public HostObserver {
 public:
  explicit ReportingObserver(Reporter::Server server) : reporter_(std::move(server)) {}

  Reporter& reporter() { return reporter_; }

  void received(const Envelope& message, uint64_t number) override {
    if (reporter_.active()) reporter_.received(message, number);
  }
  void stepped(const Output<Payload>& output) override {
    if (reporter_.active()) reporter_.report_step(output);
  }
  void sent(const Envelope& message, uint64_t number) override {
    if (reporter_.active()) reporter_.sent(message, number);
  }
  void began_write(uint64_t write) override {
    if (reporter_.active()) reporter_.began_write(write);
  }
  void finished_write(uint64_t write, int64_t duration_us) override {
    reporter_.disk_write_us = duration_us;
    if (reporter_.active()) reporter_.finished_write(write);
  }
  void applied(LogIndex index) override {
    if (reporter_.active()) reporter_.applied(index);
  }
  void flush() override {
    if (reporter_.active()) reporter_.flush();
  }

 private:
  Reporter reporter_;
};

}  // namespace paxoscope::native
