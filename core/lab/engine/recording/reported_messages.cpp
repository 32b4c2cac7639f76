#include "engine/recording/reported_messages.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "base/address.h"
#include "base/text.h"
#include "protocols.h"
#include "view/message_text.h"

namespace paxoscope::traces {
namespace {

/// Other systems name their messages as the papers do, so a type that `own` lacks is sought in every
/// protocol.
MessageClass class_of(const ArrowRecord& arrow, const ProtocolInfo* own) {
  const std::string_view type = type_of(arrow);
  const bool is_own = own != nullptr && std::find(own->message_names.begin(), own->message_names.end(),
                                                  type) != own->message_names.end();
  for (const Protocol<Command>* protocol : protocols())
    if (!is_own || &protocol->info() == own)
      for (const MessageClass& one : protocol->info().message_classes)
        if (type == one.type) return one;
  return {};
}

ReplyKind reported_reply_kind(const ArrowRecord& arrow, MessageClass::Role role) {
  if (role == MessageClass::Role::request) return ReplyKind::none;
  // A message to a client only carries a result.
  if (role == MessageClass::Role::report || is_client(arrow.to)) return ReplyKind::neutral;
  if (role == MessageClass::Role::acknowledgement && arrow.family == MessageFamily::heartbeat)
    return ReplyKind::neutral;
  if (arrow.family == MessageFamily::refusal) return ReplyKind::negative;
  return arrow.family == MessageFamily::reply ? ReplyKind::positive : ReplyKind::none;
}

/// Returns a trace's `value` with the word that its number lacks, or nothing if it adds nothing to the epoch.
std::string reported_value_text(const ArrowRecord& arrow, const MessageClass& type,
                                const std::string& value) {
  if (arrow.traits.reply == ReplyKind::negative) return "refused";
  if (type.role == MessageClass::Role::vote || type.role == MessageClass::Role::pre_vote) return "granted";
  if (value.empty() || value == "?") return {};
  const bool is_number = value.find_first_not_of("0123456789") == std::string::npos;
  const bool is_range = !is_number && value.find_first_not_of("0123456789–") == std::string::npos;
  if (type.value == MessageClass::Value::entries && (is_number || is_range))
    return (is_number ? "entry " : "entries ") + value;
  if (is_number && type.value == MessageClass::Value::index) return "index " + value;
  return is_number || value == epoch_label(arrow.epoch) ? std::string() : value;
}

}  // namespace

std::string held_text(const ArrowRecord& arrow) {
  if (arrow.fate != MessageFate::delivered) return "held back";
  const TimeUs flight_us = arrow.end_us - arrow.sent_us;
  return "held for " + duration_value(flight_us < 1000 ? flight_us : flight_us / 1000 * 1000).text;
}

void complete_reported_arrow(ArrowRecord& arrow, const ProtocolInfo* protocol, const ProtocolWords& words) {
  const MessageClass::Role role = class_of(arrow, protocol).role;
  arrow.traits.reply = reported_reply_kind(arrow, role);
  if (arrow.traits.reply == ReplyKind::negative)
    arrow.brief = {"no"};
  else if (arrow.traits.is_reply())
    arrow.brief = {role == MessageClass::Role::vote ? "vote" : "ok"};
  else if (arrow.epoch)
    arrow.brief = {.format = "{w} {e}", .command = ShortText(words.epoch)};
}

void use_value_as_brief(ArrowRecord& arrow, const std::string& value) {
  const bool has_word = std::any_of(value.begin(), value.end(), [](char c) { return c >= 'a' && c <= 'z'; });
  if (has_word && value.size() <= ShortText::kMax)
    arrow.brief = {.format = "{w}", .command = ShortText(value)};
}

void describe_reported_message(const ArrowRecord& arrow, const ProtocolInfo* protocol,
                               const ProtocolWords& words, MessageView& view) {
  const MessageClass type = class_of(arrow, protocol);
  view.traits = arrow.traits;
  view.brief = brief_text(arrow);
  view.detail = reported_value_text(arrow, type, view.value);
  const std::string epoch = arrow.epoch ? concat(words.epoch, " ", epoch_label(arrow.epoch)) : "";
  view.summary = concat(epoch, epoch.empty() || view.detail.empty() ? "" : ", ", view.detail);
  if (arrow.held)
    view.summary =
        concat(view.detail.empty() ? epoch : view.detail, view.summary.empty() ? "" : ", ", held_text(arrow));
  if (type.is_fenced) view.fencing_epoch = arrow.epoch;
}

}  // namespace paxoscope::traces
