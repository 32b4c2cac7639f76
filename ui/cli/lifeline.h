// Ties this program's life to that of the npm package's launcher.
#pragma once

namespace paxoscope::command {

/// If $PAXOSCOPE_LIFELINE_FD is the number of a pipe, stops this program when the pipe's other end closes,
/// which happens even if the launcher gets SIGKILL. Call it before any other thread starts.
void stop_when_launcher_ends();

}  // namespace paxoscope::command
