// Reports a server's phases and decisions to Config::logger. Ballot leader election reports for itself.
#pragma once

#include <string>

#include "base/text.h"
#include "omnipaxos/config/config.h"
#include "omnipaxos/sequence_paxos/sequence_paxos.h"

namespace paxoscope::omnipaxos {

/// Logs what has changed between calls, which keeps logging out of the replication path.
class ProgressLogger {
 public:
  /// Requires `config.logger`. `stopped` says whether the stop-sign is decided.
  [[gnu::noinline]] void report(const Config& config, const PaxosValues& values, Phase phase, bool leading,
                                bool stopped) {
    const auto log = [&](LogLevel level, const std::string& text) {
      config.logger->log(level,
                         concat("configuration ", config.configuration, ": server ", config.pid, " ", text));
    };
    const Ballot& ballot = values.promised;
    if (ballot && (ballot != ballot_ || phase != phase_ || leading != leading_)) {
      const char* name = phase == Phase::prepare ? "prepare" : phase == Phase::accept ? "accept" : "recover";
      log(LogLevel::info, concat("enters the ", name, " phase as ", leading ? "leader" : "follower",
                                 " in ballot ", ballot.n, " of server ", ballot.server));
    }
    if (values.decided > decided_) {
      log(LogLevel::debug, concat("has decided the log up to index ", values.decided));
      if (stopped)
        log(LogLevel::info,
            concat("has decided the stop-sign that starts configuration ", values.stop->next));
    }
    ballot_ = ballot;
    phase_ = phase;
    leading_ = leading;
    decided_ = values.decided;
  }

 private:
  Ballot ballot_;
  Phase phase_ = Phase::recover;
  bool leading_ = false;
  LogIndex decided_ = 0;
};

}  // namespace paxoscope::omnipaxos
