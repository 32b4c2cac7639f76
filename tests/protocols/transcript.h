// Transcript tests: a script, with every message and every change of state that each command causes.
//
//   # A comment.
//   $ servers 5                  The setup comes first. There are also "members A,B,C", "message_entries 1"
//                                and "hide Heartbeat".
//   $ propose A x=1              Any action of world/action.h. Messages and timers wait for a command.
//     A: Log [] → [x=1]          Indented lines are the expected output.
//   $ run                        Delivers every message, in the order of sending, until none is left.
//   $ quietly cut A-B; run       Runs several commands without output.
//
// With PAXOSCOPE_UPDATE_TRANSCRIPTS=1, the test rewrites the output. Review the difference before you commit
// it.
#pragma once

#include <doctest/doctest.h>

#include <cstdlib>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "base/words.h"
#include "check/checker.h"
#include "protocols.h"
#include "tests/files.h"
#include "world/describe.h"

namespace paxoscope::test {

class Transcript : Recorder {
 public:
  /// Of each server's fields, only `shown_fields` are written out. Its log and its futures always are.
  Transcript(std::string_view protocol, std::vector<std::string> shown_fields)
      : protocol_(*find_protocol(protocol)), shown_fields_(std::move(shown_fields)) {
    config_.servers = {1, 2, 3};
    config_.first_leader = 1;
    config_.election_timeout_us = config_.resend_us = kNever;
    config_.latency = {kNever, kNever};
  }

  /// Returns `script` with the output that its commands really have.
  std::string play(std::string_view script) {
    while (!script.empty()) {
      std::string_view line = take_until(script, '\n');
      if (line.starts_with("  ")) continue;
      text_ += concat(line, "\n");
      if (!take_prefix(line, "$ ")) continue;
      is_quiet_ = take_prefix(line, "quietly ");
      while (!line.empty()) {
        take_prefix(line, " ");
        execute(take_until(line, ';'));
      }
    }
    return text_;
  }

 private:
  static constexpr TimeUs kNever = 60'000'000;
  using Fields = std::vector<std::pair<std::string, std::string>>;

  static bool take_prefix(std::string_view& text, std::string_view prefix) {
    const bool has_prefix = text.starts_with(prefix);
    if (has_prefix) text.remove_prefix(prefix.size());
    return has_prefix;
  }

  void execute(std::string_view command) {
    if (take_prefix(command, "servers ")) {
      const auto count = static_cast<ServerId>(std::stoul(std::string(command)));
      while (config_.servers.size() < count) config_.servers.push_back(config_.servers.back() + 1);
    } else if (take_prefix(command, "members ")) {
      while (!command.empty()) config_.members.push_back(take_until(command, ',').front() - 'A' + 1);
    } else if (take_prefix(command, "message_entries ")) {
      config_.message_entries = static_cast<uint32_t>(std::stoul(std::string(command)));
    } else if (take_prefix(command, "hide ")) {
      hidden_ = command;
    } else if (command == "run") {
      while (world().flight_count() != 0) perform(concat("deliver ", world().flights().front()->info.id));
    } else {
      perform(std::string(command));
    }
  }

  World& world() {
    if (!world_) {
      world_.emplace(protocol_, config_, SwitchSet{}, 1);
      checker_.emplace(*world_);
      for (const World::Flight* flight : world_->flights())
        names_[flight->info.id] = protocol_.label(flight->message).name;
      for (const ServerView& server : describe(*world_, {}).servers) states_[server.id] = fields_of(server);
    }
    return *world_;
  }

  void perform(const std::string& command) {
    const Result<Action> action = parse_action(command);
    REQUIRE_MESSAGE(action.has_value(), command);
    const Result<void> done = world().perform(*action, EventKind::script, this);
    REQUIRE_MESSAGE(done.has_value(), concat(command, ": ", done ? "" : done.error().text));
    checker_->after_event(*world_);
    CHECK_FALSE(checker_->violated());

    std::string event;
    for (const ServerView& server : describe(*world_, {}).servers) event += changes_of(server);
    for (const World::Told& told : world_->told()) event += outcome_of(told);
    event += std::exchange(sent_, "");
    const bool is_hidden = is_quiet_ || (event.empty() && is_receipt_hidden_);
    if (!is_hidden) text_ += receipt_ + event;
    receipt_.clear();
  }

