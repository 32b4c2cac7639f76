// Helpers for tests of recordings.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>

#include "engine/recording/recording.h"

namespace paxoscope::trace_tests {

/// Returns the lines with a line end after each. Single quotes stand for double ones.
inline std::string jsonl(std::initializer_list<std::string> lines) {
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  std::replace(text.begin(), text.end(), '\'', '"');
  return text;
}

/// Opens texts as the files a.jsonl, b.jsonl and so on.
inline Result<std::unique_ptr<Recording>> try_traces(const std::vector<std::string>& texts) {
  std::vector<NamedText> files;
  files.reserve(texts.size());
  for (const std::string& text : texts)
    files.push_back({std::string(1, static_cast<char>('a' + files.size())) + ".jsonl", text});
  return Recording::open(files);
}

/// Opens texts that must be valid, and moves to the last event.
inline std::unique_ptr<Recording> open_traces(const std::vector<std::string>& texts) {
  auto recording = try_traces(texts);
  const std::string error = recording ? "" : recording.error().text;
  REQUIRE(error == "");
  (*recording)->seek((*recording)->last_event());
  return std::move(*recording);
}

/// Returns each violation as "ID@EVENT", separated by spaces.
inline std::string findings(const Recording& recording) {
  std::string text;
  for (const Violation& violation : recording.all_violations())
    text += (text.empty() ? "" : " ") + violation.check + "@" + std::to_string(violation.events.back());
  return text;
}

inline std::string findings_of(std::initializer_list<std::string> lines,
                               const std::string& header = "{'trace':1}") {
  return findings(*open_traces({jsonl({header}) + jsonl(lines)}));
}

inline TraceVerdict verdict_of(const Recording& recording, std::string_view id) {
  for (const TraceVerdict& verdict : recording.verdicts())
    if (verdict.id == id) return verdict;
  FAIL("there is no such check");
  return {};
}

}  // namespace paxoscope::trace_tests
