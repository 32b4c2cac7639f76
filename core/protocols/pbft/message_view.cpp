#include "pbft/message_view.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <variant>

#include "base/hex.h"
#include "base/quantity.h"
#include "base/text.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/message_text.h"
#include "view/observation.h"

namespace paxoscope::pbft {
namespace {

struct MessageStyle {
  MessageFamily family;
  uint8_t phase;  ///< MessageSlot::phase
  const char* brief;
};

constexpr MessageStyle kMessageStyles[] = {
    {MessageFamily::heartbeat, 0, "view {e}"}, {MessageFamily::request, 1, "{c}"},
    {MessageFamily::request, 2, "{c}"},        {MessageFamily::request, 3, "{c}"},
    {MessageFamily::decision, 4, "{c}"},       {MessageFamily::reply, 5, "{c}"},
    {MessageFamily::request, 0, "index {n}"},  {MessageFamily::request, 6, "view {e}"},
    {MessageFamily::decision, 7, "view {e}"},  {MessageFamily::transfer, 0, "up to index {n}"}};
static_assert(std::size(kMessageStyles) == std::variant_size_v<Body>);
static_assert(std::size(kMessageNames) == std::variant_size_v<Body>);

std::string_view request_text(const Command& request) {
  return is_null(request) ? kEmptyEntry : request.label();
}

LogIndex last_index_of(const Transfer& transfer) {
  return transfer.commits.empty() ? transfer.checkpoint.index : (transfer.commits.end() - 1)->index;
}

/// Fills in the parts of a label that depend on the message's content.
struct LabelFiller {
  MessageLabel& label;

  /// The colour depends on the number alone, so the view's primary is left out.
  void set_view(View view) const { label.epoch = view == 0 ? Epoch{} : Epoch{1, view, 0, 0, true}; }
  void set_index(LogIndex index) const {
    label.brief.number = index;
    label.slot.index = static_cast<uint32_t>(std::min<LogIndex>(index, UINT32_MAX));
  }
  void set_request(const Command& request) const {
    label.brief.command = ShortText(request_text(request));
    label.slot.request = request.identity();
  }

  void operator()(const Request& message) const { set_request(message.command); }
  void operator()(const PrePrepare& message) const {
    (*this)(Vote{message.view, message.index, message.request.command});
  }
  void operator()(const Vote& message) const {
    set_view(message.view);
    set_index(message.index);
    set_request(message.request);
  }
  void operator()(const Reply& message) const {
    set_view(message.view);
    set_request(message.request);
    label.traits = kNeutralReply;
    label.brief.command = message.result.view().empty() ? ShortText("ok") : message.result;
    label.brief.format = message.result.view().empty() ? "{c}" : "result {c}";
  }
  void operator()(const Checkpoint& message) const { set_index(message.index); }
  void operator()(const Transfer& message) const { set_index(last_index_of(message)); }
  void operator()(const Status& message) const { set_view(message.view); }
  void operator()(const ViewChange& message) const { set_view(message.view); }
  void operator()(const NewView& message) const { set_view(message.view); }
};

/// Sets a message's value, fields, summary and detail.
struct MessageDescriber {
  static constexpr size_t kMaxListed = 8;

  MessageView& view;

  void add_view(View number) const { add_field(view, {"view", "View"}, count_value(number)); }
  void add_index(const FieldName& name, LogIndex index) const { add_field(view, name, index_value(index)); }
  void add_request(const Command& request) const {
    add_field(view, {"request", "Request"}, text_value(std::string(request_text(request))));
    if (!is_null(request)) view.attempts.push_back(request.identity());
  }
  /// Appends "x=1 at index 2" to a list.
  void list_request(std::string& list, size_t position, const Command& request, LogIndex index) const {
    if (position < kMaxListed)
      list += concat(position == 0 ? "" : ", ", request_text(request), " at index ", index);
    if (position == kMaxListed) list += " and more";
    if (!is_null(request)) view.attempts.push_back(request.identity());
  }
  void add_list(const FieldName& name, const std::string& list) const {
    add_field(view, name, text_value(list.empty() ? "none" : list));
  }
  void describe_vote(const Vote& vote, const char* verb) const {
    add_view(vote.view);
    add_index({"index", "Index"}, vote.index);
    add_request(vote.request);
    view.value = concat(vote.index, " ", request_text(vote.request));
    view.fencing_epoch = view.epoch;
    set_text(view, concat(short_command(request_text(vote.request)), " at index ", vote.index),
             concat(verb, request_text(vote.request), " at index ", vote.index));
  }

