#include "node/host/hosted_node.h"

#include <utility>

#include "node/host/host.h"

namespace paxoscope::native {

void HostedNode::propose(std::string_view entry, Done done) {
  host().requests().propose(0, entry, std::move(done));
}

void HostedNode::propose_in_order(uint64_t stream, std::string_view entry, Done done) {
  host().requests().propose(stream, entry, std::move(done));
}

void HostedNode::read(Done done) {
  host().requests().read(std::move(done));
}

void HostedNode::open_session(Done done) {
  host().requests().open_session(std::move(done));
}

void HostedNode::propose_once(CommandId id, std::string_view entry, Done done) {
  host().requests().propose_once(id, entry, std::move(done));
}

void HostedNode::change_members(const std::vector<ServerId>& members, Done done) {
  host().membership().change_voters(members, false, std::move(done));
}

void HostedNode::force_change_members(const std::vector<ServerId>& members, Done done) {
  host().membership().change_voters(members, true, std::move(done));
}

void HostedNode::promote_learner(ServerId id, Done done) {
  host().membership().promote_learner(id, false, std::move(done));
}

void HostedNode::force_promote_learner(ServerId id, Done done) {
  host().membership().promote_learner(id, true, std::move(done));
}

void HostedNode::remove_learner(ServerId id, Done done) {
  host().membership().remove_learner(id, std::move(done));
}

void HostedNode::hand_over(ServerId to, Done done) {
  host().membership().transfer_leadership(to, std::move(done));
}

void HostedNode::resign(Done done) {
  host().membership().resign(std::move(done));
}

void HostedNode::cancel_join(ServerId id, Done done) {
  host().membership().cancel_join(id, std::move(done));
}

void HostedNode::save_state(Done done) {
  host().requests().take_backup(std::move(done));
}

void HostedNode::save_local_state(Done done) {
  host().requests().save_snapshot(std::move(done));
}

void HostedNode::bring_state(std::shared_ptr<Parts> parts, Done done) {
  host().requests().restore_backup(std::move(parts), std::move(done));
}

std::optional<Ending> HostedNode::restore_refusal() const {
  return host().requests().local_read_refusal();
}

BackupId HostedNode::restored_from() const {
  return host().restore_gate().record().source;
}

NodeStatus HostedNode::status() const {
  return host().status();
}

NodeMetrics HostedNode::metrics() const {
  return host().metrics();
}

}  // namespace paxoscope::native
