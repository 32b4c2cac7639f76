#include "analysis/subjects/step_picture.h"

#include <algorithm>

#include "analysis/subjects/subject_tables.h"
#include "base/text.h"
#include "engine/run/properties/refused_request.h"
#include "view/lookup.h"
#include "view/named_text.h"
#include "world/connectivity.h"

namespace paxoscope {
namespace {

PictureLine refusal_line(const Observation& seen, const ArrowRecord& message) {
  return {{concat(server_name(seen, message.to), " refused ", server_name(seen, message.from), "'s ",
                  message.name, ":"),
           PictureSpan::Tone::bad},
          {concat("its ", seen.words.epoch)},
          epoch_span(seen, message.epoch),
          {"<", PictureSpan::Tone::strong},
          epoch_span(seen, server_of(seen, message.to)->epoch),
          {concat("which ", server_name(seen, message.to), " has ", seen.words.joined)}};
}

/// Says what the latest leader has compared. The line is empty if no leader has taken over.
PictureLine adoption_line(const SubjectMoment& moment) {
  const SubjectCatalogue& catalogue = moment.catalogue;
  const Observation& seen = moment.seen;
  const LeaderSpan* latest = nullptr;
  for (const LeaderSpan& span : moment.run.timeline().leaders)
    if (span.has_followers && span.elected_event > 0 && span.elected_event <= seen.event.number &&
        (latest == nullptr || span.elected_event > latest->elected_event))
      latest = &span;
  if (latest == nullptr || catalogue.log_order == LogOrder::per_index) return {};
  // While the next leader is being elected, the line would be taken for that one's.
  if (std::any_of(seen.servers.begin(), seen.servers.end(),
                  [&](const ServerView& one) { return one.epoch && supersedes(one.epoch, latest->epoch); }))
    return {};
  const std::vector<ComparedLog> compared = compared_logs(
      moment.run.timeline(), catalogue, *moment.run.facts_at(latest->elected_event - 1), moment.facts,
      {.stage = Stage::leader_established,
       .server = latest->server,
       .epoch = latest->epoch,
       .event = latest->elected_event});
  if (compared.empty() || compared.front().length == 0) return {};
  PictureLine line = comparison_line(seen, compared);
  const ServerId best = compared.front().server;
  line.insert(line.begin(),
              {server_name(seen, latest->server) +
                   (best == latest->server ? " kept its own log:"
                                           : concat(" adopted ", server_name(seen, best), "'s log:")),
               PictureSpan::Tone::strong});
  return line;
}

}  // namespace

SubjectPicture step_picture(const Simulation& simulation, const Observation& seen, StepView view,
                            const Emphasis* emphasis, bool hides_counts) {
  const SubjectCatalogue& catalogue = *simulation.protocol().info().subjects;
  const ObservedRun run(simulation);
  const std::unique_ptr<ClusterFacts> facts = run.facts_at(run.event());
  const SubjectMoment moment{catalogue, run, *facts, seen, nullptr};
  SubjectPicture picture;
  add_logs(moment, {}, picture);
  for (PictureTable::Row& row : picture.servers.rows)
    row.is_highlighted = emphasis != nullptr && emphasis->has_server(row.server);
  if (view == StepView::configurations) {
    add_configurations(moment, picture);
    if (!hides_counts) return picture;
    for (PictureTable::Row& row : picture.summary.rows) row.cells[2].clear();
    picture.migrations.clear();
    picture.conclusion.clear();
  } else if (!hides_counts) {
    const ArrowRecord* refused = latest_refused_request(simulation.timeline(), seen);
    picture.conclusion = refused != nullptr ? refusal_line(seen, *refused) : adoption_line(moment);
  }
  return picture;
}

}  // namespace paxoscope
