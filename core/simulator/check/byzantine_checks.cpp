#include "check/byzantine_checks.h"

#include "base/text.h"
#include "check/checker.h"
#include "replica/byzantine_support.h"

namespace paxoscope {
namespace {

std::string certified_request(const Command& request) {
  return request.client == 0 ? "the null request" : std::string(request.label());
}

std::string accepted_result(const ShortText& result) {
  return result.view().empty() ? "an empty result" : concat("the result ", result.view());
}

}  // namespace

std::vector<ByzantineChecks::Failure> ByzantineChecks::check(const World& world) {
  std::vector<Failure> failures;
  check_certificates(world, failures);
  check_result(world, failures);
  check_signatures(world, failures);
  return failures;
}

void ByzantineChecks::check_certificates(const World& world, std::vector<Failure>& failures) {
  const World::Host* host = world.host(world.touched());
  if (host == nullptr || !world.is_correct(host->id)) return;
  std::vector<HeldCertificate> held;
  world.protocol().byzantine()->certificates(host->storage(), held);
  for (const HeldCertificate& certificate : held) {
    const uint64_t slot = hash_of(certificate.epoch.number, certificate.index);
    const uint64_t* position = certificate_positions_.find(slot);
    if (position == nullptr) {
      certificates_.append({certificate.request, host->id, world.event()});
      certificate_positions_.set(slot, certificates_.length());
      certificate_sum_ += hash_of(slot, certificate.request);
      continue;
    }
    if (*position == 0) continue;
    const FirstCertificate& first = certificates_.at(*position);
    if (first.request == certificate.request) continue;
    failures.push_back(
        {CheckId::one_certificate,
         concat("server ", name_(host->id), " is prepared for ", certified_request(certificate.request),
                " at index ", certificate.index, " in view ", certificate.epoch.number, ", but ",
                name_(first.server), " was prepared for ", certified_request(first.request), " there"),
         {first.event, world.event()}});
    certificate_positions_.set(slot, 0);
  }
}

void ByzantineChecks::check_result(const World& world, std::vector<Failure>& failures) {
  const World::AcceptedResult* accepted = world.accepted_result();
  if (accepted == nullptr) return;
  ++accepted_results_;
  if ((accepted->computed_by & ~world.marked()) != 0) return;
  failures.push_back(
      {CheckId::reply_correct,
       concat("client k", accepted->command.client, " accepted ", accepted_result(accepted->result), " for ",
              accepted->command.label(), ", but no correct server had computed it"),
       {world.event()}});
}

/// A participant's signature first appears in a message of its own. Anybody may forward it after that.
void ByzantineChecks::check_signatures(const World& world, std::vector<Failure>& failures) {
  std::vector<Signature> signatures;
  for (const auto& [sender, message, lie] : world.signed_messages()) {
    signatures.clear();
    world.protocol().byzantine()->signatures_in(message, signatures);
    for (const Signature& signature : signatures) {
      if (!signature.verifies(signature.digest()) || !world.is_correct(signature.signer())) continue;
      const uint64_t key = hash_of(signature.signer(), signature.digest());
      if (signed_.find(key) != nullptr) continue;
      signed_.set(key, 0);
      ++signature_count_;
      if (signature.signer() == sender) continue;
      failures.push_back({CheckId::no_forgery,
                          concat(name_(sender), "'s ", world.protocol().label(message).name,
                                 " carries a valid signature of ", name_(signature.signer()),
                                 ", which never signed that content"),
                          {world.event()}});
    }
  }
}

}  // namespace paxoscope
