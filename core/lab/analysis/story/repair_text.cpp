#include "analysis/story/repair_text.h"

#include "analysis/story/claim_kinds.h"

namespace paxoscope {

Sentences describe_repair(const Milestone& caught_up) {
  using namespace claims;
  const auto& repair = caught_up.as<RepairDetail>();
  const ServerId server = caught_up.server;
  Sentences said;
  if (repair.occasion == RepairDetail::Occasion::new_server) said.say(kIsNewServer, {server});
  if (repair.refusals > 0)
    said.say(kRefusedEntries, {.server = server, .other = caught_up.other, .count = repair.refusals})
        .quote(kRule,
               "A follower refuses what does not continue its log, so the leader tries an earlier index.");
  if (repair.snapshot) said.say(kInstalledSnapshot, {server, repair.snapshot->from});
  if (repair.sent > 0 && repair.source != 0)
    said.say(kSentEntries,
             {.server = server, .other = repair.source, .index = repair.first_sent, .count = repair.sent});
  return said;
}

}  // namespace paxoscope
