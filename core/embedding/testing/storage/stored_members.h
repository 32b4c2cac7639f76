// Lists what a storage must keep member by member, so that a report can name the one that is wrong.
#pragma once

#include <string>
#include <vector>

#include "testing/storage_test.h"

namespace paxoscope::storage_model {

struct StoredMember {
  const char* duty;
  std::string name;  ///< "PaxosValues::promised.n"
  std::string value;

  bool operator==(const StoredMember& other) const { return name == other.name && value == other.value; }
};

/// A list's size precedes its elements, so the first difference between two results is in members of one
/// name. `trimmed_to` and `length` are those of the log. A snapshot's state is not listed.
std::vector<StoredMember> members_of(const detail::PaxosMetadata& stored,
                                     const detail::PaxosMetadata::SnapshotRef& snapshot, LogIndex trimmed_to,
                                     LogIndex length);
std::vector<StoredMember> members_of(const detail::RaftMetadata& stored,
                                     const detail::RaftMetadata::SnapshotRef& snapshot, LogIndex trimmed_to,
                                     LogIndex length);

}  // namespace paxoscope::storage_model
