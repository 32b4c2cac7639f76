#include "ui/views/logs/certificates/certificate_rows.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/log_view.h"
#include "ui/views/logs/request_colours.h"
#include "view/describe_text.h"
#include "view/difference.h"
#include "view/lookup.h"
#include "view/spoken.h"

namespace paxoscope::ui {
namespace {

void add_once(std::vector<ServerId>& servers, ServerId id) {
  const auto place = std::lower_bound(servers.begin(), servers.end(), id);
  if (place == servers.end() || *place != id) servers.insert(place, id);
}

/// Of a server's view-change certificates, this returns the one for the highest view.
const CertificateView* find_certificate(const ServerView& server, CertificateKind kind, LogIndex index) {
  const CertificateView* found = nullptr;
  for (const CertificateView& certificate : server.certificates) {
    if (certificate.kind == kind && certificate.index == index &&
        (found == nullptr || certificate.epoch > found->epoch))
      found = &certificate;
  }
  return found;
}

/// Adds the server's certificate, or else an empty one that is modelled on another server's.
void add_line(CertificateRow& row, const Observation& seen, CertificateKind kind, LogIndex index) {
  const LogCell* cell = cell_at(*row.server, index);
  if (const CertificateView* own = find_certificate(*row.server, kind, index)) {
    std::string subject;
    if (kind == CertificateKind::view_change)
      subject = concat(seen.words.epoch, " ", epoch_name(seen, own->epoch));
    else if (kind == CertificateKind::checkpoint)
      subject = concat("index ", index);
    else if (own->request != 0)
      subject = request_name(seen, own->request);
    else if (cell != nullptr && cell->content == CellContent::no_op)
      subject = "null";
    row.lines.push_back({*own, std::move(subject)});
    return;
  }
  for (const ServerView& other : seen.servers) {
    if (const CertificateView* model = find_certificate(other, kind, index)) {
      row.lines.push_back({{.kind = kind, .name = model->name, .index = index, .needed = model->needed}});
      return;
    }
  }
}

/// A server's row turns to the view change once it has joined it, or while it hears of it.
bool is_changing_view(const ServerView& server) {
  const CertificateView* asked = find_certificate(server, CertificateKind::view_change, 0);
  return asked != nullptr && std::any_of(asked->votes.begin(), asked->votes.end(), [&](const VoteView& vote) {
           return vote.signer == identity_of(server.id) || vote.changed;
         });
}

std::string uncounted_votes(const CertificateRow& row, const Observation& seen) {
  std::vector<ServerId> forged, others, repeated, not_allowed;
  std::vector<uint64_t> requests;
  std::string phase;
  bool has_accepted = false, about_state = false;
  for (const CertificateLine& line : row.lines) {
    has_accepted |= !line.subject.empty();
    for (const VoteView& vote : line.certificate.votes) {
      if (vote.status == VoteStatus::bad_signature) add_once(forged, vote.signer);
      if (vote.status == VoteStatus::not_allowed) {
        add_once(not_allowed, vote.signer);
        phase = line.certificate.name;
      }
      if (vote.status != VoteStatus::other_request || line.complete()) continue;
      if (vote.request != 0 && vote.request == line.certificate.request) {
        add_once(repeated, vote.signer);
        continue;
      }
      add_once(others, vote.signer);
      requests.push_back(vote.request);
      about_state |= line.certificate.kind == CertificateKind::checkpoint;
    }
  }
  std::string note;
  const auto say = [&note](const std::string& sentence) { append_item(note, " ", sentence); };
  if (!forged.empty())
    say(concat("Bad signature: ", names_in_words(seen, forged, "'s"),
               forged.size() == 1 ? " vote is" : " votes are", " forged."));
  if (!others.empty()) {
    const bool one = others.size() == 1;
    const bool same = std::count(requests.begin(), requests.end(), requests.front()) == std::ssize(requests);
    const std::string what = about_state ? "another state"
                             : same      ? request_name(seen, requests.front())
                                         : "other requests";
    const std::string votes = others.size() > 3
                                  ? concat(others.size(), " votes")
                                  : concat(names_in_words(seen, others, "'s"), one ? " vote" : " votes");
    say(has_accepted ? concat(votes, one ? " is for " : " are for ", what,
                              one ? ", so it does" : ", so they do", " not count.")
                     : concat(votes, " for ", what, one ? " waits" : " wait", " for a proposal."));
  }
  if (!repeated.empty())
    say(concat("A repeated vote from ", names_in_words(seen, repeated), " counts only once."));
  if (!not_allowed.empty())
    say(concat(names_in_words(seen, not_allowed, "'s"), " ", phase,
               " does not count: only backups send one."));
  return note;
}

/// Returns the messages about `index` that have left their senders and are not lost, oldest first.
std::vector<const ArrowRecord*> sent_about(const Observation& seen, const Timeline& timeline,
                                           LogIndex index) {
  constexpr std::ptrdiff_t kMaxSearched = 4000;
  const auto end =
      std::partition_point(timeline.arrows.begin(), timeline.arrows.end(),
                           [&](const ArrowRecord& arrow) { return arrow.sent_us <= seen.time_us; });
  std::vector<const ArrowRecord*> sent;
  for (auto arrow = end - std::min(kMaxSearched, end - timeline.arrows.begin()); arrow != end; ++arrow) {
    const MessageSlot& slot = arrow->slot;
    if (slot.index != index || slot.phase == 0 || slot.phase > seen.byzantine.normal_phases ||
        is_client(arrow->to) || arrow->sent_event > seen.event.number)
      continue;
    const bool lost = arrow->fate == MessageFate::lost || arrow->fate == MessageFate::dropped;
    if (lost && arrow->end_event <= seen.event.number) continue;
    if (const MessageView* message = message_of(seen, arrow->message_id);
        message == nullptr || !is_in_tray(*message))
      sent.push_back(&*arrow);
  }
  return sent;
}

/// Says what a Byzantine server has told whom, in the earliest phase in which it has spoken.
std::string liars_story(const Observation& seen, const Timeline& timeline,
                        const std::vector<const ArrowRecord*>& sent, ServerId liar, LogIndex index) {
  const std::string who = is_played(seen, liar) && !is_twin(liar) ? "You" : server_name(seen, liar);
  const ArrowRecord* first = nullptr;
  uint8_t opening_phase = UINT8_MAX;
  for (const ArrowRecord* arrow : sent) {
    opening_phase = std::min(opening_phase, arrow->slot.phase);
    if (arrow->from == liar && (first == nullptr || arrow->slot.phase < first->slot.phase)) first = arrow;
  }
  if (first == nullptr) return concat(who, " told no server about index ", index, ".");
  std::vector<std::pair<uint64_t, std::vector<ServerId>>> told;
  for (const ArrowRecord* arrow : sent) {
    if (arrow->from != liar || arrow->slot.phase != first->slot.phase ||
        arrow->epoch.number != first->epoch.number)
      continue;
    auto group = std::find_if(told.begin(), told.end(),
                              [&](const auto& one) { return one.first == arrow->slot.request; });
    if (group == told.end()) group = told.insert(group, {arrow->slot.request, {}});
    add_once(group->second, identity_of(arrow->to));
  }
  const bool led = std::any_of(timeline.leaders.begin(), timeline.leaders.end(), [&](const LeaderSpan& span) {
    return identity_of(span.server) == identity_of(liar) && span.epoch.number == first->epoch.number;
  });
  const bool proposed = led && first->slot.phase == opening_phase;
  std::string story = concat(who, proposed ? " proposed " : concat(" sent ", first->name, " for "));
  for (size_t i = 0; i < told.size(); ++i) {
    const std::vector<ServerId>& receivers = told[i].second;
    story +=
        concat(i == 0                 ? ""
               : i + 1 == told.size() ? ", and "
                                      : ", ",
               request_name(seen, told[i].first), " to ",
               receivers.size() > 4 ? concat(receivers.size(), " servers") : names_in_words(seen, receivers));
  }
  // The certificates beside the story may be those of a later view.
  const auto is_later = [&](const ServerView& server) { return server.epoch.number > first->epoch.number; };
  if (std::any_of(seen.servers.begin(), seen.servers.end(), is_later))
    story += concat(" in ", seen.words.epoch, " ", epoch_name(seen, first->epoch));
  return story + ".";
}

/// Explains a vote that a server holds although its signer still keeps it in the tray.
std::string forwarded_vote(const CertificateRow& row, const Observation& seen,
                           const std::vector<const ArrowRecord*>& sent) {
  for (const CertificateLine& line : row.lines) {
    if (line.certificate.kind != CertificateKind::commit) continue;
    for (const VoteView& vote : line.certificate.votes) {
      const auto is_this_vote = [&](const auto& message) {
        return identity_of(message.from) == vote.signer && message.to == row.server->id &&
               message.family == MessageFamily::decision && message.slot.index == line.certificate.index &&
               message.slot.request == vote.request;
      };
      const auto is_kept = [&](const MessageView& message) {
        return is_in_tray(message) && is_this_vote(message);
      };
      const auto was_sent = [&](const ArrowRecord* arrow) { return is_this_vote(*arrow); };
      if (vote.status == VoteStatus::counted && is_byzantine(seen, vote.signer) &&
          std::any_of(seen.messages.begin(), seen.messages.end(), is_kept) &&
          std::none_of(sent.begin(), sent.end(), was_sent))
        return concat("Another server forwarded ", server_name(seen, vote.signer), "'s signed ",
                      line.certificate.name, ".");
    }
  }
  return {};
}

void fill_correct_row(CertificateRow& row, const Observation& seen, LogIndex index) {
  const ServerView& server = *row.server;
  if (server.status == ServerStatus::down) {
    row.status = "Down";
    return;
  }
  const bool has_votes = find_certificate(server, CertificateKind::commit, index) != nullptr;
  if (is_changing_view(server)) {
    add_line(row, seen, CertificateKind::view_change, 0);
  } else if (find_certificate(server, CertificateKind::checkpoint, index) != nullptr &&
             (server.decided_index >= index || !has_votes)) {
    if (has_votes) add_line(row, seen, CertificateKind::commit, index);
    add_line(row, seen, CertificateKind::checkpoint, index);
  } else if (index <= server.low_watermark) {
    row.status = concat("Stable checkpoint at index ", server.low_watermark);
  } else if (index <= server.decided_index && !has_votes) {
    row.status = "Executed";
  } else {
    add_line(row, seen, CertificateKind::prepare, index);
    add_line(row, seen, CertificateKind::commit, index);
    if (row.lines.empty()) row.status = "No votes yet";
  }
  row.note = uncounted_votes(row, seen);
}

}  // namespace

std::string CertificateLine::count() const {
  return concat(std::min(certificate.counted, certificate.needed), " of ", certificate.needed);
}

std::string CertificateLine::count_with_subject() const {
  return concat(count(), subject.empty() ? "" : " for ", subject);
}

std::vector<CertificateRow> certificate_rows(const Observation& seen, const Timeline& timeline,
                                             LogIndex index, ServerId eyes) {
  std::vector<CertificateRow> rows;
  std::vector<const ArrowRecord*> sent;
  if (seen.byzantine.marked != 0 && eyes == 0) sent = sent_about(seen, timeline, index);
  for (const bool exempt : {true, false}) {
    for (const ServerView* server : servers_in_display_order(seen)) {
      if (exempt != (eyes == 0 && is_byzantine(seen, server->id))) continue;
      CertificateRow& row = rows.emplace_back();
      row.server = server;
      row.exempt = exempt;
      if (exempt) {
        row.status = liars_story(seen, timeline, sent, server->id, index);
        row.note = concat("The invariants do not cover a ",
                          is_played(seen, server->id) ? "traitor" : "Byzantine server", "'s log.");
      } else if (eyes != 0 && server->id != eyes) {
        row.status = "Unknown";
      } else {
        fill_correct_row(row, seen, index);
        if (row.note.empty() && eyes == 0) row.note = forwarded_vote(row, seen, sent);
      }
    }
  }
  return rows;
}

std::string describe_certificate_row(const CertificateRow& row, const Observation& seen, LogIndex index) {
  if (row.exempt) return concat(row.status, " ", row.note);
  std::string words;
  if (const LogCell* cell = cell_at(*row.server, index); cell != nullptr && index > row.server->low_watermark)
    words =
        concat(cell->label, " is ", entry_state(*row.server, *cell, seen.words), " at index ", index, ". ");
  for (const CertificateLine& line : row.lines) {
    std::vector<ServerId> signers;
    for (const VoteView& vote : line.certificate.votes)
      if (vote.status == VoteStatus::counted) add_once(signers, vote.signer);
    words += concat(line.certificate.name, ": ", line.count_with_subject(),
                    signers.empty() ? "" : ", signed by ", names_in_words(seen, signers), ". ");
  }
  if (!row.status.empty()) words += row.status + ". ";
  words += row.note;
  if (words.ends_with(' ')) words.pop_back();
  return words;
}

LogIndex changed_certificate_index(const Observation& seen) {
  LogIndex lowest = 0;
  const auto note = [&lowest](bool changed, LogIndex index) {
    if (changed && index != 0 && (lowest == 0 || index < lowest)) lowest = index;
  };
  for (const ServerView& server : seen.servers) {
    if (is_byzantine(seen, server.id)) continue;
    for (const CertificateView& certificate : server.certificates)
      for (const VoteView& vote : certificate.votes) note(vote.changed, certificate.index);
    for (const LogCell& cell : server.cells)
      note(cell.changed && cell.index > server.low_watermark, cell.index);
  }
  return lowest;
}

LogIndex newest_certificate_index(const Observation& seen) {
  LogIndex newest = 1;
  for (const ServerView& server : seen.servers)
    if (!is_byzantine(seen, server.id)) newest = std::max(newest, server.log_length);
  return newest;
}

std::string describe_watermarks(const Observation& seen, const ServerView& server) {
  if (server.high_watermark == 0) return {};
  const std::string name = server_name(seen, server.id);
  const std::string window =
      range_text(server.low_watermark + 1, server.high_watermark - server.low_watermark);
  if (server.low_watermark == 0) return concat(name, " accepts only indexes ", window, " (its watermarks).");
  return concat(name, "'s checkpoint ", server.low_watermark, " is stable, so it accepts only indexes ",
                window, ".");
}

}  // namespace paxoscope::ui
