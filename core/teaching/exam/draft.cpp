#include "exam/draft.h"

#include <algorithm>

#include "base/text.h"
#include "protocols.h"
#include "view/observation.h"
#include "world/describe.h"

namespace paxoscope::exam {

namespace {

constexpr int kMostCampaigns = 12;
constexpr TimeUs kHopUs = 10'000;

std::string text_of(const Setting& setting) {
  return concat("title = \"", setting.title, "\"\nprotocols = [\"", setting.protocol,
                "\"]\nduration = \"4s\"\n", setting.head, setting.options.empty() ? "" : "[options]\n",
                setting.options, "\n[cluster]\nservers = ", setting.servers, "\nelection_timeout = \"",
                setting.election_timeout, "\"\nresend = \"", setting.resend, "\"\n", setting.cluster,
                "\n[network]\nlatency = \"10ms\"\n");
}

Scenario loaded(const std::string& text) {
  auto scenario = load_scenario(text, "exam");
  PAXO_ASSERT(scenario.has_value());
  return std::move(*scenario);
}

SwitchSet switches_of(const Scenario& scenario, const Protocol<Command>& protocol) {
  SwitchSet off;
  for (const std::string& name : scenario.switches_off) {
    const bool known = protocol.info().turn_off(name, off);
    PAXO_ASSERT(known);
  }
  return off;
}

World world_of(const Scenario& scenario, uint64_t seed) {
  const Protocol<Command>& protocol = *find_protocol(scenario.protocols.front());
  return World(protocol, scenario.world, switches_of(scenario, protocol), seed);
}

}  // namespace

Setting in_mode_of(const Question& question, Setting setting) {
  if (question.textbook) setting.options += "textbook = true\n";
  return setting;
}

Draft::Draft(const Setting& setting, uint64_t seed)
    : origin_([&] {
        std::string text = text_of(setting);
        Scenario scenario = loaded(text);
        return std::make_shared<const Origin>(Origin{std::move(text), std::move(scenario), seed});
      }()),
      world_(world_of(origin_->scenario, seed)),
      chosen_(world_) {}

ServerSet Draft::running() const {
  ServerSet set = 0;
  for (const World::Host& host : world_.hosts())
    if (host.status == ServerStatus::up) set |= server_bit(host.id);
  return set;
}

bool Draft::act(std::string_view text) {
  const auto action = parse_action(text);
  PAXO_ASSERT(action.has_value());
  const uint64_t after = world_.event();
  if (!world_.perform(*action)) return false;
  journal_.push_back({after, *action});
  chosen_.look(world_);
  return true;
}

bool Draft::step(TimeUs until_us) {
  const TimeUs next = world_.next_event_us();
  if (next < 0 || next > std::min(until_us, origin_->scenario.duration_us) || !world_.step()) return false;
  chosen_.look(world_);
  return true;
}

void Draft::pass(TimeUs length_us) {
  const TimeUs end_us = world_.now_us() + length_us;
  while (step(end_us)) continue;
}

bool Draft::busy() const {
  for (const World::Flight* flight : world_.flights())
    if (textbook() || world_.protocol().label(flight->message).family != MessageFamily::heartbeat) return true;
  return false;
}

void Draft::settle(TimeUs most_us) {
  const TimeUs end_us = world_.now_us() + most_us;
  while (busy() && step(end_us)) continue;
}

Moment Draft::moment() const { return {origin_->text, origin_->seed, journal_, world_.event()}; }

std::unique_ptr<Run> open(const Moment& moment) {
  RunOptions options;
  options.seed = moment.seed;
  auto run = Run::create(loaded(moment.source), options);
  PAXO_ASSERT(run.has_value());
  const auto taken = (*run)->load_journal(moment.journal);
  PAXO_ASSERT(taken.has_value());
  (*run)->seek(moment.event);
  return std::move(*run);
}

bool depends_on_promise_by_accepting(const Draft& run, ServerId acceptor, const Epoch& ballot, bool is_accept) {
  const Epoch promised = run.host(acceptor).facts.promised, accepted = run.host(acceptor).storage().accepted().ballot;
  return is_accept ? !(ballot < promised) && ballot < accepted : promised < ballot && !(accepted < ballot);
}

MessageView seen(const World& world, const World::Flight& flight) {
  return describe(world.protocol(), flight.info, flight.message);
}

uint64_t wanted(const Question& question, uint64_t ways) { return Rng(question.seed * 101 + question.kind).below(ways); }

// --- servers and numbers

std::string letters(ServerSet servers) {
  std::string text;
  for (ServerId id : servers_in(servers)) append_item(text, ",", server_label(id));
  return text;
}

ServerSet all_servers(uint32_t count) { return server_bit(count + 1) - 1; }

ServerId pick(Rng& rng, ServerSet from) {
  PAXO_ASSERT(from != 0);
  uint64_t which = rng.below(count_of(from));
  for (ServerId id = 1;; ++id)
    if (contains(from, id) && which-- == 0) return id;
}

ServerSet pick_set(Rng& rng, ServerSet from, uint32_t count) {
  ServerSet set = 0;
  for (uint32_t i = 0; i < count; ++i) set |= server_bit(pick(rng, from & ~set));
  return set;
}

std::string in_words(uint64_t number) {
  constexpr const char* kWords[] = {"no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"};
  return number < std::size(kWords) ? kWords[number] : std::to_string(number);
}

// --- elections

Campaign campaign(Draft& run, ServerId candidate) {
  Campaign result;
  const auto votes = [&] {
    const Epoch own = run.host(candidate).facts.promised;
    ServerSet set = 0;
    for (const World::Host& host : run.world().hosts())
      if (host.status == ServerStatus::up && host.facts.promised == own) set |= server_bit(host.id);
    return set;
  };
  for (int i = 0; i < kMostCampaigns; ++i) {
    uint64_t highest = 0;
    for (const World::Host& host : run.world().hosts())
      if (host.status == ServerStatus::up && host.id != candidate) highest = std::max(highest, host.facts.promised.number);
    if (!run.act(concat("fire ", server_label(candidate), " election"))) return result;
    const uint64_t own = run.host(candidate).facts.promised.number;
    // The answers of all come before anything that a new leader sends.
    while (run.busy() && !run.host(candidate).facts.leads) {
      result.votes = votes();
      if (!run.step()) return result;
    }
    result.won = bool(run.host(candidate).facts.leads);
    result.votes = votes();
    if (result.won || own > highest) return result;
  }
  return result;
}

Draft differing_logs(Rng& rng, const Setting& setting, uint32_t leaders) {
  Draft run(setting, 1 + rng.below(1000));
  const ServerSet all = all_servers(setting.servers);
  uint32_t value = 0;
  const auto only = [&](ServerSet group) {
    return run.act(group == all ? "heal all" : concat("partition ", letters(group), "|", letters(all & ~group)));
  };
  for (uint32_t i = 0; i < leaders; ++i) {
    const auto least = setting.servers / 2 + 1;
    const ServerSet group = pick_set(rng, all, static_cast<uint32_t>(rng.between(least, setting.servers)));
    const ServerId leader = pick(rng, group);
    only(group);
    if (!campaign(run, leader).won) continue;
    // What it adds from here on reaches these.
    only(server_bit(leader) | pick_set(rng, all & ~server_bit(leader), static_cast<uint32_t>(rng.below(least))));
    for (uint64_t more = 1 + rng.below(2); more > 0; --more)
      run.act(concat("propose ", server_label(leader), " x=", ++value));
    for (uint64_t events = rng.below(24); events > 0 && run.busy(); --events) run.step();
  }
  return run;
}

void restart_all(Draft& run, ServerSet down) {
  for (const World::Host& host : run.world().hosts())
    if (host.status != ServerStatus::down) run.act(concat("crash ", server_label(host.id)));
  run.pass(3 * kHopUs);  // what was on its way finds nobody
  run.act("heal all");
  for (const World::Host& host : run.world().hosts())
    if (!contains(down, host.id)) run.act(concat("restart ", server_label(host.id)));
}

}  // namespace paxoscope::exam
