#include "analysis/availability/progress_text.h"

#include <algorithm>

#include "analysis/availability/beliefs.h"
#include "base/quantity.h"
#include "base/text.h"
#include "replica/protocol_kind.h"
#include "view/describe_text.h"
#include "view/named_text.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

constexpr size_t kMaxListedFaults = 4;

void add_sentence(std::string& text, const std::string& sentence) {
  append_item(text, " ", sentence, ".");
}

class ProgressWriter {
 public:
  ProgressWriter(const Simulation& simulation, const ProgressReport& report)
      : simulation_(simulation),
        world_(simulation.state().world),
        words_(world_.protocol().info().words),
        network_(world_, Flapping::as_now),
        report_(report),
        diagnosis_(report.diagnosis) {}

  [[nodiscard]] ProgressPart network() const {
    ProgressPart part = world_.kind().has_fixed_coordinator ? coordinator_reach() : quorum_reach();
    add_servers_and_disks(part.detail);
    add_links(part.detail);
    return part;
  }

  [[nodiscard]] ProgressPart beliefs() const {
    std::vector<SharedBelief> beliefs = shared_beliefs(simulation_);
    if (beliefs.empty()) return {network_.running() == 0 ? "" : "No server is waiting for another."};
    // The headline is about the servers that the first cause names, or else about a belief that is wrong.
    const ServerSet named = diagnosis_.causes.empty() ? 0 : diagnosis_.causes.front().servers;
    auto main = std::find_if(beliefs.begin(), beliefs.end(), [&](const SharedBelief& belief) {
      return named != 0 ? (belief.servers & named) != 0 : belief.is_stale;
    });
    if (main == beliefs.end()) main = beliefs.begin();
    ProgressPart part{sentence_for(*main) + ".", "", main->servers};
    beliefs.erase(main);
    for (const SharedBelief& belief : beliefs) add_sentence(part.detail, sentence_for(belief));
    return part;
  }

  [[nodiscard]] std::vector<ProgressPart> causes() const {
    std::vector<ProgressPart> parts;
    if (!report_.needs_repair()) return parts;
    for (const StallCause& cause : diagnosis_.causes)
      parts.push_back({cause.rule->text, evidence_for(cause), cause.servers, cause.rule->rule});
    if (parts.empty()) {
      parts.push_back({"The cause is not known."});
    } else if (diagnosis_.unexplained != 0) {
      add_sentence(parts.back().detail,
                   concat("It is not known what holds back ", list(diagnosis_.unexplained)));
    }
    if (diagnosis_.has_long_delays)
      add_sentence(parts.back().detail, "Some messages are delayed for a long time");
    uint8_t position = 0;
    for (const SwitchInfo& rule : world_.protocol().info().switches)
      if (!world_.switches().on(position++) && rule.kind == SwitchKind::liveness)
        append_item(parts.back().detail, " ", "Rule ", rule.id, " is disabled, which endangers liveness. ",
                    rule.text);
    return parts;
  }

 private:
  [[nodiscard]] std::string name(ServerId id) const { return server_name(world_.config().names, id); }
  [[nodiscard]] std::string list(ServerSet servers) const {
    return listed_names(world_.config().names, servers);
  }
  /// Returns the servers followed by the form of the verb that agrees with them.
  [[nodiscard]] std::string subject(ServerSet servers, const char* singular, const char* plural) const {
    return concat(list(servers), " ", count_of(servers) == 1 ? singular : plural);
  }

  [[nodiscard]] ProgressPart coordinator_reach() const {
    const ServerId coordinator = world_.hosts().front().id;
    const ServerSet missing = set_of(world_.config().servers) & ~network_.peers_of(coordinator);
    const std::string who = concat("The coordinator, ", name(coordinator), ", ");
    return {who + (!network_.is_running(coordinator) ? "is not running."
                   : missing != 0                    ? concat("cannot reach ", list(missing), ".")
                                                     : "reaches every participant."),
            "", server_bit(coordinator)};
  }

