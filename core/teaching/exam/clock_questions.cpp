// Kind 17: how are two events of a space-time diagram ordered, and what is an event's timestamp?
#include <algorithm>

#include "base/sort_items.h"
#include "base/text.h"
#include "engine/run/properties/logical_clocks.h"
#include "exam/draft.h"
#include "exam/timeline_questions.h"

namespace paxoscope::exam {
namespace {

enum class ClockTask : uint8_t { ordered_pair, concurrent_pair, lamport, vector };

ClockTask clock_task(const Question& question) {
  return static_cast<ClockTask>(wanted(question, 4));
}

LogicalClocks clocks_of(const Run& run) {
  return {run.timeline(), run.event(), {.separate_events = run.scenario().separate_events}};
}

/// Starts writes at different servers, and delivers their messages in a random order.
Draft interleaved_writes(Rng& rng, uint32_t servers, uint32_t events, bool separate) {
  Draft run({"Logical clocks", "register", servers, "", separate ? "" : "separate_events = false\n"}, 1);
  ServerSet idle = all_servers(servers);
  const uint64_t second_write = rng.between(1, 4);
  for (uint32_t event = 0; event < events; ++event) {
    // Only neighbours hear from each other, because an arrow that crossed a row could seem to end there.
    auto flights = run.world().flights();
    std::erase_if(flights, [](const World::Flight* flight) {
      return flight->info.from + 1 != flight->info.to && flight->info.to + 1 != flight->info.from;
    });
    if (event == 0 || event == second_write || (flights.empty() && idle != 0)) {
      const ServerId writer = pick(rng, idle);
      idle &= ~server_bit(writer);
      run.act(concat("hold 1ms propose ", server_label(writer), " x=", event));
    } else if (!flights.empty()) {
      run.act(concat("hold 1ms deliver ", flights[static_cast<size_t>(rng.below(flights.size()))]->info.id));
    }
  }
  return run;
}

bool ask_causal_order(Rng& rng, const Run& run, const LogicalClocks& clocks, Question& question) {
  const auto first = static_cast<size_t>(rng.below(clocks.size()));
  const auto second = static_cast<size_t>(rng.below(clocks.size()));
  const CausalOrder order = clocks.order(first, second);
  const bool concurrent = order == CausalOrder::concurrent;
  const ClockEvent &earlier = clocks[std::min(first, second)], &later = clocks[std::max(first, second)];
  if (earlier.name.server == later.name.server ||
      concurrent != (clock_task(question) == ClockTask::concurrent_pair))
    return false;
  const uint32_t shortest_path = run.scenario().separate_events ? 3 : 2;
  if (later.lamport < earlier.lamport + (concurrent ? 1 : shortest_path))
    return false;  // It would be too obvious.
  const std::string a = event_label(clocks[first].name), b = event_label(clocks[second].name);
  question.text = concat("How are the events ", a, " and ", b, " related in this quorum register run?");
  question.detail = "Use the happened-before relation. Each box is one event.";
  question.options = {{concat(a, " happened before ", b), order == CausalOrder::before},
                      {concat(b, " happened before ", a), order == CausalOrder::after},
                      {"They are concurrent", concurrent}};
  question.answer =
      concurrent ? concat(a, " and ", b, " are concurrent.")
                 : concat(event_label(earlier.name), " happened before ", event_label(later.name), ".");
  const std::vector<ServerId>& servers = run.scenario().world.servers;
  question.rule =
      concat(concurrent ? "No" : "A",
             " path along rows and messages leads from one to the other. Their vectors are ",
             vector_label(clocks, first, servers), " and ", vector_label(clocks, second, servers), ".");
  return true;
}

void ask_lamport_timestamp(Rng& rng, const ClockEvent& event, Question& question) {
  const uint64_t lowest = event.lamport - rng.below(std::min(4U, event.lamport));
  for (uint64_t value = lowest; value < lowest + 4; ++value)
    question.options.push_back({concat("Timestamp ", value), value == event.lamport});
  question.text =
      concat("What is the Lamport timestamp of ", event_label(event.name), " in this quorum register run?");
  question.answer = concat(event_label(event.name), " has the timestamp ", event.lamport, ".");
  question.rule =
      "Every event adds 1. A receipt first takes the larger of the clock and the message's timestamp.";
}

/// The options combine two values for each of two counters, so that the right one does not stand out.
void ask_vector_timestamp(Rng& rng, const LogicalClocks& clocks, size_t event, uint32_t servers,
                          Question& question) {
  const EventName& name = clocks[event].name;
  const ServerSet varied = pick_set(rng, all_servers(servers) & ~server_bit(name.server), 2);
  const uint64_t right = rng.below(4);
  for (uint64_t option = 0; option < 4; ++option) {
    std::string counters;
    uint64_t bit = 1;
    for (ServerId id = 1; id <= servers; ++id) {
      uint32_t counter = clocks.counter(event, id);
      if (contains(varied, id)) {
        if (((option ^ right) & bit) != 0)
          counter = (option & bit) != 0 || counter == 0 ? counter + 1 : counter - 1;
        bit *= 2;
      }
      counters += concat(id == 1 ? "" : ",", counter);
    }
    question.options.push_back({concat("[", counters, "]"), option == right});
    if (option == right) question.answer = concat(event_label(name), " has the timestamp [", counters, "].");
  }
  sort_items(question.options, [](const Option& a, const Option& b) { return a.words < b.words; });
  question.text =
      concat("What is the vector timestamp of ", event_label(name), " in this quorum register run?");
  question.detail += concat(" The order is [", letters(all_servers(servers)), "].");
  question.rule =
      "Every event adds 1 to its server's counter. A receipt first takes the larger value of each counter "
      "from the server's vector and the message's.";
}

bool draw_clock_question(Rng& rng, Level level, bool separate, Question& question) {
  const uint32_t servers = by_level(level, 3, 3, 4);
  const uint32_t steps = separate ? by_level(level, 5, 7, 8) : by_level(level, 6, 8, 10);
  question.at = interleaved_writes(rng, servers, steps, separate).moment();
  question.proofs = {{"The run with its timestamps", question.at}};
  const std::unique_ptr<Run> run = open(question.at);
  const LogicalClocks clocks = clocks_of(*run);
  // A phone has room for this many vectors on one row.
  for (ServerId id = 1; id <= servers; ++id)
    if (!clocks.find(EventName{id, 1}) || clocks.find(EventName{id, separate ? 6U : 5U})) return false;
  const ClockTask task = clock_task(question);
  if (task == ClockTask::ordered_pair || task == ClockTask::concurrent_pair)
    return ask_causal_order(rng, *run, clocks, question);
  const size_t event = clocks.size() - 1 - static_cast<size_t>(rng.below(2));
  if (clocks[event].lamport < 3 || clocks[event].lamport == clocks[event].name.ordinal) return false;
  question.detail = separate
                        ? "Clocks start at 0. Each box is one event: a receipt, a send or a broadcast."
                        : "Clocks start at 0. Each box is one event, even if it both receives and sends.";
  if (task == ClockTask::lamport)
    ask_lamport_timestamp(rng, clocks[event], question);
  else
    ask_vector_timestamp(rng, clocks, event, servers, question);
  return true;
}

}  // namespace

bool draw_logical_clocks(Rng& rng, Level level, Question& question) {
  return draw_clock_question(rng, level, false, question);
}

bool draw_separate_clock_events(Rng& rng, Level level, Question& question) {
  return draw_clock_question(rng, level, true, question);
}

StepView explaining_view(const Question& question) {
  return clock_task(question) == ClockTask::lamport ? StepView::lamport_clocks : StepView::vector_clocks;
}

}  // namespace paxoscope::exam
