#include "engine/recording/recording.h"

#include "base/plain_line.h"
#include "base/text.h"
#include "engine/recording/recorded_observation.h"
#include "engine/recording/safety_checks.h"
#include "protocols.h"
#include "trace/trace_merge.h"
#include "trace/trace_reader.h"
#include "view/message_text.h"

namespace paxoscope {

struct Recording::Parts {
  traces::TextPool texts;
  traces::TraceReader reader{texts};
  traces::EventStore store{texts};
  Scenario scenario;
  uint64_t event = 0;
  bool has_grown = false;
  std::vector<Stop> pauses;
  std::vector<ServerId> with_falling_incarnation;
  size_t last_part = 0;
  TimeUs last_offset_us = 0;        ///< Converts the times of the last part to the common clock.
  std::optional<TimeUs> origin_us;  ///< The first line's time on the common clock.
  std::optional<TimeUs> utc_offset_us;
  std::optional<TimeUs>
      first_utc_us;  ///< The first line in UTC, if the header came without lines and without a time.

  void add(const traces::TraceLine& line, size_t part, TimeUs offset_us, std::optional<uint64_t> order) {
    if (!origin_us) origin_us = line.time_us + offset_us;
    store.add_line(line, part, line.time_us + offset_us - *origin_us, order);
  }
  [[nodiscard]] bool pauses_at(uint64_t number) const {
    return std::any_of(pauses.begin(), pauses.end(),
                       [&](const Stop& stop) { return store.meets(stop, number); });
  }
  [[nodiscard]] bool interrupts(uint64_t number) const {
    return store.meets(StepUnit::violation, number) || pauses_at(number);
  }
};

Recording::Recording(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}
Recording::~Recording() = default;

bool Recording::recognizes(std::string_view text) {
  return traces::detect_trace_format(text) != traces::TraceFormat::unknown;
}

Result<std::unique_ptr<Recording>> Recording::open(std::span<const NamedText> files) {
  auto own = std::make_unique<Parts>();
  const auto parts = own->reader.read_files(files);
  if (!parts) return fail(parts.error().text);
  const traces::MergedTrace merged = traces::merge_parts(*parts, own->texts.size());
  for (const traces::TracePart& part : *parts) own->store.add_header(part.header);
  for (const auto& [part, position] : merged.lines)
    own->add((*parts)[part].lines[position], part, merged.offsets_us[part],
             traces::order_of(*parts, part, position));
  own->store.settle_messages(INT64_MAX);
  own->store.check_clients(traces::complete_horizon(*parts, own->store.names()));
  own->last_part = parts->size() - 1;
  own->last_offset_us = merged.offsets_us.back();
  own->utc_offset_us = merged.utc_offset_us;
  own->with_falling_incarnation = merged.with_falling_incarnation;
  // Without a time of its own, an empty header's UTC belongs to a first event that is yet to come.
  if (merged.lines.empty() && !parts->front().header.time_us)
    own->first_utc_us = std::exchange(own->utc_offset_us, {});

  Scenario& scenario = own->scenario;
  scenario.id = "recording";
  scenario.title = own->texts.shown(parts->front().header.title);
  std::string names;
  for (const NamedText& file : files) append_item(names, ", ", plain_line(file.name));
  if (scenario.title.empty()) scenario.title = files.size() == 1 ? names : concat(files.size(), " traces");
  scenario.title = traces::without_markup(scenario.title);
  scenario.summary =
      traces::without_markup(concat("Source: ", names, ". Each server is shown in its last reported state."));
  scenario.protocols = {own->store.protocol()};
  scenario.duration_us = own->store.timeline().timeline().last_time_us;
  return std::unique_ptr<Recording>(new Recording(std::move(own)));
}

Result<void> Recording::append(std::string_view lines) {
  std::vector<traces::TracePart> parts(1);
  Result<void> read = parts_->reader.read_more(lines, parts);
  for (traces::TracePart& part : parts) {
    if (&part != parts.data()) {
      parts_->store.add_header(part.header);
      ++parts_->last_part;
    }
    for (const traces::TraceLine& line : part.lines)
      parts_->add(line, parts_->last_part, parts_->last_offset_us, {});
    parts_->has_grown |= !part.lines.empty();
  }
  // The servers' lines reach a watcher with different delays.
  constexpr TimeUs kMaxReportDelayUs = 1'000'000;
  parts_->store.settle_messages(end_us() - kMaxReportDelayUs);
  parts_->scenario.duration_us = end_us();
  return read;
}

uint64_t Recording::last_event() const {
  return timeline().last_event;
}

int64_t Recording::start_utc_us() const {
  if (!parts_->utc_offset_us || !parts_->origin_us) return parts_->first_utc_us.value_or(0);
  return *parts_->origin_us + *parts_->utc_offset_us;
}

std::string Recording::address(ServerId server) const {
  return server <= kMaxServerId ? parts_->store.address(server) : "";
}

ServerSet Recording::servers() const {
  ServerSet servers = 0;
  for (const auto& [id, history] : parts_->store.servers()) servers |= server_bit(id);
  return servers;
}

std::vector<std::string> Recording::names() const {
  std::vector<std::string> names;
  for (const ServerId id : servers_in(servers()))
    if (!parts_->store.names().given(id).empty())
      while (names.size() < id)
        names.push_back(parts_->store.names().of(static_cast<ServerId>(names.size() + 1)));
  return names;
}

bool Recording::is_from_our_servers() const {
  const Protocol<Command>* protocol = find_protocol(parts_->store.protocol());
  if (protocol == nullptr) return false;
  const std::span<const char* const> types = protocol->info().message_names;
  const auto is_ours = [&](const ArrowRecord& arrow) {
    return std::find(types.begin(), types.end(), type_of(arrow)) != types.end();
  };
  const auto is_inferred = [](const auto& server) { return server.second.state().latest().inferred; };
  return names().empty() && std::all_of(timeline().arrows.begin(), timeline().arrows.end(), is_ours) &&
         std::none_of(parts_->store.servers().begin(), parts_->store.servers().end(), is_inferred);
}

const traces::EventStore& Recording::store() const {
  return parts_->store;
}

std::optional<uint64_t> Recording::find(const Stop& stop, bool backwards) const {
  for (uint64_t number = event(); backwards ? number > 1 : number < last_event();)
    if (parts_->store.meets(stop, backwards ? --number : ++number)) return number;
  return std::nullopt;
}

std::vector<std::string> Recording::warnings() const {
  std::vector<std::string> warnings = parts_->reader.warnings();
  const ServerSet silent = last_event() == 0 ? 0 : servers() & ~parts_->store.heard();
  for (std::string& warning : parts_->store.warnings(silent)) warnings.push_back(std::move(warning));
  for (const ServerId server : parts_->with_falling_incarnation)
    warnings.push_back(
        concat("Server ", parts_->store.names().of(server),
               " has a later trace with a lower incarnation. Either its storage has lost its values, "
               "promises included, or its clock was set back. Its traces are ordered by incarnation."));
  return warnings;
}

bool Recording::has_unknown_names() const {
  return parts_->reader.has_unknown_names();
}

bool Recording::truncated() const {
  return parts_->reader.truncated();
}

bool Recording::over_limit() const {
  return parts_->reader.over_limit();
}

std::vector<TraceVerdict> Recording::verdicts() const {
  std::vector<TraceVerdict> verdicts = parts_->store.verdicts(last_event());
  // Linearizability was checked only when the recording was opened.
  for (TraceVerdict& verdict : verdicts)
    if (parts_->has_grown && verdict.id == traces::kLinearizable &&
        verdict.outcome != TraceVerdict::Outcome::violated) {
      verdict.outcome = TraceVerdict::Outcome::skipped;
      verdict.detail = "the recording has grown since it was opened";
    }
  return verdicts;
}
const std::vector<Violation>& Recording::all_violations() const {
  return parts_->store.violations();
}

std::string Recording::location(uint64_t event) const {
  if (event == 0 || event > last_event()) return {};
  return parts_->reader.location(parts_->store.event(event).file, parts_->store.event(event).file_line);
}

std::vector<uint64_t> Recording::find(std::string_view query, size_t max_results) const {
  return parts_->store.find(query, max_results);
}
std::string Recording::title(uint64_t event) const {
  return event <= last_event() ? parts_->store.title(event) : "";
}

bool Recording::is_change(uint64_t event) const {
  return event <= last_event() && parts_->store.meets(StepUnit::change, event);
}

const TestedRun* Recording::tested_run() const {
  return parts_->store.test().run();
}
std::span<const RecordedPrint> Recording::prints() const {
  return parts_->store.test().prints();
}
std::string Recording::print_text(const RecordedPrint& print) const {
  return traces::visible_text(parts_->texts.raw(print.text));
}
MessageContents Recording::contents(uint64_t message_id) const {
  return parts_->store.timeline().contents(message_id);
}

const Scenario& Recording::scenario() const {
  return parts_->scenario;
}
uint64_t Recording::event() const {
  return parts_->event;
}
TimeUs Recording::now_us() const {
  return timeline().event_times_us[event()];
}
TimeUs Recording::end_us() const {
  return timeline().last_time_us;
}
const Timeline& Recording::timeline() const {
  return parts_->store.timeline().timeline();
}

bool Recording::step(const Stop& to) {
  uint64_t next = event() + 1;
  while (next < last_event() && !parts_->store.meets(to, next) && !parts_->interrupts(next)) ++next;
  return seek(next);
}

bool Recording::step_back(const Stop& to) {
  if (event() == 0) return false;
  uint64_t previous = event() - 1;
  while (previous > 0 &&
         !(to.unit == StepUnit::breakpoint ? parts_->pauses_at(previous) : parts_->store.meets(to, previous)))
    --previous;
  return seek(previous);
}

bool Recording::seek(uint64_t event) {
  const uint64_t target = std::min(event, last_event());
  return std::exchange(parts_->event, target) != target;
}

bool Recording::seek_time(TimeUs time_us) {
  const std::vector<TimeUs>& times = timeline().event_times_us;
  return seek(
      static_cast<uint64_t>(std::upper_bound(times.begin() + 1, times.end(), time_us) - times.begin()) - 1);
}

bool Recording::run_until(TimeUs time_us) {
  const uint64_t from = event();
  while (event() < last_event() && timeline().event_times_us[event() + 1] <= time_us)
    if (parts_->interrupts(++parts_->event)) return false;  // As Run does, so that playback stops.
  return event() != from;
}

void Recording::pause_at(const std::vector<Stop>& stops) {
  parts_->pauses = stops;
}
bool Recording::at_pause() const {
  return parts_->pauses_at(event());
}

Observation Recording::observe(const LogWindow& window) const {
  return traces::observe_recorded(parts_->store, event(), window);
}

std::vector<Violation> Recording::violations() const {
  std::vector<Violation> found = all_violations();
  std::erase_if(found, [this](const Violation& violation) { return violation.events.back() > event(); });
  return found;
}

}  // namespace paxoscope