  [[nodiscard]] ProgressPart quorum_reach() const {
    const ServerSet running = network_.running(), outdated = network_.outdated();
    const ServerSet connected = network_.quorum_connected() & ~outdated;
    if (running == 0) return {"No server is running."};
    ServerSet members = 0;
    for (const ServerId id : servers_in(running & ~outdated))
      if (network_.quorum_for(id).members != 0) members |= server_bit(id);
    const World::Host* informed = best_informed(members);
    const Quorum quorum = informed != nullptr ? network_.quorum_for(informed->id) : Quorum{};
    ProgressPart part{connected == 0 ? "No server reaches a quorum."
                      : connected != members
                          ? concat("Only ", subject(connected, "reaches", "reach"), " a quorum.")
                      : members == running ? "Every running server reaches a quorum."
                                           : "Every running member reaches a quorum.",
                      "", connected == members ? 0 : connected};
    if (connected == 0 && (network_.potential_leaders() | network_.quorum_connected()) != 0)
      part.headline = "No server that takes part in the newest configuration reaches a quorum.";
    if (world_.protocol().info().supports.roles && connected != 0 && network_.possible_leaders() == 0)
      part = {network_.eligible() == 0 ? "No proposer is running." : "No proposer reaches a quorum."};
    add_quorums(part.detail, members);
    if (const uint32_t size = unreachable_read_quorum(world_, network_); size != 0)
      part = {concat("No server reaches the read quorum of ", quantity(size, "server"), "."),
              concat("The write quorum is ", quorum.count, ".")};
    if (informed != nullptr) add_open_reconfiguration(part.detail, members);
    add_reach(part.detail, members & ~connected);
    if (const ServerSet outsiders = running & ~network_.voters(); outsiders != 0 && connected != members)
      add_sentence(part.detail, subject(outsiders, "does not count", "do not count") + " towards a quorum");
    return part;
  }

  /// Returns the one of `servers` that knows most about the membership, or null if there is none.
  [[nodiscard]] const World::Host* best_informed(ServerSet servers) const {
    const auto knowledge = [](const World::Host& host) {
      return std::pair(host.facts.runs, host.facts.decided);
    };
    const World::Host* best = nullptr;
    for (const World::Host& host : world_.hosts())
      if (contains(servers, host.id) && network_.is_running(host.id) &&
          (best == nullptr || knowledge(host) > knowledge(*best)))
        best = &host;
    return best;
  }

  /// Says what a quorum is. While a change can still be undone, that may differ between `members`.
  void add_quorums(std::string& text, ServerSet members) const {
    for (ServerSet left = members; const World::Host* informed = best_informed(left);) {
      ServerSet same = 0;
      for (const ServerId id : servers_in(left))
        if (network_.quorum_for(id) == network_.quorum_for(informed->id)) same |= server_bit(id);
      left &= ~(same | server_bit(informed->id));
      const std::string quorum = describe_quorum(*informed);
      add_sentence(text, same == members ? capital(quorum) : concat("For ", list(same), ", ", quorum));
    }
  }

  [[nodiscard]] std::string describe_quorum(const World::Host& informed) const {
    const Quorum& quorum = network_.quorum_for(informed.id);
    if (quorum.outgoing != 0)
      return concat("the membership is changing, so a quorum is a majority of the old members (",
                    list(quorum.outgoing), ") and a majority of the new (", list(quorum.members), ")");
    const std::string size =
        concat("a quorum is ", quorum.count, " of ", quantity(count_of(quorum.members), "server"));
    const bool has_choice = informed.facts.runs > 1 || quorum.members != set_of(world_.config().servers);
    return world_.traits().reconfigures && has_choice
               ? concat(size, " in configuration ", informed.facts.runs, " (", list(quorum.members), ")")
               : size;
  }

