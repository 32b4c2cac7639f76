// The protocols that are used unless the user chooses another.
#pragma once

namespace paxoscope {

inline constexpr char kDefaultProtocol[] = "omnipaxos";
inline constexpr char kDefaultLessonProtocol[] = "raft";
inline constexpr char kDefaultServerProtocol[] = "raft-both";

}  // namespace paxoscope
