// Servers of `paxoscope serve` as processes, and a client that speaks to them as redis-cli does.
#pragma once

#include <algorithm>
#include <cerrno>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "links.h"
#include "node/store/resp.h"
#include "processes.h"

namespace paxoscope::test {

/// Repeats `call` while it fails with EINTR, as a call on a socket does when this process is suspended and continued.
template <class Call>
ssize_t retry_interrupted(Call call) {
  for (;;)
    if (const ssize_t result = call(); result >= 0 || errno != EINTR) return result;
}

inline ssize_t receive_some(int socket, char* buffer, size_t size) {
  return retry_interrupted([&] { return ::recv(socket, buffer, size, 0); });
}

/// Returns false if the connection ends first.
inline bool send_all(int socket, std::string_view bytes) {
  for (ssize_t sent = 0; !bytes.empty(); bytes.remove_prefix(static_cast<size_t>(sent)))
    if ((sent = retry_interrupted([&] { return ::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL); })) < 0) return false;
  return true;
}

/// A connection that waits so long for each answer.
class RedisClient {
 public:
  explicit RedisClient(int port, std::chrono::seconds patience_s = kBound) {
    socket_ = tcp_socket();
    const sockaddr_in address = loopback(port);
    const timeval patience{patience_s.count(), 0};
    ::setsockopt(socket_, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    if (::connect(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) close();
  }
  ~RedisClient() { close(); }
  RedisClient(const RedisClient&) = delete;
  RedisClient& operator=(const RedisClient&) = delete;

  bool connected() const { return socket_ >= 0; }
  void send(std::string_view bytes) {
    if (connected() && !send_all(socket_, bytes)) close();
  }
  /// The next reply: "+OK", ":3", "-ERR …", a text as it is, a list's items with spaces between, "(none)". Nothing: the
  /// connection has ended.
  std::optional<std::string> reply() {
    const std::optional<std::string> line = take_line();
    if (!line || line->empty()) return std::nullopt;
    const long count = std::atol(line->c_str() + 1);
    if (line->front() == '*') {
      std::string all;
      for (long i = 0; i < count; ++i) {
        const auto item = reply();
        if (!item) return item;
        all += (i == 0 ? "" : " ") + *item;
      }
      return all;
    }
    if (line->front() != '$') return line;
    if (count < 0) return "(none)";
    return take(static_cast<size_t>(count));
  }
  std::optional<std::string> ask(const std::vector<std::string_view>& words) {
    send(resp::command(words));
    return reply();
  }

 private:
  void close() {
    if (socket_ >= 0) ::close(socket_);
    socket_ = -1;
  }
  bool receive() {
    char bytes[4096];
    const ssize_t got = connected() ? receive_some(socket_, bytes, sizeof bytes) : 0;
    if (got <= 0) close();
    if (got > 0) in_.append(bytes, static_cast<size_t>(got));
    return got > 0;
  }
  std::optional<std::string> take_line() {
    size_t end;
    while ((end = in_.find("\r\n")) == std::string::npos)
      if (!receive()) return std::nullopt;
    std::string line = in_.substr(0, end);
    in_.erase(0, end + 2);
    return line;
  }
  std::optional<std::string> take(size_t size) {
    while (in_.size() < size + 2)
      if (!receive()) return std::nullopt;
    std::string text = in_.substr(0, size);
    in_.erase(0, size + 2);
    return text;
  }

  int socket_ = -1;
  std::string in_;
};

/// What a server says to a person who asks once. A SET whose end nobody knows, since it went through a server that stopped
/// leading, is said again: that does no harm.
inline std::string ask(int port, const std::vector<std::string_view>& words) {
  std::string reply;
  for (int tries = 0; tries < 20 && (tries == 0 || (words[0] == "SET" && reply.starts_with("-UNKNOWN"))); ++tries)
    reply = RedisClient(port).ask(words).value_or("(no answer)");
  return reply;
}

/// Repeats a command while the server answers TRYAGAIN, which means that it had no effect. A membership change gets that answer if a
/// voter is slow to respond, whatever the request timeout is.
inline std::string insist(int port, const std::vector<std::string_view>& words) {
  std::string reply;
  eventually([&] { return !(reply = ask(port, words)).starts_with("-TRYAGAIN"); });
  return reply;
}

/// "PUT /keys/x" at this port. The answer: "200 BODY".
inline std::string http(int port, const std::string& what, const std::string& body = "", const std::string& more = "") {
  const int socket = connected_to(port);
  const std::string request = what + " HTTP/1.1\r\nHost: 127.0.0.1:" + std::to_string(port) + "\r\nConnection: close\r\n" + more +
                              "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
  REQUIRE(::send(socket, request.data(), request.size(), 0) == static_cast<ssize_t>(request.size()));
  const std::string answer = read_from(socket, std::string(1, '\0'));  // to the end
  ::close(socket);
  return answer.substr(9, 3) + " " + answer.substr(answer.find("\r\n\r\n") + 4);
}

/// Servers 1..count of one cluster, on the loopback, each with a folder, and with links that can be cut.
class Cluster {
 public:
  /// `first_folder`: of server 1, where that is not to lie beside the others. Requests time out only if `options` has --timeout-ms.
  explicit Cluster(size_t count, std::vector<std::string> options = {}, std::string first_folder = {})
      : first_folder_(std::move(first_folder)), options_(std::move(options)), ports_(free_ports(3 * count)), processes_(count) {
    if (std::ranges::count(options_, "--timeout-ms") == 0) options_.insert(options_.end(), {"--timeout-ms", kLongTimeout});
    for (size_t id = 1; id <= count; ++id) {
      server_ids_.push_back(id);
      std::vector<int>& routes = routes_.emplace_back();
      for (size_t to = 1; to <= count; ++to) routes.push_back(to == id ? ports_[id - 1] : links_.add(ports_[to - 1]));
    }
    for (size_t id = 1; id <= count; ++id) launch(id);
    for (size_t id = 1; id <= count; ++id) ready(id);
    // A test may stop any server at once, which the others would wait for until the cluster is founded.
    for (size_t id = 1; count > 1 && id <= count; ++id)
      REQUIRE(eventually([&] { return http(page(id), "GET /health").starts_with("200"); }));
    // A single server refuses local reads until then. Unlike /health, this makes no request that a test would count.
    if (count == 1 && std::ranges::count(options_, "register") == 0)
      REQUIRE(eventually([&] { return http(page(1), "GET /metrics").find("\npaxoscope_has_leader 1") != std::string::npos; }));
  }
  size_t size() const { return processes_.size(); }
  int port(size_t id) const { return ports_[processes_.size() + id - 1]; }
  int page(size_t id) const { return ports_[2 * processes_.size() + id - 1]; }
  int port_for_servers(size_t id) const { return ports_[id - 1]; }
  Process& operator[](size_t id) { return *processes_[id - 1]; }
  std::string folder(size_t id) const { return id == 1 && !first_folder_.empty() ? first_folder_ : scratch_.file("d" + std::to_string(id)); }
  std::vector<std::string> arguments(size_t id) const {
    std::string peers;
    for (size_t to = 0; to < size(); ++to)
      peers += (to == 0 ? "" : ",") + std::to_string(server_ids_[to]) + "=" + std::to_string(routes_[id - 1][to]);
    std::vector<std::string> all{"serve", "--id", std::to_string(server_ids_[id - 1]), "--peers", peers, "--data", folder(id),
                                 "--clients", std::to_string(port(id)), "--page", std::to_string(page(id))};
    all.insert(all.end(), options_.begin(), options_.end());
    return all;
  }
  /// All links of one server, in both directions.
  void set_links(size_t id, Links::State state) {
    for (size_t other = 1; other <= size(); ++other)
      if (other != id) set_link(id, other, state);
  }
  /// The link between two servers, in both directions.
  void set_link(size_t a, size_t b, Links::State state) {
    for (const auto& [from, to] : {std::pair(a, b), std::pair(b, a)}) links_.set((from - 1) * (size() - 1) + to - (to > from ? 2 : 1), state);
  }
  void kill(size_t id) {
    (*this)[id].end(SIGKILL);
    processes_[id - 1].reset();
  }
  void launch(size_t id) { processes_[id - 1] = std::make_unique<Process>(arguments(id)); }
  /// It listens when this returns.
  void ready(size_t id) {
    const std::string line = (*this)[id].line();
    CAPTURE(line);
    REQUIRE(line.find("redis-cli -p " + std::to_string(port(id))) != std::string::npos);
  }
  void start(size_t id) {
    launch(id);
    ready(id);
  }
  /// Destroys server `id` with its data, and lets a new server join on the same ports. The other methods then take `id` to mean
  /// the new one. Needs a cluster of at least three.
  void replace(size_t id) {
    const size_t helper = id % size() + 1;
    const std::string dead = std::to_string(server_ids_[id - 1]);
    const auto members = [&](size_t at) { return ask(port(at), {"MEMBERS"}); };
    kill(id);
    std::filesystem::remove_all(folder(id));
    REQUIRE(eventually([&] {
      ask(port(helper), {"MEMBERS", "REMOVE", dead});
      return ask(port(helper), {"GET", "x"}).front() != '-' && members(helper).find("id=" + dead + ",") == std::string::npos;
    }));
    std::string line;
    REQUIRE(eventually([&] {  // A request to join fails while there is no leader.
      processes_[id - 1] = std::make_unique<Process>(std::vector<std::string>{
          "serve", "--join", std::to_string(port_for_servers(helper)), "--at", std::to_string(port_for_servers(id)), "--data", folder(id),
          "--clients", std::to_string(port(id)), "--page", "off"});
      return !(line = (*this)[id].line()).empty();
    }));
    server_ids_[id - 1] = std::stoul(line.substr(line.find(' ')));
    const std::string joined = "id=" + std::to_string(server_ids_[id - 1]) + ",";
    // A snapshot shows that the server has written down who the members are.
    for (size_t at = 1; at <= size(); ++at)
      REQUIRE(eventually([&] { return members(at).find(joined) != std::string::npos && ask(port(at), {"SNAPSHOT"}).front() == '/'; }));
    kill(id);
    start(id);  // with the cluster's options, and through its own links
  }
  /// Makes the running servers among `ids` replace their logs with snapshots. Returns false if they do not.
  bool compact(const std::vector<size_t>& ids) {
    const auto log_begins = [&](size_t id) {
      const std::string info = ask(port(id), {"INFO"});
      return std::stoul(info.substr(info.find("log_begins:") + 11));
    };
    std::vector<size_t> before;
    for (const size_t id : ids) {
      before.push_back(log_begins(id));
      ask(port(id), {"SET", "filler", ""});
      if (!eventually([&] { return ask(port(id), {"SNAPSHOT"}).front() == '/'; })) return false;
    }
    const std::string filler(1 << 20, 'f');
    return eventually([&] {
      // A write that has timed out is still pending. A later one must be decided first, or fillers would pile up on a slow machine.
      if (ask(port(ids[0]), {"SET", "filler", filler}) != "+OK")
        REQUIRE(eventually([&] { return ask(port(ids[0]), {"DEL", "absent"}) == ":0"; }));
      return std::ranges::equal(ids, before, [&](size_t id, size_t was) { return log_begins(id) > was; });
    });
  }
  /// Waits until server `id` knows of a leader, and returns it.
  size_t leader(size_t id) const {
    auto found = server_ids_.end();
    REQUIRE(eventually([&] {
      const std::string info = ask(port(id), {"INFO"});
      const size_t at = info.find("leader:");
      if (at != std::string::npos) found = std::ranges::find(server_ids_, std::strtoul(info.c_str() + at + 7, nullptr, 10));
      return found != server_ids_.end();
    }));
    return static_cast<size_t>(found - server_ids_.begin()) + 1;
  }

 private:
  Scratch scratch_;
  std::string first_folder_;
  std::vector<std::string> options_;
  std::vector<int> ports_;
  Links links_;
  std::vector<std::vector<int>> routes_;  ///< The ports at which each server reaches the others.
  std::vector<size_t> server_ids_;        ///< These differ from the numbers 1..count after replace().
  std::vector<std::unique_ptr<Process>> processes_;
};

}  // namespace paxoscope::test
