// The invariants of protocols that sign their messages: one-certificate, reply-correct and no-forgery.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/hash.h"
#include "base/shared_map.h"
#include "replica/command.h"
#include "storage/memory_sequence.h"
#include "view/observation.h"

namespace paxoscope {

class World;                   // world/world.h
enum class CheckId : uint8_t;  // check/checker.h

/// A value: copy it with the simulator that it watches.
class ByzantineChecks {
 public:
  struct Failure {
    CheckId check;
    std::string text;
    std::vector<uint64_t> events;
  };

  /// Makes the texts call each server what `name` returns, instead of its letter.
  void name_servers_with(std::string (*name)(ServerId)) { name_ = name; }
  /// Examines the simulator's last event. Call it after every event of a protocol that signs its messages.
  std::vector<Failure> check(const World& world);

  uint64_t certified_slots() const { return certificates_.length(); }
  uint64_t accepted_results() const { return accepted_results_; }
  uint64_t signatures() const { return signature_count_; }
  void add_to(Hasher& hasher) const { hasher.add(certificate_sum_); }

 private:
  /// The first certificate that any correct server held for one view and index.
  struct FirstCertificate {
    Command request;
    ServerId server = 0;
    uint64_t event = 0;
  };

  void check_certificates(const World& world, std::vector<Failure>& failures);
  void check_result(const World& world, std::vector<Failure>& failures);
  void check_signatures(const World& world, std::vector<Failure>& failures);

  MemorySequence<FirstCertificate> certificates_;
  SharedMap certificate_positions_;  ///< By the hash of a view and an index; 0 once a conflict was reported.
  uint64_t certificate_sum_ = 0;     ///< Hashes `certificates_`, regardless of their order.
  uint64_t accepted_results_ = 0;
  SharedMap signed_;  ///< The hash of each signer and digest that the signer itself has sent.
  uint64_t signature_count_ = 0;
  std::string (*name_)(ServerId) = server_label;
};

}  // namespace paxoscope
