# Builds program.cpp against the installed package. tests/library.sh runs it.
cmake_minimum_required(VERSION 3.25)
project(first-release-program LANGUAGES CXX)
find_package(paxoscope REQUIRED COMPONENTS core native)
add_executable(program program.cpp)
target_link_libraries(program PRIVATE paxoscope::native)
