#include "node_simulation/machine/fault.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "node_simulation/machine/simulation.h"

namespace paxoscope::native::sim {

namespace {

struct FaultKindInfo {
  std::string_view name;
  std::string_view phrase;  ///< The victim follows it.
  uint32_t weight;
  bool lasts;  ///< The duration matters.
};

constexpr std::array<FaultKindInfo, kFaultKinds> kFaultKindInfo = {{
    {"power-loss", "power loss of", 6, true},
    {"blackout", "power loss of every machine", 2, true},
    {"kill", "SIGKILL for", 4, true},
    {"stop", "SIGTERM for", 2, true},
    {"reconfigure", "restart with other options of", 2, true},
    {"move", "restart at another address of", 1, true},
    {"failing-disk", "failing disk of", 3, true},
    {"pause", "pause of", 4, true},
    {"failing-reads", "failing disk reads of", 2, true},
    {"slow-disk", "slow disk of", 3, true},
    {"full-disk", "full disk of", 3, true},
    {"isolate", "isolation of", 5, true},
    {"partition", "partition around", 3, true},
    {"cut-link", "one cut link of", 3, true},
    {"mute", "cut of the connections from", 2, true},
    {"deafen", "cut of the connections to", 2, true},
    {"reset-links", "reset of the peer connections of", 4, false},
    {"half-open-links", "half-open peer connections of", 2, false},
    {"slow-network", "slow network at", 3, true},
    {"packet-loss", "packet loss at", 2, true},
    {"drop-clients", "reset of the client connections of", 2, false},
    {"clock-drift", "clock drift of", 2, true},
    {"clock-jump", "wrong wall clock of", 1, true},
}};

struct TriggerInfo {
  std::string_view name;
  std::string_view phrase;
};

constexpr std::array<TriggerInfo, kTriggers> kTriggerInfo = {{
    {"time", ""},
    {"wal-write", "during the next WAL write"},
    {"wal-rotation", "while the next WAL file is begun"},
    {"snapshot-write", "while the next snapshot is written"},
    {"snapshot-end", "at the end of the next snapshot"},
    {"transfer-send", "when a part of a snapshot is sent"},
    {"transfer-receive", "when a part of a snapshot arrives"},
    {"join-request", "at the next request to join"},
    {"joined", "when a new server gets its ID"},
    {"elected", "after the next election"},
    {"started", "after the next start"},
    {"client-reply", "after the next reply to a client"},
}};

std::string victim_of(const Fault& fault) {
  switch (fault.victim) {
    case Victim::picked:
      return concat("machine ", fault.pick);
    case Victim::leader:
      return "the leader";
    case Victim::follower:
      return "a follower";
    case Victim::source:
      return "the server involved";
    case Victim::any:
      break;
  }
  return "a server";
}

FaultKind draw_kind(Rng& random, const std::array<uint32_t, kFaultKinds>& weights) {
  uint32_t total = 0;
  for (const uint32_t weight : weights) total += weight;
  size_t kind = 0;
  for (uint64_t point = random.below(total); point >= weights[kind]; ++kind) point -= weights[kind];
  return static_cast<FaultKind>(kind);
}

}  // namespace

std::vector<Fault> draw_faults(Rng& random, size_t count, TimeUs from, TimeUs until) {
  std::array<uint32_t, kFaultKinds> weights = {};
  const auto enabled_permille = one_of<uint32_t>(random, {200, 500, 1'000});
  for (size_t kind = 0; kind < kFaultKinds; ++kind)
    if (random.chance_permille(enabled_permille)) weights[kind] = kFaultKindInfo[kind].weight;
  const FaultKind always = one_of(random, {FaultKind::power_loss, FaultKind::isolate, FaultKind::pause});
  ++weights[static_cast<size_t>(always)];

  std::vector<Fault> faults(count);
  for (Fault& fault : faults) {
    fault.kind = draw_kind(random, weights);
    if (fault.kind == FaultKind::move) weights[static_cast<size_t>(FaultKind::move)] = 0;
    fault.at = random.between(from, std::max(from, until - 1));
    const auto longest_ms = one_of<TimeUs>(random, {30, 300, 800, 800, 1'500, 1'500, 4'000});
    fault.duration = random.between(longest_ms / 5, longest_ms) * kMillisecondUs;
    fault.victim = one_of(random, {Victim::leader, Victim::leader, Victim::follower, Victim::any});
    if (random.chance_permille(500)) {
      fault.trigger = static_cast<Trigger>(1 + random.below(kTriggers - 1));
      if (fault.kind == FaultKind::failing_reads) fault.trigger = Trigger::transfer_send;
      if (random.chance_permille(750)) fault.victim = Victim::source;
    }
    fault.pick = static_cast<uint32_t>(random.below(60));
    fault.seed = random.next() >> 32;
  }
  std::ranges::stable_sort(faults, {}, &Fault::at);
  return faults;
}

std::string_view name_of(FaultKind kind) {
  return kFaultKindInfo[static_cast<size_t>(kind)].name;
}

std::string_view name_of(Trigger trigger) {
  return kTriggerInfo[static_cast<size_t>(trigger)].name;
}

std::string describe(const Fault& fault) {
  const FaultKindInfo& info = kFaultKindInfo[static_cast<size_t>(fault.kind)];
  std::string text = concat("at ", fault.at / kMillisecondUs, " ms: ", info.phrase);
  if (fault.kind != FaultKind::blackout) text += " " + victim_of(fault);
  if (info.lasts) text += concat(" for ", fault.duration / kMillisecondUs, " ms");
  if (fault.trigger != Trigger::time)
    text += concat(", ", kTriggerInfo[static_cast<size_t>(fault.trigger)].phrase);
  return text;
}

}  // namespace paxoscope::native::sim
