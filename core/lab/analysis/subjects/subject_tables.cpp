#include "analysis/subjects/subject_tables.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "analysis/subjects/ballot_table.h"
#include "analysis/subjects/shadow_picture.h"
#include "base/address.h"
#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope {
namespace {

using SpanTone = PictureSpan::Tone;

/// Highlights the rows of the servers that the milestone is about.
void highlight_named_servers(const Milestone* milestone, PictureTable& table) {
  if (milestone == nullptr) return;
  for (PictureTable::Row& row : table.rows)
    row.is_highlighted =
        (row.cells.front().front().servers &
         (milestone->servers != 0 ? milestone->servers : server_bit(milestone->server))) != 0;
}

/// Returns whether the step is about the terms or ballots that servers have joined.
bool is_about_epoch(const SubjectMoment& moment) {
  constexpr Stage kStages[] = {Stage::campaign,        Stage::rival_campaigns, Stage::support_refused,
                               Stage::campaign_failed, Stage::majority_joined, Stage::leader_announced,
                               Stage::stepped_down};
  return std::any_of(std::begin(kStages), std::end(kStages),
                     [&](Stage stage) { return moment.is_at(stage); });
}

/// Returns whether the server is a spare, is joining or has been removed.
bool is_outside(const ServerView& server) {
  return server.configuration == 0 || server.role == Role::retired;
}

bool shows_same_log(const SubjectMoment& moment, const ServerView& one, const ServerView& other) {
  const LogOrder order = moment.catalogue.log_order;
  const auto is_same_cell = [](const LogCell& a, const LogCell& b) {
    return a.attempt_id == b.attempt_id && a.epoch == b.epoch;
  };
  return one.status == other.status && one.role_id == other.role_id && one.epoch == other.epoch &&
         one.decided_index == other.decided_index && one.log_length == other.log_length &&
         rank_of(moment.facts.server(one.id), order).epoch ==
             rank_of(moment.facts.server(other.id), order).epoch &&
         std::equal(one.cells.begin(), one.cells.end(), other.cells.begin(), other.cells.end(), is_same_cell);
}

/// Returns the servers whose logs have the entry that `teller` has at `index`.
ServerSet holders_of(const ClusterFacts& facts, ServerId teller, LogIndex index) {
  const uint64_t identity = facts.identity(teller, index);
  ServerSet holders = 0;
  for (const ServerId id : servers_in(facts.servers())) {
    const DiskFacts disk = facts.server(id).disk;
    const uint64_t own = facts.identity(id, index);
    // A compacted entry is decided, and so is one that is too old for a recording.
    if (own == 0 || identity == 0 ? disk.decided >= index : own == identity) holders |= server_bit(id);
  }
  return holders;
}

/// Returns whether the leader of a later term lacks this configuration, which server `id` has.
bool is_left_out(const ClusterFacts& facts, ServerId id, const Configuration& configuration) {
  const Epoch last = facts.server(id).disk.last;
  if (configuration.committed || !last) return false;
  for (const ServerId other : servers_in(facts.servers()))
    if (const ServerFacts leader = facts.server(other);
        leader.facts.leads.number > last.number && !facts.server(id).facts.leads &&
        facts.newest_configuration(other).id < configuration.id)
      return true;
  return false;
}

void add_migrations(const SubjectMoment& moment, SubjectPicture& picture) {
  const Observation& seen = moment.seen;
  if (moment.is_reached() && moment.is_at(Stage::joined))
    picture.migrations = moment.milestone->as<MembersDetail>().migrations;
  const ServerView* joining = nullptr;
  for (const ServerView& server : seen.servers) {
    if (server.catch_up.empty()) continue;
    picture.migrations.push_back({server.id, server.catch_up});
    joining = &server;
  }
  if (joining == nullptr) return;
  ServerSet ready = 0;
  for (const ServerView& server : seen.servers)
    if (server.configuration == joining->joining && server.status == ServerStatus::up)
      ready |= server_bit(server.id);
  if (ready != 0 && moment.facts.quorum_among(first_of(ready), QuorumUse::electing, ready) != 0)
    picture.conclusion = {{concat(listed_names(seen.names, ready), count_of(ready) == 1 ? " is" : " are",
                                  " a quorum of configuration ", joining->joining,
                                  ", so it need not wait for ", server_name(seen, joining->id), ".")}};
}

}  // namespace

