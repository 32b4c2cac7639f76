// What a server reports to load balancers and monitoring systems: /health and Prometheus' /metrics.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "node/node.h"

namespace paxoscope::native {

/// Builds a page in the Prometheus text exposition format, version 0.0.4.
class PrometheusText {
 public:
  /// Starts the metric `paxoscope_NAME`. Its samples follow.
  PrometheusText& metric(std::string_view name, std::string_view type, std::string_view help);
  /// `labels` is empty or of the form `peer="2"`.
  void sample(uint64_t value, std::string_view labels = {});
  void histogram(std::string_view name, std::string_view help, const LatencyHistogram& histogram);
  const std::string& text() const { return text_; }

 private:
  std::string name_;
  std::string text_;
};

class Monitor {
 public:
  /// Well below one second, after which a Kubernetes probe gives up by default.
  static constexpr std::chrono::milliseconds kHealthTimeout{750};

  /// Calls its argument once, with `done` if a quorum answered.
  using QuorumCheck = std::function<void(NodeCore::Done)>;
  using MoreMetrics = std::function<void(PrometheusText&)>;
  using HealthReply = std::function<void(bool healthy, std::string json)>;

  /// `node` must outlive the monitor, which is used on the node's thread. `more` may be empty.
  Monitor(NodeCore& node, QuorumCheck check, MoreMetrics more)
      : node_(node), check_(std::move(check)), more_(std::move(more)) {}

  /// Calls `reply` once, within kHealthTimeout.
  void health(HealthReply reply) const;
  std::string metrics() const;

 private:
  NodeCore& node_;
  QuorumCheck check_;
  MoreMetrics more_;
};

}  // namespace paxoscope::native
