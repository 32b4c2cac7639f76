#include "quorum_register/rules.h"

namespace paxoscope::quorum_register {

namespace {

constexpr const char* kAbd = "Attiya, Bar-Noy, Dolev 1995";
constexpr const char* kManyWriters = "Lynch, Shvartsman 1997";

constexpr RuleInfo kRules[] = {
    {"A1",
     "A read queries a quorum, picks the value with the highest timestamp, and writes it back to a quorum before returning it.",
     kAbd},
    {"A2",
     "A write queries a quorum for the highest timestamp, then stores its value on a quorum, tagged with a higher, unique timestamp.",
     kManyWriters},
    {"A3",
     "A server keeps the value with the highest timestamp, so duplicates are harmless. Each reply counts once, and only for its "
     "own request.",
     kAbd},
    {"A4", "Every read quorum intersects every write quorum.", kAbd},
};
static_assert(sizeof(kRules) / sizeof(kRules[0]) == static_cast<size_t>(Rule::count));

constexpr auto kSafety = SwitchKind::safety;
constexpr auto kLiveness = SwitchKind::liveness;

constexpr SwitchInfo kSwitches[] = {
    {"A1.highest", kSafety, "A read picks the value from the last reply instead of the one with the highest timestamp."},
    {"A1.write_back", kSafety, "A read returns its value without writing it back to a quorum."},
    {"A2.highest", kSafety, "A write skips the query phase and increments the coordinator's local timestamp."},
    {"A2.majority", kSafety, "A write is acknowledged as soon as one server has stored it."},
    {"A2.server", kSafety, "Timestamps do not include the writer's server ID."},
    {"A2.incarnation", kSafety, "Timestamps do not include the writer's incarnation, so they can repeat after a restart."},
    {"A2.counter", kSafety, "Timestamps do not distinguish between writes from the same incarnation of a server."},
    {"A2.start", kSafety,
     "A server coordinates requests before its incarnation number is durable, so a restart can reuse that number."},
    {"A2.durable", kSafety, "A server acknowledges a Store before persisting it."},
    {"A3.order", kSafety, "The last Store to arrive wins, regardless of its timestamp."},
    {"A3.operation", kSafety, "A reply counts toward any request that is waiting for that type of reply."},
    {"A3.once", kSafety, "A duplicate reply counts toward the quorum again."},
    {"A3.resend", kLiveness, "Lost messages are never retransmitted."},
    {"A4.intersect", kSafety, "Any quorum sizes are allowed, and half of the servers, rounded down, count as a majority."},
};
static_assert(sizeof(kSwitches) / sizeof(kSwitches[0]) == static_cast<size_t>(Switch::count));
static_assert(static_cast<size_t>(Switch::count) <= 64);

}  // namespace

std::span<const RuleInfo> rules() { return kRules; }
std::span<const SwitchInfo> switches() { return kSwitches; }

}  // namespace paxoscope::quorum_register
