// What a protocol's people call things. Whatever is written for every protocol uses OmniPaxos' words, and `say` puts this
// protocol's in their place.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope {

struct ProtocolWords {
  const char* epoch = "ballot";
  const char* stop_sign = "stop-sign";  ///< an entry that changes the configuration
  const char* joined = "promised";      ///< what a server has done with the epoch that it is in
  const char* chosen = "elected";       ///< and how it stands to its leader
  const char* ended = "sealed";         ///< a configuration that another one follows
  const char* decide = "decide";        ///< to learn that an entry stays for ever: "commit"
  const char* final = "decided";        ///< such an entry: "committed"
  const char* stored = "accepted";      ///< one that a server has, whatever becomes of it
  const char* promise = "promise";      ///< what a candidate gets: "vote"
  const char* leader = "leader";        ///< The server that drives a round: "primary". say() does not replace this word.
  const char* uncertified = "pre-prepared";  ///< An entry that lacks a certificate (AgreementPhase::pre_prepared).
  const char* certified = "prepared";        ///< An entry that has its first certificate (AgreementPhase::prepared).

  /// "Decided logs agree" → "Committed logs agree". Only whole beginnings of words are replaced: "undecided" stays.
  std::string say(std::string_view sentence) const;
};

}  // namespace paxoscope
