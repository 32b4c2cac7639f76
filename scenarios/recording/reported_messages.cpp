#include "scenarios/recording/reported_messages.h"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "base/address.h"
#include "base/text.h"
#include "view/message_text.h"

namespace paxoscope::traces {
namespace {

bool has_type_among(const ArrowRecord& arrow, std::initializer_list<std::string_view> types) {
  return std::find(types.begin(), types.end(), type_of(arrow)) != types.end();
}

ReplyKind reported_reply_kind(const ArrowRecord& arrow) {
  // These two share a family with replies, but answer no request.
  if (has_type_among(arrow, {"Abort", "DoViewChange"})) return ReplyKind::none;
  if (has_type_among(arrow, {"Heartbeat reply", "Query reply", "Recovery reply", "Report", "InDoubt",
                             "PreCommitted", "Recovering"}))
    return ReplyKind::neutral;
  if (is_client(arrow.to)) return ReplyKind::neutral;  // It only carries a result.
  // In textbook Raft, an empty AppendEntries is the heartbeat.
  if (arrow.family == MessageFamily::heartbeat && has_type_among(arrow, {"AppendEntries reply"}))
    return ReplyKind::neutral;
  if (arrow.family == MessageFamily::refusal) return ReplyKind::negative;
  return arrow.family == MessageFamily::reply ? ReplyKind::positive : ReplyKind::none;
}

/// Returns a trace's `value` with the word that its number lacks, or nothing if it adds nothing to the epoch.
std::string reported_value_text(const ArrowRecord& arrow, const std::string& value) {
  if (arrow.traits.reply == ReplyKind::negative) return "refused";
  if (has_type_among(arrow, {"RequestVote reply", "PreVote reply"})) return "granted";
  if (value.empty() || value == "?") return {};
  const bool is_number = value.find_first_not_of("0123456789") == std::string::npos;
  const bool is_range = !is_number && value.find_first_not_of("0123456789–") == std::string::npos;
  if (has_type_among(arrow, {"AppendEntries", "Accept", "Segment", "SegmentRequest"}) &&
      (is_number || is_range))
    return (is_number ? "entry " : "entries ") + value;
  if (is_number && has_type_among(arrow, {"AppendEntries reply", "Accepted", "PrepareOk", "Decide", "Compact",
                                          "Trim", "ReadIndex reply"}))
    return "index " + value;
  return is_number || value == epoch_label(arrow.epoch) ? std::string() : value;
}

}  // namespace

std::string held_text(const ArrowRecord& arrow) {
  if (arrow.fate != MessageFate::delivered) return "held back";
  const TimeUs flight_us = arrow.end_us - arrow.sent_us;
  return "held for " + duration_value(flight_us < 1000 ? flight_us : flight_us / 1000 * 1000).text;
}

void complete_reported_arrow(ArrowRecord& arrow, const ProtocolWords& words) {
  arrow.traits.reply = reported_reply_kind(arrow);
  if (arrow.traits.reply == ReplyKind::negative)
    arrow.brief = {"no"};
  else if (arrow.traits.is_reply())
    arrow.brief = {has_type_among(arrow, {"RequestVote reply"}) ? "vote" : "ok"};
  else if (arrow.epoch)
    arrow.brief = {.format = "{w} {e}", .command = ShortText(words.epoch)};
}

void use_value_as_brief(ArrowRecord& arrow, const std::string& value) {
  if (!value.empty() && value.size() <= ShortText::kMax)
    arrow.brief = {.format = "{w}", .command = ShortText(value)};
}

void describe_reported_message(const ArrowRecord& arrow, const ProtocolWords& words, MessageView& view) {
  view.traits = arrow.traits;
  view.brief = brief_text(arrow);
  view.detail = reported_value_text(arrow, view.value);
  const std::string epoch = arrow.epoch ? concat(words.epoch, " ", epoch_label(arrow.epoch)) : "";
  view.summary = concat(epoch, epoch.empty() || view.detail.empty() ? "" : ", ", view.detail);
  if (arrow.held)
    view.summary =
        concat(view.detail.empty() ? epoch : view.detail, view.summary.empty() ? "" : ", ", held_text(arrow));
  // Only these are certain to be refused once their receiver is in a later epoch.
  if (has_type_among(
          arrow, {"AppendEntries", "RequestVote", "InstallSnapshot", "AcceptSync", "Accept", "StartView"}))
    view.fencing_epoch = arrow.epoch;
}

}  // namespace paxoscope::traces
