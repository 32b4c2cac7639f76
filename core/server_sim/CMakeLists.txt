# The simulator of whole servers, for `paxoscope fuzz --target server` and the tests. It is not installed.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
paxoscope_join(sources server_sim)
paxoscope_library(paxoscope_server_sim ${sources})
target_link_libraries(paxoscope_server_sim PUBLIC paxoscope_node)
