#include "omnipaxos/explain/writers.h"

#include "base/text.h"

namespace paxoscope::omnipaxos::detail {

void LineWriter::run(const char* id, const char* format, Values values) const {
  tracer_.statement(id, format, values, place_);
}

bool LineWriter::test(const char* id, bool holds, const char* format, Values values) const {
  return tracer_.condition(id, true, holds, format, values, place_);
}

bool LineWriter::guard(const char* id, Switch rule, bool holds, const char* format, Values values) const {
  return tracer_.condition(id, rules_.has(rule), holds, format, values, place_);
}

bool LineWriter::step(const char* id, Switch rule, bool matters, const char* format, Values values) const {
  if (rules_.has(rule))
    run(id, format, values);
  else
    tracer_.skipped(id, matters, format, values, place_);
  return rules_.has(rule);
}

void NoteWriter::add(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) const {
  notes_.add(static_cast<uint8_t>(rule), pid_, sentence, values);
}

void LogWriter::info(std::string_view predicate) const {
  logger_.log(LogLevel::info, concat("configuration ", configuration_, ": server ", pid_, " ", predicate));
}

}  // namespace paxoscope::omnipaxos::detail
