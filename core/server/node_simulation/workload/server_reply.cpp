#include "node_simulation/workload/server_reply.h"

#include "base/text.h"
#include "base/words.h"

namespace paxoscope::native::sim::workload {

bool ServerReply::is_error(std::string_view code) const {
  return type == Type::error && std::string_view(text).substr(0, text.find(' ')) == code;
}

std::string describe(const ServerReply& reply) {
  switch (reply.type) {
    case ServerReply::Type::broken:
      return "no reply";
    case ServerReply::Type::error:
      return concat("the error \"", reply.text, "\"");
    case ServerReply::Type::status:
    case ServerReply::Type::string:
      return concat("the reply ", quote(reply.text));
    case ServerReply::Type::integer:
      return concat("the integer ", reply.number);
    case ServerReply::Type::null:
      return "nil";
    case ServerReply::Type::array:
      return concat("an array of length ", reply.elements.size());
  }
  return {};
}

ReplyParse parse_reply(std::string_view& bytes, ServerReply& reply) {
  using Type = ServerReply::Type;
  constexpr std::string_view kLineEnd = "\r\n";
  const size_t line_end = bytes.find(kLineEnd);
  if (line_end == std::string_view::npos) return ReplyParse::incomplete;
  if (line_end == 0) return ReplyParse::malformed;
  const char mark = bytes.front();
  const std::string_view line = bytes.substr(1, line_end - 1);
  std::string_view rest = bytes.substr(line_end + kLineEnd.size());

  reply = {};
  const std::optional<int64_t> number = parse_integer<int64_t>(line);
  if (mark == '+' || mark == '-') {
    reply.type = mark == '+' ? Type::status : Type::error;
    reply.text = line;
  } else if (mark == ':' && number) {
    reply.type = Type::integer;
    reply.number = *number;
  } else if ((mark == '_' && line.empty()) || ((mark == '$' || mark == '*') && line == "-1")) {
    reply.type = Type::null;
  } else if (mark == '$' && number >= 0) {
    const auto size = static_cast<size_t>(*number);
    if (rest.size() < size + kLineEnd.size()) return ReplyParse::incomplete;
    if (rest.substr(size, kLineEnd.size()) != kLineEnd) return ReplyParse::malformed;
    reply.type = Type::string;
    reply.text = rest.substr(0, size);
    rest.remove_prefix(size + kLineEnd.size());
  } else if ((mark == '*' || mark == '%') && number >= 0) {
    reply.type = Type::array;
    for (uint64_t left = static_cast<uint64_t>(*number) * (mark == '%' ? 2 : 1); left != 0; --left)
      if (const ReplyParse state = parse_reply(rest, reply.elements.emplace_back());
          state != ReplyParse::complete)
        return state;
  } else {
    return ReplyParse::malformed;
  }
  bytes = rest;
  return ReplyParse::complete;
}

}  // namespace paxoscope::native::sim::workload
