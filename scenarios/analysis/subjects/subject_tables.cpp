#include "scenarios/analysis/subjects/subject_tables.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/address.h"
#include "base/text.h"
#include "scenarios/analysis/subjects/ballot_table.h"
#include "scenarios/engine/run/analysis/log_ballots.h"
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
        milestone->servers != 0 ? contains(milestone->servers, row.server) : milestone->server == row.server;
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
  return one.status == other.status &&
         (one.role_id == other.role_id || (!is_outside(one) && !is_outside(other))) &&
         one.epoch == other.epoch && one.decided_index == other.decided_index &&
         one.log_length == other.log_length &&
         rank_of(moment.facts.server(one.id), order).epoch ==
             rank_of(moment.facts.server(other.id), order).epoch &&
         std::equal(one.cells.begin(), one.cells.end(), other.cells.begin(), other.cells.end(), is_same_cell);
}

PictureLine life_stages(const FutureLife& life, const LifeAttempt& attempt) {
  PictureLine line;
  for (const LifeStage& stage : attempt.stages) {
    if (!line.empty()) line.push_back({"→", SpanTone::faint});
    line.push_back({stage.title, stage.kind == LifeStageKind::resolved    ? SpanTone::good
                                 : stage.kind == LifeStageKind::cancelled ? SpanTone::bad
                                                                          : SpanTone::normal});
  }
  if (const std::string& detail = attempt.stages.back().detail;
      &attempt == &life.attempts.back() && life.waiting() && !detail.empty())
    line.push_back({concat("(", detail, ")"), SpanTone::faint});
  return line;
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

}  // namespace

void add_election(const SubjectMoment& moment, SubjectPicture& picture) {
  const Observation& seen = moment.seen;
  if (seen.has_ballot_election) {
    const bool is_told = moment.is_at(Stage::leader_disconnected);
    picture.servers = ballot_table(
        seen, {.shows_open_round = is_told || moment.is_at(Stage::leader_missed), .shows_replies = is_told});
    const Simulation* simulation = moment.run.simulation();
    // While a round is open, it is not known yet who is quorum-connected at its end.
    if (!is_told && !moment.is_at(Stage::leader_missed))
      picture.conclusion =
          ballot_order(seen, simulation != nullptr ? simulation->scenario().world.first_leader : 0);
    return highlight_named_servers(moment.milestone, picture.servers);
  }
  picture.servers.columns = {
      {}, {"Role"}, {moment.catalogue.epoch_heading}, {"Supports"}, {"Has received", 1}};
  for (const ServerView& server : seen.servers) {
    if (is_twin(server.id)) continue;
    std::vector<PictureLine>& cells = add_server_row(seen, server, picture.servers).cells;
    const ServerId supported = moment.facts.server(server.id).disk.promised.owner;
    cells.push_back({{server.role_text}});
    cells.push_back({epoch_span(seen, server.epoch)});
    cells.push_back({supported != 0 ? PictureSpan{server_name(seen, supported)}
                                    : PictureSpan{"Nobody", SpanTone::faint}});
    cells.push_back({{server.support}});
  }
  highlight_named_servers(moment.milestone, picture.servers);
}

