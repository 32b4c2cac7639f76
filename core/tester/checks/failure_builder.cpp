#include "checks/failure_builder.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/assert.h"
#include "view/spoken.h"

namespace paxoscope::testing::checks {

bool has_word(const std::string& text, const std::string& word) {
  const auto is_letter = [&](size_t at) {
    return at < text.size() && (is_ascii_alphanumeric(text[at]) || text[at] == '_');
  };
  for (size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1))
    if (!is_letter(at - 1) && !is_letter(at + word.size())) return true;
  return false;
}

std::string span_text(TimeUs duration_us) {
  const TimeUs ms = duration_us / 1000;
  if (ms < 1000) return concat(ms, " ms");
  const TimeUs tenths = ms / 100;
  return tenths % 10 == 0 ? concat(tenths / 10, " s") : concat(tenths / 10, ".", tenths % 10, " s");
}

std::string entries_text(int64_t first, int64_t last) {
  return first == last ? concat("entry ", first) : concat("entries ", first, "–", last);
}

std::string names_text(const Transcript& transcript, ServerSet servers) {
  std::vector<std::string> names;
  for (const ServerId server : servers_in(servers)) names.push_back(transcript.name(server));
  return list_in_words(names);
}

std::string command_text(int64_t command) {
  return command != 0 ? concat("command ", command) : "a no-op";
}

std::string operation_text(const Operation& operation) {
  const std::string client = concat("c", operation.client, "'s ");
  switch (operation.kind) {
    case OperationKind::read:
      return client + "read";
    case OperationKind::write:
      return concat(client, "write of ", operation.id);
    case OperationKind::cas:
      break;
  }
  return concat(client, "cas from ", operation.from, " to ", operation.id);
}

std::string written_text(const Operation& operation) {
  if (operation.kind == OperationKind::cas)
    return concat("the change from ", operation.from, " to ", operation.id);
  return concat("the value ", operation.id);
}

const char* kind_text(OperationKind kind) {
  return kind == OperationKind::read ? "read" : kind == OperationKind::write ? "write" : "cas";
}

std::string error_text(const Answer& answer) {
  return concat(answer.code ? concat("error ", *answer.code) : "an error",
                answer.text.empty() ? "" : concat(" (\"", answer.text, "\")"));
}

std::string rpc_text(const Message& message) {
  return message.name.substr(message.name.rfind('.') + 1);
}

std::string payload_text(const Message& request) {
  const RaftMessage& raft = request.raft;
  if (raft.type == RaftType::snapshot) return "a snapshot";
  if (raft.type != RaftType::append) return rpc_text(request);
  if (raft.entries.empty()) return "a heartbeat";
  if (raft.log_index) return entries_text(*raft.log_index + 1, last_index_of(request));
  return raft.entries.size() == 1 ? "1 entry" : concat(raft.entries.size(), " entries");
}

int64_t last_index_of(const Message& append) {
  return *append.raft.log_index + static_cast<int64_t>(append.raft.entries.size());
}

FailureBuilder::FailureBuilder(const Transcript& transcript, RaftCheck check, ServerId culprit)
    : transcript_(transcript) {
  failure_.check = check_info(check).id;
  failure_.check_name = check_info(check).name;
  failure_.server = culprit;
}

FailureBuilder::FailureBuilder(const Transcript& transcript, FailureKind kind, ServerId culprit)
    : transcript_(transcript) {
  PAXO_ASSERT(kind != FailureKind::violation);
  static constexpr const char* kNames[] = {
      "",         "no crashes",      "no endless loops",    "no deadlocks",
      "progress", "resource limits", "Maelstrom's protocol"};
  failure_.kind = kind;
  failure_.check = kFailureKindNames[static_cast<size_t>(kind)];
  failure_.check_name = kNames[static_cast<size_t>(kind)];
  failure_.server = culprit;
}

void FailureBuilder::location(std::string line, std::string stack) {
  failure_.location = std::move(line);
  failure_.stack = std::move(stack);
}

void FailureBuilder::step(EventIndex event, std::string title, std::string detail) {
  std::vector<StoryStep>& story = failure_.story;
  const auto same_event = [&](const StoryStep& other) { return other.event == event; };
  if (event != kNever && std::none_of(story.begin(), story.end(), same_event))
    story.push_back({event, std::move(title), std::move(detail)});
}

void FailureBuilder::leadership_step(EventIndex event, ServerId server, int64_t term,
                                     const std::string& detail) {
  const Event& sign = transcript_.events[event];
  const std::string how =
      sign.type == EventType::sent
          ? concat("It sends ", rpc_text(transcript_.message(sign.message)), " with that term.")
          : "It reports that it is the leader.";
  step(event, concat(transcript_.name(server), " acts as leader of term ", term),
       detail.empty() ? how : detail);
}

void FailureBuilder::invocation_step(EventIndex event) {
  if (event == kNever) return;
  const Operation& operation = transcript_.operation(transcript_.events[event].command);
  step(event,
       concat("c", operation.client, " sends a ", kind_text(operation.kind), " to ",
              transcript_.name(operation.server)),
       concat("It is for key ", operation.key,
              operation.kind != OperationKind::read ? concat(", with ", written_text(operation)) : "", "."));
}

void FailureBuilder::restart_steps(const Evidence& evidence, ServerId server, std::string detail) {
  const std::string name = transcript_.name(server);
  step(evidence.server(server).crashed, concat(name, " crashes"), "Only what it has persisted survives.");
  step(evidence.server(server).started, concat(name, " restarts"), std::move(detail));
}

void FailureBuilder::remark(RaftField field, std::string text, bool offending) {
  const Message& message = transcript_.message(failure_.message);
  const uint8_t position = message.raft.positions[static_cast<size_t>(field)];
  if (position == 0) return;
  const std::string& name = message.body.items[position - 1].name;
  // An index and its term may share one top-level record.
  for (FieldRemark& other : failure_.remarks) {
    if (other.field != name) continue;
    if (offending) other = {name, std::move(text), true};
    return;
  }
  failure_.remarks.push_back({name, std::move(text), offending});
}

Failure FailureBuilder::finish() {
  std::vector<StoryStep>& story = failure_.story;
  std::ranges::stable_sort(story, {}, &StoryStep::event);
  if (story.size() > kMaxStorySteps) story.erase(story.begin(), story.end() - kMaxStorySteps);
  return std::move(failure_);
}

}  // namespace paxoscope::testing::checks
