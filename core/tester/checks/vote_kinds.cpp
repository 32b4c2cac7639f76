#include "checks/vote_kinds.h"

#include <algorithm>

#include "base/text.h"
#include "checks/unrecognized_requests.h"
#include "model/field_names.h"

namespace paxoscope::testing::checks {

namespace {

/// Appends the values that could select a kind of request: flags, and fields with names such as "Type".
void append_selectors(const Value& record, std::string& out) {
  for (const Value& field : record.items) {
    if (field.kind == Value::Kind::record) append_selectors(field, out);
    const std::string name = fold_name(field.name);
    const bool selects = field.kind == Value::Kind::boolean || name.ends_with("type") ||
                         name.ends_with("kind") || name.ends_with("phase") || name.ends_with("stage") ||
                         name.ends_with("mode");
    if (selects) out += concat("/", field.number, field.text);
  }
}

std::string vote_kind_of(const Message& request) {
  std::string kind = request.name;
  append_selectors(request.body, kind);
  return kind;
}

bool looks_like_plain_vote(const Message& request) {
  return fold_name(request.name).find("vote") != std::string::npos &&
         std::none_of(request.body.items.begin(), request.body.items.end(),
                      [](const Value& field) { return field.kind == Value::Kind::boolean; });
}

}  // namespace

void VoteKinds::add_sent(const Message& message) {
  const RaftMessage& raft = message.raft;
  if (raft.type == RaftType::vote_request && raft.term) return add_request(message);
  const auto candidacy = candidacies_.find(message.from);
  if (candidacy == candidacies_.end()) return;
  if (is_unrecognized_request(message)) {
    candidacy->second.single_round = false;
  } else if (raft.type == RaftType::append && raft.term == candidacy->second.term) {
    if (candidacy->second.single_round) winning_.insert(candidacy->second.kind);
    candidacies_.erase(candidacy);
  }
}

void VoteKinds::add_request(const Message& request) {
  std::string kind = vote_kind_of(request);
  const int64_t term = *request.raft.term;
  if (term <= 0) preliminary_.insert(kind);
  Candidacy& candidacy = candidacies_[request.from];
  if (candidacy.term == term && candidacy.kind == kind) {
    if (contains(candidacy.granted, request.to)) candidacy.single_round = false;
    return;
  }
  if (candidacy.term == term) preliminary_.insert(candidacy.kind);
  candidacy = {.kind = std::move(kind), .term = term, .first_request = request.id};
}

void VoteKinds::add_delivered(const Message& request, const std::optional<TermRange>& sender,
                              const std::optional<TermRange>& receiver) {
  if (!request.raft.term) return;
  const int64_t term = *request.raft.term;
  std::string kind = vote_kind_of(request);
  const bool plausible = sender ? term > sender->initial : term > 0;
  if (!sender && !looks_like_plain_vote(request)) unproven_.insert(kind);
  asked_in_initial_term_ |= sender && !plausible;
  plausible_.try_emplace(kind, true).first->second &= plausible;

  if (!sender || sender->highest >= term || (receiver && receiver->highest >= term)) return;
  const auto disqualifies = [&](const Doubt& doubt) { return doubt.kind == kind && is_settled(doubt); };
  if (std::none_of(doubts_.begin(), doubts_.end(), disqualifies))
    doubts_.push_back({std::move(kind), request.id, request.to, term});
}

void VoteKinds::add_reply(const Message& reply, TimeUs now_us) {
  now_us_ = now_us;
  if (const auto candidacy = candidacies_.find(reply.to); candidacy != candidacies_.end() &&
                                                          reply.raft.accepted != false &&
                                                          reply.reply_to >= candidacy->second.first_request)
    candidacy->second.granted |= server_bit(reply.from);
  const auto doubt = std::ranges::find(doubts_, reply.reply_to, &Doubt::request);
  if (doubt == doubts_.end()) return;
  if (reply.raft.accepted == false)
    doubts_.erase(doubt);
  else
    doubt->replied_us = now_us;
}

void VoteKinds::add_true_term(ServerId server, int64_t term, TimeUs now_us) {
  now_us_ = now_us;
  std::erase_if(doubts_, [&](const Doubt& doubt) {
    return doubt.receiver == server && doubt.term <= term && !is_settled(doubt);
  });
}

bool VoteKinds::is_binding(const Message& request) const {
  if (request.raft.type != RaftType::vote_request || !request.raft.term) return false;
  const auto kind = plausible_.find(vote_kind_of(request));
  if (kind == plausible_.end() || !kind->second) return false;
  if (unproven_.contains(kind->first) &&
      (!winning_.contains(kind->first) || preliminary_.contains(kind->first)))
    return false;
  return std::ranges::none_of(doubts_, [&](const Doubt& doubt) { return doubt.kind == kind->first; });
}

bool VoteKinds::found_pre_vote() const {
  return asked_in_initial_term_ ||
         std::any_of(doubts_.begin(), doubts_.end(), [&](const Doubt& doubt) { return is_settled(doubt); });
}

}  // namespace paxoscope::testing::checks
