// The message loop and the timers of a Maelstrom node. You should not need to change this file.
//
// Everything runs on one thread, one handler or timer at a time, so your code needs no locks. A handler must
// never sleep or wait: to do something later, set a timer.
#pragma once

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

using Json = nlohmann::json;

struct Message {
  std::string src;
  Json body;
};

/// Prints a line to standard error. Standard output is only for messages.
inline void log_line(const std::string& text) {
  std::cerr << text + "\n";
}

/// Tells Paxoscope this server's state, for the lab. If you use it, call it after every change.
inline void report_state(const Json& state) {
  log_line("paxoscope-state " + state.dump());
}

class Node {
 public:
  using Clock = std::chrono::steady_clock;
  using Handler = std::function<void(const Message&)>;
  /// Identifies a timer by its deadline and its number.
  using Timer = std::pair<Clock::time_point, int64_t>;

  /// Returns this server's name, such as "n0". It is set before `start` is called.
  const std::string& id() const { return id_; }
  /// Returns the other servers.
  const std::vector<std::string>& peers() const { return peers_; }

  /// Calls `handler` for each request of this type.
  void on(const std::string& type, Handler handler) { handlers_[type] = std::move(handler); }

  /// Sends a message. It may be lost, delayed or duplicated.
  void send(const std::string& dest, const Json& body) const {
    std::cout << Json{{"src", id_}, {"dest", dest}, {"body", body}}.dump() + "\n" << std::flush;
  }

  void reply(const Message& request, Json body) const {
    body["in_reply_to"] = request.body.at("msg_id");
    send(request.src, body);
  }

  /// Sends a request. `on_reply` is called at most once, and possibly much later.
  void call(const std::string& dest, Json body, Handler on_reply) {
    body["msg_id"] = ++last_msg_id_;
    calls_[last_msg_id_] = std::move(on_reply);
    calls_.erase(last_msg_id_ - kMaxOpenCalls);
    send(dest, body);
  }

  /// Calls `action` once, unless the timer is cancelled first.
  Timer after(std::chrono::milliseconds delay, std::function<void()> action) {
    const Timer timer{Clock::now() + delay, ++last_timer_};
    timers_[timer] = std::move(action);
    return timer;
  }
  /// Does nothing if the timer has fired, or was never set.
  void cancel(const Timer& timer) { timers_.erase(timer); }

  /// Answers `init`, calls `start`, and handles messages and timers until standard input ends.
  void run(const std::function<void()>& start) {
    on("init", [this, start](const Message& request) {
      id_ = request.body.at("node_id");
      for (const Json& server : request.body.at("node_ids"))
        if (server != id_) peers_.push_back(server);
      reply(request, {{"type", "init_ok"}});
      start();
    });
    std::string input;
    for (;;) {
      pollfd readable{STDIN_FILENO, POLLIN, 0};
      if (::poll(&readable, 1, fire_timers()) <= 0) continue;
      char received[65536];
      const ssize_t length = ::read(STDIN_FILENO, received, sizeof received);
      if (length <= 0) return;
      input.append(received, static_cast<size_t>(length));
      for (size_t end = input.find('\n'); end != std::string::npos; end = input.find('\n')) {
        const Json envelope = Json::parse(input.substr(0, end));
        input.erase(0, end + 1);
        dispatch({envelope.at("src"), envelope.at("body")});
      }
    }
  }

 private:
  /// A lost request never gets its reply, so only this many callbacks are kept.
  static constexpr int64_t kMaxOpenCalls = 10'000;

  /// Fires the timers that are due, and returns the milliseconds until the next one, or -1.
  int fire_timers() {
    const Clock::time_point now = Clock::now();
    while (!timers_.empty() && timers_.begin()->first.first <= now)
      timers_.extract(timers_.begin()).mapped()();
    if (timers_.empty()) return -1;
    const auto wait =
        std::chrono::ceil<std::chrono::milliseconds>(timers_.begin()->first.first - Clock::now());
    return std::max(static_cast<int>(wait.count()), 0);
  }

  void dispatch(const Message& message) {
    const std::string type = message.body.at("type");
    if (message.body.contains("in_reply_to")) {
      if (const auto call = calls_.extract(message.body["in_reply_to"].get<int64_t>()))
        call.mapped()(message);
    } else if (const auto handler = handlers_.find(type); handler != handlers_.end()) {
      handler->second(message);
    } else {
      log_line("no handler for " + type + " from " + message.src);
    }
  }

  std::string id_;
  std::vector<std::string> peers_;
  std::map<std::string, Handler> handlers_;
  std::map<int64_t, Handler> calls_;
  std::map<Timer, std::function<void()>> timers_;
  int64_t last_msg_id_ = 0;
  int64_t last_timer_ = 0;
};