void add_election(const SubjectMoment& moment, SubjectPicture& picture) {
  const Observation& seen = moment.seen;
  if (seen.has_ballot_election) {
    const bool is_told = moment.is_at(Stage::leader_disconnected) && !moment.is_narrow;
    picture.servers = ballot_table(
        seen, {.shows_open_round = is_told || moment.is_at(Stage::leader_missed), .shows_replies = is_told});
    for (PictureTable::Row& row : picture.servers.rows)
      if (const auto& election = server_of(seen, row.server)->election; election && election->round > 0)
        row.cells[3].insert(row.cells[3].begin(),
                            {.tone = row.cells[3].front().tone,
                             .tally = {static_cast<uint32_t>(election->last_round.size()) + 1,
                                       election->quorum, count_of(election->peers) + 1}});
    const Simulation* simulation = moment.run.simulation();
    // While a round is open, it is not known yet who is quorum-connected at its end.
    if (!is_told && !moment.is_at(Stage::leader_missed))
      picture.conclusion =
          ballot_order(seen, simulation != nullptr ? simulation->scenario().world.first_leader : 0);
    return highlight_named_servers(moment.milestone, picture.servers);
  }
  picture.servers.columns = {
      {}, {"Role"}, {moment.catalogue.epoch_heading}, {"Supports", 1}, {"Has received", 2}};
  for (const ServerView& server : seen.servers) {
    if (is_twin(server.id)) continue;
    std::vector<PictureLine>& cells = add_server_row(seen, server, picture.servers).cells;
    // A real candidate's vote for itself may not have reached its disk yet.
    const ServerId supported =
        server.role_id == RoleId::candidate ? server.id : moment.facts.server(server.id).disk.promised.owner;
    cells.push_back({{server.role_text}});
    cells.push_back({epoch_span(seen, server.epoch)});
    cells.push_back({supported != 0 ? PictureSpan{server_name(seen, supported)}
                                    : PictureSpan{"Nobody", SpanTone::faint}});
    cells.push_back({{server.support}});
  }
  highlight_named_servers(moment.milestone, picture.servers);
}

void add_logs(const SubjectMoment& moment, std::span<const ServerSet> mergeable, SubjectPicture& picture) {
  const SubjectCatalogue& catalogue = moment.catalogue;
  const Observation& seen = moment.seen;
  PictureTable& table = picture.servers;
  const bool has_log_epoch = catalogue.log_epoch_heading != nullptr;
  // A narrow table keeps the epoch that the step is about. A last entry's term is in the log's cells anyway.
  const bool repeats_log = catalogue.log_order == LogOrder::last_entry;
  const bool keeps_epoch = !has_log_epoch || repeats_log || is_about_epoch(moment);
  const bool keeps_log_epoch = !repeats_log && !(keeps_epoch && moment.is_narrow);
  table.columns = {{}, {catalogue.epoch_heading, static_cast<uint8_t>(keeps_epoch ? 0 : 2)}};
  if (has_log_epoch)
    table.columns.push_back({catalogue.log_epoch_heading, static_cast<uint8_t>(keeps_log_epoch ? 0 : 2)});
  table.columns.push_back({"Log", 0, true});
  table.columns.push_back({"", 1});

  picture.logs = seen;
  std::vector<ServerView>& shown = picture.logs.servers;
  shown.clear();
  for (const ServerView& server : seen.servers) {
    if (is_twin(server.id)) continue;
    const auto equal = std::find_if(shown.begin(), shown.end(), [&](const ServerView& other) {
      const ServerSet both = server_bit(server.id) | server_bit(other.id);
      return std::any_of(mergeable.begin(), mergeable.end(),
                         [&](ServerSet group) { return (group & both) == both; }) &&
             shows_same_log(moment, server, other);
    });
    if (equal != shown.end()) {
      PictureSpan& badges = table.rows[static_cast<size_t>(equal - shown.begin())].cells.front().front();
      badges = servers_span(seen, badges.servers | server_bit(server.id));
      continue;
    }
    shown.push_back(server);
    PictureTable::Row& row = add_server_row(seen, server, table);
    row.cells.push_back({epoch_span(seen, server.epoch)});
    if (has_log_epoch)
      row.cells.push_back(
          {epoch_span(seen, rank_of(moment.facts.server(server.id), catalogue.log_order).epoch)});
    const bool names_role =
        server.status == ServerStatus::down || is_outside(server) || server.role != Role::follower;
    row.cells.insert(row.cells.end(), {{}, {{names_role ? server.role_text : "", SpanTone::faint}}});
  }
  highlight_named_servers(moment.milestone, table);
  if (catalogue.log_order != LogOrder::accepted_epoch || accepts_whole_logs(seen)) return;
  // Such a log has one epoch, although its servers do not report it in a way that the log view knows.
  for (ServerView& server : shown)
    for (LogCell& cell : server.cells)
      if (!is_typed(cell)) cell.epoch = {};
}

