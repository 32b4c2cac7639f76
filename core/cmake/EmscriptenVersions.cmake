# What differs between the supported versions of Emscripten.
if(EMSCRIPTEN_VERSION VERSION_LESS 3.1.6)
  message(FATAL_ERROR "Emscripten ${EMSCRIPTEN_VERSION} is too old; 3.1.6 or later is needed. "
                      "Set the environment variable EMSDK to a newer emsdk. Or unset it, and set PAXOSCOPE_PACKAGES=conda, with which "
                      "web/run.sh and tests/run.sh install a newer one.")
elseif(EMSCRIPTEN_VERSION VERSION_GREATER_EQUAL 7)
  message(WARNING "Paxoscope has not been tested with Emscripten ${EMSCRIPTEN_VERSION}, only with versions from 3.1.6 to 6.0.5. "
                  "If the build fails, set the environment variable EMSDK to an emsdk with one of those. Or unset it, and set "
                  "PAXOSCOPE_PACKAGES=conda.")
endif()

if(EMSCRIPTEN_VERSION VERSION_GREATER_EQUAL 3.1.27)
  add_link_options(-sSTACK_SIZE=5MB)  # the earlier default, which this version lowered to 64 KB
endif()
if(EMSCRIPTEN_VERSION VERSION_GREATER_EQUAL 4)
  add_link_options(-sEXPORTED_RUNTIME_METHODS=HEAPU8,HEAP32,HEAPU32)  # earlier versions always export them
endif()

# Debian keeps the Node modules that Emscripten needs beside it, where only Debian's own Node looks.
cmake_path(REPLACE_FILENAME EMSCRIPTEN_ROOT_PATH nodejs OUTPUT_VARIABLE system_node_modules)
if(IS_DIRECTORY ${system_node_modules})
  set(CMAKE_CXX_LINKER_LAUNCHER ${CMAKE_COMMAND} -E env NODE_PATH=${system_node_modules})
endif()
