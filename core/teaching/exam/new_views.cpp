// Kind 16: what a new PBFT primary must propose at one index, given the ViewChanges that it has.
#include "exam/new_views.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "exam/kind_numbers.h"
#include "exam/kinds.h"
#include "exam/pbft_draft.h"
#include "replica/byzantine_support.h"
#include "view/difference.h"

namespace paxoscope::exam {
namespace {

constexpr uint32_t kViewChangeServers = 4;
constexpr LogIndex kMaxListedIndex = 4, kMaxAskedIndex = 3;
constexpr const char* kNewViewPremise =
    "There is no checkpoint yet. The three ViewChanges hold these prepared certificates.";
constexpr const char* kNullOption = "A null request";
constexpr const char* kFreeOption = "Nothing: it is free for a new request";

ServerId primary_of_view(uint32_t view) {
  return (view - 1) % kViewChangeServers + 1;
}

/// Sends new requests to the primary. Each index becomes prepared at a few servers or at none, and nothing
/// commits.
void play_unfinished_view(Rng& rng, Draft& run, uint32_t view, uint32_t requests, uint32_t& next_value) {
  const ServerId primary = primary_of_view(view);
  for (uint32_t i = 0; i < requests; ++i)
    run.act(concat("propose ", server_label(primary), " x=", next_value++));
  deliver_matching(run, [](const MessageView& message) {
    return type_of(message) == "Request" || type_of(message) == "NewView";
  });
  for (LogIndex index = 1; index <= kMaxListedIndex; ++index) {
    const auto holders = static_cast<uint32_t>(rng.below(3));
    const ServerSet prepared = pick_set(rng, all_servers(kViewChangeServers), holders);
    if (prepared == 0) continue;
    deliver_matching(run, [&](const MessageView& message) {
      const bool is_wanted_vote = type_of(message) == "Prepare" && contains(prepared, message.to);
      return message.slot.index == index && (type_of(message) == "PrePrepare" || is_wanted_vote);
    });
  }
  drop_everything(run);
}

/// A quorum that includes the primary of `view` asks for that view. Returns the quorum, whose ViewChanges for
/// the primary are left in flight.
ServerSet ask_for_view(Rng& rng, Draft& run, uint32_t view) {
  const ServerId primary = primary_of_view(view);
  const ServerSet quorum =
      server_bit(primary) | pick_set(rng, all_servers(kViewChangeServers) & ~server_bit(primary), 2);
  for (const ServerId id : servers_in(quorum)) run.act(concat("fire ", server_label(id), " election"));
  drop_matching(run, [primary](const MessageView& message) { return message.to != primary; });
  return quorum;
}

void deliver_view_changes(Draft& run) {
  deliver_matching(run, [](const MessageView& message) { return type_of(message) == "ViewChange"; });
}

std::vector<HeldCertificate> certificates_held_by(const World& world, ServerId id) {
  std::vector<HeldCertificate> held;
  world.protocol().byzantine()->certificates(world.host(id)->storage(), held);
  return held;
}

std::string request_name(const Command& request) {
  return request.client == 0 ? "null" : std::string(request.label());
}

/// Returns "B: x=1 at index 1 (view 1). C: none."
std::string list_certificates(const Draft& run, ServerSet quorum) {
  std::string text;
  for (const ServerId id : servers_in(quorum)) {
    std::string list;
    for (const HeldCertificate& held : certificates_held_by(run.world(), id))
      append_item(list, ", ", request_name(held.request), " at index ", held.index, " (view ",
                  held.epoch.number, ")");
    text += concat(" **", server_label(id), "**: ", list.empty() ? "none" : list, ".");
  }
  return text;
}

}  // namespace

std::vector<ViewChangeRow> view_change_table(const Run& run) {
  // Only the ViewChanges for the new primary are in flight, and the primary has its own.
  ServerSet quorum = 0;
  for (const World::Flight* flight : run.world().flights())
    quorum |= server_bit(flight->info.from) | server_bit(flight->info.to);
  std::vector<ViewChangeRow> rows;
  size_t columns = kMaxAskedIndex;
  for (const ServerId id : servers_in(quorum)) {
    ViewChangeRow& row = rows.emplace_back();
    row.sender = id;
    for (const HeldCertificate& held : certificates_held_by(run.world(), id)) {
      const auto index = static_cast<size_t>(held.index);
      columns = std::max(columns, index);
      row.by_index.resize(columns);
      row.by_index[index - 1] = {request_name(held.request), held.epoch.number};
    }
  }
  for (ViewChangeRow& row : rows) row.by_index.resize(columns);
  return rows;
}

std::string detail_beside_picture(const Question& question) {
  return question.kind == kNewViewKind ? kNewViewPremise : question.detail;
}

bool draw_new_view(Rng& rng, Level level, Question& question) {
  const uint32_t last_view = by_level(level, 2, 2 + wanted(question, 2), 3);
  Draft run({"What does the new primary propose?", "pbft", kViewChangeServers}, 1);
  uint32_t next_value = 1;
  ServerSet quorum = 0;
  for (uint32_t view = 1; view < last_view; ++view) {
    deliver_view_changes(run);
    play_unfinished_view(rng, run, view, view == 1 ? by_level(level, 2, 3, 3) : 1, next_value);
    quorum = ask_for_view(rng, run, view + 1);
  }

  const LogIndex index = 1 + rng.below(kMaxAskedIndex);
  std::set<std::string> reported;
  std::set<std::string> reported_here;
  std::string evidence;
  LogIndex last_reported = 0;
  for (const ServerId id : servers_in(quorum)) {
    for (const HeldCertificate& held : certificates_held_by(run.world(), id)) {
      if (held.request.client != 0) reported.insert(request_name(held.request));
      last_reported = std::max(last_reported, held.index);
      if (held.index == index && reported_here.insert(request_name(held.request)).second)
        evidence += concat(server_label(id), " reports ", request_name(held.request), " from view ",
                           held.epoch.number, ". ");
    }
  }
  if (reported.empty() || reported.size() > 3) return false;

  // The primary may order waiting requests right after its NewView. Those are sent as PrePrepares of their
  // own.
  const ServerId primary = primary_of_view(last_view);
  Draft after = run;
  deliver_view_changes(after);
  const std::vector<MessageView> sent = messages_in_flight(after);
  const auto was_sent = [&](std::string_view type, LogIndex at) {
    return std::any_of(sent.begin(), sent.end(), [&](const MessageView& one) {
      return type_of(one) == type && (at == 0 || one.slot.index == at);
    });
  };
  if (!was_sent("NewView", 0)) return false;
  const ServerView log = view_of_server(after, primary);
  const LogCell* cell = cell_at(log, index);
  const bool is_free = cell == nullptr || was_sent("PrePrepare", index);
  const std::string right = is_free                               ? kFreeOption
                            : cell->content == CellContent::no_op ? kNullOption
                                                                  : cell->label;

  // The interesting cases are rare, so each question is assigned the case that it is to show.
  enum Case : uint8_t { kFree, kGap, kOneRequest, kCompetingRequests };
  const Case found = is_free                     ? kFree
                     : reported_here.empty()     ? kGap
                     : reported_here.size() == 1 ? kOneRequest
                                                 : kCompetingRequests;
  constexpr Case kFirstChange[] = {kFree, kGap, kGap, kOneRequest, kOneRequest};
  constexpr Case kSecondChange[] = {kFree, kGap, kOneRequest, kCompetingRequests, kCompetingRequests};
  if (found != (last_view == 2 ? kFirstChange : kSecondChange)[wanted(question, std::size(kFirstChange))])
    return false;

  for (const std::string& request : reported) question.options.push_back({request, request == right});
  for (const char* other : {kNullOption, kFreeOption}) question.options.push_back({other, other == right});
  question.text = concat("**", server_label(primary), "** starts view ", last_view,
                         " of PBFT. What must its NewView propose at index ", index, "?");
  question.detail = kNewViewPremise + list_certificates(run, quorum);
  question.answer = right + ".";
  const std::string reasons[] = {
      concat("The NewView ends with the last index that has a certificate, which is ", last_reported, "."),
      concat("Nothing can have committed at index ", index, ", but it must be filled so that index ",
             last_reported, " can execute."),
      "A request with a certificate may have committed, so it must keep its index.",
      "The certificate from the highest view wins. Had the older request committed, no later view could have "
      "prepared another."};
  question.rule = evidence + reasons[found];
  question.at = run.moment();
  const uint64_t last_view_change = messages_in_flight(run).back().id;
  while (run.world().flights().front()->info.id <= last_view_change && run.step()) continue;
  question.proofs = {{concat(server_label(primary), " sends NewView"), run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
