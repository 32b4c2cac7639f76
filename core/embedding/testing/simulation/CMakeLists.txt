# test_state_machine(). It is a library of its own, because it replaces the C library's wall clock.
include_directories(${PAXOSCOPE_ROOTS_OF_embedding})
paxoscope_glob(sources GLOB *.cpp)
paxoscope_join(sources testing_simulation)
paxoscope_library(paxoscope_simulation ${sources})
target_link_libraries(paxoscope_simulation PUBLIC paxoscope_server_sim ${CMAKE_DL_LIBS})
if(NOT PAXOSCOPE_INSTALL)  # A parent project builds them only if it links them.
  set_target_properties(paxoscope_simulation paxoscope_server_sim PROPERTIES EXCLUDE_FROM_ALL ON)
endif()
