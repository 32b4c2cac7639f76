# The `paxoscope` program.
paxoscope_find_headers(header_cli11 CLI CLI11 CLI11::CLI11)
paxoscope_require_headers(header_cli11 CLI11 libcli11-dev cli11)
file(GLOB command_sources CONFIGURE_DEPENDS *.cpp */*.cpp test/autograder/*.cpp)
# CLI11 takes half of the time to compile, so the files that declare the options are a unit of their own.
paxoscope_join(command_sources ui_cli_options "/ui/cli/(main|.*/[a-z]+_(options|config))\\.cpp$")
paxoscope_join(command_sources ui_cli_test "/ui/cli/test/")
paxoscope_join(command_sources ui_cli "/ui/cli/" 14)
# A library, main() included: the tests link it with a table of protocols of their own.
paxoscope_library(paxoscope_command ${command_sources})
paxoscope_small(paxoscope_command)
paxoscope_precompile(paxoscope_command filesystem fstream future sstream)
target_link_libraries(paxoscope_command PUBLIC paxoscope_link paxoscope_histories paxoscope_tester_shell header_json PRIVATE header_cli11)
if(TARGET paxoscope_node)
  target_link_libraries(paxoscope_command PUBLIC paxoscope_server_sim paxoscope_node paxoscope_native)
  target_compile_definitions(paxoscope_command PRIVATE PAXOSCOPE_SERVERS)
endif()
paxoscope_executable(paxoscope ${PROJECT_SOURCE_DIR}/core/cmake/empty.cpp)
target_link_libraries(paxoscope PRIVATE paxoscope_command)
if(TARGET paxoscope_http)  # so that `cmake --install` works after building only the program
  add_dependencies(paxoscope paxoscope_http)
endif()
