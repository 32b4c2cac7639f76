#include "node/host/peers/directory_conflict.h"

#include <utility>

#include "base/assert.h"
#include "base/text.h"

namespace paxoscope::native {

namespace {

std::string blame_outsider(ServerId outsider, ServerId member) {
  return concat("server ", outsider, " belongs to a different cluster than server ", member,
                ", such as the one from before a restore; stop server ", outsider,
                " and keep its data directory, unless it is the other servers that have the wrong ones");
}

std::string blame_lost_directory(ServerId id, bool can_replace) {
  return concat(
      "server ", id, " is no longer using its original data directory, which holds its votes and its log; ",
      "restart it with that directory. If that is lost, ",
      can_replace ? concat("run MEMBERS REMOVE ", id, ", then start it with --join and a new directory")
                  : std::string("this protocol cannot replace a server"),
      ". If it is meant to start a new cluster, stop the old cluster first");
}

}  // namespace

std::string explain_directory_conflict(ConflictParty first, ConflictParty second, bool can_replace) {
  PAXO_ASSERT(first.unrecognized || second.unrecognized);
  if (first.unrecognized == second.unrecognized) {
    // Each has met another server under the other's ID, so there are two clusters.
    if (first.id > second.id) std::swap(first, second);
    if (first.has_majority && !second.has_majority) return blame_outsider(second.id, first.id);
    if (second.has_majority && !first.has_majority) return blame_outsider(first.id, second.id);
    return concat("server ", first.id, " belongs to a different cluster than server ", second.id,
                  ", although both clusters use the same IDs; stop the servers of the obsolete one");
  }
  const ConflictParty& newer = first.unrecognized ? first : second;
  const ConflictParty& older = first.unrecognized ? second : first;
  const bool newer_has_cluster = newer.has_commits || newer.has_majority;
  if (newer_has_cluster && !older.has_majority) return blame_outsider(older.id, newer.id);
  if (!newer_has_cluster && older.has_majority) return blame_lost_directory(newer.id, can_replace);
  return concat(
      "server ", older.id, " knew server ", newer.id, " with another data directory; start server ", newer.id,
      " with its original data directory. If the cluster was restored or rebuilt on purpose, stop server ",
      older.id, " instead, and keep its data directory");
}

}  // namespace paxoscope::native
