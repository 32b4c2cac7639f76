# Makes a quick build install and package the published site instead of its own. The two cannot share objects, because the small
# module needs link-time optimization. The target `published-site` builds it without installing.

# The published build gets this one's project options, toolchain, flags and library locations.
set(settings "")
get_cmake_property(variables CACHE_VARIABLES)
list(FILTER variables INCLUDE REGEX "^(PAXOSCOPE_|CCACHE$|CMAKE_(BUILD_TYPE|TOOLCHAIN_FILE|PREFIX_PATH|CXX_FLAGS|CXX_COMPILER_LAUNCHER|EXE_LINKER_FLAGS))|_DIR$|_dir$")
list(REMOVE_ITEM variables PAXOSCOPE_PUBLISHED_BUILD)
foreach(variable ${variables})
  get_property(type CACHE ${variable} PROPERTY TYPE)
  if(NOT type MATCHES "^(INTERNAL|STATIC)$")
    string(APPEND settings "set(${variable} [==[$CACHE{${variable}}]==] CACHE STRING \"\")\n")
  endif()
endforeach()
file(CONFIGURE OUTPUT published-settings.cmake CONTENT "@settings@" @ONLY)

set(tool_environment "")
foreach(variable PATH CMAKE_PREFIX_PATH EM_BINARYEN_ROOT PAXOSCOPE_IMGUI_DIR)
  if(DEFINED ENV{${variable}})
    string(APPEND tool_environment " [==[${variable}=$ENV{${variable}}]==]")
  endif()
endforeach()
set(publish ${CMAKE_CURRENT_BINARY_DIR}/publish.cmake)
configure_file(${CMAKE_CURRENT_LIST_DIR}/publish.cmake.in ${publish} @ONLY)

add_custom_target(published-site COMMAND ${CMAKE_COMMAND} -P ${publish} COMMENT "Building the site for publishing" USES_TERMINAL VERBATIM)
install(SCRIPT ${publish})
install(SCRIPT ${PAXOSCOPE_PUBLISHED_BUILD}/web/cmake_install.cmake)