  /// Names the entry that a reconfiguration is waiting for, if there is one.
  void add_open_reconfiguration(std::string& text, ServerSet members) const {
    const std::optional<SettledConfiguration> settled = settled_configuration(world_);
    if (!settled) return;
    std::string sentence;
    for (const World::Host& host : world_.hosts()) {
      if (!contains(members, host.id) || !network_.is_running(host.id) ||
          host.facts.runs < settled->configuration.id)
        continue;
      std::vector<Configuration> known;
      host.storage().configurations(known);
      const ServerSet wanted = host.server->aims().wants, accepted = host.storage().facts().next;
      const auto waits_for = [&](ServerSet next, LogIndex index) {
        return concat("The reconfiguration to ", list(next), " waits for the ", words_.stop_sign,
                      " entry at index ", index, ", which is not ", words_.final, " yet");
      };
      if (!known.empty() && known.back().id > settled->configuration.id)
        return add_sentence(text,
                            waits_for(wanted != 0 ? wanted : known.back().members, known.back().begins));
      // A stop-sign is always the last entry of its log.
      if (accepted != 0 && world_.traits().seals_logs)
        return add_sentence(text, waits_for(accepted, host.facts.length));
      if (wanted != 0)
        sentence = concat("The reconfiguration to ", list(wanted), " is proposed, but its ", words_.stop_sign,
                          " entry is in no log yet");
    }
    if (!sentence.empty()) add_sentence(text, sentence);
  }

  /// Says whom `servers` reach. Those that reach the same others, or only each other, share a sentence.
  void add_reach(std::string& text, ServerSet servers) const {
    for (size_t count = 0; servers != 0 && count < kMaxListedFaults; ++count) {
      const ServerId first = first_of(servers);
      const ServerSet peers = network_.peers_of(first), others = peers & ~server_bit(first);
      ServerSet same_peers = 0, same_others = 0;
      for (const ServerId id : servers_in(servers)) {
        if (network_.peers_of(id) == peers) same_peers |= server_bit(id);
        if ((network_.peers_of(id) & ~server_bit(id)) == others) same_others |= server_bit(id);
      }
      const bool is_island = others != 0 && same_peers == peers;
      add_sentence(text, is_island ? concat(list(peers), " reach only each other")
                                   : concat(subject(same_others, "reaches ", "reach "),
                                            others == 0 ? "no other server" : "only " + list(others)));
      servers &= ~(is_island ? peers : same_others);
    }
    if (servers != 0)
      add_sentence(text, subject(servers, "also reaches too few servers", "also reach too few servers"));
  }

  void add_servers_and_disks(std::string& text) const {
    ServerSet down = 0, paused = 0, full = 0, slow = 0;
    for (const ServerId id : world_.config().servers) {
      const World::Host& host = *world_.host(id);
      // The headline has said already that the coordinator has stopped.
      if (world_.kind().has_fixed_coordinator && &host == &world_.hosts().front() &&
          host.status != ServerStatus::up)
        continue;
      if (host.status != ServerStatus::up)
        (host.status == ServerStatus::down ? down : paused) |= server_bit(id);
      if (host.status == ServerStatus::up && host.disk.state() == DiskState::full) full |= server_bit(id);
      if (host.status == ServerStatus::up && host.disk.slow_us() != 0) slow |= server_bit(id);
    }
    if (down != 0) add_sentence(text, subject(down, "is down", "are down"));
    if (paused != 0) add_sentence(text, subject(paused, "is paused", "are paused"));
    if (full != 0) add_sentence(text, subject(full, "has a full disk", "have full disks"));
    if (slow != 0) add_sentence(text, subject(slow, "has a slow disk", "have slow disks"));
    if (world_.marked() != 0) add_sentence(text, subject(world_.marked(), "is Byzantine", "are Byzantine"));
  }

  /// Mentions the faults of links that are easy to overlook: one-way links, loss, flapping and delay.
  void add_links(std::string& text) const {
    const uint32_t usual_loss = world_.config().loss_permille;
    bool has_usual_loss = false;
    std::vector<std::string> faults;
    for (const ServerId to : servers_in(network_.running())) {
      ServerSet unheard = 0;
      for (const ServerId from : servers_in(network_.running() & ~server_bit(to))) {
        if (link_works(world_, to, from) && !link_works(world_, from, to)) unheard |= server_bit(from);
        const World::Link &there = world_.link(to, from), &back = world_.link(from, to);
        if (from < to || !there.up || !back.up) continue;
        const std::string link = concat("The link ", name(to), "–", name(from));
        const TimeUs latency_us = std::max(there.latency.min_us, back.latency.min_us);
        const uint32_t loss = std::max(there.loss_permille, back.loss_permille);
        has_usual_loss |= loss > 0 && loss == usual_loss;
        if (loss > 0 && loss != usual_loss)
          faults.push_back(concat(link, " has ", (loss + 5) / 10, "% loss"));
        if (const TimeUs flap_us = std::max(there.flap_us, back.flap_us); flap_us > 0)
          faults.push_back(concat(link, " flaps every ", rounded_seconds(flap_us)));
        if (latency_us > link_latency(world_.config(), to, from).max_us)
          faults.push_back(concat(link, " takes ", rounded_seconds(latency_us)));
      }
      if (unheard != 0)
        faults.push_back(concat(name(to), " can send to ", list(unheard),
                                ", but that does not count, because the replies are lost"));
    }
    if (has_usual_loss)
      add_sentence(text, concat("The network is set up with ", (usual_loss + 5) / 10, "% loss"));
    if (faults.size() > kMaxListedFaults) faults = {"Several links are lossy, flapping, slow or one-way"};
    for (const std::string& fault : faults) add_sentence(text, fault);
  }