void add_logs(const SubjectMoment& moment, bool merges_equal_logs, SubjectPicture& picture) {
  const SubjectCatalogue& catalogue = moment.catalogue;
  const Observation& seen = moment.seen;
  PictureTable& table = picture.servers;
  const bool has_log_epoch = catalogue.log_epoch_heading != nullptr;
  table.columns = {{},
                   {catalogue.epoch_heading,
                    static_cast<uint8_t>(has_log_epoch && !moment.is_at(Stage::majority_joined) ? 2 : 0)}};
  if (has_log_epoch) table.columns.push_back({catalogue.log_epoch_heading});
  table.columns.push_back({"Log", 0, true});
  table.columns.push_back({"", 1});

  picture.logs = seen;
  std::vector<ServerView>& shown = picture.logs.servers;
  shown.clear();
  for (const ServerView& server : seen.servers) {
    if (is_twin(server.id)) continue;
    const auto equal = std::find_if(shown.begin(), shown.end(), [&](const ServerView& other) {
      return merges_equal_logs && shows_same_log(moment, server, other);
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
    const bool names_role = server.status == ServerStatus::down || is_outside(server) ||
                            (!merges_equal_logs && server.role != Role::follower);
    row.cells.insert(row.cells.end(), {{}, {{names_role ? server.role_text : "", SpanTone::faint}}});
  }
  if (!merges_equal_logs) highlight_named_servers(moment.milestone, table);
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
    const auto log = std::find_if(compared.begin(), compared.end(),
                                  [&](const ComparedLog& one) { return one.server == row.server; });
    const bool was_down = std::exchange(row.is_dimmed, log == compared.end());
    row.is_highlighted = row.server == best.server;
    if (row.is_dimmed)
      row.cells.back() = {{was_down ? "Down" : is_by_votes ? "No vote" : "Not heard"}};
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

/// Returns the attempt that a violation is about, which is the one that was accepted at its index. Without a
/// violation, it returns the latest.
const LifeAttempt& shown_attempt(const FutureLife& life, const CheckView* violation) {
  if (violation == nullptr || violation->attempt_id != life.attempt_id) return life.attempts.back();
  for (const LifeAttempt& attempt : life.attempts)
    for (const LifeStage& stage : attempt.stages)
      if (stage.kind == LifeStageKind::accepted && stage.index == violation->index) return attempt;
  return life.attempts.front();
}

FutureCard future_card(const Observation& seen, const FutureLife& life) {
  const CheckView* violation = violation_in_log(seen);
  const LifeAttempt& attempt = shown_attempt(life, violation);
  const ShadowEntry& shadow = attempt.entry;
  PictureLine title = {
      {concat(life.command, " at ", server_name(seen, life.server)), SpanTone::strong},
      {concat("shadow entry ", shadow_entry_name(seen.names, shadow), shadow.ballot ? ", sent in" : ""),
       SpanTone::faint}};
  if (shadow.ballot) title.push_back(epoch_span(seen, shadow.ballot));
  return {std::move(title), life_stages(life, attempt),
          &attempt == &life.attempts.back() ? life.why : concat("That was wrong: ", violation->text, ".")};
}

void add_futures(const SubjectMoment& moment, SubjectPicture& picture) {
  constexpr size_t kMaxCards = 2;
  const Observation& seen = moment.seen;
  const CheckView* violation = violation_in_log(seen);
  const auto is_named = [&](const FutureLife& life) {
    if (violation != nullptr && violation->attempt_id != 0) return life.attempt_id == violation->attempt_id;
    return moment.milestone != nullptr && life.server == moment.milestone->server &&
           life.attempt_id == moment.milestone->entry.identity;
  };
  bool lacks_named = std::any_of(seen.lives.begin(), seen.lives.end(), is_named);
  for (auto life = seen.lives.rbegin(); life != seen.lives.rend() && picture.futures.size() < kMaxCards;
       ++life) {
    if (lacks_named && !is_named(*life) && picture.futures.size() + 1 == kMaxCards) continue;
    lacks_named = lacks_named && !is_named(*life);
    picture.futures.insert(picture.futures.begin(), future_card(seen, *life))->is_highlighted =
        is_named(*life);
  }
  if (picture.futures.empty())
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
    if (own.empty()) continue;
    const std::tuple progress{own.back().id, own.back().committed, facts.server(id).disk.next != 0};
    if (progress <= furthest) continue;
    furthest = progress;
    teller = id;
    known = std::move(own);
  }
  if (teller == 0) return;

  PictureTable& table = picture.summary;
  table.columns = {
      {concat("In ", server_name(seen, teller), "'s log")}, {"Members"}, {"Quorum"}, {"State", 1}};
  const auto add_row = [&](std::string title, ServerSet members, ServerSet holders, PictureLine quorum,
                           std::string state) {
    table.rows.push_back({.cells = {{{std::move(title)}},
                                    {servers_span(seen, members, members & ~holders)},
                                    std::move(quorum),
                                    {{std::move(state)}}}});
  };
  const auto add_counted = [&](std::string title, ConfigurationId id, ServerSet members, LogIndex index,
                               const std::string& held, std::string state) {
    const ServerSet holders = holders_of(facts, teller, index) & members;
    const uint32_t count = count_of(holders), needed = facts.quorums(teller, id, members).write;
    add_row(std::move(title), members, holders,
            index == 0
                ? PictureLine{{concat("Any ", needed)}}
                : PictureLine{{concat(count, count == 1 ? " has " : " have ", held, ", needs ", needed),
                               count >= needed ? SpanTone::good : SpanTone::normal}},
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
    add_row(title_of(newest.id + 1), disk.next, 0, {}, "Not started");
  } else {
    if (known.size() > 1) {
      const Configuration& previous = known[known.size() - 2];
      const ServerSet members = previous.members | previous.outgoing;
      // Until the newest is committed, a server that lacks it still uses the one before.
      add_row(previous.outgoing != 0 ? concat("Joint configuration ", previous.id) : title_of(previous.id),
              members, 0, {},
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
  }
  if (newest.learners != 0)
    add_row("Learners", newest.learners, newest.learners, {{"No vote", SpanTone::faint}}, "");
  for (const ServerId id : servers_in(facts.servers())) {
    const ServerFacts server = facts.server(id);
    const ServerSet wanted = server.facts.leads ? server.aims.wants : 0;
    if (wanted != 0 && wanted != newest.members && disk.next == 0 && newest.learners == 0)
      add_row(concat("Requested at ", server_name(seen, id)), wanted, 0, {}, "Held back");
  }
  for (const ServerView& server : seen.servers)
    if (!server.catch_up.empty() && (picture.joining == 0 || (moment.is_at(Stage::fetch_started) &&
                                                              moment.milestone->server == server.id)))
      picture.joining = server.id;
}

}  // namespace paxoscope
