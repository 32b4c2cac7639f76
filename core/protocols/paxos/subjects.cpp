// The one subject that the lab shows of single-decree Paxos, step by step.
#include "paxos/subjects.h"

namespace paxoscope::paxos {
namespace {

constexpr SubjectInfo kSubjectList[] = {{Subject::logs, "Ballots", {}}};

}  // namespace

constinit const SubjectCatalogue kSubjects = {.subjects = kSubjectList,
                                              .support_type = "Promise",
                                              .request_type = "Prepare",
                                              .storyline = Storyline::one_value,
                                              .ballot_facts = ballot_facts};

}  // namespace paxoscope::paxos
