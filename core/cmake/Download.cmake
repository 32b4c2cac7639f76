# Downloads what the machine does not have. Every download is verified against a checksum and kept for all presets.
set(PAXOSCOPE_FETCH_DIR ${PROJECT_SOURCE_DIR}/build/fetched CACHE PATH "Fetched sources, shared by all presets")

# Unpacks an archive that contains one top-level directory, which becomes DIRECTORY.
function(paxoscope_unpack archive directory)
  set(scratch ${directory}.unpacking)
  file(REMOVE_RECURSE ${scratch} ${directory})
  file(ARCHIVE_EXTRACT INPUT ${archive} DESTINATION ${scratch})
  file(GLOB top ${scratch}/*)
  file(RENAME ${top} ${directory})
  file(REMOVE_RECURSE ${scratch})
endfunction()

# paxoscope_npm_package(VARIABLE NAME@VERSION SHA256 ALTERNATIVE)
# Sets VARIABLE to the unpacked package. npm downloads it, so the user's registry settings apply; none of its scripts run.
# ALTERNATIVE tells the user how to do without npm.
function(paxoscope_npm_package variable package sha256 alternative)
  string(REPLACE "@" "-" name ${package})
  set(directory ${PAXOSCOPE_FETCH_DIR}/${name})
  set(${variable} ${directory} PARENT_SCOPE)
  if(EXISTS ${directory})
    return()
  endif()
  file(LOCK ${PAXOSCOPE_FETCH_DIR}/download.lock GUARD FUNCTION)
  if(EXISTS ${directory})  # another configuration has fetched it meanwhile
    return()
  endif()
  find_program(PAXOSCOPE_NPM npm NO_CMAKE_FIND_ROOT_PATH)
  if(NOT PAXOSCOPE_NPM)
    message(FATAL_ERROR "npm is needed to download ${package}, but was not found. Install Node.js, or ${alternative}.")
  endif()
  message(STATUS "Fetching ${package} from npm")
  # Under an outer `npm pack` or `npm publish`, the environment may carry --dry-run and another destination.
  execute_process(COMMAND ${PAXOSCOPE_NPM} pack --no-dry-run --loglevel=error --pack-destination ${PAXOSCOPE_FETCH_DIR} ${package}
                  WORKING_DIRECTORY ${PAXOSCOPE_FETCH_DIR} OUTPUT_QUIET)
  if(NOT EXISTS ${directory}.tgz)
    message(FATAL_ERROR "npm could not download ${package}. Check the network, or ${alternative}.")
  endif()
  file(SHA256 ${directory}.tgz actual)
  if(NOT actual STREQUAL sha256)
    file(REMOVE ${directory}.tgz)
    message(FATAL_ERROR "The download of ${package} has the SHA-256 ${actual} instead of ${sha256}, and was deleted.")
  endif()
  paxoscope_unpack(${directory}.tgz ${directory})
  file(REMOVE ${directory}.tgz)
endfunction()