void add_comparison(const SubjectMoment& moment, std::span<const ComparedLog> compared,
                    SubjectPicture& picture) {
  const SubjectCatalogue& catalogue = moment.catalogue;
  const ComparedLog& best = compared.front();
  const bool adopts = catalogue.log_order == LogOrder::accepted_epoch;
  const bool is_by_votes = catalogue.log_order == LogOrder::last_entry;
  for (PictureTable::Row& row : picture.servers.rows) {
    const auto log = std::find_if(compared.begin(), compared.end(), [&](const ComparedLog& one) {
      return contains(row.cells.front().front().servers, one.server);
    });
    const bool was_down = std::exchange(row.is_dimmed, log == compared.end());
    row.is_highlighted = log == compared.begin();
    const bool has_voted = moment.facts.server(row.server).disk.promised == moment.milestone->epoch;
    if (row.is_dimmed)
      row.cells.back() = {{was_down       ? "Down"
                           : !is_by_votes ? "Not heard"
                           : has_voted    ? "Vote not received"
                                          : "No vote"}};
    else if (row.is_highlighted)
      row.cells.back() = {
          {adopts && row.server != moment.milestone->server ? "Adopted" : "Leader", SpanTone::strong}};
    else if (row.server == moment.milestone->server)
      row.cells.back() = {{"Leader", SpanTone::strong}};
    else if (!adopts)
      row.cells.back() = {{catalogue.support_word}};
    else
      row.cells.back() = {{log->epoch != best.epoch     ? concat("Older ", moment.seen.words.epoch)
                           : log->length != best.length ? "Shorter"
                                                        : "The same"}};
  }
  if (catalogue.log_order == LogOrder::per_index) return;
  picture.conclusion.push_back({is_by_votes ? "Its voters compared" : "Before this step:", SpanTone::faint});
  const PictureLine order = comparison_line(moment.seen, compared);
  picture.conclusion.insert(picture.conclusion.end(), order.begin(), order.end());
}

PictureLine comparison_line(const Observation& seen, std::span<const ComparedLog> compared) {
  PictureLine line;
  const ComparedLog* previous = nullptr;
  for (const ComparedLog& log : compared) {
    const bool is_equal =
        previous != nullptr && previous->epoch == log.epoch && previous->length == log.length;
    if (previous != nullptr) line.push_back({is_equal ? "=" : ">", SpanTone::strong});
    line.push_back({server_name(seen, log.server) + ":"});
    if (log.epoch) line.push_back(epoch_span(seen, log.epoch));
    line.push_back({concat("length ", log.length)});
    previous = &log;
  }
  return line;
}

