#include "pbft/client.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/hash_members.h"
#include "pbft/proofs.h"
#include "replica/codec.h"
#include "view/byzantine_view.h"

namespace paxoscope::pbft {

Client::Client(const Start& start)
    : cluster_(Cluster::of(start)), key_(*start.signer), observer_(cluster_, key_.identity(), start.explain) {
  observer_.trace_lines(start.lines);
}

void Client::request(const Command& command, ServerId first) {
  PAXO_ASSERT(client_address(command.client) == key_.identity());
  Request request{command};
  request.command.open = 0;  // Servers save only the reply to a client's latest request.
  request_ = signed_by(key_, request);
  first_ = cluster_.has_member(first) ? first : cluster_.primary(view_);
  observer_.report(RequestSent{command, first_});
  unsent_ = server_bit(first_);
  replies_.clear();
  result_.reset();
  has_unreported_result_ = false;
}

void Client::time_out() {
  if (!is_open()) return;
  observer_.report(RequestTimedOut{request_.command, first_});
  // The primary may be ignoring the request. Backups that know of it start their timers (Z5).
  unsent_ = cluster_.has(Switch::Z5_broadcast) ? cluster_.members : server_bit(first_);
}

void Client::deliver(const Envelope& message) {
  const auto* reply = std::get_if<Reply>(&message.letter.as<Message>().body);
  if (reply == nullptr) return;
  observer_.report(ReplyReceived{*reply});
  if (!is_members_signature(cluster_, reply->signature, digest_of(*reply))) return;

  const bool is_for_request = reply->request == request_.command;
  if (is_for_request) keep(*reply);
  const bool is_stale = !is_for_request || !is_open();
  const Tally matching{is_stale ? 0 : count_reporting(reply->result), replies_needed()};
  observer_.report(RepliesCounted{is_stale, matching, replies_.size()});
  if (!is_stale && !matching.is_short()) accept(reply->result);
}

void Client::keep(const Reply& reply) {
  const auto earlier = std::find_if(replies_.begin(), replies_.end(), [&](const Reply& other) {
    return other.signature.signer() == reply.signature.signer();
  });
  if (earlier == replies_.end())
    replies_.push_back(reply);
  else
    *earlier = reply;
}

void Client::accept(const ShortText& result) {
  result_ = result;
  has_unreported_result_ = true;
  // A liar can inflate its own view, but not the lowest one among f + 1 replies.
  View lowest = UINT32_MAX;
  for (const Reply& reply : replies_)
    if (reply.result == result) lowest = std::min(lowest, reply.view);
  view_ = std::max(view_, lowest);
}

uint32_t Client::count_reporting(const ShortText& result) const {
  return static_cast<uint32_t>(std::count_if(replies_.begin(), replies_.end(),
                                             [&](const Reply& reply) { return reply.result == result; }));
}

void Client::take(ClientOutput& out) {
  for (const ServerId server : servers_in(std::exchange(unsent_, 0)))
    letters_.open().push_back({key_.identity(), server, request_});
  letters_.hand_out(out.messages);
  if (!std::exchange(has_unreported_result_, false) || !result_) return;
  out.result = result_;
  observer_.report(ResultReturned{count_reporting(*result_)});
  for (const Note& note : observer_.notes().take()) out.notes.push_back(note);
}

void Client::describe(ClientProgress& view) const {
  view.needed = replies_needed();
  if (is_null(request_.command)) return;
  view.request = request_.command.identity();
  view.command = request_.command.label();
  for (const Reply& reply : replies_) {
    view.replies.push_back({reply.signature.signer(), std::string(reply.result.view())});
    view.matching = std::max(view.matching, count_reporting(reply.result));
  }
  view.accepted = result_.has_value();
  if (result_) view.result = result_->view();
}

void Client::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher, add(view_, request_, first_, result_, unsent_, has_unreported_result_),
                    skip(cluster_, key_, observer_, replies_, letters_));
  uint64_t replies = 0;  // The order of arrival makes no difference.
  for (const Reply& reply : replies_) replies += hash_of(reply.signature);
  hasher.add(replies);
}

}  // namespace paxoscope::pbft
