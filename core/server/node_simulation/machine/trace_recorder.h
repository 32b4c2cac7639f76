// Records a simulated run for people: as a trace that the lab opens, and as a log.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "node/host/common/ports.h"
#include "node_simulation/machine/application.h"
#include "node_simulation/machine/launch.h"
#include "node_simulation/machine/simulation.h"
#include "trace/trace_line.h"

namespace paxoscope::native {
class Host;
}

namespace paxoscope::native::sim {

struct ServerStep;

class TraceRecorder {
 public:
  /// `application` may be null.
  TraceRecorder(const Simulation& simulation, const Protocol<Payload>& protocol,
                const Application* application)
      : simulation_(simulation), protocol_(protocol), application_(application) {}

  /// Starts the trace again, because a new cluster uses the same server IDs as the one before.
  void begin_cluster();
  /// Returns an observer that adds the host's events. It must not be used after the host's end.
  std::unique_ptr<HostObserver> observe(const Host& host, uint64_t cluster);
  /// Counts the calls of begin_cluster(). Events of earlier clusters are ignored.
  [[nodiscard]] uint64_t cluster() const { return cluster_; }

  /// Holds the texts of the next event.
  traces::TextPool& texts() { return texts_; }
  /// Adds an event of server `event.server`, at the current time.
  void add(uint64_t cluster, traces::TraceLine event);
  /// Adds a step of the whole cluster, such as a fault.
  void add_action(std::string_view title);
  void add_step(const ServerStep& step);
  void add_to_log(MachineId machine, std::string_view text);

  [[nodiscard]] std::string trace(std::string_view more) const;
  [[nodiscard]] const std::string& log() const { return log_; }

 private:
  class Observer;

  const Simulation& simulation_;
  const Protocol<Payload>& protocol_;
  const Application* application_;
  uint64_t cluster_ = 0;
  ServerSet servers_ = 0;
  uint64_t steps_ = 0;  ///< Counts the calls of add_step().
  traces::TextPool texts_;
  std::string events_;
  std::string log_;
};

}  // namespace paxoscope::native::sim