void add_quorum(const SubjectMoment& moment, SubjectPicture& picture) {
  if (moment.milestone == nullptr) return;
  const Milestone& milestone = *moment.milestone;
  const Stage stage = milestone.stage;
  const ClusterFacts& facts = moment.facts;
  const bool is_about_entry = stage == Stage::appended || stage == Stage::entry_stuck ||
                              stage == Stage::chosen || stage == Stage::decided ||
                              stage == Stage::first_decision;
  const bool is_about_support = stage == Stage::majority_joined || stage == Stage::campaign_failed;
  if (!is_about_entry && !is_about_support && stage != Stage::followers_synchronized) return;
  if (is_about_entry) {
    picture.servers.highlighted_index = milestone.index();
    for (PictureTable::Row& row : picture.servers.rows) row.is_highlighted = false;
  }
  const ServerId teller = milestone.server != 0 ? milestone.server : first_of(milestone.servers);
  const Configuration known = facts.newest_configuration(teller);
  // A joint configuration has two quorums, which the table of configurations counts.
  if (!moment.is_reached() || known.members == 0 || known.outgoing != 0 ||
      (is_about_entry && milestone.index() <= known.begins))
    return;
  const QuorumSizes sizes = facts.quorums(teller, known.id, known.members);
  const ServerSet counted =
      known.members & (is_about_entry ? holders_of(facts, teller, milestone.index()) : milestone.servers);
  const QuorumTally tally{count_of(counted), is_about_support ? sizes.read : sizes.write,
                          count_of(known.members)};
  // A server with a full disk has an entry, but cannot accept it. A wiped one has accepted what it no longer
  // has.
  const bool is_short = stage == Stage::entry_stuck || stage == Stage::campaign_failed;
  if (stage != Stage::appended && is_short != (tally.count < tally.needed)) return;
  const bool is_one = tally.count == 1;
  const std::string share = concat(tally.count, " of ", tally.members),
                    epoch =
                        concat(moment.seen.words.epoch, " ", ballot_name(moment.seen.names, milestone.epoch));
  picture.quorum = {
      {.tone = tally.count >= tally.needed ? SpanTone::good : SpanTone::normal, .tally = tally},
      {stage == Stage::campaign_failed ? concat(server_name(moment.seen, teller),
                                                " has received the support of ", share, " for ", epoch, ".")
       : is_about_support              ? concat(share, is_one ? " supports " : " support ", epoch, ".")
                          : concat(share, is_one ? " has " : " have ", is_about_entry ? "it." : "this log."),
       SpanTone::strong},
      {concat("A quorum is ", tally.needed, "."), SpanTone::faint}};
}

void add_futures(const SubjectMoment& moment, SubjectPicture& picture) {
  const Observation& seen = moment.seen;
  const Milestone* milestone = moment.milestone;
  ShadowRequest request;
  for (const FutureLife& life : seen.lives)
    if (milestone != nullptr && violation_in_log(seen) == nullptr &&
        life.attempt_id == milestone->entry().identity)
      request.life = &life;
  // Before a proposal, the picture has the proposer's log already.
  for (auto life = seen.lives.rbegin(); life != seen.lives.rend() && request.life == nullptr; ++life)
    if (moment.is_at(Stage::proposed) ? life->server == milestone->server
                                      : life->waiting() && violation_in_log(seen) == nullptr)
      request.life = &*life;
  request.is_about_mark = (moment.is_at(Stage::mark_replicated) || moment.is_at(Stage::shadow_cleaned)) &&
                          request.life != nullptr && request.life->attempt_id == milestone->entry().identity;
  if (request.is_about_mark && moment.is_reached())
    request.sent_mark = milestone->as<MarkDetail>().low_water_mark;
  if (moment.is_at(Stage::shadow_cleaned)) request.other_logs = ShadowRequest::OtherLogs::merged;
  SubjectPicture drawn = shadow_picture(seen, request);
  picture.shadow = std::move(drawn.shadow);
  picture.conclusion = std::move(drawn.conclusion);
  if (picture.shadow.proposer == 0)
    picture.conclusion = {{moment.run.simulation() != nullptr
                               ? "There is no future yet. Choose Propose, and then a server."
                               : "No server has reported a future yet."}};
}

