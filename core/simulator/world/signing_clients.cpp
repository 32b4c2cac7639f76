#include "world/signing_clients.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "world/key_authority.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

uint64_t command_digest(const Command& command) {
  Hasher hasher;
  command.add_to(hasher);
  return hasher.value();
}

/// Returns the position of the client that takes the next proposal: an idle one, or else a new one.
uint32_t proposing_client(const World& world) {
  const auto& clients = world.clients();
  const auto idle = std::find_if(clients.begin(), clients.end(), [](const World::Client& client) {
    return client.on_demand && !client.gone && !client.waiting();
  });
  return static_cast<uint32_t>(idle - clients.begin());
}

}  // namespace

bool SigningClients::has_signed(const Command& command) const {
  if (command.client == 0 || command.client > clients_.size()) return false;
  const MemorySequence<uint64_t>& digests = clients_[command.client - 1].signed_digests;
  return command.number >= 1 && command.number <= digests.length() &&
         digests.at(command.number) == command_digest(command);
}

std::span<const World::SignedMessage> SigningClients::messages_of(uint64_t event) const {
  return {messages_.data(), event == messages_event_ ? messages_.size() : 0};
}

const World::AcceptedResult* SigningClients::result_of(uint64_t event) const {
  return event != 0 && event == result_event_ ? &result_ : nullptr;
}

void SigningClients::add_to(Hasher& hasher) const {
  for (const Participant& client : clients_) client.machine->add_to(hasher);
  for (const Command& command : recent_commands_) command.add_to(hasher);
  hasher.add(latency_us_.value_or(-1), loss_permille_.value_or(UINT32_MAX),
             duplication_permille_.value_or(UINT32_MAX));
}

bool SigningClients::handles(const Action& action) {
  const bool may_name_client = action.kind == ActionKind::fire || action.kind == ActionKind::isolate;
  const bool is_request = action.kind == ActionKind::propose && action.amount == 0;
  return is_request || (may_name_client && is_client(action.a));
}

Result<void> SigningClients::check(const World& world, const Action& action) {
  if (action.kind == ActionKind::isolate) return {};
  if (action.kind == ActionKind::propose) {
    if (proposing_client(world) < kMaxClients) return {};
    return fail(concat("a run can have at most ", kMaxClients,
                       " clients, and none is free for this request; wait until one has its result"));
  }
  if (action.text != kTimer)
    return fail(concat("a client has no timer named ", quote(action.text), "; its timer is named ", kTimer));
  if (!world.clients()[client_number(action.a) - 1].waiting())
    return fail(
        concat("client ", server_label(action.a), " has no open request, so its timer is not running"));
  return {};
}

ServerId SigningClients::actor_of(const World& world, const Action& action) {
  return action.kind == ActionKind::propose ? client_address(proposing_client(world) + 1) : action.a;
}

void SigningClients::perform(World& world, const Action& action, Recorder* recorder) {
  const uint32_t position = client_number(actor_of(world, action)) - 1;
  if (action.kind == ActionKind::fire) return time_out(world, position, recorder);
  if (position == clients_.size()) {
    world.clients_.add_on_demand(action.a, signing_client_timeout(world.config()));
    add(world);
  }
  request(world, position, ShortText(action.text), action.a, recorder);
}

void SigningClients::add(World& world) {
  const WorldConfig& config = world.config();
  const uint32_t position = world.clients_.size() - 1;
  world.clients_.make_signing(position);

  Start start;
  start.id = client_address(position + 1);
  start.members = first_members(config, world.traits().reconfigures);
  start.explain = world.explain_;
  start.switches = world.switches();
  start.options.byzantine = config.byzantine;
  start.lines = LineTracer(world.line_recorder_, start.id);
  const Signer key = KeyAuthority::key_of(start.id);
  start.signer = &key;
  clients_.push_back({world.protocol().byzantine()->start_client(start)});

  // The client is in the region of the server that it asks first. Both directions start alike.
  const ServerId server = world.clients_[position].config.server;
  std::vector<SimLink> links;
  for (const World::Host& host : world.hosts()) {
    const LatencyConfig latency =
        latency_us_ ? LatencyConfig{*latency_us_, *latency_us_} : link_latency(config, server, host.id);
    links.push_back({true, latency, loss_permille_.value_or(config.loss_permille),
                     duplication_permille_.value_or(config.duplication_permille)});
  }
  world.network_.add_client(links);
}

