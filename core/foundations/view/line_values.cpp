// LineTracer: formats the values of a hook and hands the line to the recorder.
#include <string>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "replica/command.h"
#include "replica/line_tracer.h"
#include "view/describe_text.h"
#include "view/line_recorder.h"
#include "view/named_text.h"

namespace paxoscope {

namespace {

std::string line_value_text(const LineValue& value, const std::vector<std::string>& names) {
  switch (value.kind) {
    case LineValue::Kind::number:
      return concat(value.number);
    case LineValue::Kind::boolean:
      return value.number != 0 ? "true" : "false";
    case LineValue::Kind::text:
      return static_cast<const char*>(value.pointer);
    case LineValue::Kind::server:
      return value.number == 0 ? "null" : server_name(names, static_cast<ServerId>(value.number));
    case LineValue::Kind::servers:
      return concat("{", name_list(names, static_cast<ServerSet>(value.number)), "}");
    case LineValue::Kind::ballot: {
      const Ballot& ballot = *static_cast<const Ballot*>(value.pointer);
      return ballot ? ballot_name(names, epoch_of(ballot)) : "none";
    }
    case LineValue::Kind::command: {
      const std::string_view label = static_cast<const Command*>(value.pointer)->label();
      return std::string(label.empty() ? "no-op" : label);
    }
  }
  return {};
}

FieldValue line_operand(const LineValue& value) {
  switch (value.kind) {
    case LineValue::Kind::number:
      return count_value(static_cast<int64_t>(value.number));
    case LineValue::Kind::boolean:
      return boolean_value(value.number != 0);
    case LineValue::Kind::server:
      return server_value(static_cast<ServerId>(value.number));
    case LineValue::Kind::servers:
      return servers_value(servers_of(static_cast<ServerSet>(value.number)));
    case LineValue::Kind::ballot:
      return epoch_value(epoch_of(*static_cast<const Ballot*>(value.pointer)));
    case LineValue::Kind::text:
    case LineValue::Kind::command:
      break;
  }
  return text_value(line_value_text(value, {}));
}

ExecutedLine executed_line(const char* id, ServerId server, std::string_view format,
                           LineTracer::Values values, const std::vector<std::string>& names) {
  ExecutedLine line;
  line.id = id;
  line.server = server;
  for (const LineValue& value : values) {
    line.operands.push_back(line_operand(value));
    const size_t slot = format.find("{}");
    if (slot == std::string_view::npos) continue;
    line.values += concat(format.substr(0, slot), line_value_text(value, names));
    format.remove_prefix(slot + 2);
  }
  line.values += format;
  return line;
}

}  // namespace

void LineTracer::statement(const char* id, const char* format, Values values, HookPlace place) const {
  recorder_->add_at(place, executed_line(id, server_, format, values, recorder_->names()));
}

bool LineTracer::condition(const char* id, bool enabled, bool holds, const char* format, Values values,
                           HookPlace place) const {
  ExecutedLine line = executed_line(id, server_, format, values, recorder_->names());
  line.condition = holds;
  line.disabled = !enabled;
  line.would_change = !enabled && holds;
  recorder_->add_at(place, std::move(line));
  return enabled && holds;
}

void LineTracer::skipped(const char* id, bool matters, const char* format, Values values,
                         HookPlace place) const {
  ExecutedLine line = executed_line(id, server_, format, values, recorder_->names());
  line.disabled = true;
  line.would_change = matters;
  recorder_->add_at(place, std::move(line));
}

}  // namespace paxoscope
