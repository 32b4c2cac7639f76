# Writes the headers as other projects see them: cmake -DPLAN=FILE -P WriteIncludeTree.cmake. IncludeTree.cmake writes the plan, which
# sets `tree`, the directory to write; `paths`, the headers in it; and for each PATH either source_of_PATH, the file to copy, or
# targets_of_PATH, the headers that it forwards to.
#
# Our sources include each other by bare paths, such as "base/types.h", for which a compiler would take a user's header of that name.
# In the tree each such path is relative to the including file, which is where a compiler looks first. Line numbers stay the same.
cmake_minimum_required(VERSION 3.25)
include(${PLAN})

# Sets RESULT to TEXT with its includes relative to DIRECTORY. An include that names no header of the tree stays as it is.
function(make_includes_relative result text directory)
  string(REGEX MATCHALL "#include \"[^\"\n]+\"" directives "${text}")
  string(ASCII 1 done)  # Marks a rewritten directive, whose new path may be the bare path of another header.
  foreach(directive ${directives})
    string(REGEX REPLACE "#include \"(.+)\"" "\\1" bare "${directive}")
    foreach(path ${bare} compat/${bare})
      if(DEFINED source_of_${path} OR DEFINED targets_of_${path})
        cmake_path(RELATIVE_PATH path BASE_DIRECTORY "${directory}")
        string(REPLACE "${directive}" "#include ${done}\"${path}\"" text "${text}")
        break()
      endif()
    endforeach()
  endforeach()
  string(REPLACE "#include ${done}" "#include " text "${text}")
  set(${result} "${text}" PARENT_SCOPE)
endfunction()

foreach(path ${paths})
  if(DEFINED source_of_${path})
    file(READ "${source_of_${path}}" text)
  else()
    list(TRANSFORM targets_of_${path} REPLACE "^[^<].*" "\"\\0\"" OUTPUT_VARIABLE targets)
    list(JOIN targets "\n#include " targets)
    set(text "// Forwards an earlier header path.\n#pragma once\n\n#include ${targets}\n")
  endif()
  cmake_path(GET path PARENT_PATH directory)
  make_includes_relative(text "${text}" "${directory}")
  # GCC's `#pragma once` takes files with the same text and modification time for one file, so each text names its own path.
  string(APPEND text "\n// Paxoscope's build wrote this file, <paxoscope/${path}>. To change it, edit the sources in core/.\n")

  # An unchanged header keeps its modification time, so that what includes it is not compiled again.
  set(old_text "")
  if(EXISTS "${tree}/${path}")
    file(READ "${tree}/${path}" old_text)
  endif()
  if(NOT EXISTS "${tree}/${path}" OR NOT text STREQUAL old_text)
    file(WRITE "${tree}/${path}" "${text}")
  endif()
endforeach()

file(GLOB_RECURSE obsolete RELATIVE "${tree}" "${tree}/*.h")
list(REMOVE_ITEM obsolete ${paths})
foreach(path ${obsolete})
  file(REMOVE "${tree}/${path}")
endforeach()
