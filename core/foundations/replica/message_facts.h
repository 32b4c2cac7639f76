// What logic may know about a message of any protocol, without reading the text that is displayed for it.
#pragma once

#include <cstdint>
#include <string_view>

#include "replica/command.h"

namespace paxoscope {

/// How a reply answers its request.
enum class ReplyKind : uint8_t {
  none,      ///< The message is not a reply.
  neutral,   ///< It only carries information, as a reply to a heartbeat or a query does.
  positive,  ///< It grants, accepts or acknowledges.
  negative,  ///< It refuses.
};

/// What must be on the sender's disk before a message may leave.
enum class Persisted : uint8_t {
  nothing,
  promise,  ///< Its vote or promise for the message's epoch.
  entries,  ///< The entry at the acknowledged index.
};

struct MessageTraits {
  ReplyKind reply = ReplyKind::none;
  Persisted persisted = Persisted::nothing;

  bool is_reply() const { return reply != ReplyKind::none; }
  bool operator==(const MessageTraits&) const = default;
};

inline constexpr MessageTraits kNeutralReply{ReplyKind::neutral};
inline constexpr MessageTraits kPositiveReply{ReplyKind::positive};
inline constexpr MessageTraits kNegativeReply{ReplyKind::negative};
inline constexpr MessageTraits kPromiseReply{ReplyKind::positive, Persisted::promise};
inline constexpr MessageTraits kAcknowledgement{ReplyKind::positive, Persisted::entries};

/// What a trace cannot say about one type of message, because it gives only a name, a family and a value.
struct MessageClass {
  enum class Role : uint8_t {
    by_family,
    request,          ///< It answers nothing, although its family is that of replies or refusals.
    report,           ///< A neutral reply.
    acknowledgement,  ///< A reply that is neutral if it answers a heartbeat.
    vote,
    pre_vote,
  };
  /// What a number in the message's value counts.
  enum class Value : uint8_t { other, entries, index };

  const char* type = "";  ///< One of ProtocolInfo::message_names.
  Role role = Role::by_family;
  Value value = Value::other;
  bool is_fenced = false;  ///< A receiver in a later epoch is certain to refuse it.
};

/// The few words on a timeline's arrow, as a template with typed values, so that sending a message builds no
/// string. brief_text() in view/message_text.h replaces {e} with the message's epoch, {n} with `number`, {r}
/// with the `count` entries from index `number` on, and {c} with `command`.
struct MessageBrief {
  const char* format = "";  ///< A string literal.
  uint64_t number = 0;
  uint32_t count = 0;
  ShortText command = {};
};

/// What a message of a Byzantine fault-tolerant protocol is about.
struct MessageSlot {
  uint64_t request = 0;  ///< Command::identity() of the request that it names; 0 for none or a null request.
  uint32_t index = 0;
  uint8_t phase = 0;        ///< Its column in ByzantineSupport::phases(), counted from 1; 0 for none.
  uint8_t forged_name = 0;  ///< If its signature is not genuine, the server that it claims to come from.

  bool operator==(const MessageSlot&) const = default;
};

/// Returns the stable ID of the type of a MessageLabel, MessageView or ArrowRecord. Scenario files,
/// actions, breakpoints and traces name messages by it. Where no ID is set, as for a message that was read
/// from a trace, the name serves as one.
template <class Message>
std::string_view type_of(const Message& message) {
  return message.type != nullptr ? std::string_view(message.type) : std::string_view(message.name);
}

}  // namespace paxoscope
