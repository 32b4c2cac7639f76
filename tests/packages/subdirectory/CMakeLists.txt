# A project that has the library in a subdirectory. tests/library.sh configures it over ../fetch_content's build, so that it finds that
# project's clone, and need not compile the library again.
cmake_minimum_required(VERSION 3.25)
project(consumer LANGUAGES CXX)

add_subdirectory(build/_deps/paxoscope-src _deps/paxoscope-build)

add_executable(tutorial tutorial.cpp)
target_link_libraries(tutorial PRIVATE paxoscope::node paxoscope::native)
