# The simulator of whole servers, for `paxoscope fuzz --target server`, test_state_machine() and the tests. None of its headers is installed.
include_directories(${PAXOSCOPE_ROOTS_OF_server})
paxoscope_glob(sources GLOB_RECURSE *.cpp)
paxoscope_join(sources server_sim)
paxoscope_library(paxoscope_server_sim ${sources})
target_link_libraries(paxoscope_server_sim PUBLIC paxoscope_node)
