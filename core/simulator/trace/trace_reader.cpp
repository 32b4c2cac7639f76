#include "trace/trace_reader.h"

#include <algorithm>

#include "base/decode_text.h"
#include "base/plain_line.h"
#include "base/text.h"
#include "base/words.h"
#include "protocols.h"
#include "trace/event_list.h"
#include "trace/misspelled_names.h"

namespace paxoscope::traces {
namespace {

constexpr size_t kSniffedTraceBytes = size_t{1} << 20U;

/// Removes the first line from `text`, and returns it without its line end or byte order mark.
std::string_view take_line(std::string_view& text) {
  return without_byte_order_mark(take_until(text, '\n'));
}

bool is_blank(std::string_view line) {
  return line.find_first_not_of(" \t\r") == std::string_view::npos;
}

bool is_header(const JsonValue& json) {
  return json["trace"].given() && !json["k"].present();
}

TraceFormat format_of_first_line(std::string_view text) {
  text = text.substr(0, kSniffedTraceBytes);
  std::string_view line;
  while (!text.empty() && is_blank(line)) line = take_line(text);
  JsonParser parser;
  const auto parsed = parser.parse_line(line);
  // A damaged header is still recognized, so that the error is about the trace.
  if (!parsed) return line.starts_with("{\"trace\"") ? TraceFormat::paxoscope : TraceFormat::unknown;
  const JsonValue& json = **parsed;
  // A logger may use the key "trace" for an id or a stack.
  if ((is_header(json) && (json["trace"].whole_number() || !json["level"].given())) ||
      (json["k"].given() && json["s"].given()))
    return TraceFormat::paxoscope;
  return EventListReader::recognizes(json) ? TraceFormat::event_list : TraceFormat::unknown;
}

uint64_t count_line_ends(std::string_view text) {
  return static_cast<uint64_t>(std::count(text.begin(), text.end(), '\n'));
}

/// Returns the whole lines at the beginning of each file that a recording has room for.
std::vector<std::string_view> beginnings_within_limits(std::span<const NamedText> files) {
  std::vector<uint64_t> sizes, line_counts;
  for (const NamedText& file : files) sizes.push_back(file.text.size());
  const uint64_t max_bytes = share_per_file(sizes, kMaxTraceBytes);
  std::vector<std::string_view> texts;
  for (const NamedText& file : files) {
    std::string_view& text = texts.emplace_back(file.text);
    if (text.size() > max_bytes)
      text = text.substr(0, text.rfind('\n', static_cast<size_t>(max_bytes) - 1) + 1);
    line_counts.push_back(count_line_ends(text));
  }
  const uint64_t max_lines = share_per_file(line_counts, kMaxTraceLines);
  for (size_t i = 0; i < texts.size(); ++i) {
    if (line_counts[i] <= max_lines) continue;
    size_t end = 0;
    for (uint64_t line = 0; line < max_lines; ++line) end = texts[i].find('\n', end) + 1;
    texts[i] = texts[i].substr(0, end);
  }
  return texts;
}

const ProtocolInfo* built_in_protocol(std::string_view id) {
  const auto* protocol = find_protocol(id);
  return protocol != nullptr ? &protocol->info() : nullptr;
}

}  // namespace

TraceFormat detect_trace_format(std::string_view text) {
  const TraceFormat format = format_of_first_line(text);
  return format == TraceFormat::unknown && has_etcd_event(text) ? TraceFormat::etcd : format;
}

bool fit_into_recording(std::span<const NamedText> files) {
  const std::vector<std::string_view> texts = beginnings_within_limits(files);
  return std::equal(
      texts.begin(), texts.end(), files.begin(),
      [](std::string_view text, const NamedText& file) { return text.size() == file.text.size(); });
}

TraceReader::TraceReader(TextPool& texts) : texts_(texts), decoder_(texts, unknown_, built_in_protocol) {}

Result<void> TraceReader::for_each_object(std::string_view text, bool may_be_cut, const Take& take,
                                          bool etcd_log) {
  const bool ends_line = text.ends_with('\n');
  uint32_t skipped = 0, first_skipped = 0;
  while (!text.empty() && !(total_entries_ > kMaxStateEntries && has_header_)) {
    const std::string_view line = take_line(text);
    unknown_.move_to(file(), ++file_line_);
    const auto error = [this](const std::string& reason) {
      return fail(concat(location(file(), file_line_), ": ", reason));
    };
    if (line.size() > kMaxLineBytes)
      return error(concat("the line is longer than the limit of ", kMaxLineBytes >> 20U, " MiB"));
    if (is_blank(line)) continue;
    const auto json = etcd_log ? find_etcd_event(line, parser_) : parser_.parse_line(line);
    if (!json && may_be_cut && has_events_ && text.empty() && !ends_line) {
      truncated_ = true;
      warnings_.insert(warnings_.begin(), concat(file_names_.back(), " is truncated at line ", file_line_,
                                                 ". The events before that point were read."));
      break;
    }
    if (!json) return error(json.error().text);
    if (*json == nullptr) {
      if (skipped++ == 0) first_skipped = file_line_;
      continue;
    }
    if (const Result<void> taken = take(**json); !taken) return error(taken.error().text);
    has_events_ = true;
  }
  if (skipped != 0)
    warnings_.push_back(concat("Lines without an etcd/raft trace event were skipped: ", skipped,
                               ", beginning with ", location(file(), first_skipped), "."));
  return {};
}

void TraceReader::begin_file(std::string_view name) {
  file_names_.push_back(plain_line(name));
  file_line_ = 0;
  has_header_ = has_events_ = false;
}

Result<std::vector<TracePart>> TraceReader::read_files(std::span<const NamedText> files) {
  if (files.empty()) return fail("no trace file was given");
  const std::vector<std::string_view> texts = beginnings_within_limits(files);
  std::vector<TracePart> parts;
  std::vector<EtcdEvent> etcd_events;
  std::string cuts;
  for (size_t i = 0; i < files.size(); ++i) {
    begin_file(files[i].name);
    // If not even one line fits, reading the file reports what is wrong with that line.
    const std::string_view text = texts[i].empty() ? files[i].text : texts[i];
    const uint64_t lines = count_line_ends(text);
    total_bytes_ += text.size();
    total_lines_ += static_cast<size_t>(lines);
    if (const auto read = read_file(text, parts, etcd_events); !read) return fail(read.error().text);
    if (text.size() < files[i].text.size() || file_line_ < lines)
      cuts += concat(cuts.empty() ? "" : ", ", file_names_.back(), " up to line ", file_line_);
  }
  if (!cuts.empty()) {
    truncated_ = over_limit_ = true;
    warnings_.insert(
        warnings_.begin(),
        concat("The traces are longer than a recording can hold, so only their beginning was read: ", cuts,
               "."));
  }
  if (!etcd_events.empty()) {
    if (!parts.empty()) return fail("etcd traces cannot be merged with traces in another format");
    auto part = convert_etcd_events(std::move(etcd_events), texts_);
    if (!part) return fail(concat(file_names_.front(), ": ", part.error().text));
    parts.push_back(std::move(*part));
  }
  for (const TracePart& part : parts) {
    if (const auto checked = check_protocol(part.header.protocol); !checked)
      return fail(checked.error().text);
    for (const TraceLine& line : part.lines)
      if (const auto counted = count_servers(server_bit(line.server) | server_bit(line.peer)); !counted)
        return fail(concat(location(line.file, line.file_line), ": ", counted.error().text));
  }
  return parts;
}

Result<void> TraceReader::check_protocol(TextId protocol) {
  if (protocol_ == 0) protocol_ = protocol;
  if (protocol == 0 || protocol == protocol_) return {};
  return fail(concat("the traces are not from one cluster: their protocols are ",
                     quote(texts_.shown(protocol_)), " and ", quote(texts_.shown(protocol))));
}

Result<void> TraceReader::read_file(std::string_view text, std::vector<TracePart>& parts,
                                    std::vector<EtcdEvent>& etcd_events) {
  const TraceFormat format = detect_trace_format(text);
  if (format == TraceFormat::paxoscope)
    return for_each_object(text, true, [&](const JsonValue& json) { return take_native(json, parts); });
  if (format == TraceFormat::event_list) {
    if (parts.size() >= kMaxHeaders) return fail(concat("at most ", kMaxHeaders, " traces can be merged"));
    EventListReader events(texts_);
    auto read = for_each_object(text, true,
                                [&](const JsonValue& json) { return events.add(json, file(), file_line_); });
    parts.push_back(events.finish());
    warnings_.push_back(concat(file_names_.back(),
                               " lists events without the servers' state. To record roles and logs, "
                               "use paxoscope run --trace-format live."));
    return read;
  }
  if (format == TraceFormat::etcd) return read_etcd_log(text, etcd_events);
  if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
    return fail(file_names_.back() + " is empty");
  if (text.starts_with("\x1F\x8B"))
    return fail(file_names_.back() + " is compressed; unpack it with gunzip first");
  auto parsed = for_each_object(text.substr(0, text.find('\n', text.find_first_not_of(" \t\r\n"))), false,
                                [](const JsonValue&) { return Result<void>(); });
  if (!parsed) return fail(parsed.error().text + "; check that the file is a trace, and save it as UTF-8");
  return fail(
      file_names_.back() +
      R"( is not a trace: it must begin with a header such as {"trace":1}, or contain etcd/raft events)");
}

Result<void> TraceReader::read_etcd_log(std::string_view text, std::vector<EtcdEvent>& events) {
  TimeUs time_us = 0;
  const auto take = [&](const JsonValue& json) -> Result<void> {
    auto event = decode_etcd_event(json, time_us, texts_, unknown_);
    if (!event) return fail(event.error().text);
    event->file = file();
    event->file_line = file_line_;
    time_us = event->time_us;
    events.push_back(*event);
    return {};
  };
  return for_each_object(text, true, take, /*etcd_log=*/true);
}

Result<void> TraceReader::read_more(std::string_view text, std::vector<TracePart>& parts) {
  total_lines_ += static_cast<size_t>(count_line_ends(text));
  total_bytes_ += text.size();
  if (total_bytes_ > kMaxTraceBytes || total_lines_ > kMaxTraceLines || total_entries_ > kMaxStateEntries)
    return fail("the recording is full");
  has_header_ = true;
  return for_each_object(text, false, [&](const JsonValue& json) { return take_native(json, parts); });
}

void TraceReader::begin_stream(std::string_view name) {
  decoder_.drop_display_texts();
  begin_file(name);
}

Result<void> TraceReader::read_stream(std::string_view text, std::vector<TracePart>& parts) {
  return for_each_object(text, true, [&](const JsonValue& json) {
    Result<void> taken = take_native(json, parts);
    total_entries_ = 0;
    return taken && is_header(json) ? check_protocol(parts.back().header.protocol) : taken;
  });
}

Result<void> TraceReader::take_native(const JsonValue& json, std::vector<TracePart>& parts) {
  if (is_header(json)) {
    if (++headers_ > kMaxHeaders) return fail(concat("at most ", kMaxHeaders, " traces can be merged"));
    has_header_ = true;
    auto header = decoder_.decode_header(json);
    if (!header) return fail(header.error().text);
    if (auto spelled = check_header_spelling(json); !spelled) return spelled;
    if (auto counted = count_servers(header->servers); !counted) return counted;
    parts.emplace_back().header = std::move(*header);
    return {};
  }
  if (!has_header_) return fail("a trace must begin with a header such as {\"trace\":1}");
  auto line = decoder_.decode_line(json);
  if (!line) return fail(line.error().text);
  if (auto spelled = check_event_spelling(json, line->kind); !spelled) return spelled;
  if (auto counted = count_servers(server_bit(line->server) | server_bit(line->peer)); !counted)
    return counted;
  if (line->state) total_entries_ += line->state->entries.size() + line->state->registers.size();
  if (line->state && line->state->details) {
    const DetailReport& details = *line->state->details;
    total_entries_ += details.futures.size();
    if (details.membership)
      total_entries_ += details.membership->configurations.size() + details.membership->fetching.size();
    if (details.shadow_log) total_entries_ += details.shadow_log->marks.size();
  }
  if (line->message) total_entries_ += line->message->entries.size() + line->message->fields.size();
  if (line->failure) total_entries_ += line->failure->remarks.size() + line->failure->states.size();
  line->file = file();
  line->file_line = file_line_;
  parts.back().lines.push_back(std::move(*line));
  return {};
}

std::vector<std::string> TraceReader::warnings() const {
  std::vector<std::string> all = warnings_;
  for (std::string& warning :
       unknown_.warnings([this](uint32_t file, uint32_t line) { return location(file, line); }))
    all.push_back(std::move(warning));
  return all;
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
