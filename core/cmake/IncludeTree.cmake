# The include tree: the headers as other projects see them, whether installed or in a parent project's build. Each header is one file
# of the tree, so `#pragma once` holds however a program spells its path. WriteIncludeTree.cmake says what it contains.
set(PAXOSCOPE_INCLUDE_TREE ${PROJECT_BINARY_DIR}/public-include/paxoscope)

# Sets RESULT to the lines of a list in this directory, without its comments.
function(paxoscope_read_list result name)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/${name})
  file(STRINGS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/${name} lines REGEX "^[^#]")
  set(${result} ${lines} PARENT_SCOPE)
endfunction()

paxoscope_read_list(PAXOSCOPE_INCLUDE_ROOTS include-roots.txt)
list(TRANSFORM PAXOSCOPE_INCLUDE_ROOTS REPLACE " .*" "")
list(TRANSFORM PAXOSCOPE_INCLUDE_ROOTS PREPEND ${PROJECT_SOURCE_DIR}/)

# Keeps the tree up to date whenever TARGET is built.
function(paxoscope_include_tree target)
  set(TREE ${PAXOSCOPE_INCLUDE_TREE})
  set(ROOTS ${PAXOSCOPE_INCLUDE_ROOTS})
  paxoscope_read_list(HEADERS public-headers.txt)
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/WriteIncludeTree.cmake)
  if(NOT PROJECT_IS_TOP_LEVEL)
    # A parent project compiles against the tree, and its editor reads it before anything is built. So CMake writes it as it
    # configures, and does so again after one of its sources has changed.
    include(${script})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})
    return()
  endif()

  # Here the tree is only installed, and editing a header must not cost a run of CMake.
  set(stamp ${PROJECT_BINARY_DIR}/public-include/written)
  add_custom_command(OUTPUT ${stamp} COMMAND ${CMAKE_COMMAND} -DTREE=${TREE} "-DROOTS=${ROOTS}" "-DHEADERS=${HEADERS}" -DSTAMP=${stamp} -P ${script}
                     DEPENDS ${script} DEPFILE ${stamp}.d COMMENT "Writing Paxoscope's include tree" VERBATIM)
  add_custom_target(paxoscope_include_tree DEPENDS ${stamp})
  add_dependencies(${target} paxoscope_include_tree)
endfunction()
