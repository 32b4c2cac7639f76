# The include tree: the headers as other projects see them, whether installed or in a parent project's build. Each header is one file
# of the tree, so `#pragma once` holds however a program spells its path. WriteIncludeTree.cmake says how it differs from core/.
set(PAXOSCOPE_INCLUDE_TREE ${PROJECT_BINARY_DIR}/public-include/paxoscope)

# Sets RESULT to the lines of a list in this directory, without its comments.
function(paxoscope_read_list result name)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/${name})
  file(STRINGS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/${name} lines REGEX "^[^#]")
  set(${result} ${lines} PARENT_SCOPE)
endfunction()

# paxoscope_include_tree(TARGET HEADERS HEADER… FORWARDS LINE…)
# Defines TARGET, which keeps the tree up to date. Each HEADER is relative to core/. Each LINE is as in forwarding-headers.txt.
function(paxoscope_include_tree target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "HEADERS;FORWARDS")
  set(plan "set(tree [[${PAXOSCOPE_INCLUDE_TREE}]])\n")
  set(paths ${arg_HEADERS})
  set(sources "")
  foreach(header ${arg_HEADERS})
    list(APPEND sources ${PROJECT_SOURCE_DIR}/core/${header})
    string(APPEND plan "set(source_of_${header} [[${PROJECT_SOURCE_DIR}/core/${header}]])\n")
  endforeach()
  foreach(forward ${arg_FORWARDS})
    if(NOT forward MATCHES "^([^ ]+) (.+)$")
      message(FATAL_ERROR "The line '${forward}' of forwarding-headers.txt needs an old path and at least one header.")
    endif()
    list(APPEND paths ${CMAKE_MATCH_1})
    string(APPEND plan "set(targets_of_${CMAKE_MATCH_1} ${CMAKE_MATCH_2})\n")
  endforeach()
  set(plan_file ${PROJECT_BINARY_DIR}/public-include/plan.cmake)
  file(CONFIGURE OUTPUT ${plan_file} CONTENT "@plan@set(paths @paths@)\n" @ONLY)

  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/WriteIncludeTree.cmake)
  set(write ${CMAKE_COMMAND} -DPLAN=${plan_file} -P ${script})
  set(stamp ${PROJECT_BINARY_DIR}/public-include/written)
  list(TRANSFORM paths PREPEND ${PAXOSCOPE_INCLUDE_TREE}/)
  add_custom_command(OUTPUT ${stamp} BYPRODUCTS ${paths} COMMAND ${write} COMMAND ${CMAKE_COMMAND} -E touch ${stamp}
                     DEPENDS ${sources} ${plan_file} ${script} COMMENT "Writing Paxoscope's include tree" VERBATIM)
  add_custom_target(${target} DEPENDS ${stamp})
  if(NOT PROJECT_IS_TOP_LEVEL)  # A parent project's editor and linter read the headers before anything is built.
    execute_process(COMMAND ${write} COMMAND_ERROR_IS_FATAL ANY)
  endif()
endfunction()
