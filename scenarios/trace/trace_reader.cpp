#include "scenarios/trace/trace_reader.h"

#include <algorithm>

#include "base/text.h"
#include "scenarios/export/plain_line.h"
#include "scenarios/trace/event_list.h"

namespace paxoscope::traces {
namespace {

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

/// Removes the first line from `text`, and returns it without its line end or byte order mark.
std::string_view take_line(std::string_view& text) {
  std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  if (line.starts_with(kByteOrderMark)) line.remove_prefix(kByteOrderMark.size());
  return line;
}

bool is_blank(std::string_view line) {
  return line.find_first_not_of(" \t\r") == std::string_view::npos;
}

bool is_header(const JsonValue& json) {
  return json["trace"].given() && !json["k"].present();
}

}  // namespace

TraceFormat detect_trace_format(std::string_view text) {
  text = text.substr(0, TraceReader::kMaxLineBytes);
  JsonLineParser parser;
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    if (is_blank(line)) continue;
    const auto parsed = parser.parse(line);
    // A damaged header is still recognized, so that the error is about the trace.
    if (!parsed) return line.starts_with("{\"trace\"") ? TraceFormat::paxoscope : TraceFormat::unknown;
    const JsonValue& json = **parsed;
    if (is_header(json) || (json["k"].given() && json["s"].given())) return TraceFormat::paxoscope;
    if (EventListReader::recognizes(json)) return TraceFormat::event_list;
    if (is_etcd_event(json)) return TraceFormat::etcd;
    if (!json["level"].given()) break;  // Only etcd's other log messages may come first.
  }
  return TraceFormat::unknown;
}

template <class Take>
Result<void> TraceReader::for_each_object(std::string_view text, bool may_be_cut, const Take& take) {
  const bool ends_line = text.ends_with('\n');
  for (bool first = true; !text.empty();) {
    const std::string_view line = take_line(text);
    ++file_line_;
    const auto error = [this](const std::string& reason) {
      return fail(concat(location(file(), file_line_), ": ", reason));
    };
    if (line.size() > kMaxLineBytes) return error("the line is longer than the limit of 1 MiB");
    if (is_blank(line)) continue;
    const auto json = parser_.parse(line);
    if (!json && may_be_cut && !first && text.empty() && !ends_line) {
      truncated_ = true;
      warnings_.insert(warnings_.begin(), concat(file_names_.back(), " is truncated at line ", file_line_,
                                                 ". The events before that point were read."));
      break;
    }
    if (!json) return error(json.error().text);
    if (const Result<void> taken = take(**json); !taken) return error(taken.error().text);
    first = false;
  }
  return {};
}

Result<std::vector<TracePart>> TraceReader::read_files(std::span<const NamedText> files) {
  if (files.empty()) return fail("no trace file was given");
  for (const NamedText& file : files) {
    total_lines_ += static_cast<size_t>(std::count(file.text.begin(), file.text.end(), '\n'));
    if (const auto counted = count_bytes(file.text.size()); !counted)
      return fail(concat(plain_line(file.name), ": ", counted.error().text));
  }
  std::vector<TracePart> parts;
  std::vector<EtcdEvent> etcd_events;
  for (const NamedText& file : files) {
    file_names_.push_back(plain_line(file.name));
    file_line_ = 0;
    if (const auto read = read_file(file.text, parts, etcd_events); !read) return fail(read.error().text);
  }
  if (!etcd_events.empty()) {
    if (!parts.empty()) return fail("etcd traces cannot be merged with traces in another format");
    auto part = convert_etcd_events(std::move(etcd_events), texts_);
    if (!part) return fail(concat(file_names_.front(), ": ", part.error().text));
    parts.push_back(std::move(*part));
  }
  for (const TracePart& part : parts) {
    const TextId first = parts.front().header.protocol, protocol = part.header.protocol;
    if (first != 0 && protocol != 0 && protocol != first)
      return fail(concat("the traces are not from one cluster: their protocols are ",
                         quote(texts_.shown(first)), " and ", quote(texts_.shown(protocol))));
    for (const TraceLine& line : part.lines)
      if (const auto counted = count_servers(server_bit(line.server) | server_bit(line.peer)); !counted)
        return fail(concat(location(line.file, line.file_line), ": ", counted.error().text));
  }
  return parts;
}