  void operator()(const Status& message) const {
    add_view(message.view);
    add_index({"low_watermark", "Low watermark"}, message.low_watermark);
    add_index({"executed", "Last executed"}, message.executed);
    set_text(view, concat("view ", message.view),
             message.executed == 0 ? "nothing executed" : concat("executed up to index ", message.executed));
  }
  void operator()(const Request& message) const {
    add_request(message.command);
    view.value = message.command.label();
    set_text(view, short_command(view.value), concat(view.value, ", from client k", message.command.client));
  }
  void operator()(const PrePrepare& message) const {
    describe_vote({message.view, message.index, message.request.command}, "proposes ");
  }
  void operator()(const Prepare& message) const { describe_vote(message, "has accepted "); }
  void operator()(const Commit& message) const { describe_vote(message, "has prepared "); }
  void operator()(const Reply& message) const {
    add_view(message.view);
    add_request(message.request);
    view.value = message.result.view().empty() ? "ok" : message.result.view();
    add_field(view, {"result", "Result"}, text_value(view.value));
    set_text(view, "result " + short_command(view.value),
             concat("result ", view.value, " for ", message.request.label()));
  }
  void operator()(const Checkpoint& message) const {
    add_index({"index", "Index"}, message.index);
    add_field(view, {"digest", "State digest"}, text_value(to_hex(message.digest, 6)));
    view.value = concat(message.index);
    set_text(view, concat("index ", message.index),
             concat("the digest of its state at index ", message.index));
  }
  void operator()(const ViewChange& message) const {
    std::string list;
    size_t position = 0;
    for (const PreparedCertificate& certificate : message.certificates)
      list_request(list, position++, certificate.proposal.request.command, certificate.proposal.index);
    add_view(message.view);
    add_index({"checkpoint", "Stable checkpoint"}, message.checkpoint.index);
    add_list({"certificates", "Prepared certificates"}, list);
    view.value = concat(message.view);
    view.fencing_epoch = view.epoch;
    set_text(view, concat("view ", message.view, ", ", quantity(position, "certificate")),
             list.empty() ? "nothing prepared since its checkpoint" : "has prepared " + list);
  }
  void operator()(const NewView& message) const {
    std::string list;
    size_t position = 0;
    for (const PrePrepare& proposal : message.proposals)
      list_request(list, position++, proposal.request.command, proposal.index);
    ServerSet signers = 0;
    for (const ViewChange& view_change : message.view_changes)
      signers |= server_bit(view_change.signature.signer());
    add_view(message.view);
    add_field(view, {"view_changes", "ViewChanges from"}, servers_value(servers_of(signers)));
    add_list({"proposals", "Proposals"}, list);
    view.value = concat(message.view);
    view.fencing_epoch = view.epoch;
    set_text(view, concat("view ", message.view, ", ", quantity(position, "proposal")),
             list.empty() ? "nothing to propose again" : "proposes " + list);
  }
  void operator()(const Transfer& message) const {
    std::string list;
    size_t position = 0;
    for (const CommitCertificate& certificate : message.commits)
      list_request(list, position++, certificate.request, certificate.index);
    std::string detail;
    if (message.checkpoint.index != 0) {
      add_index({"checkpoint", "Stable checkpoint"}, message.checkpoint.index);
      detail = concat(message.state ? "a snapshot" : "the proof of the checkpoint", " at index ",
                      message.checkpoint.index, list.empty() ? "" : ", and ");
    }
    if (message.state) add_field(view, {"snapshot", "Snapshot"}, text_value(text_of(*message.state)));
    add_list({"commits", "Committed requests"}, list);
    view.value = concat("up to ", last_index_of(message));
    set_text(view, concat("up to index ", last_index_of(message)), detail + list);
  }
};

}  // namespace

MessageLabel label_message(const Body& body) {
  const MessageStyle& style = kMessageStyles[body.index()];
  MessageLabel label{style.family, kMessageNames[body.index()], {}, kMessageNames[body.index()]};
  label.brief.format = style.brief;
  label.slot.phase = style.phase;
  const Signature& signature = signature_of(body);
  if (!signature.verifies(signature.digest()))
    label.slot.forged_name = static_cast<uint8_t>(signature.signer());
  std::visit(LabelFiller{label}, body);
  return label;
}

void describe_message(const Body& body, MessageView& view) {
  std::visit(MessageDescriber{view}, body);
  const Signature& signature = signature_of(body);
  const bool is_genuine = signature.verifies(signature.digest());
  add_field(view, {"signer", is_genuine ? "Signed by" : "Forged in the name of"},
            text_value(server_name(view.names, signature.signer())));
}

}  // namespace paxoscope::pbft
