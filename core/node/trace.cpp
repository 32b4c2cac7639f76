#include "node/trace.h"

#include <chrono>

#include "base/text.h"
#include "view/notes.h"
#include "node/clock.h"
#include "node/live/json_text.h"
#include "node/trace_file.h"

namespace paxoscope::native {

std::string trace_line(ServerId server, const ReportedEvent& event) {
  return concat("{\"s\":", server, event.number != 0 ? concat(",\"n\":", event.number) : "", ",\"t\":", event.time_us, ",", event.members, "}\n");
}

Result<std::unique_ptr<Trace>> Trace::open(const std::string& path, const Protocol<Payload>& protocol, ServerId own, uint32_t incarnation,
                                           const std::string& more) {
  if (const auto moved = set_trace_aside(path); !moved) return fail("--trace: " + moved.error().text);
  return append_header(path, protocol, own, incarnation, more);
}

Result<std::unique_ptr<Trace>> Trace::resume(const std::string& path, const Protocol<Payload>& protocol, ServerId own, uint32_t incarnation,
                                             uint64_t directory, const std::string& more) {
  // Every start gets at least half of the limit for itself.
  const Result<uint64_t> kept = prepare_trace_file(path, directory, incarnation, kMostBytes / 2);
  if (!kept) return fail("--trace: " + kept.error().text);
  auto trace = append_header(path, protocol, own, incarnation, trace_directory_member(directory) + more);
  if (trace) (*trace)->bytes_ = *kept;
  return trace;
}

Result<std::unique_ptr<Trace>> Trace::append_header(const std::string& path, const Protocol<Payload>& protocol, ServerId own,
                                                    uint32_t incarnation, const std::string& more) {
  std::ofstream file(path, std::ios::binary | std::ios::app);
  if (!file) return fail("--trace: cannot write to " + path);
  using namespace std::chrono;
  file << "{\"trace\":1,\"protocol\":\"" << protocol.info().id << "\",\"server\":" << own << ",\"incarnation\":" << incarnation
       << ",\"utc_us\":" << duration_cast<microseconds>(system_clock::now().time_since_epoch()).count() << more << "}\n";
  return std::unique_ptr<Trace>(new Trace(std::move(file), protocol, own));
}

void Trace::line(const char* kind, const std::string& rest, ServerId sender, uint64_t message) {
  const ReportedEvent event{++lines_, now_us(), sender, message, concat("\"k\":\"", kind, "\"", rest)};
  if (listener) listener(event);
  if (!file_.is_open() || bytes_ > kMostBytes) return;
  std::string text = trace_line(own_, event);
  bytes_ += text.size();
  if (bytes_ > kMostBytes) text = concat("{\"s\":", own_, ",\"n\":", lines_, ",\"k\":\"gap\"}\n");
  file_ << text;
}

void Trace::message(const char* kind, const Envelope& message, uint64_t number, const std::string& more) {
  const MessageLabel label = protocol_.label(message);
  const std::string epoch = label.epoch ? ",\"epoch\":" + json_epoch(label.epoch) : "";
  const bool sends = message.from == own_;
  line(kind, concat(sends ? ",\"to\":" : ",\"from\":", sends ? message.to : message.from, ",\"m\":\"", message.from, ".", number >> 40, ".",
                    number & ((uint64_t{1} << 40) - 1), "\",\"name\":\"", label.name, "\"", epoch, more), message.from, number);
}

void Trace::write(const char* kind, uint64_t write) { line(kind, concat(",\"write\":", write)); }

void Trace::note(const Note& note) {
  const NoteView view = render_note(note, protocol_.info().rules);
  line("note", concat(",\"rule\":\"", protocol_.info().rules[note.rule].id, "\",\"text\":", json_string(view.sentence)));
}

void Trace::step(LogIndex applied) { line("step", concat(",\"applied\":", applied)); }

void Trace::forget_state() {
  promised_.clear();
  leads_.clear();
  decided_ = length_ = UINT64_MAX;
}

void Trace::state(const Facts& facts, const std::string& more) {
  std::string changes;
  const auto tell = [&](const char* name, auto& known, const auto& now, const std::string& text) {
    if (known == now) return;
    known = now;
    changes += concat(",\"", name, "\":", text);
  };
  tell("promised", promised_, json_epoch(facts.promised), json_epoch(facts.promised));
  tell("leads", leads_, json_epoch(facts.leads), facts.leads ? json_epoch(facts.leads) : "null");
  tell("length", length_, facts.length, std::to_string(facts.length));
  tell("decided", decided_, facts.decided, std::to_string(facts.decided));
  changes += more;
  if (!changes.empty()) line("state", changes);
}

}  // namespace paxoscope::native
