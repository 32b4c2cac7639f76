# The toolchain file of the `web` preset. It loads Emscripten's own, from $EMSDK or else from the Emscripten on PATH.
if(NOT PAXOSCOPE_EMSCRIPTEN)
  if(NOT "$ENV{EMSDK}" STREQUAL "")
    set(emscripten_root "$ENV{EMSDK}/upstream/emscripten")
  else()
    # em-config is installed beside emcmake, which may be a wrapper script far from Emscripten's directory.
    execute_process(COMMAND em-config EMSCRIPTEN_ROOT OUTPUT_VARIABLE emscripten_root OUTPUT_STRIP_TRAILING_WHITESPACE)
  endif()
  if(NOT EXISTS "${emscripten_root}/cmake/Modules/Platform/Emscripten.cmake")
    message(FATAL_ERROR "Emscripten was not found (EMSDK is '$ENV{EMSDK}'). Run web/run.sh, which installs it; or put emcmake on "
                        "PATH; or set EMSDK to an emsdk directory in which you have run `emsdk install` and `emsdk activate`.")
  endif()
  set(PAXOSCOPE_EMSCRIPTEN "${emscripten_root}" CACHE PATH "Emscripten's directory")
endif()
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES PAXOSCOPE_EMSCRIPTEN)
include("${PAXOSCOPE_EMSCRIPTEN}/cmake/Modules/Platform/Emscripten.cmake")
