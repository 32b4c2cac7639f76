#include "analysis/story/phrases.h"

#include "base/text.h"
#include "view/named_text.h"
#include "world/connectivity.h"
#include "world/world.h"

namespace paxoscope {
namespace {

uint32_t quorum_count(const ClusterFacts& facts, ServerId id, QuorumUse use) {
  const Configuration newest = facts.newest_configuration(id);
  const QuorumSizes sizes = facts.quorums(id, newest.id, newest.members);
  return use == QuorumUse::electing ? sizes.read : sizes.write;
}

}  // namespace

std::string Phrases::list(ServerSet servers) const {
  return listed_names(names, servers);
}

std::string Phrases::subject(ServerSet servers, const char* singular, const char* plural) const {
  return concat(list(servers), " ", count_of(servers) == 1 ? singular : plural);
}

std::string Phrases::entry(const EntryName& entry, bool begins_sentence, const char* which) const {
  const char* article = begins_sentence ? "The " : "the ";
  if (entry.kind == EntryName::Kind::change) return concat(article, which, change_word);
  if (entry.kind == EntryName::Kind::no_op) return concat(article, "no-op");
  return entry.label.empty() ? concat(article, "entry") : entry.label;
}

const char* Phrases::quorum_word(const ClusterFacts& facts, ServerId id, QuorumUse use) {
  return quorum_count(facts, id, use) == majority_of(facts.newest_configuration(id).members) ? "majority"
                                                                                             : "quorum";
}

std::string Phrases::quorum_size(const ClusterFacts& facts, ServerId id, QuorumUse use) const {
  const Configuration newest = facts.newest_configuration(id);
  if (newest.outgoing != 0)
    return concat("it takes a majority of ", list(newest.outgoing), " and one of ", list(newest.members));
  return concat("a ", quorum_word(facts, id, use), " is ", quorum_count(facts, id, use));
}

std::string Phrases::why_unreached(const World& world, ServerId from, ServerSet& servers) const {
  ServerSet down = 0, paused = 0, cut = 0, mute = 0, full = 0;
  for (const ServerId id : servers_in(servers)) {
    const World::Host* host = world.host(id);
    if (host == nullptr) continue;
    if (host->status != ServerStatus::up)
      (host->status == ServerStatus::down ? down : paused) |= server_bit(id);
    else if (id != from && !link_works(world, from, id, Flapping::as_now))
      cut |= server_bit(id);
    else if (id != from && !link_works(world, id, from, Flapping::as_now))
      mute |= server_bit(id);
    else if (host->disk.state() == DiskState::full)
      full |= server_bit(id);
  }
  servers &= ~(down | paused | cut | mute | full);
  std::string text;
  if (down != 0) append_sentences(text, subject(down, "is down.", "are down."));
  if (paused != 0) append_sentences(text, subject(paused, "is paused.", "are paused."));
  if (cut != 0)
    append_sentences(text, concat(name(from), count_of(cut) == 1 ? "'s link to " : "'s links to ", list(cut),
                                  count_of(cut) == 1 ? " is cut." : " are cut."));
  if (mute != 0) append_sentences(text, concat(name(from), " cannot hear ", list(mute), "."));
  if (full != 0) append_sentences(text, subject(full, "has a full disk.", "have full disks."));
  return text;
}

void append_sentences(std::string& text, const std::string& sentences) {
  if (!sentences.empty()) append_item(text, " ", sentences);
}

std::string first_sentence_of(const std::string& text) {
  const size_t end = text.find(". ");
  return end == std::string::npos ? text : text.substr(0, end + 1);
}

}  // namespace paxoscope
