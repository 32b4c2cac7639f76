#include "ui/desktop/cluster_follower.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/plain_line.h"
#include "base/text.h"

namespace paxoscope::ui {
namespace {

/// One server of a status line. Only some members are set while it cannot be watched.
struct WatchedServer {
  LiveServer shown;
  uint16_t page_port = 0;
  std::string directory;
  bool is_replaced = false;
};

struct ClusterStatus {
  int64_t utc_us = 0;
  std::vector<WatchedServer> servers;
};

std::optional<ClusterStatus> parse_cluster_status(std::string_view line) {
  try {
    const nlohmann::json json = nlohmann::json::parse(line);
    const nlohmann::json& members = json.at("status");
    ClusterStatus status{members.at("utc_us").get<int64_t>(), {}};
    for (const nlohmann::json& server : members.at("servers")) {
      const auto id = server.at("id").get<uint64_t>();
      if (id > kMaxServerId) return std::nullopt;
      status.servers.push_back(
          {{static_cast<ServerId>(id), plain_line(server.at("at").get<std::string>()),
            plain_line(server.value("role", "")), server.value("lag_us", TimeUs{0}),
            server.value("disk_write_us", TimeUs{0}), plain_line(server.value("problem", ""))},
           server.value("page", uint16_t{0}),
           server.value("directory", ""),
           server.value("problem_id", "") == "new_data_directory"});
    }
    return status;
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

}  // namespace

std::string time_of_day(int64_t utc_us) {
  const std::time_t seconds = utc_us / 1'000'000;
  std::tm local{};
  std::array<char, 16> text{};
  if (::localtime_r(&seconds, &local) == nullptr) return {};
  return {text.data(), std::strftime(text.data(), text.size(), "%H:%M:%S", &local)};
}

std::optional<LiveSession::Need> ClusterFollower::need() const {
  if (!error_.empty()) return std::nullopt;
  if (!has_opened_) return Need::new_recording;
  const LiveSession* session = app_.live_session();
  return session != nullptr ? std::optional(session->need()) : std::nullopt;
}

std::optional<LiveRequest> ClusterFollower::next_request() {
  purpose_ = need().value_or(Need::nothing);
  if (purpose_ == Need::nothing) return std::nullopt;
  if (purpose_ == Need::new_recording) directories_.clear();
  was_heard_ = false;
  return LiveRequest{servers_, purpose_ == Need::events, is_cluster_down_, token_};
}

void ClusterFollower::take_lines(std::string_view lines) {
  constexpr std::string_view kStatusPrefix = R"({"status":)";
  std::string events;
  const auto flush = [&] {
    if (!events.empty()) app_.live_session()->append(std::exchange(events, {}));
  };
  while (!lines.empty() && wants_connection()) {
    const std::string_view line = lines.substr(0, std::min(lines.find('\n'), lines.size() - 1) + 1);
    lines.remove_prefix(line.size());
    if (line.starts_with(kStatusPrefix)) {
      flush();
      take_status(line);
    } else if (purpose_ == Need::new_recording) {
      open_recording(line);
    } else {
      events += line;
    }
  }
  flush();
}

void ClusterFollower::open_recording(std::string_view header) {
  if (const Result<void> opened = app_.open_live(std::string(header)); !opened) {
    error_ = concat("The cluster's trace cannot be read: ", opened.error().text, ".");
    return;
  }
  if (std::exchange(has_opened_, true))
    app_.lab_screen().model().add_brief_notice("The live view has started a new recording.");
  purpose_ = Need::events;
}

void ClusterFollower::take_status(std::string_view line) {
  constexpr int kMaxStatusesBeforeHeader = 12;  // A watcher sends four a second.
  const std::optional<ClusterStatus> status = parse_cluster_status(line);
  if (!status) {
    error_ = "The server's status cannot be read. Use the same release for the servers and this app.";
    return;
  }
  std::vector<LiveServer> shown;
  bool is_watched = false, is_replaced = false, has_other_directory = false;
  for (const WatchedServer& server : status->servers) {
    const ServerAddress page{.port = server.page_port};
    if (token_.empty() && page.port != 0 && std::ranges::find(servers_, page) == servers_.end())
      servers_.push_back(page);
    // The same ports may now belong to a new cluster, whose terms and logs would contradict the recording.
    if (!server.directory.empty()) {
      const std::string earlier = std::exchange(directories_[server.shown.id], server.directory);
      has_other_directory |= !earlier.empty() && earlier != server.directory;
    }
    is_watched |= server.shown.problem.empty();
    is_replaced |= server.is_replaced;
    if (server.shown.id != 0) shown.push_back(server.shown);
  }
  was_heard_ |= is_watched;
  std::string problem = "No server can be watched.";
  if (!is_watched && !status->servers.empty())
    problem +=
        concat(" ", status->servers.front().shown.address, ": ", status->servers.front().shown.problem, ".");
  if (!has_opened_ && ++statuses_before_header_ > kMaxStatusesBeforeHeader) error_ = problem;
  if (purpose_ != Need::events) return;

  LiveSession& session = *app_.live_session();
  if (has_other_directory || (is_watched && is_replaced))
    return session.end("Another cluster has taken the place of this one.");
  std::ranges::sort(shown, {}, &LiveServer::id);
  if (is_watched)
    session.set_servers(time_of_day(status->utc_us), std::move(shown));
  else if (!status->servers.empty())
    report_problem(problem);
}

void ClusterFollower::take_end(const std::string& problem) {
  if (!wants_connection()) return;
  report_problem(problem);
  // The other servers are tried at once, because the election that follows a crash is what the user has come
  // to see.
  is_cluster_down_ = !was_heard_;
  std::rotate(servers_.begin(), servers_.begin() + 1, servers_.end());
}

void ClusterFollower::report_problem(const std::string& problem) {
  if (has_opened_)
    app_.live_session()->set_reconnecting(problem);
  else
    error_ = problem;
}

}  // namespace paxoscope::ui
