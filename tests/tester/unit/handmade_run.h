// Builds transcripts by hand, for the tests of the trace export.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "model/failure.h"
#include "model/transcript.h"

namespace paxoscope::testing::export_tests {

/// Returns the entry with the `number`th command.
inline LogEntry entry(int64_t term, int64_t number) {
  return {term, kFirstCommand - 1 + number};
}
inline constexpr LogEntry kDummy{0, 0};

inline Value number_field(std::string name, int64_t number, Value::Kind kind = Value::Kind::number) {
  return {.kind = kind, .number = number, .name = std::move(name)};
}

class HandmadeRun {
 public:
  explicit HandmadeRun(uint32_t servers) : transcript{.servers = servers} {
    for (ServerId server = 1; server <= servers; ++server)
      add({.type = EventType::started, .server = server});
  }

  Transcript transcript;

  void at_ms(TimeUs time_ms) { now_us_ = time_ms * 1000; }
  [[nodiscard]] EventIndex last() const { return static_cast<EventIndex>(transcript.events.size()) - 1; }
  void add(Event event) {
    event.time_us = now_us_;
    transcript.events.push_back(std::move(event));
  }
  void print(ServerId server, std::string text) {
    add({.type = EventType::print, .server = server, .text = std::move(text)});
  }
  void state(ServerId server, ServerState state) {
    add({.type = EventType::state,
         .server = server,
         .state = std::make_shared<ServerState>(std::move(state))});
  }
  void deliver(MessageId id) {
    add({.type = EventType::delivered, .server = transcript.message(id).to, .message = id});
  }

  MessageId send(Message message) {
    message.id = static_cast<MessageId>(transcript.messages.size()) + 1;
    add({.type = EventType::sent, .server = message.from, .message = message.id});
    message.sent = last();
    return transcript.messages.emplace_back(std::move(message)).id;
  }

  MessageId append(ServerId from, ServerId to, int64_t term, int64_t previous, int64_t previous_term,
                   const std::vector<LogEntry>& entries) {
    Value list{.kind = Value::Kind::list, .name = "Entries"};
    for (const LogEntry& one : entries)
      list.items.push_back(
          {.kind = Value::Kind::record,
           .items = {number_field("Term", one.term.value_or(0)), number_field("Command", one.command)}});
    const Value body{
        .kind = Value::Kind::record,
        .items = {number_field("Term", term), number_field("LeaderId", from - 1),
                  number_field("PrevLogIndex", previous), number_field("PrevLogTerm", previous_term), list}};
    return send({.from = from,
                 .to = to,
                 .name = "Raft.AppendEntries",
                 .body = body,
                 .raft = {.type = RaftType::append,
                          .term = term,
                          .log_index = previous,
                          .log_term = previous_term,
                          .entries = entries}});
  }

  MessageId reply(MessageId request, bool accepted = true) {
    const Message asked = transcript.message(request);
    const Value body{.kind = Value::Kind::record,
                     .items = {number_field("Term", asked.raft.term.value_or(0)),
                               number_field("Success", accepted ? 1 : 0, Value::Kind::boolean)}};
    return send({.reply_to = request,
                 .from = asked.to,
                 .to = asked.from,
                 .name = asked.name,
                 .body = body,
                 .raft = {.type = RaftType::append_reply, .term = asked.raft.term, .accepted = accepted}});
  }

 private:
  TimeUs now_us_ = 0;
};

/// S0 leads term 2. An AppendEntries with entries 7 and 8 is held back, and makes S1 remove entry 9.
inline std::pair<Transcript, Failure> late_append_run() {
  HandmadeRun run(3);
  const auto entries = [](int64_t first, int64_t last) {
    std::vector<LogEntry> some;
    for (int64_t index = first; index <= last; ++index)
      some.push_back(index == 0 ? kDummy : entry(index <= 5 ? 1 : 2, index));
    return some;
  };
  const auto report = [&](ServerId server, int64_t length, int64_t committed) {
    run.state(server,
              {.term = 2, .leads = server == 1, .log = entries(0, length), .commit_index = committed});
  };
  Failure failure{
      .check = "ack-kept",
      .check_name = "acknowledged entries stay",
      .verdict = "A late AppendEntries made S1 remove entry 9, which it had acknowledged.",
      .rule = "A follower may delete an entry only if it conflicts with a new one (Raft paper, Figure 2).",
      .advice = "Look at where your AppendEntries handler truncates the log.",
      .server = 2,
      .remarks = {{"Term", "still S1's term"}, {"Entries", "end at index 8", true}},
      .lesson = "raft-log-repair",
      .switch_id = "R3.conflict"};
  run.at_ms(4000);
  for (const ServerId server : {1U, 2U, 3U}) report(server, 6, 6);
  for (const ServerId other : {1U, 2U}) {
    run.add({.type = EventType::link_cut, .server = other, .peer = 3});
    run.add({.type = EventType::link_cut, .server = 3, .peer = other});
  }
  run.at_ms(4310);
  run.print(1, "S0 send to=S1 prev=6 n=2");
  failure.message = run.append(1, 2, 2, 6, 2, entries(7, 8));
  failure.story.push_back({run.last(), "S0 sends entries 7–8 to S1", "The network holds this message back."});
  report(1, 8, 6);
  run.add({.type = EventType::held, .server = 1, .message = failure.message});
  run.at_ms(4410);
  run.print(1, "S0 send to=S1 prev=6 n=3");
  const MessageId newer = run.append(1, 2, 2, 6, 2, entries(7, 9));
  run.add({.type = EventType::proposed,
           .server = 1,
           .accepted = true,
           .index = 9,
           .term = 2,
           .command = entry(2, 9).command});
  report(1, 9, 6);
  run.at_ms(4420);
  run.deliver(newer);
  run.print(2, "S1 append ok, last=9");
  const MessageId success = run.reply(newer);
  failure.story.push_back({run.last(), "S1 acknowledges entries 7–9", "They came in a newer AppendEntries."});
  report(2, 9, 6);
  run.at_ms(4430);
  run.deliver(success);
  run.print(1, "S0 commitIndex=9");
  run.print(1, "S0 **applies** `9`\x1b[0m");
  run.add({.type = EventType::applied, .server = 1, .index = 9, .command = entry(2, 9).command});
  failure.story.push_back({run.last(), "S0 commits entry 9", "S0 and S1 hold it, and they are a majority."});
  report(1, 9, 9);
  run.at_ms(4510);
  const MessageId heartbeat = run.append(1, 2, 2, 9, 2, {});
  run.at_ms(4520);
  run.deliver(heartbeat);
  run.print(2, "2009/11/10 23:00:04.520000 S1 commitIndex=9");
  run.reply(heartbeat);
  report(2, 9, 9);
  run.at_ms(4950);
  run.deliver(failure.message);
  run.print(2, "S1 append ok, last=8");
  run.reply(failure.message);
  report(2, 8, 9);
  failure.story.push_back(
      {run.last(), "S1 gets the old message and removes 9", "Only S0 holds the committed entry now."});
  return {std::move(run.transcript), std::move(failure)};
}

}  // namespace paxoscope::testing::export_tests
