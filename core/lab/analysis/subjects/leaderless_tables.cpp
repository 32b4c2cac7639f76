#include "analysis/subjects/leaderless_tables.h"

#include <algorithm>

#include "analysis/facts/stored_values.h"
#include "base/address.h"
#include "base/text.h"
#include "view/named_text.h"
#include "world/world.h"

namespace paxoscope {
namespace {

using CellTone = PictureSpan::Tone;

PictureSpan value_span(std::string_view value, CellTone tone = CellTone::strong) {
  return value.empty() ? PictureSpan{"–", CellTone::faint} : PictureSpan{std::string(value), tone};
}

/// Begins a server's row, which is highlighted if the milestone is about that server.
std::vector<PictureLine>& add_named_row(const SubjectMoment& moment, const ServerView& server,
                                        ServerSet named, PictureTable& table) {
  PictureTable::Row& row = add_server_row(moment.seen, server, table);
  row.is_highlighted = contains(named, server.id);
  return row.cells;
}

PictureLine note_cell(const ServerView& server, const char* note) {
  return {{server.status == ServerStatus::down ? server.role_text : note, CellTone::faint}};
}

/// Returns "2 of 3 have promised. A quorum is 2."
PictureLine tally_line(ServerSet counted, uint32_t needed, uint32_t members, const char* what) {
  const QuorumTally tally{count_of(counted), needed, members};
  return {{.tone = tally.count >= needed ? CellTone::good : CellTone::normal, .tally = tally},
          {concat(tally.count, " of ", members, tally.count == 1 ? " has " : " have ", what, "."),
           CellTone::strong},
          {concat("A quorum is ", needed, "."), CellTone::faint}};
}

/// Returns "Accepted before the promise: x=1 in 1·A at B and nothing at A".
PictureLine reports_line(const Observation& seen, const std::vector<AcceptedProposal>& reports) {
  PictureLine line = {{"Accepted before the promise:", CellTone::faint}};
  ServerSet empty = 0;
  const auto add = [&](std::initializer_list<PictureSpan> spans) {
    if (line.size() > 1) line.push_back({"and", CellTone::faint});
    line.insert(line.end(), spans);
  };
  for (const AcceptedProposal& report : reports) {
    if (report.ballot)
      add({value_span(report.value.label()),
           {"in"},
           epoch_span(seen, report.ballot),
           {"at"},
           servers_span(seen, server_bit(report.acceptor))});
    else
      empty |= server_bit(report.acceptor);
  }
  if (empty != 0) add({{"nothing at"}, servers_span(seen, empty)});
  return line;
}

/// Returns the keys that get a column, in ascending order. `first` is among them unless it is empty.
std::vector<std::string_view> shown_keys(const Observation& seen, std::string_view first) {
  constexpr size_t kMaxKeys = 3;
  std::vector<std::string_view> keys;
  const auto add = [&](std::string_view key) {
    const auto place = std::lower_bound(keys.begin(), keys.end(), key);
    if (!key.empty() && keys.size() < kMaxKeys && (place == keys.end() || *place != key))
      keys.insert(place, key);
  };
  add(first);
  for (const ServerView& server : seen.servers)
    for (const RegisterCell& cell : server.registers) add(cell.key);
  if (keys.empty()) keys.emplace_back();
  return keys;
}

}  // namespace

void add_acceptors(const SubjectMoment& moment, SubjectPicture& picture) {
  const Observation& seen = moment.seen;
  const Milestone* milestone = moment.milestone;
  const ServerSet named = milestone == nullptr ? 0
                          : milestone->servers == 0 || moment.is_at(Stage::ballot_started)
                              ? server_bit(milestone->server)
                              : milestone->servers;
  picture.servers.columns = {{}, {"Promised"}, {"Accepted in"}, {"Value"}, {"Learned"}, {"", 1}};
  uint32_t acceptors = 0;
  for (const ServerView& server : seen.servers) {
    if (is_twin(server.id)) continue;
    const BallotFacts facts = ballot_facts_of(*moment.facts.world(), server.id);
    std::vector<PictureLine>& cells = add_named_row(moment, server, named, picture.servers);
    if (contains(facts.roles.acceptors, server.id)) {
      ++acceptors;
      cells.insert(cells.end(), {{epoch_span(seen, facts.promised)},
                                 {epoch_span(seen, facts.accepted)},
                                 {value_span(facts.accepted ? facts.value.label() : "")}});
    }
    cells.resize(5);
    if (contains(facts.roles.learners | facts.roles.proposers, server.id))
      cells.back() = {value_span(facts.learned ? facts.learned->label() : "", CellTone::good)};
    cells.push_back(note_cell(server, facts.phase == BallotPhase::preparing   ? "In phase 1"
                                      : facts.phase == BallotPhase::accepting ? "In phase 2"
                                      : facts.phase == BallotPhase::refused   ? "Backs off"
                                                                              : ""));
  }
  const BallotDetail* detail = moment.is_reached() ? milestone->find<BallotDetail>() : nullptr;
  if (detail == nullptr) return;
  if (moment.is_at(Stage::value_picked)) picture.conclusion = reports_line(seen, detail->reports);
  const char* counted = moment.is_at(Stage::ballot_promised) ? "promised"
                        : moment.is_at(Stage::value_chosen)  ? "accepted it"
                        : moment.is_at(Stage::ballot_stuck)  ? "been heard"
                                                             : nullptr;
  if (counted != nullptr) picture.quorum = tally_line(milestone->servers, detail->needed, acceptors, counted);
}

void add_registers(const SubjectMoment& moment, SubjectPicture& picture) {
  const Observation& seen = moment.seen;
  const Milestone* milestone = moment.milestone;
  const OperationDetail* detail = milestone != nullptr ? milestone->find<OperationDetail>() : nullptr;
  const ServerSet named = milestone == nullptr      ? 0
                          : milestone->servers != 0 ? milestone->servers
                                                    : server_bit(milestone->server);
  const std::vector<std::string_view> keys =
      shown_keys(seen, detail != nullptr ? parse_operation(detail->command.label()).key : "");
  std::vector<PictureTable::Column>& columns = picture.servers.columns;
  // One register gets two columns, and each of several gets one.
  columns = {{}};
  if (keys.size() == 1) columns.push_back({"Timestamp"});
  for (const std::string_view key : keys)
    columns.push_back({key.empty() ? "Value" : concat(keys.size() == 1 ? "Value of " : "Register ", key)});
  columns.push_back({"", 1});
  for (const ServerView& server : seen.servers) {
    if (is_twin(server.id)) continue;
    std::vector<PictureLine>& cells = add_named_row(moment, server, named, picture.servers);
    for (const std::string_view key : keys) {
      RegisterCell held;
      for (const RegisterCell& cell : server.registers)
        if (cell.key == key) held = cell;
      cells.push_back({epoch_span(seen, held.stamp)});
      if (keys.size() == 1) cells.emplace_back();
      if (keys.size() == 1 || held.stamp) cells.back().push_back(value_span(held.value));
    }
    const RoundPhase phase = server.rounds.empty() ? RoundPhase::waiting : server.rounds.front().phase;
    cells.push_back(note_cell(server, phase == RoundPhase::query        ? "Queries"
                                      : phase == RoundPhase::store      ? "Stores"
                                      : phase == RoundPhase::write_back ? "Writes back"
                                                                        : ""));
  }
  if (moment.is_reached() && (moment.is_at(Stage::value_stored) || moment.is_at(Stage::operation_stuck)))
    picture.quorum = tally_line(milestone->servers, detail->needed, count_of(moment.facts.servers()),
                                moment.is_at(Stage::value_stored) ? "stored it" : "been heard");
}

}  // namespace paxoscope
