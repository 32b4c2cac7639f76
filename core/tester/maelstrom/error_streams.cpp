#include "maelstrom/error_streams.h"

#include <memory>
#include <tuple>

#include "base/text.h"
#include "maelstrom/node_json.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxRemarks = 10, kRecentPrints = 6, kLastWordsBytes = 200;
constexpr size_t kMaxStateBytes = size_t{64} << 20;

auto members_of(const ServerState& state) {
  return std::tie(state.term, state.leads, state.campaigns, state.voted_for, state.commit_index,
                  state.last_applied, state.first_index, state.log);
}

}  // namespace

Abort line_too_long(std::string_view stream) {
  return {Abort::Kind::output_limit,
          concat("a line on ", stream, " may have at most ", kMaxNodeLineBytes >> 20, " MB")};
}

std::optional<Abort> ErrorStreams::add(ServerId server, TimeUs now_us, std::string_view bytes,
                                       std::vector<Event>& events) {
  LineBuffer& lines = streams_[server].lines;
  lines.append(bytes);
  while (const std::optional<std::string_view> line = lines.next_line())
    read_line(server, now_us, *line, events);
  if (lines.has_overflowed()) return line_too_long("standard error");
  return prints_.exceeded_limit();
}

void ErrorStreams::end_line(ServerId server, TimeUs now_us, std::vector<Event>& events) {
  if (!streams_[server].lines.rest().empty()) add(server, now_us, "\n", events);
}

void ErrorStreams::remark(ServerId server, TimeUs now_us, const std::string& text,
                          std::vector<Event>& events) {
  if (remarks_.size() < kMaxRemarks && remarks_.insert(text).second)
    print(server, now_us, concat("(Paxoscope: ", text, ".)"), events);
}

std::string ErrorStreams::last_words(ServerId server) const {
  const std::deque<std::string>& prints = streams_[server].recent_prints;
  for (const std::string& print : prints)
    if (print.find("error") != std::string::npos || print.find("Error") != std::string::npos)
      return line_excerpt(print, kLastWordsBytes);
  return prints.empty() ? "" : line_excerpt(prints.back(), kLastWordsBytes);
}

void ErrorStreams::read_line(ServerId server, TimeUs now_us, std::string_view line,
                             std::vector<Event>& events) {
  const std::optional<std::string_view> json = state_line_json(line);
  if (json && read_state(server, now_us, *json, events)) return;
  Stream& stream = streams_[server];
  stream.tracebacks.add_line(line);
  if (const size_t start = line.find_first_not_of(" \t"); start != std::string_view::npos)
    stream.recent_prints.emplace_back(line.substr(start, 2 * kLastWordsBytes));
  if (stream.recent_prints.size() > kRecentPrints) stream.recent_prints.pop_front();
  print(server, now_us, line, events);
}

bool ErrorStreams::read_state(ServerId server, TimeUs now_us, std::string_view json,
                              std::vector<Event>& events) {
  if (state_bytes_ > kMaxStateBytes) {
    remark(server, now_us, "later states are left out, because a run keeps 64 MB of them", events);
    return true;
  }
  ServerState& known = streams_[server].state;
  ServerState state = known;
  const std::string problem = state_reader_.update(json, state);
  if (members_of(state) != members_of(known)) {
    known = state;
    state_bytes_ += sizeof(Event) + sizeof state + (state.log ? state.log->size() : 0) * sizeof(LogEntry);
    events.push_back({.type = EventType::state,
                      .time_us = now_us,
                      .server = server,
                      .state = std::make_shared<const ServerState>(std::move(state))});
  }
  if (!problem.empty()) remark(server, now_us, "the next state line is wrong: " + problem, events);
  return problem.empty();
}

void ErrorStreams::print(ServerId server, TimeUs now_us, std::string_view line, std::vector<Event>& events) {
  prints_.add(server, now_us, line, line.size(), events);
  prints_.add(server, now_us, "\n", 1, events);
}

}  // namespace paxoscope::testing
