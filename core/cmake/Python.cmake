# Finds a Python for the build's scripts. A machine may have several, so this takes the first that has the modules they need.
set(python_modules "tomllib, fontTools")
if(EMSCRIPTEN)
  string(APPEND python_modules ", markdown")
endif()

function(paxoscope_check_python result candidate)
  execute_process(COMMAND ${candidate} -c "import ${python_modules}" RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
  if(NOT status EQUAL 0)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

find_program(PAXOSCOPE_PYTHON python3 VALIDATOR paxoscope_check_python NO_CMAKE_FIND_ROOT_PATH)
if(NOT PAXOSCOPE_PYTHON)
  message(FATAL_ERROR "No Python 3.11 or later with the modules ${python_modules} was found. Install python3-fonttools and "
                      "python3-markdown (apt) or fonttools and markdown (conda-forge or pip), or put such a python3 on the PATH.")
endif()
