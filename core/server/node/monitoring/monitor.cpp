#include "node/monitoring/monitor.h"

#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <memory>
#include <optional>

#include "base/json_writer.h"
#include "base/text.h"
#include "node/live/reporter.h"
#include "node/tls/certificate_watch.h"

namespace paxoscope::native {

namespace {

/// Formats 2500 as "0.0025".
std::string seconds_text(uint64_t microseconds) {
  constexpr uint64_t kPerSecond = 1'000'000;
  std::string text = concat(microseconds / kPerSecond, ".");
  text += std::to_string(kPerSecond + microseconds % kPerSecond).substr(1);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

void add_status_metrics(const NodeStatus& status, PrometheusText& out) {
  const auto gauge = [&out](const char* name, const char* help, uint64_t value) {
    out.metric(name, "gauge", help).sample(value);
  };
  out.metric("server_info", "gauge", "The server's ID and protocol.")
      .sample(1, concat("id=\"", status.id, "\",protocol=\"", status.protocol, "\""));
  gauge("has_leader", "Whether this server knows of a leader.", status.leader != 0 ? 1 : 0);
  gauge("is_leader", "Whether this server is the leader.", status.leader == status.id ? 1 : 0);
  gauge("term", "The leader's term or ballot number.", status.epoch.number);
  gauge("applied_index", "The index of the last applied log entry.", status.applied);
  gauge("last_log_index", "The index of the last log entry.", status.length);
  gauge("compacted_index", "The index of the last entry that a snapshot replaced.", status.begins);
  gauge("pending_requests", "Proposals and reads that have not finished.", status.waiting);
  gauge("voters", "The number of voting members.", status.members.size());
  gauge("learners", "The number of non-voting members.", status.learners.size());
  out.metric("peer_connected", "gauge", "Whether this server can send to the peer.");
  for (const auto* group : {&status.members, &status.learners})
    for (const NodeStatus::Member& peer : *group)
      if (peer.address.id != status.id)
        out.sample(peer.connected ? 1 : 0, concat("peer=\"", peer.address.id, "\""));
}

void add_counter_metrics(const NodeMetrics& metrics, PrometheusText& out) {
  constexpr std::array kOutcomes = {"ok", "failed", "unknown", "full", "no_leader", "refused"};
  out.metric("requests_total", "counter", "Finished proposals and reads, by outcome.");
  for (size_t kind = 0; kind < kOutcomes.size(); ++kind)
    out.sample(metrics.requests[kind], concat("outcome=\"", kOutcomes[kind], "\""));
  out.metric("leader_changes_total", "counter", "Leaders that this server has seen.")
      .sample(metrics.leader_changes);
  out.metric("snapshots_total", "counter", "Snapshots that this server has taken.").sample(metrics.snapshots);
  out.metric("wal_written_bytes_total", "counter", "Bytes written to the write-ahead log.")
      .sample(metrics.wal_bytes);
  out.histogram("wal_write_duration_seconds", "Time until a write to the write-ahead log is durable.",
                metrics.wal_writes);
  out.metric("disk_full", "gauge", "Whether the server is paused by a full disk.")
      .sample(metrics.disk_full ? 1 : 0);
  out.metric("peer_messages_sent_total", "counter", "Protocol messages sent to the peer.");
  for (const auto& [id, traffic] : metrics.peers) out.sample(traffic.sent, concat("peer=\"", id, "\""));
  out.metric("peer_messages_dropped_total", "counter",
             "Protocol messages that could not be sent to the peer.");
  for (const auto& [id, traffic] : metrics.peers) out.sample(traffic.dropped, concat("peer=\"", id, "\""));
}

struct CertificateRoleNames {
  const char* label;
  const char* phrase;
};

CertificateRoleNames names_of(CertificateRole role) {
  switch (role) {
    case CertificateRole::server:
      return {"server", "this server's certificate"};
    case CertificateRole::intermediate:
      return {"intermediate", "an intermediate certificate in cert.pem"};
    case CertificateRole::authority:
      return {"authority", "the CA certificate in ca.pem"};
    case CertificateRole::other_authority:
      break;
  }
  return {"other_authority", "another CA certificate in ca.pem"};
}

/// Returns the first to expire of the certificates without which nobody can connect; nothing without TLS.
std::optional<CertificateExpiry> first_needed_certificate(const NodeMetrics& metrics) {
  std::optional<CertificateExpiry> first;
  for (const CertificateExpiry& each : metrics.certificates)
    if (each.role != CertificateRole::other_authority && (!first || each.expires_s < first->expires_s))
      first = each;
  return first;
}

void add_certificate_metrics(const NodeMetrics& metrics, PrometheusText& out) {
  const std::optional<CertificateExpiry> first = first_needed_certificate(metrics);
  if (!first) return;
  out.metric("certificate_expiry_timestamp_seconds", "gauge",
             "When the certificate expires, in seconds since 1970.");
  for (const CertificateExpiry& each : metrics.certificates)
    out.sample(static_cast<uint64_t>(std::max<int64_t>(each.expires_s, 0)),
               concat("certificate=\"", names_of(each.role).label, "\""));
  out.metric("certificate_expired", "gauge", "Whether a certificate that this server depends on has expired.")
      .sample(first->seconds_left <= 0 ? 1 : 0);
}

void add_certificate_health(const CertificateExpiry& first, nlohmann::json& json) {
  json["certificate_expires"] = first.expires_s;
  json["certificate_seconds_left"] = first.seconds_left;
  if (first.seconds_left > CertificateWatch::kWarningSeconds) return;
  const bool has_expired = first.seconds_left <= 0;
  if (has_expired) json["healthy"] = false;
  json[has_expired ? "reason" : "warning"] =
      concat(names_of(first.role).phrase, has_expired ? " expired on " : " expires on ",
             utc_minute_text(first.expires_s));
}

}  // namespace

PrometheusText& PrometheusText::metric(std::string_view name, std::string_view type, std::string_view help) {
  name_ = concat("paxoscope_", name);
  text_ += concat("# HELP ", name_, " ", help, "\n# TYPE ", name_, " ", type, "\n");
  return *this;
}

void PrometheusText::sample(uint64_t value, std::string_view labels) {
  text_ += concat(name_, labels.empty() ? std::string() : concat("{", labels, "}"), " ", value, "\n");
}

void PrometheusText::histogram(std::string_view name, std::string_view help,
                               const LatencyHistogram& histogram) {
  metric(name, "histogram", help);
  const auto& bounds = LatencyHistogram::kBoundsUs;
  uint64_t count = 0;
  for (size_t bucket = 0; bucket < histogram.counts.size(); ++bucket) {
    count += histogram.counts[bucket];
    const std::string bound = bucket < bounds.size() ? seconds_text(bounds[bucket]) : "+Inf";
    text_ += concat(name_, "_bucket{le=\"", bound, "\"} ", count, "\n");
  }
  text_ += concat(name_, "_sum ", seconds_text(histogram.sum_us), "\n", name_, "_count ", count, "\n");
}

void Monitor::health(HealthReply reply) const {
  const auto waiting = std::make_shared<HealthReply>(std::move(reply));
  const auto timer = std::make_shared<boost::asio::steady_timer>(node_.context(), kHealthTimeout);
  const auto finish = [&node = node_, waiting, timer](const Ending& ending) {
    if (!*waiting) return;
    timer->cancel();
    const bool has_quorum = ending.kind == Ending::Kind::done;
    const NodeStatus status = node.status();
    nlohmann::json json{{"healthy", has_quorum}, {"id", status.id}, {"leader", status.leader}};
    if (!has_quorum) json["reason"] = ending.text;
    // Open connections outlive a certificate, so the quorum may answer although no client can connect.
    if (const auto first = first_needed_certificate(node.metrics())) add_certificate_health(*first, json);
    std::exchange(*waiting, nullptr)(json["healthy"].get<bool>(), json_line(json) + "\n");
  };
  timer->async_wait([finish, &node = node_](boost::system::error_code error) {
    if (error) return;
    finish(node.restore_refusal().value_or(
        Ending{Ending::Kind::never, concat("no quorum answered within ", kHealthTimeout.count(), " ms")}));
  });
  check_(finish);
}

std::string Monitor::metrics() const {
  PrometheusText out;
  add_status_metrics(node_.status(), out);
  const NodeMetrics metrics = node_.metrics();
  add_counter_metrics(metrics, out);
  add_certificate_metrics(metrics, out);
  if (const Reporter* reporter = node_.reporter()) {
    out.metric("trace_lines_dropped_total", "counter", "Lines of the trace that its reader did not take.")
        .sample(reporter->dropped_trace_lines());
  }
  if (more_) more_(out);
  return out.text();
}

}  // namespace paxoscope::native
