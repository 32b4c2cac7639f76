#include "analysis/subjects/describe_subject.h"

#include <algorithm>

#include "analysis/subjects/leaderless_tables.h"
#include "analysis/subjects/subject_tables.h"
#include "base/quantity.h"
#include "base/text.h"
#include "kinds/kinds.h"

namespace paxoscope {

std::string state_headline(const Observation& seen) {
  if (kind_of(seen).has_registers) return "Any server can take a read or a write.";
  if (&kind_of(seen) == &kSingleValueKind)
    return seen.chosen_length == 0 ? "No value is chosen yet." : "A value is chosen.";
  const ServerView* leader = nullptr;
  LogIndex least = UINT64_MAX, most = 0;
  for (const ServerView& server : seen.servers) {
    if (server.status == ServerStatus::down) continue;
    if (server.role == Role::leader && (leader == nullptr || server.leads > leader->leads)) leader = &server;
    if (server.configuration == 0) continue;
    least = std::min(least, server.decided_index);
    most = std::max(most, server.decided_index);
  }
  if (leader == nullptr) return concat("There is no ", seen.words.leader, ".");
  const std::string leads = concat(server_name(seen, leader->id), " is the ", seen.words.leader);
  if (most == 0 || least != most) return leads + ".";
  return concat(leads, ", and all running servers have ", seen.words.final, " ",
                quantity(most, "entry", "entries"), ".");
}

namespace {

bool is_about_members(const Milestone& milestone) {
  const Action* action = milestone.action();
  return milestone.find<MembersDetail>() != nullptr ||
         (action != nullptr &&
          (action->kind == ActionKind::add_spare || action->kind == ActionKind::reconfigure));
}

SubjectPicture describe_whole_subject(const SubjectRequest& request) {
  const ObservedRun& run = request.run;
  const std::unique_ptr<ClusterFacts> facts = run.facts_at(request.seen.event.number);
  const SubjectMoment now{request.catalogue, run, *facts, request.seen, request.milestone, request.is_narrow};
  SubjectPicture picture;
  if (request.milestone != nullptr) picture.actor = request.milestone->server;

  if (!request.catalogue.has_leader()) {
    (request.catalogue.storyline == Storyline::one_value ? add_acceptors : add_registers)(now, picture);
    return picture;
  }
  // Until a ballot is elected, the logs play no part.
  const bool is_electing = now.is_at(Stage::campaign) || now.is_at(Stage::rival_campaigns);
  if (request.subject == Subject::election ||
      (request.subject == Subject::leader_change && request.seen.has_ballot_election && is_electing)) {
    add_election(now, picture);
    add_quorum(now, picture);
    return picture;
  }
  if (request.subject == Subject::futures) {
    add_futures(now, picture);
    return picture;
  }
  if (request.subject == Subject::reconfiguration) add_configurations(now, picture);
  // The pieces of a migration say more than the logs do, unless the step is about a server that has none.
  if (request.milestone != nullptr && is_about_members(*request.milestone)) {
    ServerSet unshown = request.milestone->servers;
    for (const LogMigration& migration : picture.migrations) unshown &= ~server_bit(migration.server);
    if (unshown != 0) picture.migrations.clear();
  }
  if (!picture.migrations.empty()) return picture;
  add_logs(now, request.mergeable, picture);
  if (request.subject != Subject::reconfiguration) add_quorum(now, picture);
  if (request.subject != Subject::leader_change || !now.is_at(Stage::leader_established) || !now.is_reached())
    return picture;
  const std::vector<ComparedLog> compared = compared_logs(
      run.timeline(), request.catalogue, *run.facts_at(facts->event() - 1), *facts, *now.milestone);
  if (!compared.empty()) add_comparison(now, compared, picture);
  return picture;
}

}  // namespace

SubjectPicture describe_subject(const SubjectRequest& request) {
  SubjectPicture picture = describe_whole_subject(request);
  if (!request.is_narrow) return picture;
  picture.summary = {};
  picture.quorum.clear();
  picture.conclusion.clear();
  picture.servers.is_narrow = true;
  for (PictureTable::Row& row : picture.servers.rows)
    for (PictureLine& cell : row.cells)
      std::erase_if(cell, [](const PictureSpan& span) { return span.tally.members != 0; });
  return picture;
}

}  // namespace paxoscope
