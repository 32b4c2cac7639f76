#include "node/store/store_service.h"

#include "base/assert.h"
#include "base/text.h"
#include "replica/codec.h"

namespace paxoscope::native {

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

void restore_once(NodeCore& node, std::string_view file_name, Result<std::unique_ptr<Parts>> saved,
                  std::function<void(Result<RestoreOutcome>)> done) {
  const auto refuse = [&node, done](const std::string& reason) {
    done(fail(reason));
    node.stop();
  };
  if (node.status().restored) {
    // The file may have been deleted since, and then only its name can be compared.
    const BackupId source = node.restored_from();
    if (saved ? (*saved)->backup_id().number == source.number : file_name == source.name)
      return done(RestoreOutcome::ignored);
    return refuse(concat("this cluster has already been restored",
                         source.name.empty() ? "" : " from a different backup, " + quote(source.name),
                         "; remove --restore to keep its data, or restore into a new cluster with new data "
                         "directories"));
  }
  if (!saved) return refuse(saved.error().text);
  node.bring_state(std::move(*saved), [refuse, done = std::move(done)](const Ending& ending) {
    if (ending.kind == Ending::Kind::done) return done(RestoreOutcome::restored);
    if (ending.kind != Ending::Kind::unknown) return refuse(ending.text);
    refuse(ending.text + ", but the restore may still complete; start this server again with --restore");
  });
}

void shut_down(NodeCore& node) {
  node.resign([&node](const Ending&) { node.stop(); });
}

}  // namespace paxoscope::native
