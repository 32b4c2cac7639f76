// The parts of an Observation that describe Byzantine faults: certificates, clients' replies, and the tray of
// a server that the user plays. A request is identified by Command::identity(), as in LogCell::attempt_id.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/epoch.h"
#include "base/types.h"
#include "replica/lie.h"
#include "replica/message_facts.h"

namespace paxoscope {

/// How far a server has got with the request at one index. ProtocolWords has each protocol's names for these.
enum class AgreementPhase : uint8_t { none, pre_prepared, prepared, committed };

enum class VoteStatus : uint8_t {
  counted,
  other_request,
  bad_signature,
  not_allowed,  ///< Its signer has no vote in this phase.
};

struct VoteView {
  ServerId signer = 0;
  VoteStatus status = VoteStatus::counted;
  uint64_t request = 0;
  bool changed = false;  ///< The last event added it.
};

enum class CertificateKind : uint8_t { prepare, commit, checkpoint, view_change };

/// The votes that one server has collected for one purpose.
struct CertificateView {
  CertificateKind kind = CertificateKind::prepare;
  std::string name = {};  ///< For display: "Prepare".
  LogIndex index = 0;     ///< 0 for a view change.
  Epoch epoch = {};
  uint64_t request = 0;  ///< The request that the server has accepted there; 0 for none or a null request.
  uint32_t counted = 0;
  uint32_t needed = 0;
  std::vector<VoteView> votes = {};  ///< In order of arrival.
};

/// The newest request of a client that sends messages of its own, and the replies to it.
struct ClientProgress {
  struct Reply {
    ServerId server = 0;
    std::string result = {};
  };
  uint64_t request = 0;      ///< 0: it has sent none.
  std::string command = {};  ///< "x=1"
  std::vector<Reply> replies = {};
  uint32_t matching = 0;  ///< The size of the largest group of equal replies.
  uint32_t needed = 0;
  bool accepted = false;
  std::string result = {};  ///< Valid if `accepted`.
};

struct SignedRequestView {
  uint64_t request = 0;
  uint32_t client = 0;
  std::string command = {};
};

enum class TrayState : uint8_t {
  waiting,   ///< The user has not chosen yet.
  withheld,  ///< It can still be sent.
  sent,
  delivered,
  lost,
};

/// One message that a played server's honest code has produced.
struct TrayEntry {
  uint64_t message_id = 0;
  ServerId from = 0;
  ServerId to = 0;
  const char* type = nullptr;  ///< Read it with type_of().
  std::string name = {};
  Epoch epoch = {};       ///< Of the honest message.
  MessageSlot slot = {};  ///< Of the honest message.
  TrayState state = TrayState::waiting;
  Lie told = {};                   ///< What the user changed before sending it.
  std::vector<LieKind> lies = {};  ///< What the user could change.
  uint64_t held_event = 0;
  uint64_t sent_event = 0;  ///< 0 while it is waiting or withheld.
};

/// What a Byzantine server does with every message of one type that it sends from now on.
struct StandingLie {
  ServerId from = 0;
  ServerId to = 0;      ///< 0: every receiver. kClientAddressBase: every client.
  ShortText type = {};  ///< Empty: every type.
  Lie lie = {};         ///< LieKind::none: the message is withheld.

  bool operator==(const StandingLie&) const = default;
};

struct ByzantineView {
  ServerSet marked = 0;  ///< The invariants do not cover these servers or their twins.
  ServerSet played = 0;  ///< The messages of these servers wait in the tray.
  uint32_t tolerated = 0;
  /// Messages are signed, and clients send and receive messages of their own.
  bool is_signed = false;
  std::vector<const char*> phases = {};  ///< As in ByzantineSupport.
  uint8_t normal_phases = 0;
  std::vector<SignedRequestView> requests = {};  ///< The recent ones, oldest first.
  std::vector<TrayEntry> tray = {};              ///< All held messages and the recent others, by ID.
  std::vector<StandingLie> standing_lies = {};
};

}  // namespace paxoscope