  [[nodiscard]] std::string sentence_for(const SharedBelief& belief) const {
    const ServerSet servers = belief.servers;
    switch (belief.kind) {
      case SharedBelief::Kind::leads:
        return concat(subject(servers, "believes that it leads", "believe that they lead"),
                      belief.is_stale ? ", but cannot reach a quorum" : "");
      case SharedBelief::Kind::follows:
        if (belief.is_stale)
          return concat(
              subject(servers, "still follows ", "still follow "), name(belief.leader),
              ", but cannot hear it",
              belief.age_us < 0 ? "" : concat(" (last message ", rounded_seconds(belief.age_us), " ago)"));
        return concat(subject(servers, "follows ", "follow "), name(belief.leader),
                      network_.reaches_quorum(belief.leader) ? "" : ", which cannot reach a quorum");
      case SharedBelief::Kind::campaigns:
        return concat(subject(servers, "is", "are"), world_.kind().elects_leaders
                                                         ? concat(" trying to become ", words_.leader)
                                                         : " waiting for a quorum");
      case SharedBelief::Kind::in_doubt:
        return subject(servers, "has voted Yes, and does not know the outcome",
                       "have voted Yes, and do not know the outcome");
      case SharedBelief::Kind::catching_up:
        return subject(servers, "is waiting for the log", "are waiting for the log");
      case SharedBelief::Kind::outdated:
        return subject(servers, "has", "have") + " not heard of the newest configuration";
      case SharedBelief::Kind::no_leader:
        break;
    }
    return concat(subject(servers, "has no ", "have no "), words_.leader);
  }

  [[nodiscard]] std::string evidence_for(const StallCause& cause) const {
    const std::string servers = list(cause.servers), others = list(cause.others);
    const auto in_trial = [](const std::string& what) { return concat("In the trial run, ", what, "."); };
    switch (cause.rule->obstacle) {
      case Obstacle::no_quorum:
        if (network_.possible_leaders() != 0)
          return in_trial("the membership changed, and then no server reached a quorum");
        break;
      case Obstacle::no_read_quorum:
        break;
      case Obstacle::in_doubt:
        return in_trial(servers + " stayed in doubt, and reached no server that knew the outcome");
      case Obstacle::full_disks:
        return concat(others, " cannot write in time, which leaves too few servers.");
      case Obstacle::catching_up:
        return in_trial(servers + " never finished catching up");
      case Obstacle::missed_configuration:
        return in_trial(
            concat(servers, " would have reached a quorum, but never heard of the newest configuration"));
      case Obstacle::slow_quorum:
        return concat(subject(cause.servers, "has", "have"), " no quorum without a slow link to ",
                      count_of(cause.others) > 1 ? "some of " : "", others,
                      ". A round trip on it can use up the election timeout.");
      case Obstacle::late_leader:
        return in_trial(concat(
            others, count_of(cause.others) > 1 ? " each" : "", " tried to replace a ", words_.leader,
            " at the other end of a slow link, on which a round trip can use up the election timeout"));
      case Obstacle::outdated_log:
        if (count_of(cause.servers) > 1)
          return in_trial(servers +
                          " could not win, because each needed a voter whose log was more up-to-date");
        return in_trial(concat(
            servers,
            " could not win, because it needed a vote from a server with a more up-to-date log: ", others));
      case Obstacle::futile_leader:
        return in_trial(servers + " kept following a server without a quorum, instead of taking over");
      case Obstacle::loyal_voters:
        return in_trial(concat(servers, " could not win without ", others, ", which kept supporting a ",
                               words_.leader, " without a quorum"));
      case Obstacle::few_connected:
        return concat(
            subject(cause.servers, "needs", "need"), " help from ",
            count_of(cause.others) > 1 ? "some of " : "", others, ", which cannot hear a quorum",
            report_.verdict == ProgressVerdict::unstable ? " except through an election's messages." : ".");
      case Obstacle::abandoned_view:
        return in_trial(
            concat(others, " kept waiting for a new ", words_.epoch, ", and too few servers remained"));
      case Obstacle::interrupted:
        return in_trial(
            concat("messages from ", others, " kept moving ", servers, " to a higher ", words_.epoch));
      case Obstacle::removed_server:
        return in_trial(subject(cause.servers, "kept starting elections, although it is no longer a member",
                                "kept starting elections, although they are no longer members"));
      case Obstacle::duel:
        return in_trial(concat(servers, " kept preempting each other with higher ", words_.epoch, "s"));
      case Obstacle::unheard_leader:
        return in_trial(concat(others, count_of(cause.others) > 1 ? " each" : "", " tried to replace a ",
                               words_.leader, " that ", count_of(cause.others) > 1 ? "they" : "it",
                               " could not hear"));
    }
    return {};
  }

