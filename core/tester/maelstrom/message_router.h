// Maelstrom's messages: the lines that nodes write to standard output, and those that they are given.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "base/json_parser.h"
#include "base/json_writer.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// A message comes from the process that wrote it, whatever its `src` says, because nodes forward a client's
/// request under the client's name.
class MessageRouter {
 public:
  /// What a line on standard output was.
  struct Reading {
    bool is_init_reply = false;
    bool is_message = false;          ///< It went to a server or a client, and is in the transcript.
    std::string remark = {};          ///< Why it was ignored.
    std::optional<Abort> abort = {};  ///< It breaks the protocol.
  };
  /// A line for a node's standard input, with its line break.
  struct Delivery {
    ServerId to = 0;
    std::string line = {};
  };

  explicit MessageRouter(uint32_t servers) : servers_(servers) {}

  Reading read_line(ServerId writer, std::string_view line, TimeUs now_us, Transcript& transcript);

  Delivery init(ServerId server);
  Delivery request(const Operation& operation);
  /// From here on, the receiver may reply to the message.
  Delivery deliver(MessageId message);
  void forget(MessageId message) { in_flight_.erase(message); }
  /// The server has crashed, and will probably use its message IDs again.
  void forget_conversations(ServerId server);

 private:
  struct SentLine {
    ServerId from = 0, to = 0;
    std::string text = {};
    std::string msg_id = {};  ///< Empty if it has none.
    bool has_id = false;      ///< It has the field `id`, which Maelstrom would otherwise add.
  };
  struct DeliveredRequest {
    MessageId message = 0;  ///< 0: several messages have this ID.
    bool answered = false;
  };

  Reading read_client_reply(ServerId writer, uint32_t client, const JsonValue& body, TimeUs now_us,
                            Transcript& transcript) const;
  MessageId find_request(ServerId requester, ServerId replier, const JsonValue& in_reply_to);
  Delivery from_client(uint32_t client, ServerId server, const Json& body);

  uint32_t servers_;
  JsonParser parser_;
  std::map<MessageId, SentLine> in_flight_;
  /// By sender, receiver and `msg_id`.
  std::map<std::tuple<ServerId, ServerId, std::string>, DeliveredRequest> delivered_;
  std::map<int64_t, Operation> operations_;
  uint64_t next_envelope_id_ = 0;
};

}  // namespace paxoscope::testing
