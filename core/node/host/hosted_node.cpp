#include "node/host/hosted_node.h"

#include <utility>

#include "base/assert.h"
#include "node/host/host.h"

namespace paxoscope::native {

Host* HostedNode::ConfinedHost::operator->() const {
  const std::thread::id owner = thread.load(std::memory_order_relaxed);
  if (owner != std::thread::id() && owner != std::this_thread::get_id())
    ::paxoscope::detail::assertion_failed(
        "status() and the requests that take a callback belong on the thread of run(); from another thread, "
        "use post(), async() or a request that returns a future",
        __FILE__, __LINE__);
  return host;
}

void HostedNode::propose(std::string_view entry, Done done) {
  host_->propose(0, entry, std::move(done));
}

void HostedNode::propose_in_order(uint64_t stream, std::string_view entry, Done done) {
  host_->propose(stream, entry, std::move(done));
}

void HostedNode::read(Done done) {
  host_->read(std::move(done));
}

void HostedNode::open_session(Done done) {
  host_->open_session(std::move(done));
}

void HostedNode::propose_once(CommandId id, std::string_view entry, Done done) {
  host_->propose_once(id, entry, std::move(done));
}

void HostedNode::change_members(const std::vector<ServerId>& members, Done done) {
  host_->change_voters(members, false, std::move(done));
}

void HostedNode::force_change_members(const std::vector<ServerId>& members, Done done) {
  host_->change_voters(members, true, std::move(done));
}

void HostedNode::promote_learner(ServerId id, Done done) {
  host_->promote_learner(id, false, std::move(done));
}

void HostedNode::force_promote_learner(ServerId id, Done done) {
  host_->promote_learner(id, true, std::move(done));
}

void HostedNode::remove_learner(ServerId id, Done done) {
  host_->remove_learner(id, std::move(done));
}

void HostedNode::hand_over(ServerId to, Done done) {
  host_->transfer_leadership(to, std::move(done));
}

void HostedNode::resign(Done done) {
  host_->resign(std::move(done));
}

void HostedNode::cancel_join(ServerId id, Done done) {
  host_->cancel_join(id, std::move(done));
}

void HostedNode::save_state(Done done) {
  host_->take_backup(std::move(done));
}

void HostedNode::save_local_state(Done done) {
  host_->save_snapshot(std::move(done));
}

void HostedNode::bring_state(std::shared_ptr<Parts> parts, Done done) {
  host_->restore_backup(std::move(parts), std::move(done));
}

std::optional<Ending> HostedNode::restore_refusal() const {
  return host_->restore_gate().refusal();
}

BackupId HostedNode::restored_from() const {
  return host_->restore_gate().record().source;
}

NodeStatus HostedNode::status() const {
  return host_->status();
}

MemberVersions HostedNode::member_versions() const {
  return host_->member_versions();
}

NodeMetrics HostedNode::metrics() const {
  return host_->metrics();
}

void HostedNode::set_gateway(PeerGateway* gateway) {
  host_->set_gateway(gateway);
}

bool HostedNode::deliver_from_gateway(Envelope message) {
  return host_->deliver_from_gateway(std::move(message));
}

}  // namespace paxoscope::native
