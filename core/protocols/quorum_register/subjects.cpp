// The one subject that the lab shows of the register, step by step.
#include "replica/subjects.h"

namespace paxoscope::quorum_register {
namespace {

constexpr SubjectInfo kSubjectList[] = {{Subject::logs, "Registers", {}}};

}  // namespace

extern const SubjectCatalogue kSubjects;
constinit const SubjectCatalogue kSubjects = {.subjects = kSubjectList,

                                              .storyline = Storyline::registers};

}  // namespace paxoscope::quorum_register
