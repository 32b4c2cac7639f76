// Explains the reports of the client.
#include <string>

#include "pbft/explain/conditions.h"

namespace paxoscope::pbft {

void write_lines(const LineWriter& lines, const RequestSent& sent) {
  lines.run("client.send", "{}\n{}", {sent.request, line_server(sent.to), lines.rules().bounds.replies});
}

void write_lines(const LineWriter& lines, const RequestTimedOut& timeout) {
  lines.run("client.timeout", "", {timeout.request, line_server(timeout.first_sent_to)});
  lines.step("client.broadcast", Switch::Z5_broadcast, true);
}

void write_lines(const LineWriter& lines, const ReplyReceived& received) {
  const Reply& reply = received.reply;
  const std::string result(reply.result.view());
  const auto is_forged = [&](const Cluster& cluster) {
    return !is_members_signature(cluster, reply.signature, digest_of(reply));
  };
  lines.run("reply.on", "{}, {}",
            {result.empty() ? "ok" : result.c_str(), line_server(reply.signature.signer()), reply.request});
  write_rejection(lines, "reply.forged", Switch::Z1_signature, is_forged(lines.rules()),
                  is_forged(with_rule(lines.rules(), Switch::Z1_signature)));
}

void write_lines(const LineWriter& lines, const RepliesCounted& count) {
  if (lines.test("reply.stale", count.is_stale)) return;
  if (write_shortfall(lines, "reply.few", Switch::Z5_one, count.matching, lines.rules().bounds.replies,
                      count.all_replies > count.matching.count))
    return;
  lines.run("reply.accept", "", {count.matching.count});
}

void write_notes(const NoteWriter& notes, const ResultReturned& result) {
  notes.add(Rule::Z5, "{s} accepts the result; matching replies: {0}",
            {note_count("matching replies", result.matching_replies)});
}

}  // namespace paxoscope::pbft