void add_configurations(const SubjectMoment& moment, SubjectPicture& picture) {
  const Observation& seen = moment.seen;
  // The log that has come furthest tells the story.
  const ClusterFacts& facts = moment.facts;
  ServerId teller = 0;
  std::vector<Configuration> known;
  std::tuple<ConfigurationId, bool, bool> furthest;
  for (const ServerId id : servers_in(facts.servers())) {
    std::vector<Configuration> own = facts.configurations(id);
    if (own.empty() || is_left_out(facts, id, own.back())) continue;
    const std::tuple progress{own.back().id, own.back().committed, facts.server(id).disk.next != 0};
    if (progress <= furthest) continue;
    furthest = progress;
    teller = id;
    known = std::move(own);
  }
  if (teller == 0) return;

  PictureTable& table = picture.summary;
  table.columns = {
      {concat("In ", server_name(seen, teller), "'s log")}, {"Members"}, {"Quorum"}, {"", 2}, {"State", 1}};
  const auto add_row = [&](std::string title, ServerSet members, ServerSet holders, PictureLine quorum,
                           PictureLine count, std::string state) {
    table.rows.push_back({.cells = {{{std::move(title)}},
                                    {servers_span(seen, members, members & ~holders)},
                                    std::move(quorum),
                                    std::move(count),
                                    {{std::move(state)}}}});
  };
  const auto add_counted = [&](std::string title, ConfigurationId id, ServerSet members, LogIndex index,
                               const std::string& held, std::string state) {
    const ServerSet holders = holders_of(facts, teller, index) & members;
    const uint32_t count = count_of(holders), needed = facts.quorums(teller, id, members).write;
    const SpanTone tone = count >= needed ? SpanTone::good : SpanTone::normal;
    if (index == 0)
      return add_row(std::move(title), members, holders, {{concat("Any ", needed)}}, {}, std::move(state));
    add_row(std::move(title), members, holders,
            {{.text = "held by " + (holders != 0 ? listed_names(seen.names, holders) : "nobody"),
              .tone = tone,
              .tally = {count, needed, count_of(members)}}},
            {{concat(count, count == 1 ? " has " : " have ", held, ", needs ", needed), tone}},
            std::move(state));
  };
  const auto title_of = [](ConfigurationId id) { return concat("Configuration ", id); };
  const Configuration& newest = known.back();
  const DiskFacts disk = facts.server(teller).disk;
  if (newest.outgoing != 0) {
    add_counted("Old voters", newest.id, newest.outgoing, newest.begins, concat("c", newest.id), "Joint");
    add_counted("New voters", newest.id, newest.members, newest.begins, concat("c", newest.id), "Joint");
  } else if (disk.next != 0) {
    add_counted(title_of(newest.id), newest.id, newest.members, disk.length, "the stop-sign", "Closing");
    add_row(title_of(newest.id + 1), disk.next, 0, {}, {}, "Not started");
  } else {
    if (known.size() > 1) {
      const Configuration& previous = known[known.size() - 2];
      const ServerSet members = previous.members | previous.outgoing;
      // Until the newest is committed, a server that lacks it still uses the one before.
      add_row(previous.outgoing != 0 ? concat("Joint configuration ", previous.id) : title_of(previous.id),
              members, 0, {}, {},
              newest.committed ? concat("Ended at index ", newest.begins) : "Others may still use it");
      table.rows.back().is_dimmed = newest.committed;
    }
    const auto leads = [&](const ServerView& server) {
      return server.role == Role::leader && server.configuration == newest.id;
    };
    add_counted(title_of(newest.id), newest.id, newest.members, newest.begins,
                moment.run.protocol()->traits.seals_logs ? "the log" : concat("c", newest.id),
                !newest.committed                                              ? "Not committed"
                : std::any_of(seen.servers.begin(), seen.servers.end(), leads) ? "Running"
                                                                               : "No leader yet");
    table.rows.back().is_highlighted = table.rows.size() > 1;
  }
  if (newest.learners != 0)
    add_row("Learners", newest.learners, newest.learners, {{"No vote", SpanTone::faint}}, {}, "");
  for (const ServerId id : servers_in(facts.servers())) {
    const ServerFacts server = facts.server(id);
    const ServerSet wanted = server.facts.leads ? server.aims.wants : 0;
    if (wanted != 0 && wanted != newest.members && disk.next == 0 && newest.learners == 0)
      add_row(concat("Requested at ", server_name(seen, id)), wanted, 0, {}, {}, "Held back");
  }
  add_migrations(moment, picture);
}

}  // namespace paxoscope