  void sent(const FlightInfo& flight, const Envelope& envelope) override {
    const MessageView message = describe(protocol_, flight, envelope);
    names_[flight.id] = message.name;
    if (is_hidden(message.name)) return;
    std::string fields;
    for (const Field& field : message.fields)
      append_item(fields, ", ", concat(field.name, " ", field.value.text));
    sent_ += concat("    ", server_label(flight.from), " → ", server_label(flight.to), " ", message.name, "(",
                    fields, ")\n");
  }

  void delivered(const FlightInfo& flight) override {
    receipt_ = concat("  ", server_label(flight.to), " receives ", names_[flight.id], " from ",
                      server_label(flight.from), "\n");
    is_receipt_hidden_ = is_hidden(names_[flight.id]);
  }

  [[nodiscard]] bool is_hidden(const std::string& name) const {
    return !hidden_.empty() && name.starts_with(hidden_);
  }

  [[nodiscard]] Fields fields_of(const ServerView& server) const {
    std::string log;
    LogIndex previous = 0;
    for (const LogCell& cell : server.cells)
      if (cell.fetched_from == 0) {
        for (; previous != 0 && previous + 1 < cell.index; ++previous) append_item(log, ", ", "–");
        append_item(log, ", ", cell.label);
        previous = cell.index;
      }
    Fields fields = {{"Log", concat("[", log, "]")}};
    for (const std::string& name : shown_fields_) {
      fields.emplace_back(name, "–");
      for (const Field& field : server.fields)
        if (field.name == name) fields.back().second = field.value.text;
    }
    return fields;
  }

  std::string changes_of(const ServerView& server) {
    const Fields now = fields_of(server);
    const Fields before = std::exchange(states_[server.id], now);
    std::string changes;
    for (size_t i = 0; i < now.size(); ++i)
      if (now[i] != before[i])
        append_item(changes, "; ", concat(now[i].first, " ", before[i].second, " → ", now[i].second));
    return changes.empty() ? "" : concat("    ", server_label(server.id), ": ", changes, "\n");
  }

  static std::string outcome_of(const World::Told& told) {
    const std::string future = concat("    ", server_label(told.server), ": future ", told.news.number);
    if (told.news.fate == Fate::decided)
      return concat(future, " is resolved at index ", told.news.index, "\n");
    if (told.news.fate != Fate::never) return "";
    const std::string_view rule = told.news.rule != nullptr ? told.news.rule : "";
    return concat(future, " is cancelled", rule.empty() ? "" : " by ", rule, "\n");
  }

  const Protocol<Command>& protocol_;
  std::vector<std::string> shown_fields_;
  WorldConfig config_;
  std::optional<World> world_;
  std::optional<Checker> checker_;
  std::map<ServerId, Fields> states_;
  std::map<uint64_t, std::string> names_;  ///< Of the messages, by ID.
  std::string hidden_;
  bool is_quiet_ = false;
  bool is_receipt_hidden_ = false;
  std::string receipt_;
  std::string sent_;
  std::string text_;
};

/// Checks each transcript in `directory`, and returns how many there are.
inline size_t check_transcripts(const std::string& directory, std::string_view protocol,
                                const std::vector<std::string>& shown_fields) {
  size_t count = 0;
  for (const auto& file : std::filesystem::directory_iterator(source_path(directory))) {
    INFO(file.path().string());
    const std::string expected = read_file(file.path());
    const std::string actual = Transcript(protocol, shown_fields).play(expected);
    if (std::getenv("PAXOSCOPE_UPDATE_TRANSCRIPTS") != nullptr)
      std::ofstream(file.path(), std::ios::binary) << actual;
    else
      CHECK(actual == expected);
    ++count;
  }
  return count;
}

}  // namespace paxoscope::test
