#include "node/trace.h"

#include <chrono>
#include <ctime>

#include "base/text.h"
#include "view/notes.h"
#include "node/platform/system_calls.h"

namespace paxoscope::native {

namespace {

std::string text_of(const Epoch& epoch) { return concat("[", epoch.number, ",", epoch.owner, "]"); }

std::string string_of(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    out += static_cast<unsigned char>(c) < 0x20 ? ' ' : c;
  }
  return out + '"';
}

}  // namespace

Result<std::unique_ptr<Trace>> Trace::open(const std::string& path, const Protocol<Payload>& protocol, ServerId own, uint32_t incarnation) {
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  if (!file) return fail("--trace: cannot write to " + path);
  using namespace std::chrono;
  file << "{\"trace\":1,\"protocol\":\"" << protocol.info().id << "\",\"server\":" << own << ",\"incarnation\":" << incarnation
       << ",\"utc_us\":" << duration_cast<microseconds>(system_clock::now().time_since_epoch()).count() << "}\n";
  return std::unique_ptr<Trace>(new Trace(std::move(file), protocol, own));
}

void Trace::line(const char* kind, const std::string& rest) {
  if (bytes_ > kMostBytes) return;
  timespec now{};
  ::clock_gettime(platform::kBootClock, &now);
  std::string text = concat("{\"s\":", own_, ",\"n\":", ++lines_, ",\"t\":", int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1'000, ",\"k\":\"", kind, "\"", rest, "}\n");
  bytes_ += text.size();
  if (bytes_ > kMostBytes) text = concat("{\"s\":", own_, ",\"n\":", lines_, ",\"k\":\"gap\"}\n");
  file_ << text;
}

void Trace::message(const char* kind, const Envelope& message, uint64_t number) {
  const MessageLabel label = protocol_.label(message);
  const std::string epoch = label.epoch ? ",\"epoch\":" + text_of(label.epoch) : "";
  const bool sends = message.from == own_;
  line(kind, concat(sends ? ",\"to\":" : ",\"from\":", sends ? message.to : message.from, ",\"m\":\"", message.from, ".", number >> 40, ".",
                    number & ((uint64_t{1} << 40) - 1), "\",\"name\":\"", label.name, "\"", epoch));
}

void Trace::write(const char* kind, uint64_t write) { line(kind, concat(",\"write\":", write)); }

void Trace::note(const Note& note) {
  const NoteView view = render_note(note, protocol_.info().rules);
  line("note", concat(",\"rule\":\"", protocol_.info().rules[note.rule].id, "\",\"text\":", string_of(view.sentence)));
}

void Trace::step(LogIndex applied) { line("step", concat(",\"applied\":", applied)); }

void Trace::state(const Facts& facts) {
  std::string changes;
  const auto tell = [&](const char* name, auto& known, const auto& now, const std::string& text) {
    if (known == now) return;
    known = now;
    changes += concat(",\"", name, "\":", text);
  };
  tell("promised", promised_, text_of(facts.promised), text_of(facts.promised));
  tell("leads", leads_, text_of(facts.leads), facts.leads ? text_of(facts.leads) : "null");
  tell("length", length_, facts.length, std::to_string(facts.length));
  tell("decided", decided_, facts.decided, std::to_string(facts.decided));
  if (!changes.empty()) line("state", changes);
}

}  // namespace paxoscope::native
