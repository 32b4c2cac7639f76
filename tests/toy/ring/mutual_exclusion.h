// A kind of protocol that nothing outside this directory knows: mutual exclusion. It has no log and no
// registers. Clients ask for a lock, and the answer is the number of the token that granted it.
#pragma once

#include "base/text.h"
#include "replica/protocol_kind.h"
#include "replica/replica.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/state_table.h"

namespace paxoscope::mutual_exclusion {

/// The fields that a protocol of this kind shows.
inline constexpr char kHoldsField[] = "holds_token";
inline constexpr char kTokenField[] = "token";
inline constexpr char kWaitingField[] = "waiting";

inline Epoch token_epoch(uint64_t token) {
  return token == 0 ? Epoch{} : Epoch{.number = token, .is_term = true};
}

/// A protocol of this kind reports the holder through Aims::stands.
inline std::optional<std::string> check_one_holder(std::span<const CheckedServer> servers, InvariantMemory&) {
  std::vector<ServerId> holders;
  for (const CheckedServer& server : servers)
    if (server.replica != nullptr && server.replica->aims().stands) holders.push_back(server.id);
  if (holders.size() <= 1) return std::nullopt;
  return concat("servers ", labels_of(holders, " and "), " hold the token at the same time");
}

inline StateTable token_table(const Observation& seen) {
  using Style = StateTable::Style;
  StateTable table{.title = "Token",
                   .subtitle = "who may enter the critical section",
                   .columns = {{"number", "Token"}, {"requests", "Waiting"}},
                   .legend = {{Style::final, "holds the token"}, {Style::tentative, "has passed it on"}}};
  for (const ServerView& server : seen.servers) {
    StateTable::Row& row =
        table.rows.emplace_back(StateTable::Row{server.id, {{Style::empty}, {Style::empty}}});
    const Field* holds = find_field(server, kHoldsField);
    const Field* token = find_field(server, kTokenField);
    if (holds != nullptr && token != nullptr && token->value.epoch)
      row.cells[0] = {holds->value.number != 0 ? Style::final : Style::tentative, token->value.text,
                      holds->value.number != 0 ? "held" : "", token->value.epoch, holds->old.has_value()};
    if (const Field* waiting = find_field(server, kWaitingField);
        waiting != nullptr && waiting->value.number != 0)
      row.cells[1] = {Style::tentative, waiting->value.text, "", {}, waiting->old.has_value()};
  }
  return table;
}

inline constexpr const char* kBuiltInInvariants[] = {"facts-hold"};
inline constexpr InvariantInfo kInvariants[] = {
    {"one-holder", "Mutual Exclusion", "at most one server holds the token",
     "No two servers ever hold the token at the same time.", check_one_holder}};

inline constexpr ProtocolKind kKind{
    .name = "lock service",
    .built_in_invariants = kBuiltInInvariants,
    .invariants = kInvariants,
    .clients = {.command = "lock",
                .result =
                    [](const News<Command>& news) { return ShortText(concat("token ", news.ballot.number)); },
                .waits_for = "the token"},
    .state_table = token_table,
    .legend = {.crown = "token holder"}};

}  // namespace paxoscope::mutual_exclusion
