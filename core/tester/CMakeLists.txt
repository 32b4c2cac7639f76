# `paxoscope test`, without its flags and reports. Neither library is installed.
include_directories(${PAXOSCOPE_ROOTS_OF_tester})

# The deterministic part: what a run is, how it is played and shrunk, and its verdict.
paxoscope_glob(sources GLOB model/*.cpp play/*.cpp checks/*.cpp)
paxoscope_join(sources tester)
paxoscope_library(paxoscope_testing ${sources})
paxoscope_without_exceptions(paxoscope_testing)
target_link_libraries(paxoscope_testing PUBLIC paxoscope_core)

# The shell, which builds and runs the program under test.
find_package(Threads REQUIRED)
paxoscope_glob(shell_sources GLOB go/*.cpp maelstrom/*.cpp process/*.cpp session/*.cpp supervisor/*.cpp)
paxoscope_join(shell_sources tester_shell)
paxoscope_glob(carried_files GLOB go/adapter/*.go go/runtime/*.go starters/python/*.py
               starters/go/*.go starters/go/go.mod starters/cpp/*.h starters/cpp/*.cpp starters/cpp/Makefile)
set(embedded_files ${PAXOSCOPE_GENERATED_DIR}/embedded_files.cpp)
add_custom_command(
  OUTPUT ${embedded_files}
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/embedded/embed_files.py ${embedded_files} ${carried_files}
  DEPENDS embedded/embed_files.py ${carried_files}
  COMMENT "Embedding the Go adapter and the starters" VERBATIM)
paxoscope_library(paxoscope_tester_shell ${shell_sources} ${embedded_files})
paxoscope_small(paxoscope_tester_shell)
paxoscope_precompile(paxoscope_tester_shell filesystem fstream future sstream)
target_link_libraries(paxoscope_tester_shell PUBLIC paxoscope_testing header_json Threads::Threads)