  const Simulation& simulation_;
  const World& world_;
  const ProtocolWords& words_;
  Connectivity network_;
  const ProgressReport& report_;
  const StallDiagnosis& diagnosis_;
};

std::string repair_command(const Action& action, const std::vector<std::string>& names) {
  const std::string server = server_name(names, action.a),
                    link = concat(server, "–", server_name(names, action.b));
  switch (action.kind) {
    case ActionKind::restart:
      return "restart " + server;
    case ActionKind::resume:
      return "resume " + server;
    case ActionKind::set_disk:
      return concat("repair ", server, "'s disk");
    case ActionKind::crash:
      return "stop the removed server " + server;
    case ActionKind::heal_all:
      return "heal all links";
    case ActionKind::set_loss:
      return "stop the loss on " + (action.a == 0 ? "all links" : link);
    case ActionKind::set_latency:
      return "speed up " + link;
    default:
      return "heal " + link;
  }
}

}  // namespace

std::string ProgressPart::text() const {
  return detail.empty() ? headline : concat(headline, " ", detail);
}

ProgressText explain_progress(const Simulation& simulation, const ProgressReport& report) {
  const ProgressWriter writer(simulation, report);
  return {describe_verdict(simulation, report), writer.network(), writer.beliefs(), writer.causes()};
}

std::string repair_commands(const Repair& repair, const std::vector<std::string>& names) {
  std::string commands;
  for (const Action& action : repair.actions)
    append_item(commands, &action == &repair.actions.back() ? " and " : ", ", repair_command(action, names));
  return commands;
}

ProgressPart describe_repair(const Repair& repair, const std::vector<std::string>& names) {
  if (repair.actions.empty())
    return {"No repair was found",
            repair.gave_up ? "The search gave up at its limit, so there may be one."
                           : "No restart, and no repair of a link or a disk, is both safe and enough."};
  ProgressPart part{capital(repair_commands(repair, names))};
  ServerSet removed = 0;
  for (const Action& action : repair.later_actions) removed |= server_bit(action.a);
  if (removed != 0)
    add_sentence(part.detail, concat("That lets the reconfiguration finish and remove ",
                                     listed_names(names, removed), ", which you must then stop"));
  add_sentence(part.detail,
               concat(repair.samples > 1 ? concat("With this repair, all ", repair.samples,
                                                  " trial runs with different seeds were")
                                         : "With this repair, a trial run was",
                      " stable, and the first answer took ", rounded_seconds(repair.first_answer_us)));
  if (repair.gave_up)
    add_sentence(part.detail, "The search gave up at its limit, so a smaller change may also work");
  return part;
}

std::string repair_sentences(const Repair& repair, const std::vector<std::string>& names) {
  const ProgressPart part = describe_repair(repair, names);
  return concat(part.headline, ". ", part.detail);
}

}  // namespace paxoscope