void SigningClients::request(World& world, uint32_t position, const ShortText& text, ServerId first,
                             Recorder* recorder) {
  const World::Client& client = world.clients_[position];
  Participant& participant = clients_[position];
  PAXO_ASSERT(!client.waiting());
  const Command command{position + 1, client.number + 1, 0, 0, text};
  participant.signed_digests.append(command_digest(command));
  participant.computed.clear();
  participant.machine->request(command, identity_of(first));
  const ClientOutput output = take_output(position, recorder);
  PAXO_ASSERT(!output.messages.empty());

  if (recent_commands_.size() == kMaxRecentRequests) {
    recent_commands_.erase(recent_commands_.begin());
    recent_requests_.erase(recent_requests_.begin());
  }
  recent_commands_.push_back(command);
  recent_requests_.push_back(output.messages.front());

  world.clients_.invoke_signed(command, first != 0 ? first : output.messages.front().to, world.queue_);
  const ServerId address = client_address(position + 1);
  for (const Envelope& message : output.messages) {
    // A proposal names one instance, so that each twin can be given a request of its own.
    if (client.on_demand && message.to == identity_of(first)) {
      note_message(world.event(), {address, message});
      world.send(world.network_.new_flight(address, first, world.queue_), Envelope(message), recorder);
    } else {
      world.route(address, message, recorder);
    }
  }
}

void SigningClients::time_out(World& world, uint32_t position, Recorder* recorder) {
  world.clients_.retransmit_signed(position, world.queue_);
  clients_[position].machine->time_out();
  for (const Envelope& message : take_output(position, recorder).messages)
    world.route(client_address(position + 1), message, recorder);
}

void SigningClients::deliver(World& world, uint32_t position, const Envelope& message, Recorder* recorder) {
  clients_[position].machine->deliver(message);
  const ClientOutput output = take_output(position, recorder);
  for (const Envelope& sent : output.messages) world.route(client_address(position + 1), sent, recorder);
  if (output.result) accept(world, position, message.from, *output.result);
}

ClientOutput SigningClients::take_output(uint32_t position, Recorder* recorder) {
  ClientOutput output;
  clients_[position].machine->take(output);
  if (recorder != nullptr && !output.notes.empty()) recorder->noted(output.notes);
  return output;
}

void SigningClients::accept(World& world, uint32_t position, ServerId server, const ShortText& result) {
  const World::Client& client = world.clients_[position];
  PAXO_ASSERT(client.open.size() == 1);
  result_event_ = world.event();
  result_ = {client.open.front().command, result};
  for (const ComputedResult& computed : clients_[position].computed)
    if (computed.result == result) result_.computed_by = computed.servers;
  const HistoryEventKind end =
      refused(result_.command, result) ? HistoryEventKind::failed : HistoryEventKind::ok;
  world.clients_.end_operation(position, 0, end, server, result, world.queue_);
}

void SigningClients::trace_lines(LineRecorder* recorder) {
  for (uint32_t position = 0; position < clients_.size(); ++position)
    clients_[position].machine->trace_lines(LineTracer(recorder, client_address(position + 1)));
}

void SigningClients::note_link_setting(const Action& action) {
  if (action.a != 0) return;
  if (action.kind == ActionKind::set_latency) latency_us_ = action.amount;
  if (action.kind == ActionKind::set_loss) loss_permille_ = static_cast<uint32_t>(action.amount);
  if (action.kind == ActionKind::set_duplication)
    duplication_permille_ = static_cast<uint32_t>(action.amount);
}

void SigningClients::note_message(uint64_t event, World::SignedMessage message) {
  if (std::exchange(messages_event_, event) != event) messages_.clear();
  messages_.push_back(std::move(message));
}

void SigningClients::note_result(const SimClients& clients, ServerId server, const Command& command,
                                 const ShortText& result) {
  if (command.client == 0 || command.client > clients_.size()) return;
  const World::Client& client = clients[command.client - 1];
  if (!client.waiting() || client.open.front().command.number != command.number) return;
  std::vector<ComputedResult>& computed = clients_[command.client - 1].computed;
  const auto same = std::find_if(computed.begin(), computed.end(),
                                 [&](const ComputedResult& other) { return other.result == result; });
  if (same == computed.end())
    computed.push_back({result, server_bit(server)});
  else
    same->servers |= server_bit(server);
}

}  // namespace paxoscope
