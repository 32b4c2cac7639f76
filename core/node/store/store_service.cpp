#include "node/store/store_service.h"

#include "base/assert.h"
#include "replica/codec.h"

namespace paxoscope::native {

void StoreService::configure(NodeOptions& options) const {
  options.requires_format_3 = [this] { return values_.state().uses_watch; };
}

Commands& StoreService::attach(NodeCore& node) {
  PAXO_ASSERT(!requests_);
  return requests_.emplace(node, values_, clock_);
}

std::string StoreService::apply(LogIndex position, const std::string_view& entry) {
  return try_apply(position, entry).value_or("");
}

Result<std::string> StoreService::try_apply(LogIndex position, const std::string_view& entry) {
  // These are the fields of a Request, read in place.
  std::string_view command;
  uint64_t time_ms = 0;
  Reader in(entry);
  in(command, time_ms);
  if (!in.done()) return fail("it cannot be decoded as this program's entry type");
  Result<std::string> reply = values_.try_apply_command(position, command, time_ms);
  if (reply && requests_) requests_->limit_round_replies(*reply, max_excess_reply_bytes_);
  return reply;
}

void restore_once(NodeCore& node, Result<std::unique_ptr<Parts>> saved,
                  std::function<void(Result<RestoreOutcome>)> done) {
  const auto finish = [&node, done = std::move(done)](const Ending& ending) {
    if (ending.text.empty()) return done(RestoreOutcome::restored);
    const NodeStatus status = node.status();
    if (status.restored && status.incarnation > 1) return done(RestoreOutcome::ignored);
    done(fail(ending.text));
    node.stop();
  };
  if (node.status().restored) return finish({Ending::Kind::refused, "the cluster has already been restored"});
  if (!saved) return finish({Ending::Kind::refused, saved.error().text});
  node.bring_state(std::move(*saved), finish);
}

void shut_down(NodeCore& node) {
  node.resign([&node](const Ending&) { node.stop(); });
}

}  // namespace paxoscope::native
