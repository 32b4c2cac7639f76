// Happened-before by its definition: reachability in a graph that is built from the simulator's callbacks.
// It uses neither the timeline nor any clock.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "world/world.h"

namespace paxoscope::clock_tests {

class EventGraph final : public Recorder {
 public:
  struct Node {
    uint64_t event = 0;
    ServerId process = 0;
    std::vector<size_t> predecessors = {};
    bool is_receipt = false;
  };
  std::vector<Node> nodes;
  size_t losses = 0, copies = 0;

  /// With `separate_events`, a receipt is a node of its own.
  EventGraph(const World& world, bool separate_events) : separate_events_(separate_events) {
    for (const World::Flight* flight : world.flights())
      senders_[flight->info.id] = node_at(flight->info.from);
  }
  void event_begins(const EventInfo& info) override { now_ = info; }
  void sent(const FlightInfo& flight, const Envelope& /*message*/) override {
    const bool is_copy = now_.action.kind == ActionKind::duplicate;
    copies += is_copy ? 1 : 0;
    senders_[flight.id] = is_copy ? senders_.at(now_.action.message_id) : node_at(flight.from);
  }
  void delivered(const FlightInfo& flight) override {
    const size_t node = node_at(flight.to, true);
    nodes[node].predecessors.push_back(senders_.at(flight.id));
  }
  void lost(const FlightInfo& /*flight*/, bool /*by_person*/) override { ++losses; }

  /// Returns, for each node, whether a path leads from it to `target`. That includes `target` itself.
  [[nodiscard]] std::vector<bool> past_of(size_t target) const {
    std::vector<bool> reached(nodes.size());
    for (std::vector<size_t> open = {target}; !open.empty();) {
      const size_t node = open.back();
      open.pop_back();
      if (reached[node]) continue;
      reached[node] = true;
      open.insert(open.end(), nodes[node].predecessors.begin(), nodes[node].predecessors.end());
    }
    return reached;
  }

 private:
  size_t node_at(ServerId process, bool is_receipt = false) {
    const auto latest = latest_.find(process);
    if (latest != latest_.end() && nodes[latest->second].event == now_.number &&
        !(separate_events_ && (is_receipt || nodes[latest->second].is_receipt)))
      return latest->second;
    nodes.push_back({now_.number, process, {}, is_receipt});
    if (latest != latest_.end()) nodes.back().predecessors.push_back(latest->second);
    return latest_[process] = nodes.size() - 1;
  }

  bool separate_events_;
  EventInfo now_;
  std::map<ServerId, size_t> latest_;
  std::map<uint64_t, size_t> senders_;
};

}  // namespace paxoscope::clock_tests
