// One draw of each kind: exam.h says what a draw is.
#pragma once

#include "exam/exam.h"

namespace paxoscope::exam {

bool draw_election(Rng& rng, Level level, Question& question);             // 1
bool draw_lost_entry(Rng& rng, Level level, Question& question);           // 2
bool draw_read(Rng& rng, Level level, Question& question);                 // 3
bool draw_acceptor(Rng& rng, Level level, Question& question);             // 4
bool draw_old_request(Rng& rng, Level level, Question& question);          // 5
bool draw_history(Rng& rng, Level level, Question& question);              // 6
bool draw_log(Rng& rng, Level level, Question& question);                  // 7
bool draw_commit(Rng& rng, Level level, Question& question);               // 8
bool draw_quorums(Rng& rng, Level level, Question& question);              // 9
bool draw_partition(Rng& rng, Level level, Question& question);            // 10
bool draw_ballot_election(Rng& rng, Level level, Question& question);      // 11
bool draw_adopted_log(Rng& rng, Level level, Question& question);          // 12
bool draw_future(Rng& rng, Level level, Question& question);               // 13
bool draw_byzantine_quorums(Rng& rng, Level level, Question& question);    // 14
bool draw_certificate(Rng& rng, Level level, Question& question);          // 15
bool draw_new_view(Rng& rng, Level level, Question& question);             // 16
bool draw_broadcast_order(Rng& rng, Level level, Question& question);      // 19
bool draw_consistency_models(Rng& rng, Level level, Question& question);   // 20
bool draw_two_generals(Rng& rng, Level level, Question& question);         // 21
bool draw_termination(Rng& rng, Level level, Question& question);          // 22
bool draw_surviving_entry(Rng& rng, Level level, Question& question);      // 23
bool draw_cancellation(Rng& rng, Level level, Question& question);         // 24
bool draw_stop_sign(Rng& rng, Level level, Question& question);            // 25
bool draw_joint_configuration(Rng& rng, Level level, Question& question);  // 26

}  // namespace paxoscope::exam
