#include "node/watcher/watcher.h"

#include <algorithm>

#include "base/json_writer.h"
#include "base/text.h"
#include "node/live/reported_event.h"
#include "node/platform/clock.h"
#include "trace/events.h"
#include "trace/trace_writer.h"

namespace paxoscope::native {

namespace {

/// Returns the header of a trace that begins at `time_us` on this machine's clock.
std::string watched_header(const WatchWelcome& first, int64_t time_us) {
  traces::TextPool texts;
  traces::TraceHeader header;
  header.protocol = texts.intern(first.protocol);
  add_members(first.summary.members, header, texts);
  header.utc_us = unix_time_us() - (now_us() - time_us);
  header.time_us = time_us;
  return traces::header_line(header, texts);
}

}  // namespace

Watcher::Watcher(boost::asio::io_context& context, WatchOptions options)
    : context_(context), options_(std::move(options)) {
  for (const ServerAddress& address : options_.servers) add_link(address, true);
}

Watcher::~Watcher() {
  for (const Watched& watched : servers_) watched.link->close();
}

void Watcher::poll() {
  if (started()) follow_members();
  for (Watched& watched : servers_) {
    ServerLink& link = *watched.link;
    if (started() && !link.connected() && !link.problem().empty()) report_down(watched, now_us());
    if (may_connect(link.address)) link.poll(is_full(link));
  }
}

void Watcher::take(size_t max_bytes, std::string& out) {
  out += std::exchange(header_, {});
  merger_.take(horizon_us(), max_bytes, out);
}

void Watcher::take_rest(std::string& out) {
  out += std::exchange(header_, {});
  merger_.take(INT64_MAX, SIZE_MAX, out);
}

std::vector<std::string> Watcher::problems() const {
  std::vector<std::string> sentences;
  for (const Watched& watched : servers_)
    if (const std::string problem = problem_of(*watched.link); !problem.empty())
      sentences.push_back(
          concat("cannot watch the server at ", text_of(watched.link->address), ": ", problem));
  return sentences;
}

std::string Watcher::status_line() const {
  Json servers = Json::array();
  for (const Watched& watched : servers_) {
    const ServerLink& link = *watched.link;
    const std::string problem = problem_of(link);
    if (!link.connected() && problem.empty()) continue;
    Json server{{"id", link.address.id}, {"at", text_of(link.address)}, {"problem", problem}};
    if (watched.replaced) server["problem_id"] = "new_data_directory";
    if (link.connected())
      server.update({{"page", link.welcome()->page_port},
                     {"directory", hex16(link.welcome()->directory)},
                     {"role", link.summary().role},
                     {"lag_us", std::max<int64_t>(now_us() - link.complete_us(), 0)},
                     {"disk_write_us", link.summary().disk_write_us}});
    servers.push_back(std::move(server));
  }
  return json_line({{"status", {{"utc_us", unix_time_us()}, {"servers", servers}}}}) + "\n";
}

void Watcher::add_link(const ServerAddress& address, bool given) {
  Watched& watched = servers_.emplace_back();
  watched.given = given;
  const auto event = [this, &watched](ServerLink& link, ReportedEvent reported) {
    watched.reported_down = reported.sender == 0 && kind_of(reported) == traces::LineKind::stop;
    merger_.push(link.address.id, std::move(reported));
  };
  watched.link = std::make_shared<ServerLink>(
      context_, address, options_.tls, options_.origin,
      ServerLink::Handlers{
          .welcomed = [this, &watched](ServerLink&,
                                       const WatchWelcome& said) { return welcome(watched, said); },
          .event = event,
          .gap = [this](ServerLink& link) { add_event(link, traces::LineKind::gap); },
          .lost = [this, &watched](ServerLink&) { report_down(watched, now_us()); }});
}

/// Watches the members that the connected servers name, and forgets the servers that they do not.
void Watcher::follow_members() {
  std::vector<ServerAddress> members;
  for (const Watched& watched : servers_) {
    if (!watched.link->connected()) continue;
    for (const ServerAddress& member : watched.link->summary().members)
      if (member.id != 0 && std::ranges::find(members, member.id, &ServerAddress::id) == members.end())
        members.push_back(member);
  }
  if (members.empty()) return;
  servers_.remove_if([&](const Watched& watched) {
    ServerLink& link = *watched.link;
    const bool is_member = std::ranges::find(members, link.address.id, &ServerAddress::id) != members.end();
    if (is_member || problem_of(link).empty()) return false;
    link.close();
    return true;
  });
  // A given address takes precedence, so first wait to learn which server has it.
  if (std::ranges::any_of(servers_, [](const Watched& watched) { return watched.link->address.id == 0; }))
    return;
  for (const ServerAddress& member : members) {
    const auto known = std::ranges::find(servers_, member.id,
                                         [](const Watched& watched) { return watched.link->address.id; });
    if (known == servers_.end())
      add_link(member, false);
    else if (!known->given && !known->link->connected())
      known->link->address = member;
  }
}

std::string Watcher::welcome(Watched& watched, const WatchWelcome& said) {
  ServerLink& link = *watched.link;
  const std::optional<WatchWelcome>& before = link.welcome();
  const auto has_same_id = [&](const Watched& other) { return other.link->address.id == said.id; };
  if (link.address.id == 0 && std::ranges::any_of(servers_, has_same_id)) return "it is listed twice";
  if (link.address.id != 0 && link.address.id != said.id) return concat("it is server ", said.id);
  if (cluster_ && cluster_->cluster != said.cluster) return "it belongs to a different cluster";
  // Its terms and its log would contradict the earlier events.
  watched.replaced = before && before->directory != said.directory;
  if (watched.replaced) return "it has a new data directory; start a new recording";
  link.address.id = said.id;
  ++welcomes_;
  if (!cluster_ && !options_.continues) header_ = watched_header(said, link.complete_us());
  if (!cluster_) cluster_ = said;
  const bool was_down = std::exchange(watched.reported_down, false);
  const bool restarted = before && before->incarnation != said.incarnation;
  if (was_down) add_event(link, restarted ? traces::LineKind::start : traces::LineKind::resume);
  if (was_down || options_.continues) add_event(link, traces::LineKind::gap);
  return {};
}

void Watcher::add_event(const ServerLink& link, traces::LineKind kind) {
  merger_.push(link.address.id, observed_event(traces::plain_event(kind), link.complete_us()));
}

void Watcher::report_down(Watched& watched, int64_t time_us) {
  const ServerId id = watched.link->address.id;
  if (id != 0 && !std::exchange(watched.reported_down, true))
    merger_.push(id, observed_event(traces::stop_event(traces::StopReason::unreachable), time_us));
}

bool Watcher::may_connect(const ServerAddress& address) const {
  return options_.tls || !options_.require_tls || is_loopback(address.host);
}

std::string Watcher::problem_of(const ServerLink& link) const {
  return may_connect(link.address) ? link.problem() : "it is not on loopback, so it requires TLS";
}

bool Watcher::is_full(const ServerLink& link) const {
  constexpr size_t kMaxQueuedBytes = size_t{2} << 20;
  return merger_.queued_bytes(link.address.id) > kMaxQueuedBytes;
}

/// Returns the time up to which the events of all servers have arrived. A silent server is not waited for.
int64_t Watcher::horizon_us() const {
  constexpr int64_t kMaxSilenceUs = 500'000, kClockErrorUs = 5'000;
  const int64_t now = now_us();
  int64_t horizon = now;
  for (const Watched& watched : servers_) {
    const ServerLink& link = *watched.link;
    if (link.connected() && is_full(link))
      horizon = std::min(horizon, link.complete_us());
    else if (link.requested() && now < link.heard_us() + kMaxSilenceUs)
      horizon = std::min(horizon, link.complete_us() - kClockErrorUs);
  }
  return horizon;
}

}  // namespace paxoscope::native
