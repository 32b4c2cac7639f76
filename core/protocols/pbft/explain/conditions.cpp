#include "pbft/explain/conditions.h"

namespace paxoscope::pbft {

Cluster with_rule(const Cluster& cluster, Switch rule) {
  Cluster result = cluster;
  result.switches = {};
  for (uint8_t other = 0; other < static_cast<uint8_t>(Switch::count); ++other)
    if (other != static_cast<uint8_t>(rule) && !cluster.switches.on(other)) result.switches.turn_off(other);
  return result;
}

bool write_rejection(const LineWriter& lines, const char* id, Switch rule, bool rejects, bool would_reject,
                     const char* format, LineWriter::Values values) {
  return rejects ? lines.test(id, true, format, values) : lines.guard(id, rule, would_reject, format, values);
}

bool write_signature_check(const LineWriter& lines, const Signature& signature, uint64_t digest) {
  const Cluster verifying = with_rule(lines.rules(), Switch::Z1_signature);
  return write_rejection(
      lines, "verify.forged", Switch::Z1_signature, !is_members_signature(lines.rules(), signature, digest),
      !is_members_signature(verifying, signature, digest), "signed as {}", {line_server(signature.signer())});
}

bool write_shortfall(const LineWriter& lines, const char* id, Switch rule, Tally tally, uint32_t full,
                     const LineValue& subject) {
  if (tally.is_short() || tally.needed == full)
    return lines.test(id, tally.is_short(), "{} < {}", {tally.count, tally.needed, subject});
  const Switch disabled = lines.rules().has(rule) ? Switch::Z1_size : rule;
  return lines.guard(id, disabled, tally.count < full, "{} < {}", {tally.count, full, subject});
}

}  // namespace paxoscope::pbft
