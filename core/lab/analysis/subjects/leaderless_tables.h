// The pictures of the protocols that have no leader and no log.
#pragma once

#include "analysis/subjects/subject_tables.h"

namespace paxoscope {

/// Shows what each server has promised, accepted and learned, and the replies that the milestone is about.
void add_acceptors(const SubjectMoment& moment, SubjectPicture& picture);
/// Shows each server's timestamps and values, and how far the milestone's operation is from its quorum.
void add_registers(const SubjectMoment& moment, SubjectPicture& picture);

}  // namespace paxoscope
