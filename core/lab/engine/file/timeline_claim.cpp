#include "engine/file/timeline_claim.h"

#include <algorithm>

#include "base/text.h"
#include "engine/file/byzantine_claim.h"
#include "engine/file/scenario.h"
#include "world/action.h"

namespace paxoscope {
namespace {

Result<void> read_claimed_count(std::string_view word, std::string_view example, StateClaim& claim) {
  const auto count = read_number(word, UINT32_MAX);
  if (!count) return fail(concat("expected a number, as in '", example, "'"));
  claim.number = *count;
  return {};
}

Result<void> read_vector_timestamp(std::string_view text, StateClaim& claim) {
  for (size_t begin = 0; begin <= text.size();) {
    const size_t end = std::min(text.find(',', begin), text.size());
    const auto counter = read_number(text.substr(begin, end - begin), UINT32_MAX);
    if (!counter || claim.counters.size() == kMaxServers)
      return fail(quote(text) + " is not a vector timestamp; write one counter per server, as in 1,2,0");
    claim.counters.push_back(static_cast<uint32_t>(*counter));
    begin = end + 1;
  }
  return {};
}

Result<void> read_clock_claim(WordReader& words, StateClaim& claim) {
  if (auto done = put(parse_event_name(words.take()), claim.event); !done) return done;
  if (claim.kind == StateKind::lamport) return read_claimed_count(words.take(), "lamport B2 3", claim);
  if (claim.kind == StateKind::vector) return read_vector_timestamp(words.take(), claim);
  if (claim.kind == StateKind::happened_before && !words.take("before"))
    return fail("expected 'before' between the events, as in 'happened A1 before B2'");
  return put(parse_event_name(words.take()), claim.other_event);
}

Result<void> read_detector_servers(std::string_view text, ServerSet& servers) {
  StateClaim list;
  if (auto done = read_claimed_servers(text, list); !done) return done;
  if (list.twins != 0) return fail("a claim about failure detectors cannot name a twin");
  servers = list.servers;
  return {};
}

bool names_clock_event(const Expectation& claim) {
  return claim.state.event.server != 0;
}

bool names_clock_event(const std::vector<Expectation>& claims) {
  return std::any_of(claims.begin(), claims.end(),
                     [](const Expectation& one) { return names_clock_event(one); });
}

bool names_clock_event(const std::vector<Answer>& answers) {
  return std::any_of(answers.begin(), answers.end(),
                     [](const Answer& one) { return one.when && names_clock_event(*one.when); });
}

bool names_clock_event(const std::vector<ScenarioStep>& steps) {
  return std::any_of(steps.begin(), steps.end(), [](const ScenarioStep& step) {
    return (step.view && shows_events(*step.view)) || names_clock_event(step.shows) ||
           names_clock_event(step.question.answers);
  });
}

}  // namespace

bool uses_clock_events(const Scenario& scenario) {
  if (names_clock_event(scenario.steps) || names_clock_event(scenario.expectations)) return true;
  if (!scenario.lesson) return false;
  const Lesson& lesson = *scenario.lesson;
  return names_clock_event(lesson.ends) || (lesson.hook && names_clock_event(lesson.hook->steps)) ||
         (lesson.task && (names_clock_event(lesson.task->goal) || names_clock_event(lesson.task->stations)));
}

Result<EventName> parse_event_name(std::string_view text) {
  const auto server = parse_server(text.substr(0, 1));
  const uint64_t ordinal = text.empty() ? 0 : read_number(text.substr(1), UINT32_MAX).value_or(0);
  if (!server || ordinal == 0)
    return fail(quote(text) + " is not an event; write a server and a number from 1, as in B2");
  return EventName{*server, static_cast<uint32_t>(ordinal)};
}

Result<void> read_timeline_claim(WordReader& words, StateClaim& claim) {
  if (!is_detector_claim(claim.kind)) return read_clock_claim(words, claim);
  if (claim.kind == StateKind::false_suspicions)
    return read_claimed_count(words.take(), "false suspicions 0", claim);
  if (claim.kind == StateKind::detected) {
    claim.number = INT64_MAX;
    const auto done = put(parse_server(words.take()), claim.from);
    return done && words.take("within") ? put(parse_duration(words.take()), claim.number) : done;
  }
  if (auto done = read_detector_servers(words.take(), claim.servers); !done) return done;
  if (claim.kind == StateKind::trusts) return put(parse_server(words.take()), claim.to);
  return words.take("none") ? Result<void>() : read_detector_servers(words.take(), claim.suspected);
}

}  // namespace paxoscope
