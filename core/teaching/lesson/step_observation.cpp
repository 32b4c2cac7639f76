#include "lesson/step_observation.h"

#include <utility>

#include "base/text.h"

namespace paxoscope {
namespace {

/// Adds the newest message that the subject names and that has been lost by now, if there is one.
void add_lost_message(const StepSubject& subject, const Timeline& timeline, Observation& seen) {
  MessageView message;
  message.deliver_us = kNeverDelivered;  // This also keeps it beside its sender.
  for (auto arrow = timeline.arrows.rbegin(); arrow != timeline.arrows.rend(); ++arrow) {
    const bool lost = arrow->fate == MessageFate::lost || arrow->fate == MessageFate::dropped;
    if (!lost || arrow->end_event > seen.event.number) continue;
    message.id = arrow->message_id;
    message.from = arrow->from;
    message.to = arrow->to;
    message.name = arrow->name;
    message.type = arrow->type;
    if (!subject.matches(message)) continue;
    seen.messages.push_back(std::move(message));
    return;
  }
}

std::string request_words(uint32_t client, uint32_t number) {
  return concat("sequence number ", number, " of k", client);
}

void add_host_details(const World::Host& host, const std::vector<OperationView>& operations,
                      ServerView& server) {
  const auto add = [&](const char* id, const char* name, const std::string& value) {
    Field& field = server.details.emplace_back();
    field.id = id;
    field.name = name;
    field.value.text = value.empty() ? "none" : value;
  };
  add("disk", "Disk", disk_state_name(host.disk.state()));
  add("clock_rate", "Clock rate",
      host.rate_ppm % 1000 == 0 ? concat(1000 + host.rate_ppm / 1000, " ms per second")
                                : concat("off by ", host.rate_ppm, " ppm"));
  add("state_machine", "State", text_of(*host.store));
  std::string replies;
  for (const KeyValues::Answer& answer : host.store->answers)
    append_item(replies, ", ", request_words(answer.client, answer.number));
  add("sessions", "Remembered", replies);
  std::string request;
  for (const OperationView& operation : operations)
    if (operation.server == server.id && operation.client != 0)
      request = request_words(operation.client, operation.number);
  add("client_request", "Request", request);
  if (server.shadow_log.own_mark != 0) add("own_mark", "Low-water mark", concat(server.shadow_log.own_mark));
}

}  // namespace

void add_emphasized(const Emphasis& emphasis, const Run& run, Observation& seen) {
  for (const StepSubject& subject : emphasis.subjects)
    if (subject.kind == StepSubject::Kind::lost_message) add_lost_message(subject, run.timeline(), seen);
  for (ServerView& server : seen.servers)
    if (emphasis.has_server(server.id))
      add_host_details(*run.world().host(server.id), seen.operations, server);
}

}  // namespace paxoscope
