#include "engine/file/byzantine_claim.h"

#include <algorithm>

#include "base/address.h"
#include "base/text.h"
#include "world/action.h"

namespace paxoscope {
namespace {

Result<void> read_claimed_number(std::string_view word, const char* meaning, uint64_t& place) {
  const auto number = read_number(word, UINT32_MAX);
  if (!number) return fail(concat("expected ", meaning, ", but found ", quote(word)));
  place = *number;
  return {};
}

Result<void> read_claimed_request(WordReader& words, StateClaim& claim) {
  claim.text = words.rest();
  if (claim.text.empty()) return fail("expected a request such as x=1, or null");
  while (!words.done()) words.take();
  return {};
}

Result<void> read_claimed_client(std::string_view word, StateClaim& claim) {
  const Result<ServerId> address = parse_address(word);
  if (!address || !is_client(*address))
    return fail(concat("expected a client such as k1, but found ", quote(word)));
  claim.from = *address;
  return {};
}

Result<void> read_identities(WordReader& words, StateClaim& claim) {
  if (words.take(kNoneClaimed)) return {};
  Result<void> done = read_claimed_servers(words.take(), claim);
  if (done && claim.twins != 0) return fail("a twin has its server's identity, so name the server instead");
  return done;
}

/// Reads "Commit 2" or "Commit 2 at 1".
Result<void> read_claimed_votes(WordReader& words, StateClaim& claim) {
  claim.text = words.take();
  if (std::find(std::begin(kCertificateNames), std::end(kCertificateNames), claim.text) ==
      std::end(kCertificateNames))
    return fail(quote(claim.text) + " is not a certificate; use Prepare, Commit, Checkpoint or ViewChange");
  Result<void> done = read_claimed_number(words.take(), "a number of votes", claim.number);
  return done && words.take("at") ? read_claimed_number(words.take(), "a log index", claim.index) : done;
}

}  // namespace

bool needs_signatures(StateKind kind) {
  return kind >= StateKind::pre_prepared && kind <= StateKind::result;
}

Result<void> read_claimed_servers(std::string_view text, StateClaim& claim) {
  while (true) {
    const size_t comma = std::min(text.find(','), text.size());
    const std::string_view name = text.substr(0, comma);
    if (const Result<ServerId> twin = parse_address(name); twin && is_twin(*twin)) {
      claim.twins |= server_bit(*twin);
    } else if (const Result<ServerId> server = parse_server(name)) {
      claim.servers |= server_bit(*server);
    } else {
      return tl::unexpected<Error>(server.error());
    }
    if (comma == text.size()) return {};
    text.remove_prefix(comma + 1);
  }
}

Result<void> read_byzantine_claim(WordReader& words, StateClaim& claim) {
  if (claim.kind == StateKind::byzantine) return read_identities(words, claim);
  const bool is_about_client = claim.kind == StateKind::replies || claim.kind == StateKind::result;
  Result<void> done =
      is_about_client ? read_claimed_client(words.take(), claim) : read_claimed_servers(words.take(), claim);
  if (!done) return done;
  switch (claim.kind) {
    case StateKind::entry:
      done = read_claimed_number(words.take(), "a log index", claim.index);
      return done ? read_claimed_request(words, claim) : done;
    case StateKind::executed:
    case StateKind::stable:
      return read_claimed_number(words.take(), "a log index", claim.number);
    case StateKind::votes:
      return read_claimed_votes(words, claim);
    case StateKind::replies:
      return read_identities(words, claim);
    case StateKind::result:
      claim.result = words.take();
      if (claim.result.empty()) return fail("expected the result that the client accepted, or ok or none");
      return {};
    default:
      return read_claimed_request(words, claim);
  }
}

}  // namespace paxoscope
