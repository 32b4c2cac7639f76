# A project that gets the library by FetchContent. tests/library.sh copies core/examples/tutorial.cpp beside it.
cmake_minimum_required(VERSION 3.25)
project(consumer LANGUAGES CXX)

include(FetchContent)
FetchContent_Declare(paxoscope GIT_REPOSITORY ${PAXOSCOPE_REPOSITORY} GIT_TAG main)
FetchContent_MakeAvailable(paxoscope)

add_executable(tutorial tutorial.cpp)
target_link_libraries(tutorial PRIVATE paxoscope::node paxoscope::native)
