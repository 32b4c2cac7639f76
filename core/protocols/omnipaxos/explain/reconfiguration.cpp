// Explains the reports of reconfiguration and log migration.
#include <algorithm>

#include "omnipaxos/explain/explainer.h"

namespace paxoscope::omnipaxos::detail {

// ---- Ending and starting a configuration

void write_lines(const LineWriter& lines, const ServiceRestarted&) {
  lines.run("restart.on");
}

void write_lines(const LineWriter& lines, const DesignationChecked& check) {
  lines.step("restart.designated", Switch::C6_once, check.was_designated);
}

void write_lines(const LineWriter& lines, const ReconfigurationProposed& proposal) {
  lines.run("reconfigure.on", "{}", {line_servers(proposal.members)});
  lines.run("reconfigure.propose", "{}", {proposal.configuration});
}

void write_lines(const LineWriter& lines, const StopSignChecked& stop) {
  lines.run("seal.on", "index {}", {stop.index});
  lines.guard("seal.undecided", Switch::C1_decided, !stop.is_decided, "{} < {}", {stop.decided, stop.index});
}

void write_lines(const LineWriter& lines, const ConfigurationSealed& seal) {
  lines.run("seal.seal", "{}, {}", {seal.configuration, seal.length});
  lines.run("seal.cancel");
}

void write_notes(const NoteWriter& notes, const ConfigurationSealed& seal) {
  notes.add(Rule::C1, "{s} seals configuration {0}: its stop-sign is decided at index {1}",
            {note_count("configuration", seal.configuration), note_index("sealed length", seal.length)});
}

void write_lines(const LineWriter& lines, const MembershipChecked& check) {
  lines.test(check.after == MembershipChecked::After::sealing ? "seal.member" : "join.member",
             check.is_member, "{}", {line_servers(check.members)});
}

void write_lines(const LineWriter& lines, const NewMembersNotified& notice) {
  lines.run("seal.announce", "{}", {line_servers(notice.servers)});
}

void write_lines(const LineWriter& lines, const SealedConfigurationAddressed& message) {
  lines.run("seal.late", "{} < {}", {message.configuration, message.successor});
}

void write_lines(const LineWriter& lines, const ConfigurationStarted& start) {
  const Ballot& designated = start.configuration.named;
  lines.run("start.on", "{}", {start.configuration.configuration});
  lines.run("start.reset");
  if (lines.test("start.designated", bool(designated), "{}", {designated}))
    lines.step("start.promise", Switch::C6_all, designated.server != lines.self(), "{}", {designated});
  lines.run("start.persist", "length {}", {start.length});
}

void write_notes(const NoteWriter& notes, const ConfigurationStarted& start) {
  notes.add(Rule::C7, "{s} starts configuration {0}: it has the whole sealed log, up to index {1}",
            {note_count("configuration", start.configuration.configuration),
             note_index("sealed length", start.configuration.sealed_length)});
}

// ---- Log migration

void write_lines(const LineWriter& lines, const AnnouncementReceived& announcement) {
  const NewConfiguration& next = announcement.message;
  lines.run("announce.on", "{}, {}\n{}, {}",
            {next.configuration, line_servers(next.members), next.sealed_length, line_servers(next.donors)});
  if (!lines.test("announce.held", announcement.has_log))
    lines.test("announce.fetching", announcement.is_fetching);
}

void write_notes(const NoteWriter& notes, const AnnouncementReceived& announcement) {
  if (announcement.has_log || announcement.is_fetching) return;
  notes.add(Rule::C4, "{s} learns of configuration {0} from {1}",
            {note_count("configuration", announcement.message.configuration),
             note_server("announced by", announcement.from)});
}

void write_lines(const LineWriter& lines, const FetchStarted& fetch) {
  lines.run("fetch.first", "{}", {fetch.length + 1});
  lines.step("fetch.decided", Switch::C4_pull,
             first_index_to_fetch(fetch.length, fetch.decided, {}) != fetch.first, "{}, {}",
             {fetch.length + 1, fetch.decided + 1});
  lines.guard("fetch.missing", Switch::C7_whole, fetch.lacks_entries, "{} ≤ {}",
              {fetch.first, fetch.configuration.sealed_length});
}

void write_notes(const NoteWriter& notes, const FetchStarted& fetch) {
  notes.add(Rule::C4, "{s} fetches entries {1} to {2} to join configuration {0}",
            {note_count("configuration", fetch.configuration.configuration),
             note_index("first missing", fetch.first),
             note_index("sealed length", fetch.configuration.sealed_length)});
}

void write_lines(const LineWriter& lines, const SegmentRequested& asked) {
  const SegmentRequest& request = asked.request;
  lines.run("fetch.request", "{}\n{}, {}, {}",
            {line_server(asked.donor), request.configuration, request.from, request.to - 1});
}

void write_lines(const LineWriter& lines, const MigrationTimedOut&) {
  lines.run("fetch.resend");
}

void write_lines(const LineWriter& lines, const DonationChosen& chosen) {
  using Kind = Donation::Kind;
  const DonationInputs& in = chosen.inputs;
  const SegmentRequest& request = in.request;
  const Kind kind = chosen.donation.kind;
  const Donation by_the_rules = choose_donation(in, {});
  lines.run("donate.on", "{}, {}, {}", {request.configuration, request.from, request.to - 1});
  lines.step("donate.decided", Switch::C4_donate,
             std::max(request.from, by_the_rules.end) < chosen.donation.end, "{}, {}",
             {request.to - 1, in.decided});
  if (kind == Kind::bad_request) return;
  const bool is_trimmed = kind == Kind::records || kind == Kind::trimmed;
  if (is_trimmed && lines.guard("donate.trimmed", Switch::C9_records, by_the_rules.kind == Kind::records))
    return;
  if (lines.test("donate.compacted", is_trimmed || kind == Kind::snapshot, "{} ≤ {}",
                 {request.from, in.trimmed_to}))
    return;
  if (lines.test("donate.nothing", kind == Kind::nothing_decided, "{} > {}",
                 {request.from, chosen.donation.end - 1}))
    return;
  lines.run("donate.reply", "{}..{}", {request.from, chosen.sent_end - 1});
}

void write_lines(const LineWriter& lines, const SegmentReceived& segment) {
  lines.run("segment.on", "{}, {}, length {}", {segment.configuration, segment.from, segment.count});
  lines.test("segment.stale", !segment.is_awaited);
}

void write_lines(const LineWriter& lines, const SegmentHandled& segment) {
  if (segment.outcome == SegmentOutcome::too_new || segment.outcome == SegmentOutcome::skip_ahead) return;
  if (segment.has_only_records &&
      lines.test("segment.trimmed", segment.outcome == SegmentOutcome::needs_entries))
    return;
  if (segment.outcome == SegmentOutcome::skip_to_newest) return;
  lines.run("segment.keep", "from {}", {line_server(segment.donor)});
  lines.test("segment.complete", segment.outcome == SegmentOutcome::completes_log);
}

void write_lines(const LineWriter& lines, const JoinStarted& join) {
  lines.run("join.on", "{}", {join.configuration});
}

void write_lines(const LineWriter& lines, const FetchedLogAppended& log) {
  lines.run("join.log", "length {}", {log.length});
}

void write_lines(const LineWriter& lines, const FetchedLogDecided& log) {
  lines.run("join.decided", "{}", {log.decided});
}

void write_lines(const LineWriter& lines, const DonorsNotified& notice) {
  lines.run("join.complete", "{}", {line_servers(notice.donors)});
}

// ---- Confirmations

void write_lines(const LineWriter& lines, const TrimmedConfirmationChecked& check) {
  lines.guard("confirm.trimmed", Switch::C10_confirm, check.is_donor_needed);
}

void write_lines(const LineWriter& lines, const CompleteReceived& complete) {
  lines.run("complete.on", "{}", {complete.configuration});
}

/// The host decides when a removed server stops. These lines show what may_stop() tells it.
void write_lines(const LineWriter& lines, const CompleteRecorded& record) {
  lines.run("complete.keep", "{}", {line_servers(record.complete)});
  if (!lines.test("complete.removed", record.is_removed)) return;
  lines.step("complete.quorum", Switch::C5_quorum, record.may_stop && !record.has_quorum, "{} of {}",
             {count_of(record.complete), count_of(record.members)});
  if (record.may_stop) lines.run("complete.stop");
}

}  // namespace paxoscope::omnipaxos::detail
