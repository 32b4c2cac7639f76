#include "analysis/subjects/ballot_table.h"

#include <algorithm>

#include "base/address.h"
#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope {

namespace {

/// Lists the server itself and those whose ballots count for it, and then those that have said that they are
/// not quorum-connected.
PictureLine heard_servers(const Observation& seen, const ServerView& server, bool of_open_round) {
  ServerSet counted = server_bit(server.id), disconnected = 0;
  for (const HeartbeatReplyView& reply :
       of_open_round ? server.election->open_round : server.election->last_round)
    (reply.quorum_connected ? counted : disconnected) |= server_bit(reply.from);
  PictureLine line{{name_list(seen.names, counted)}};
  if (disconnected != 0)
    line.push_back(
        {concat("(", name_list(seen.names, disconnected), " had no quorum)"), PictureSpan::Tone::faint});
  return line;
}

}  // namespace

bool lacks_election_report(const ServerView& server) {
  return !server.election && server.status != ServerStatus::down &&
         (server.role_id == RoleId::unknown || server.configuration != 0);
}

PictureLine heard_ballots(const Observation& seen, const ElectionView& election, bool of_open_round) {
  PictureLine line;
  for (const HeartbeatReplyView& reply : of_open_round ? election.open_round : election.last_round) {
    line.push_back(epoch_span(seen, reply.ballot));
    if (!reply.quorum_connected) line.push_back({"(no quorum)", PictureSpan::Tone::bad});
  }
  if (line.empty()) line.push_back({of_open_round ? "No reply yet" : "No reply", PictureSpan::Tone::faint});
  return line;
}

PictureTable ballot_table(const Observation& seen, const BallotTableOptions& options) {
  // Until the first round has ended, its replies are the only ones to show.
  const bool is_open = options.shows_open_round ||
                       std::none_of(seen.servers.begin(), seen.servers.end(), [](const ServerView& one) {
                         return one.election && one.election->round > 0;
                       });
  PictureTable table;
  table.columns = {{},
                   {"Own ballot"},
                   {is_open ? "Heard so far" : "Heard last round",
                    static_cast<uint8_t>(is_open || options.shows_replies ? 0 : 2)},
                   {is_open ? "Quorum last round" : "Quorum-connected",
                    static_cast<uint8_t>(is_open || options.shows_replies ? 2 : 0)},
                   {"Elects", static_cast<uint8_t>(options.shows_replies ? 0 : 1)}};
  if (options.shows_hand_over) table.columns.push_back({"Sequence Paxos", 2});
  for (const ServerView& server : seen.servers) {
    if (is_twin(server.id)) continue;
    std::vector<PictureLine>& cells = add_server_row(seen, server, table).cells;
    cells.resize(table.columns.size());
    if (!server.election) {
      cells[2] = {
          {lacks_election_report(server) ? "Not reported" : server.role_text, PictureSpan::Tone::faint}};
      continue;
    }
    const ElectionView& election = *server.election;
    cells[1] = {epoch_span(seen, election.ballot)};
    cells[2] = !is_open && election.round == 0 ? PictureLine{{"No round yet", PictureSpan::Tone::faint}}
               : options.shows_replies         ? heard_ballots(seen, election, is_open)
                                               : heard_servers(seen, server, is_open);
    if (election.round == 0) {
      cells[3] = {{"Assumed", PictureSpan::Tone::faint}};
    } else {
      const bool is_connected = election.quorum_connected;
      cells[3] = {{concat(is_connected ? "Yes" : "No", ": ", election.last_round.size() + 1, ", needs ",
                          election.quorum),
                   is_open        ? PictureSpan::Tone::faint
                   : is_connected ? PictureSpan::Tone::good
                                  : PictureSpan::Tone::bad}};
    }
    cells[4] = {epoch_span(seen, election.elected)};
    if (options.shows_hand_over) cells[5] = {{hand_over_summary(seen.names, election)}};
  }
  return table;
}

PictureLine ballot_order(const Observation& seen, ServerId first_leader) {
  std::vector<Epoch> ballots;
  for (const ServerView& server : seen.servers)
    if (server.election && server.election->quorum_connected && server.election->ballot.number > 0)
      ballots.push_back(server.election->ballot);
  std::sort(ballots.begin(), ballots.end());
  if (std::none_of(seen.servers.begin(), seen.servers.end(),
                   [](const ServerView& one) { return one.election && one.election->quorum_connected; }))
    return {{"No server heard a quorum in its last round, so none can be elected yet."}};
  if (ballots.empty()) return {{"No quorum-connected server has raised its ballot above 0."}};
  PictureLine line;
  if (std::none_of(seen.servers.begin(), seen.servers.end(), [&](const ServerView& one) {
        return one.election && one.election->elected == ballots.back();
      }))
    line.push_back({"In the next round:", PictureSpan::Tone::faint});
  for (const Epoch& ballot : ballots) {
    if (ballot != ballots.front()) line.push_back({"<", PictureSpan::Tone::faint});
    line.push_back(epoch_span(seen, ballot));
  }
  const Epoch& highest = ballots.back();
  if (ballots.size() == 1) {
    const bool is_initial =
        highest.owner == first_leader && highest.number == 1 && highest.configuration == 1;
    line.push_back({is_initial ? concat("is the only candidate, because the setup makes ",
                                        server_name(seen, first_leader),
                                        " the first leader. The others stay at number 0 until they miss it "
                                        "while they are quorum-connected.")
                               : "is the only quorum-connected candidate."});
    return line;
  }
  const Epoch& second = ballots[ballots.size() - 2];
  line.push_back({second.number != highest.number || second.configuration != highest.configuration
                      ? "The highest ballot wins."
                  : second.priority != highest.priority ? "The numbers tie, so the highest priority wins."
                                                        : "The numbers tie, so the highest server ID wins."});
  return line;
}

}  // namespace paxoscope
