# The library, a folder per room. node/ needs files and sockets, and the page has no use for the swarm.
file(GLOB sources CONFIGURE_DEPENDS *.cpp */*.cpp omnipaxos/view/*.cpp raft/log/*.cpp)
list(FILTER sources EXCLUDE REGEX "/core/(node|examples)/")
if(EMSCRIPTEN)
  list(FILTER sources EXCLUDE REGEX "/core/(swarm|library)/")
endif()
paxoscope_join_folders(sources base+replica+view quorum_register paxos multipaxos vr two_phase_commit world history+check explore swarm)
# The views of these make the protocol's templates, each a part of them: they stay apart.
foreach(protocol omnipaxos raft)
  paxoscope_join(sources core_${protocol} "/core/${protocol}/(log/.*|view/.*|[a-z]+|ballot_.*|${protocol}_view)\\.cpp$")
endforeach()
# It is optimised for speed on the page too: -Oz would slow the simulator by a quarter.
paxoscope_library(paxoscope_core ${sources})
paxoscope_without_exceptions(paxoscope_core)
paxoscope_precompile(paxoscope_core)
target_link_libraries(paxoscope_core PUBLIC header_expected)
target_include_directories(paxoscope_core PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>)
if(PAXOSCOPE_PARTS STREQUAL "library")
  include_directories(${PROJECT_SOURCE_DIR})  # for joined sources; a parent project must not see tests/ or ui/
else()
  target_include_directories(paxoscope_core PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<BUILD_INTERFACE:${PAXOSCOPE_GENERATED_DIR}>)
endif()

if(NOT EMSCRIPTEN AND NOT PAXOSCOPE_FUZZ)
  add_subdirectory(node)
endif()
include(Library)
