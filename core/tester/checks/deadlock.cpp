#include "checks/deadlock.h"

#include <algorithm>
#include <map>

#include "checks/failure_builder.h"
#include "view/observation.h"

namespace paxoscope::testing::checks {

namespace {

/// A server that is silent for this long is not merely slow. It exceeds the usual election timeouts.
constexpr TimeUs kDeadlockSilenceUs = 3'000'000;

/// What a server last did since it started.
struct LastActivity {
  EventIndex action = 0;           ///< Its start, or its last message or delivery to the service.
  EventIndex unanswered = kNever;  ///< The first request that arrived after its last reply.
  EventIndex snapshot = kNever;    ///< A snapshot after which its service received nothing more.
};

LastActivity last_activity(const Transcript& transcript, ServerId server) {
  LastActivity last;
  for (EventIndex i = 0; i < transcript.events.size(); ++i) {
    const Event& event = transcript.events[i];
    if (event.server != server) continue;
    if (event.type == EventType::started) {
      last = {i};
    } else if (event.type == EventType::sent) {
      last.action = i;
      if (transcript.message(event.message).reply_to != 0) last.unanswered = kNever;
    } else if (event.type == EventType::delivered && transcript.message(event.message).reply_to == 0) {
      last.unanswered = std::min(last.unanswered, i);
    } else if (event.type == EventType::applied || event.type == EventType::snapshot_restored) {
      last.action = i;
      last.snapshot = kNever;
    } else if (event.type == EventType::snapshot_taken) {
      last.snapshot = i;
    }
  }
  return last;
}

struct WaitSite {
  std::string location;
  size_t threads = 0;
};

/// Returns where the server's threads wait for this reason. The rarest site comes first, because the cause of
/// a deadlock is one thread, while its victims pile up.
std::vector<WaitSite> wait_sites(const std::vector<BlockedThread>& blocked, ServerId server,
                                 BlockedThread::Reason reason) {
  std::vector<WaitSite> sites;
  for (const BlockedThread& thread : blocked) {
    if (thread.server != server || thread.reason != reason) continue;
    const auto site = std::ranges::find(sites, thread.location, &WaitSite::location);
    if (site == sites.end())
      sites.push_back({thread.location, 1});
    else
      ++site->threads;
  }
  std::ranges::stable_sort(sites, {}, &WaitSite::threads);
  return sites;
}

std::string site_suffix(const WaitSite& site) {
  return site.location.empty() ? "" : concat(" (", site.location, ")");
}

Failure describe_deadlock(const Transcript& transcript, ServerId server, const LastActivity& last,
                          EventIndex since, const std::vector<WaitSite>& locks,
                          const std::vector<WaitSite>& sends) {
  const std::string name = transcript.name(server);
  const std::string lock = locks.empty() ? "" : concat("waiting for a lock", site_suffix(locks.front()));
  const std::string send =
      sends.empty() ? "" : concat("blocked sending on a channel", site_suffix(sends.front()));
  FailureBuilder failure(transcript, FailureKind::deadlock, server);
  failure.verdict(name, " has not responded since ", time_label(transcript.events[since].time_us),
                  ": a thread is ", send, !send.empty() && !lock.empty() ? ", and another is " : "", lock,
                  ".");
  failure.location((sends.empty() ? locks : sends).front().location, "");
  if (sends.empty()) {
    failure.advice(
        "The lock is never released. Look for a return without an unlock, a function that takes the lock "
        "while its "
        "caller holds it, or an RPC or a wait while holding it.");
  } else if (last.snapshot != kNever) {
    failure.advice(locks.empty()
                       ? "The service takes snapshots on the thread that receives the entries, so Snapshot "
                         "must not wait for a thread that may be handing over an entry."
                       : "Release the lock before you hand an entry to the service. The service takes "
                         "snapshots on the thread that receives the entries, and taking one needs the lock.");
    failure.step(last.snapshot,
                 concat(name, " takes a snapshot up to index ", transcript.events[last.snapshot].index),
                 "Its service receives nothing after this.");
  } else {
    failure.advice(
        "Never send on a channel while holding the lock, or from the thread that reads that channel. For a "
        "mere "
        "signal, use a buffered channel and a send that does not block.");
  }
  failure.step(last.action, concat(name, " acts for the last time"),
               "It sends and applies nothing after this.");
  if (last.unanswered != kNever) {
    const Message& request = transcript.message(transcript.events[last.unanswered].message);
    failure.step(last.unanswered,
                 concat(name, " receives ", payload_text(request), " from ", transcript.name(request.from)),
                 "It never replies.");
  }
  return failure.finish();
}

}  // namespace

Failure describe_locked_loop(const Transcript& transcript, const std::string& who, EventIndex since,
                             const BlockedThread& loop) {
  FailureBuilder failure(transcript, FailureKind::hang, loop.server);
  failure.verdict(who, " has not responded since ", time_label(transcript.events[since].time_us),
                  ": a thread keeps running a loop while it holds a lock (", loop.location, ").");
  failure.location(loop.location, "");
  failure.advice(
      "This is probably an endless loop. Check that its condition can change while the lock is held.");
  failure.step(since, concat(who, " stops responding"));
  return failure.finish();
}

std::string waiting_places(const Transcript& transcript, const std::vector<BlockedThread>& blocked) {
  constexpr const char* kActivities[] = {
      "waiting for a lock",      "sending on a channel", "receiving from a channel",
      "waiting for a condition", "waiting in a select",  "sleeping",
      "waiting for a reply",     "spinning with a lock", "spinning in a loop"};
  static_assert(std::size(kActivities) == static_cast<size_t>(BlockedThread::Reason::busy_loop) + 1);
  std::map<std::pair<BlockedThread::Reason, std::string>, std::map<ServerId, size_t>> places;
  for (const BlockedThread& thread : blocked) ++places[{thread.reason, thread.location}][thread.server];
  std::string lines;
  for (const auto& [place, counts] : places) {
    std::string servers;
    for (const auto& [server, count] : counts)
      append_item(servers, ", ", concat(count, " at ", transcript.name(server)));
    append_item(lines, "\n",
                concat(place.second.empty() ? "unknown line" : place.second, ": ",
                       kActivities[static_cast<size_t>(place.first)], " (", servers, ")"));
  }
  return lines;
}

std::optional<Failure> find_deadlock(const Transcript& transcript, const std::vector<BlockedThread>& blocked,
                                     TimeUs end_us) {
  std::optional<Failure> first;
  EventIndex first_since = kNever;
  for (ServerId server = 1; server <= transcript.servers; ++server) {
    const std::vector<WaitSite> locks = wait_sites(blocked, server, BlockedThread::Reason::lock);
    const std::vector<WaitSite> sends = wait_sites(blocked, server, BlockedThread::Reason::channel_send);
    if (locks.empty() && sends.empty()) continue;
    const LastActivity last = last_activity(transcript, server);
    const EventIndex since = locks.empty() ? last.unanswered : std::min(last.action, last.unanswered);
    if (since >= first_since || end_us - transcript.events[since].time_us < kDeadlockSilenceUs) continue;
    const auto loop = std::ranges::find_if(blocked, [server](const BlockedThread& thread) {
      return thread.server == server && thread.reason == BlockedThread::Reason::locked_loop;
    });
    first = loop == blocked.end() ? describe_deadlock(transcript, server, last, since, locks, sends)
                                  : describe_locked_loop(transcript, transcript.name(server), since, *loop);
    first_since = since;
  }
  return first;
}

}  // namespace paxoscope::testing::checks