Result<void> TraceReader::read_file(std::string_view text, std::vector<TracePart>& parts,
                                    std::vector<EtcdEvent>& etcd_events) {
  const TraceFormat format = detect_trace_format(text);
  if (format == TraceFormat::paxoscope) {
    const size_t parts_before = parts.size();
    return for_each_object(text, true, [&](const JsonValue& json) -> Result<void> {
      if (parts.size() == parts_before && !is_header(json))
        return fail("a trace must begin with a header such as {\"trace\":1}");
      return take_native(json, parts);
    });
  }
  if (format == TraceFormat::event_list) {
    if (parts.size() >= kMaxParts) return fail(concat("at most ", kMaxParts, " traces can be merged"));
    EventListReader events(texts_);
    auto read = for_each_object(text, true,
                                [&](const JsonValue& json) { return events.add(json, file(), file_line_); });
    parts.push_back(events.finish());
    warnings_.push_back(concat(file_names_.back(),
                               " lists events without the servers' state. To record roles and logs, "
                               "use paxoscope run --trace-format live."));
    return read;
  }
  if (format == TraceFormat::etcd) {
    TimeUs time_us = 0;
    return for_each_object(text, true, [&](const JsonValue& json) -> Result<void> {
      if (!is_etcd_event(json)) return {};
      auto event = decode_etcd_event(json, time_us, texts_);
      if (!event) return fail(event.error().text);
      event->file = file();
      event->file_line = file_line_;
      time_us = event->time_us;
      etcd_events.push_back(*event);
      return {};
    });
  }
  if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
    return fail(file_names_.back() + " is empty");
  if (text.substr(0, 4).find('\0') != std::string_view::npos)
    return fail(file_names_.back() + " is not UTF-8 text; if it is UTF-16, save it as UTF-8");
  if (text.starts_with("\x1F\x8B"))
    return fail(file_names_.back() + " is compressed; unpack it with gunzip first");
  auto parsed = for_each_object(text.substr(0, text.find('\n', text.find_first_not_of(" \t\r\n"))), false,
                                [](const JsonValue&) { return Result<void>(); });
  if (!parsed) return parsed;
  return fail(
      file_names_.back() +
      R"( is not a trace: it must begin with a header such as {"trace":1}, or with an etcd/raft event)");
}

Result<void> TraceReader::read_more(std::string_view text, std::vector<TracePart>& parts) {
  total_lines_ += static_cast<size_t>(std::count(text.begin(), text.end(), '\n'));
  if (auto counted = count_bytes(text.size()); !counted) return counted;
  return for_each_object(text, false, [&](const JsonValue& json) { return take_native(json, parts); });
}

Result<void> TraceReader::take_native(const JsonValue& json, std::vector<TracePart>& parts) {
  if (is_header(json)) {
    if (parts.size() >= kMaxParts) return fail(concat("at most ", kMaxParts, " traces can be merged"));
    auto header = decoder_.decode_header(json);
    if (!header) return fail(header.error().text);
    if (auto counted = count_servers(header->servers); !counted) return counted;
    parts.emplace_back().header = std::move(*header);
    return {};
  }
  auto line = decoder_.decode_line(json);
  if (!line) return fail(line.error().text);
  if (auto counted = count_servers(server_bit(line->server) | server_bit(line->peer)); !counted)
    return counted;
  if (line->state) total_entries_ += line->state->entries.size() + line->state->registers.size();
  if (total_entries_ > kMaxEntries)
    return fail(concat("a recording may report at most ", kMaxEntries, " entries"));
  line->file = file();
  line->file_line = file_line_;
  parts.back().lines.push_back(std::move(*line));
  return {};
}

Result<void> TraceReader::count_bytes(size_t bytes) {
  total_bytes_ += bytes;
  if (total_bytes_ > kMaxTraceBytes) return fail(kTraceTooLarge);
  if (total_lines_ > kMaxTraceLines)
    return fail(
        concat("a recording may have at most ", kMaxTraceLines, " lines; keep the first part with head -n"));
  return {};
}

Result<void> TraceReader::count_servers(ServerSet servers) {
  if (count_of(servers_ | servers) > kMaxServers)
    return fail(concat("a recording may have at most ", kMaxServers, " servers"));
  servers_ |= servers;
  return {};
}

std::string TraceReader::location(uint32_t file, uint32_t line) const {
  return concat(file_names_[file], ":", line);
}

}  // namespace paxoscope::traces
