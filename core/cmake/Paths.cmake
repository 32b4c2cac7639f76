# Globs and regular expressions that work wherever the project lies, even if its path has wildcards or the names of our directories.

# Sets RESULT to a glob that matches only PATH.
function(paxoscope_escape_glob result path)
  string(REGEX REPLACE "[][*?]" "[\\0]" glob "${path}")
  set(${result} "${glob}" PARENT_SCOPE)
endfunction()

# paxoscope_glob(RESULT GLOB|GLOB_RECURSE PATTERN…): like file(), for patterns that are relative to the current source directory.
function(paxoscope_glob result mode)
  paxoscope_escape_glob(directory ${CMAKE_CURRENT_SOURCE_DIR})
  set(patterns "")
  foreach(pattern ${ARGN})
    cmake_path(ABSOLUTE_PATH pattern BASE_DIRECTORY ${directory} NORMALIZE)
    list(APPEND patterns ${pattern})
  endforeach()
  file(${mode} files CONFIGURE_DEPENDS ${patterns})
  set(${result} ${files} PARENT_SCOPE)
endfunction()

# Matches the project's directory. A regular expression for a file's path must begin with this, unless it matches only the path's end.
string(REGEX REPLACE "[][*?+.^$|()]" "\\\\\\0" PAXOSCOPE_ROOT_REGEX "${PROJECT_SOURCE_DIR}")
string(PREPEND PAXOSCOPE_ROOT_REGEX "^")
