# Copies the public headers, and all headers that they include, into one directory:
#   cmake -DTREE=DIRECTORY "-DROOTS=DIRECTORY;…" "-DHEADERS=PATH;…" [-DSTAMP=FILE] -P WriteIncludeTree.cmake
# Each path, like each include, is relative to one of the roots. The script sets `sources` to the files that it has read. It touches
# STAMP, and lists those files in the depfile STAMP.d.
#
# Our sources include each other by bare paths, such as "base/types.h", for which a compiler would take a user's header of that name.
# In the tree each such path is relative to the including file, which is where a compiler looks first. Line numbers stay the same.
cmake_policy(VERSION 3.25)
include(${CMAKE_CURRENT_LIST_DIR}/Paths.cmake)

# Sets RESULT to the file that PATH names in the first root that has it.
function(paxoscope_find_in_roots result path named_by)
  foreach(root IN LISTS ROOTS)
    if(EXISTS "${root}/${path}")
      set(${result} "${root}/${path}" PARENT_SCOPE)
      return()
    endif()
  endforeach()
  list(JOIN ROOTS ", " roots)
  message(FATAL_ERROR "${named_by} names ${path}, which is in none of the include roots: ${roots}")
endfunction()

# Copies SOURCE to PATH in the tree, and sets RESULT to the paths that it includes.
function(paxoscope_copy_header result source path)
  file(READ "${source}" text)
  cmake_path(GET path PARENT_PATH directory)
  string(REGEX MATCHALL "\n#include \"[^\"\n]+\"" directives "\n${text}")
  string(REGEX REPLACE "\n#include \"([^\"]+)\"" "\\1" includes "${directives}")
  string(ASCII 1 done)  # Marks a rewritten directive, whose new path may be the bare path of another header.
  foreach(bare IN LISTS includes)
    cmake_path(RELATIVE_PATH bare BASE_DIRECTORY "${directory}" OUTPUT_VARIABLE relative)
    string(REPLACE "#include \"${bare}\"" "#include ${done}\"${relative}\"" text "${text}")
  endforeach()
  string(REPLACE "#include ${done}" "#include " text "${text}")
  string(APPEND text "\n// Paxoscope's build wrote this file, <paxoscope/${path}>. To change it, edit the sources in core/.\n")

  # An unchanged header keeps its modification time, so that what includes it is not compiled again.
  set(old_text "")
  if(EXISTS "${TREE}/${path}")
    file(READ "${TREE}/${path}" old_text)
  endif()
  if(NOT text STREQUAL old_text)
    file(WRITE "${TREE}/${path}" "${text}")
  endif()
  set(${result} "${includes}" PARENT_SCOPE)
endfunction()

set(sources "")
set(paths "")
foreach(path IN LISTS HEADERS)
  set(named_by_${path} public-headers.txt)
endforeach()
set(waiting ${HEADERS})
while(waiting)
  list(POP_FRONT waiting path)
  paxoscope_find_in_roots(source ${path} ${named_by_${path}})
  paxoscope_copy_header(includes "${source}" ${path})
  list(APPEND sources "${source}")
  list(APPEND paths ${path})
  foreach(included IN LISTS includes)
    if(NOT DEFINED named_by_${included})
      set(named_by_${included} ${path})
      list(APPEND waiting ${included})
    endif()
  endforeach()
endwhile()

# The whole directory is installed, so it must not keep a header that has left the tree, nor that header's directory.
paxoscope_escape_glob(tree_glob "${TREE}")
file(GLOB_RECURSE entries LIST_DIRECTORIES true RELATIVE "${TREE}" "${tree_glob}/*")
foreach(entry IN LISTS entries)
  string(FIND ";${paths}" ";${entry}/" position)
  if(position EQUAL -1 AND NOT entry IN_LIST paths)
    file(REMOVE_RECURSE "${TREE}/${entry}")
  endif()
endforeach()

if(CMAKE_SCRIPT_MODE_FILE AND STAMP)
  string(REGEX REPLACE "[ #]" "\\\\\\0" rule "${STAMP}:;${sources}")
  string(REPLACE ";" " " rule "${rule}")
  file(WRITE "${STAMP}.d" "${rule}\n")
  file(TOUCH "${STAMP}")
endif()
