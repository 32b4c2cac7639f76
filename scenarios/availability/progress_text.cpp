#include "scenarios/availability/progress_text.h"

#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "replica/protocol_kind.h"
#include "scenarios/availability/beliefs.h"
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
        outcome_(report.outcome) {}

  [[nodiscard]] ProgressPart verdict() const {
    if (outcome_.verdict == ProgressVerdict::stuck) return stall();
    if (outcome_.first_answer_us < 0)
      return {"The network allows progress.",
              "No trial request could be sent, because the run has no room for another client."};
    const std::string delay = rounded_seconds(outcome_.first_answer_us);
    ProgressPart part{"Requests are answered."};
    if (outcome_.verdict == ProgressVerdict::unstable) {
      part = {concat("The ", words_.leader, " keeps changing."),
              concat("Under a steady load, a trial run of ", rounded_seconds(outcome_.length_us), " had ",
                     quantity(outcome_.elections, "election"), ". Requests were answered in between.")};
    } else if (outcome_.verdict == ProgressVerdict::available) {
      part.detail = concat("In a trial run, the first answer took ", delay, ".");
    } else {
      const Epoch& leader = outcome_.first_leader;
      part = {"Requests must wait, but the cluster can recover.",
              concat("In a trial run, ", leader ? concat(name(leader.owner), " was elected and ") : "",
                     "the first answer took ", delay, ".")};
      if (leader) add_sentence(part.detail, "If candidates race, your run may turn out differently");
    }
    if (has_one_winner(world_.kind()) && simulation_.state().progress.decided_index() > 0)
      part = {"A value has been chosen."};
    if (outcome_.has_outages) add_sentence(part.detail, "A request may have to wait for an outage to end");
    if (world_.traits().signs_messages) {
      add_sentence(part.detail,
                   "A client sends its request to all servers, and would get enough matching replies");
      return part;
    }
    const ServerSet silent = network_.running() & ~outcome_.answering;
    add_sentence(part.detail, silent == 0 ? "A client would get an answer at every running server"
                                          : concat("A client would get an answer at ",
                                                   list(outcome_.answering), ", but not at ", list(silent)));
    return part;
  }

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
    const ServerSet named = report_.causes.empty() ? 0 : report_.causes.front().servers;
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
    for (const StallCause& cause : report_.causes)
      parts.push_back({cause.rule->text, evidence_for(cause), cause.servers, cause.rule->rule});
    if (parts.empty()) {
      parts.push_back({"The cause is not known."});
    } else if (report_.unexplained != 0) {
      add_sentence(parts.back().detail,
                   concat("It is not known what holds back ", list(report_.unexplained)));
    }
    if (report_.has_long_delays)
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

  [[nodiscard]] ProgressPart stall() const {
    const std::string silence = rounded_seconds(outcome_.silence_us());
    ProgressPart part{world_.kind().has_fixed_coordinator ? "No new transaction can commit."
                      : world_.traits().has_log ? concat("No new request can be ", words_.final, ".")
                                                : "No new write can complete."};
    if (has_one_winner(world_.kind()) && simulation_.state().progress.decided_index() > 0)
      part.headline = "A value has been chosen, but no new proposal can learn it.";
    if (report_.is_certain) {
      part.detail = "This is certain for as long as the links and the servers stay as they are.";
      return part;
    }
    part.headline = "Requests go unanswered.";
    part.detail =
        outcome_.last_answer_us < 0
            ? concat("In a trial run, no server answered a request for ", silence, ".")
            : concat("In a trial run, the answers stopped after ", rounded_seconds(outcome_.last_answer_us),
                     ", and none came for ", silence, ".");
    // A coordinator may still answer, with an abort.
    if (world_.kind().has_fixed_coordinator)
      part = {"No transaction commits.", concat("In a trial run, none committed for ", silence, ".")};
    add_sentence(part.detail, "That is an observation, not a proof");
    return part;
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
    const ServerSet running = network_.running(), connected = network_.quorum_connected();
    if (running == 0) return {"No server is running."};
    Quorum quorum;
    std::pair<ConfigurationId, LogIndex> best_knowledge;
    ServerSet members = 0;
    for (const ServerId id : servers_in(running)) {
      const Quorum& own = network_.quorum_for(id);
      if (own.members == 0) continue;
      members |= server_bit(id);
      // A removed server may never learn that the change of membership has ended.
      const World::Host* host = world_.host(id);
      const std::pair knowledge(own.configuration, host->facts.decided);
      if (quorum.members != 0 && knowledge <= best_knowledge) continue;
      quorum = own;
      best_knowledge = knowledge;
    }
    ProgressPart part{connected == 0 ? "No server reaches a quorum."
                      : connected != members
                          ? concat("Only ", subject(connected, "reaches", "reach"), " a quorum.")
                      : members == running ? "Every running server reaches a quorum."
                                           : "Every running member reaches a quorum.",
                      "", connected == members ? 0 : connected};
    if (world_.protocol().info().supports.roles && connected != 0 && network_.possible_leaders() == 0)
      part = {network_.eligible() == 0 ? "No proposer is running." : "No proposer reaches a quorum."};
    if (quorum.outgoing != 0) {
      add_sentence(
          part.detail,
          "The membership is changing, so a quorum is a majority of the old members and one of the new");
    } else if (quorum.members != 0) {
      add_sentence(part.detail, concat("A quorum is ", quorum.count, " of ",
                                       quantity(count_of(quorum.members), "server")));
    }
    if (const uint32_t size = unreachable_read_quorum(world_, network_); size != 0)
      part = {concat("No server reaches the read quorum of ", quantity(size, "server"), "."),
              concat("The write quorum is ", quorum.count, ".")};
    add_reach(part.detail, members & ~connected);
    if (const ServerSet outsiders = running & ~quorum.members & ~quorum.outgoing;
        outsiders != 0 && connected != members)
      add_sentence(part.detail, subject(outsiders, "does not count", "do not count") + " towards a quorum");
    return part;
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
    ServerSet down = 0, paused = 0, full = 0;
    for (const ServerId id : world_.config().servers) {
      const World::Host& host = *world_.host(id);
      // The headline has said already that the coordinator has stopped.
      if (world_.kind().has_fixed_coordinator && &host == &world_.hosts().front() &&
          host.status != ServerStatus::up)
        continue;
      if (host.status != ServerStatus::up)
        (host.status == ServerStatus::down ? down : paused) |= server_bit(id);
      if (host.status == ServerStatus::up && host.disk.state() == DiskState::full) full |= server_bit(id);
    }
    if (down != 0) add_sentence(text, subject(down, "is down", "are down"));
    if (paused != 0) add_sentence(text, subject(paused, "is paused", "are paused"));
    if (full != 0) add_sentence(text, subject(full, "has a full disk", "have full disks"));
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
        return concat(others, " cannot write, which leaves too few servers.");
      case Obstacle::catching_up:
        return in_trial(servers + " never finished catching up");
      case Obstacle::outdated_log:
        if (count_of(cause.servers) > 1)
          return in_trial(servers +
                          " could not win, because each needed a voter whose log was more up-to-date");
        return in_trial(concat(
            servers, " could not win, because too many of its voters had more up-to-date logs: ", others));
      case Obstacle::futile_leader:
        return in_trial(servers + " kept following a server without a quorum, instead of taking over");
      case Obstacle::loyal_voters:
        return in_trial(concat(servers, " could not win without ", others, ", which kept supporting a ",
                               words_.leader, " without a quorum"));
      case Obstacle::few_connected:
        return concat(
            subject(cause.servers, "needs", "need"), " help from ",
            count_of(cause.others) > 1 ? "some of " : "", others, ", which cannot hear a quorum",
            outcome_.verdict == ProgressVerdict::unstable ? " except through an election's messages." : ".");
      case Obstacle::abandoned_view:
        return in_trial(
            concat(others, " kept waiting for a new ", words_.epoch, ", and too few servers remained"));
      case Obstacle::interrupted:
        return in_trial(
            concat("messages from ", others, " kept moving ", servers, " to a higher ", words_.epoch));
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
  const TrialOutcome& outcome_;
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
      return concat("free ", server, "'s disk");
    case ActionKind::set_loss:
      return "stop the loss on " + link;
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

const char* verdict_word(const Simulation& simulation, const ProgressReport& report) {
  constexpr const char* kWords[] = {"Available", "Recovering", "Unstable", "Stuck"};
  const RunState& state = simulation.state();
  const bool is_first_election =
      state.world.kind().elects_leaders && state.progress.leader() == 0 && !state.progress.faulted();
  return report.outcome.verdict == ProgressVerdict::recovering && is_first_election
             ? "Starting"
             : kWords[static_cast<size_t>(report.outcome.verdict)];
}

ProgressPart describe_verdict(const Simulation& simulation, const ProgressReport& report) {
  return ProgressWriter(simulation, report).verdict();
}

ProgressText explain_progress(const Simulation& simulation, const ProgressReport& report) {
  const ProgressWriter writer(simulation, report);
  return {writer.verdict(), writer.network(), writer.beliefs(), writer.causes()};
}

ProgressPart describe_repair(const Repair& repair, const std::vector<std::string>& names) {
  std::string commands;
  for (const Action& action : repair.actions)
    append_item(commands, &action == &repair.actions.back() ? " and " : ", ", repair_command(action, names));
  return {capital(commands), concat("A trial run with this repair was stable, and its first answer took ",
                                    rounded_seconds(repair.first_answer_us), ".")};
}

std::string rounded_seconds(TimeUs time_us) {
  if (time_us < 9'500) return concat((time_us + 500) / 1000, " ms");
  const TimeUs hundredths = (time_us + 5'000) / 10'000;
  return concat(hundredths / 100, ".", hundredths / 10 % 10, hundredths % 10, " s");
}

}  // namespace paxoscope
