// The nodes of one run, and the virtual clock that they share.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "process/node_runner.h"
#include "supervisor/core_claim.h"
#include "supervisor/tick_timer.h"
#include "supervisor/virtual_node.h"

namespace paxoscope::testing::supervisor {

class VirtualRunner final : public NodeRunner {
 public:
  VirtualRunner(uint32_t servers, uint64_t seed) : seed_(seed), slots_(servers) {}

  /// If false, errno said why when the constructor returned.
  [[nodiscard]] bool usable() const { return ticks_.running(); }

  Result<void> start(ServerId server, const NodeLaunch& launch) override;
  void kill(ServerId server) override { slot(server).node.reset(); }
  void write(ServerId server, std::string_view bytes) override;
  [[nodiscard]] size_t backlog(ServerId server) const override;
  Result<TimeUs> run_until(TimeUs deadline_us, std::vector<NodeOutput>& outputs) override;
  [[nodiscard]] std::string inexact_reason() const override;

 private:
  struct Slot {
    std::unique_ptr<VirtualNode> node;  ///< Null while the server is not running.
    uint64_t starts = 0;
  };

  Slot& slot(ServerId server) { return slots_.at(server - 1); }
  [[nodiscard]] Nanos next_step() const;

  uint64_t seed_;
  CoreClaim core_;
  TickTimer ticks_;
  std::vector<Slot> slots_;
  TimeUs now_us_ = 0;
  bool started_by_go_ = false;  ///< For any node so far.
};

}  // namespace paxoscope::testing::supervisor
