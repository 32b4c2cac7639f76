// The part of NodeCore that needs no event loop: it passes each request to a Host.
#pragma once

#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "node/node.h"

namespace paxoscope::native {

class Host;  // node/host/host.h

/// A shell derives from this class, implements context(), run(), stop() and post(), and calls attach() before
/// the first request.
class HostedNode : public NodeCore {
 public:
  void propose(std::string_view entry, Done done) override;
  void propose_in_order(uint64_t stream, std::string_view entry, Done done) override;
  void read(Done done) override;
  void open_session(Done done) override;
  void propose_once(CommandId id, std::string_view entry, Done done) override;
  void change_members(const std::vector<ServerId>& members, Done done) override;
  void force_change_members(const std::vector<ServerId>& members, Done done) override;
  void promote_learner(ServerId id, Done done) override;
  void force_promote_learner(ServerId id, Done done) override;
  void remove_learner(ServerId id, Done done) override;
  void hand_over(ServerId to, Done done) override;
  void resign(Done done) override;
  void cancel_join(ServerId id, Done done) override;
  void save_state(Done done) override;
  void save_local_state(Done done) override;
  void bring_state(std::shared_ptr<Parts> parts, Done done) override;
  std::optional<Ending> restore_refusal() const override;
  BackupId restored_from() const override;
  NodeStatus status() const override;
  NodeMetrics metrics() const override;

 protected:
  /// `host` must outlive every request.
  void attach(Host& host) { host_ = &host; }

 private:
  /// Called before each use of the host. A shell with threads stops the program here if the caller is on the
  /// wrong one, because a host has no locks.
  virtual void check_caller() const {}
  [[nodiscard]] Host& host() const {
    check_caller();
    return *host_;
  }

  Host* host_ = nullptr;
};

}  // namespace paxoscope::native
