#include "pbft/client.h"

#include <algorithm>
#include <string>
#include <utility>

#include "pbft/context.h"
#include "view/byzantine_view.h"

namespace paxoscope::pbft {

Client::Client(const Start& start)
    : cluster_(Cluster::of(start)), key_(*start.signer), explains_(start.explain), lines_(start.lines) {}

void Client::request(const Command& command, ServerId first) {
  PAXO_ASSERT(client_address(command.client) == key_.identity());
  Request request{command};
  request.command.open = 0;  // Servers save only the reply to a client's latest request.
  request_ = signed_by(key_, request);
  first_ = cluster_.has_member(first) ? first : cluster_.primary(view_);
  PAXO_LINE(lines_, "client.send", "{}\n{}", command, line_server(first_), cluster_.bounds.replies);
  unsent_ = server_bit(first_);
  replies_.clear();
  result_.reset();
  has_unreported_result_ = false;
}

void Client::time_out() {
  if (!is_open()) return;
  PAXO_LINE(lines_, "client.timeout", "", request_.command, line_server(first_));
  const bool broadcasts = PAXO_STEP(lines_, "client.broadcast", cluster_.on(Switch::Z5_broadcast), true, "");
  unsent_ = broadcasts ? cluster_.members : server_bit(first_);
}

void Client::deliver(const Envelope& message) {
  const auto* reply = std::get_if<Reply>(&message.letter.as<Message>().body);
  if (reply == nullptr) return;
  const ServerId signer = reply->signature.signer();
  const bool is_member = cluster_.has_member(signer);
  const std::string result = PAXO_TRACING(lines_) ? std::string(reply->result.view()) : std::string();
  PAXO_LINE(lines_, "reply.on", "{}, {}", result.empty() ? "ok" : result.c_str(), line_server(signer),
            reply->request);
  if (PAXO_RULE(lines_, "reply.forged", cluster_.on(Switch::Z1_signature) || !is_member,
                !is_member || !reply->signature.verifies(digest_of(*reply)), ""))
    return;
  const bool is_for_request = reply->request == request_.command;
  if (is_for_request) keep(*reply);
  if (PAXO_IF(lines_, "reply.stale", !is_for_request || !is_open(), "")) return;
  const uint32_t matching = count_reporting(reply->result);
  if (falls_short(lines_, "reply.few", matching, cluster_.bounds.replies, replies_needed(),
                  replies_.size() > matching))
    return;
  PAXO_LINE(lines_, "reply.accept", "", matching);
  accept(reply->result);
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
  if (!explains_) return;
  Notes notes;
  notes.add(static_cast<uint8_t>(Rule::Z5), key_.identity(), "{s} accepts the result; matching replies: {0}",
            {note_count("matching replies", count_reporting(*result_))});
  out.notes.push_back(notes.take().front());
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
  uint64_t replies = 0;  // The order of arrival makes no difference.
  for (const Reply& reply : replies_) replies += hash_of(reply.signature);
  hasher.add(view_, request_.signature, first_, replies, result_.has_value(), unsent_,
             has_unreported_result_);
  if (result_) hasher.add(result_->view());
}

}  // namespace paxoscope::pbft
