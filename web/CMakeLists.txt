# The static site: two modules (`app` with the screen, `engine` without), the page, the loader and the typings. All of it
# lies in the build folder, among the objects; `cmake --install` copies the published site alone.
include_directories(${PAXOSCOPE_ROOTS_OF_teaching} ${PAXOSCOPE_ROOTS_OF_lab})
set(web_link_options -sMODULARIZE -sEXPORT_ES6 -sENVIRONMENT=web,worker -sDYNAMIC_EXECUTION=0 -sFILESYSTEM=0
  -sALLOW_MEMORY_GROWTH -sEXPORTED_FUNCTIONS=_main,_malloc,_free -lembind
  -sINCOMING_MODULE_JS_API=instantiateWasm -sTEXTDECODER=2  # no glue for settings that nobody passes, or for browsers of 2016
  -fno-exceptions -fno-rtti)  # also picks the matching build of the Embind library
# With these, Binaryen does not rewrite the module. WASM_BIGINT changes no type of the API, which passes no 64-bit integer.
set(quick_link_options -O1 -sASSERTIONS=0)
if(EMSCRIPTEN_VERSION VERSION_LESS 4)  # Later versions enable it by default, and 6.0.8 deprecates the flag.
  list(INSERT quick_link_options 1 -sWASM_BIGINT)
endif()
if(PAXOSCOPE_TUNED AND NOT CMAKE_CXX_FLAGS MATCHES "(^| )-g")
  list(APPEND quick_link_options LINKER:--strip-all)  # The functions' names would be two thirds of the module.
endif()

function(paxoscope_module name)
  paxoscope_executable(${name} ${ARGN})
  set_target_properties(${name} PROPERTIES SUFFIX ".mjs")
  target_link_options(${name} PRIVATE ${web_link_options})
  if(NOT PAXOSCOPE_PUBLISHING)
    target_link_options(${name} PRIVATE ${quick_link_options})
    return()
  endif()
  # Browsers compile a function when it is first called: one that has swallowed all that only it calls costs a start the most.
  target_link_options(${name} PRIVATE -sBINARYEN_EXTRA_PASSES=--one-caller-inline-max-function-size=40,--shrink-level=1)
  if(EMSCRIPTEN_VERSION VERSION_EQUAL 3.1.6)
    # This version strips the module after Binaryen's last two passes, which discards their work.
    find_program(PAXOSCOPE_WASM_OPT wasm-opt NO_CMAKE_FIND_ROOT_PATH)
    if(PAXOSCOPE_WASM_OPT)
      add_custom_command(TARGET ${name} POST_BUILD
        COMMAND ${PAXOSCOPE_WASM_OPT} --enable-bulk-memory --enable-sign-ext --enable-nontrapping-float-to-int --shrink-level=1
                --generate-stack-ir --optimize-stack-ir ${PROJECT_BINARY_DIR}/${name}.wasm -o ${PROJECT_BINARY_DIR}/${name}.wasm
        VERBATIM)
    endif()
  endif()
  # Similar functions compress better side by side. This step is last, because Binaryen may reorder functions and locals itself.
  add_custom_command(TARGET ${name} POST_BUILD
    COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} ${CMAKE_CURRENT_LIST_DIR}/cmake/reorder_wasm.mjs ${PROJECT_BINARY_DIR}/${name}.wasm
    VERBATIM)
  paxoscope_glob(reorder_scripts GLOB cmake/*wasm*.mjs)
  set_property(TARGET ${name} APPEND PROPERTY LINK_DEPENDS ${reorder_scripts})
endfunction()

paxoscope_glob(binding_sources GLOB *.cpp)
paxoscope_join(binding_sources web_bindings bindings.cpp engine.cpp metrics.cpp progress.cpp questions.cpp story.cpp)
paxoscope_glob(app_sources GLOB app/*.cpp)
paxoscope_join(app_sources web_app)
paxoscope_glob(engine_sources GLOB engine/*.cpp)

# Embind's thread-local variable is plain only without -mbulk-memory, which -flto would bring in from the other units.
if(EMSCRIPTEN_VERSION VERSION_LESS 4)
  set_source_files_properties(values.cpp PROPERTIES COMPILE_OPTIONS "-mno-bulk-memory;-fno-lto")
endif()

add_library(paxoscope_bindings OBJECT ${binding_sources})
target_link_libraries(paxoscope_bindings PUBLIC paxoscope_lab)

# Its own table of scenarios, without most texts, and its own fonts: the linker takes neither from the library once it has one.
paxoscope_module(app ${app_sources} ${PAXOSCOPE_PAGE_BUILTIN_SOURCE} ${PAXOSCOPE_GENERATED_DIR}/ui/font_data_page.cpp)
target_link_libraries(app PRIVATE paxoscope_bindings paxoscope_ui)
paxoscope_small(app paxoscope_bindings)
# No glue for what the screen does not ask of GL.
target_link_options(app PRIVATE -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2 -sGL_TRACK_ERRORS=0
  -sGL_SUPPORT_AUTOMATIC_ENABLE_EXTENSIONS=0 -sGL_EXTENSIONS_IN_PREFIXED_FORMAT=0)

# Ninja starts steps in the order of their declaration, so this shorter link runs beside the app's.
paxoscope_module(engine ${engine_sources})
target_link_libraries(engine PRIVATE paxoscope_bindings)
set(engine_files ${PROJECT_BINARY_DIR}/engine.wasm ${PROJECT_BINARY_DIR}/engine.mjs)

# --- the book. Its module runs once, during the build, so it is linked quickly instead of well.
set(PAXOSCOPE_SITE_URL "" CACHE STRING "The address at which the site is published, for canonical links and the sitemap")
paxoscope_executable(book-writer EXCLUDE_FROM_ALL book/main.cpp)
set_target_properties(book-writer PROPERTIES SUFFIX ".mjs")
target_link_libraries(book-writer PRIVATE paxoscope_book)
target_link_options(book-writer PRIVATE ${web_link_options} ${quick_link_options} -Wl,--lto-O0)
set(book ${PROJECT_BINARY_DIR}/book)
add_custom_command(
  OUTPUT ${book}/index.html
  COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} ${CMAKE_CURRENT_LIST_DIR}/cmake/write_book.mjs $<TARGET_FILE:book-writer> ${PROJECT_BINARY_DIR}
          ${PAXOSCOPE_SITE_URL}
  DEPENDS book-writer cmake/write_book.mjs book/book.css
  COMMENT "Writing the book" VERBATIM)
add_custom_target(book-pages DEPENDS ${book}/index.html)

# The page loads the app's glue as app.js, because many LMS servers do not know the .mjs extension.
set(app_wasm ${PROJECT_BINARY_DIR}/app.wasm)
set(app_files ${app_wasm} ${PROJECT_BINARY_DIR}/app.js)

# --- files that are copied. The page's modules are minified instead, below.
paxoscope_glob(page_files GLOB ../public/*)
list(FILTER page_files EXCLUDE REGEX "/index\\.html$")
set(page_modules ${page_files})
list(FILTER page_modules INCLUDE REGEX "\\.js$")
list(FILTER page_modules EXCLUDE REGEX "/(opening|worker)\\.js$")  # One is a plain script, and a test patches the other.
paxoscope_glob(script_files GLOB *.js *.d.ts)
list(FILTER script_files EXCLUDE REGEX "/service-worker\\.js$")
set(copies "")
set(minified "")
foreach(file ${page_files} ${script_files} ${PAXOSCOPE_PAGE_SCENARIOS} ${PAXOSCOPE_REFERENCE_FILES} ${PAXOSCOPE_GENERATED_DIR}/ui/fonts.json)
  get_filename_component(name ${file} NAME)
  set(copy ${PROJECT_BINARY_DIR}/${name})
  if(file IN_LIST page_modules)
    list(APPEND minified ${copy})
  else()
    add_custom_command(OUTPUT ${copy} COMMAND ${CMAKE_COMMAND} -E copy ${file} ${copy} DEPENDS ${file} VERBATIM)
    list(APPEND copies ${copy})
  endif()
endforeach()

# --- codes for phones: a plain script, which becomes a module
find_file(PAXOSCOPE_QRCODE qrcode.js PATH_SUFFIXES qrcode-generator PATHS ${system_node_modules} ENV NODE_PATH NO_DEFAULT_PATH
          NO_CMAKE_FIND_ROOT_PATH)
if(NOT PAXOSCOPE_QRCODE)
  paxoscope_npm_package(qrcode_directory qrcode-generator@1.4.4 ab6ed47d378877441deae95972e07b2716c26545a735a23aa6b9d442b33026ed
                        node-qrcode-generator)
  set(PAXOSCOPE_QRCODE ${qrcode_directory}/qrcode.js)
endif()
set(qrcode ${PROJECT_BINARY_DIR}/qrcode.js)
file(READ ${PAXOSCOPE_QRCODE} qrcode_source)
file(CONFIGURE OUTPUT ${qrcode} CONTENT "@qrcode_source@\nexport default qrcode;\n" @ONLY)

include(cmake/Encoders.cmake)
include(cmake/Zip.cmake)

# --- the page's modules and the app's glue. They share one run, because esbuild takes seconds to start.
add_custom_command(
  OUTPUT ${minified} ${PROJECT_BINARY_DIR}/app.js
  COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} ${esbuild}/bin/esbuild ${page_modules} $<TARGET_FILE:app> --minify --format=esm --log-level=error
          --entry-names=[name] --outdir=${PROJECT_BINARY_DIR}
  DEPENDS app ${page_modules}
  COMMENT "Minifying the page's scripts" VERBATIM)

# --- the page itself: knows the size of the app and names the scenarios before any WebAssembly arrives
set(page ${PROJECT_BINARY_DIR}/index.html)
add_custom_command(
  OUTPUT ${page}
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_LIST_DIR}/cmake/write_page.py ${PROJECT_SOURCE_DIR}/public/index.html ${page}
          ${app_wasm} --site-url=${PAXOSCOPE_SITE_URL} ${PAXOSCOPE_SCENARIO_FILES}
  DEPENDS app ${CMAKE_CURRENT_LIST_DIR}/cmake/write_page.py ${PROJECT_SOURCE_DIR}/public/index.html
          ${page_files} ${script_files} ${PAXOSCOPE_SCENARIO_FILES}
  COMMENT "Writing index.html" VERBATIM)

# --- what the page ships of others, with their terms
set(notices ${PROJECT_BINARY_DIR}/notices.txt)
paxoscope_add_notice("QR Code Generator for JavaScript" "MIT License" ${PAXOSCOPE_QRCODE} node-qrcode-generator)
paxoscope_add_notice("Emscripten runtime with musl, libc++ and compiler-rt" "MIT License and the Apache License 2.0 with LLVM exceptions"
                     ${EMSCRIPTEN_ROOT_PATH} emscripten ${EMSCRIPTEN_ROOT_PATH}/LICENSE)
paxoscope_write_notices(${notices})

# --- the service worker knows every file of the page by its content
set(first_files ${page} ${app_files})
set(later_files ${PROJECT_BINARY_DIR}/counterexamples.json ${PROJECT_BINARY_DIR}/scenarios.json ${PROJECT_BINARY_DIR}/released.json
    ${PROJECT_BINARY_DIR}/fonts.json ${notices} ${qrcode} ${encoders} ${zip_library})
foreach(file ${page_files} loader.js simulation.js link.js)
  get_filename_component(name ${file} NAME)
  if(name MATCHES "^(atlas|survival|sample-failure|slides-|live)")  # pages of their own, and files that are fetched on request
    list(APPEND later_files ${PROJECT_BINARY_DIR}/${name})
  else()
    list(APPEND first_files ${PROJECT_BINARY_DIR}/${name})
  endif()
endforeach()
# A teacher may correct these on the published site, so they are neither known by their content nor compressed in advance.
list(TRANSFORM PAXOSCOPE_REFERENCE_FILES REPLACE "^.*/" ${PROJECT_BINARY_DIR}/ OUTPUT_VARIABLE editable_files)
# Their names, for a copy of the page that goes elsewhere (public/scorm-file.js).
set(names ${PROJECT_BINARY_DIR}/files.json)
list(APPEND later_files ${names})
set(all_names "")
foreach(file ${first_files} ${later_files} ${editable_files})
  get_filename_component(name ${file} NAME)
  list(APPEND all_names "\"${name}\"")
endforeach()
list(JOIN all_names ", " all_names)
file(CONFIGURE OUTPUT ${names} CONTENT "[@all_names@]\n" @ONLY)

set(service_worker ${PROJECT_BINARY_DIR}/service-worker.js)
set(manual ${PROJECT_BINARY_DIR}/docs)
set(cached_files ${first_files} --later ${later_files} --editable ${editable_files} --book ${book} --manual ${manual})
set(book_index ${book}/index.html)
if(PAXOSCOPE_EDITING)  # A reload must show an edit at once, and unoptimized code takes minutes to write the book.
  set(cached_files --later --editable --book ${book})
  set(book_index "")
endif()
add_custom_command(
  OUTPUT ${service_worker}
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_LIST_DIR}/cmake/write_service_worker.py
          ${CMAKE_CURRENT_LIST_DIR}/service-worker.js ${service_worker} ${cached_files}
  DEPENDS ${book_index} app ${PROJECT_BINARY_DIR}/app.js ${copies} ${minified} ${page} ${notices} ${encoders} ${zip_library} ${CMAKE_CURRENT_LIST_DIR}/cmake/write_service_worker.py
          ${CMAKE_CURRENT_LIST_DIR}/service-worker.js ${manual}/index.html
  COMMENT "Writing service-worker.js" VERBATIM)

# --- the manual. SCORM packages leave it out.
set(PAXOSCOPE_RELEASE_URL "" CACHE STRING "The address of the release's files, for the install command in the manual")
paxoscope_glob(manual_sources GLOB docs/* ../core/rules/*.md ../ui/pictures/*)
file(CONFIGURE OUTPUT manual-sources.txt CONTENT "@manual_sources@" @ONLY)  # changes when a page is deleted
add_custom_command(
  OUTPUT ${manual}/index.html
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${manual}
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_LIST_DIR}/cmake/write_manual.py ${manual} ${PAXOSCOPE_RELEASE_URL}
  DEPENDS ${manual_sources} ${CMAKE_CURRENT_BINARY_DIR}/manual-sources.txt cmake/write_manual.py
  COMMENT "Writing the manual" VERBATIM)

# Every step of a target waits for the programs that the target depends on, so the steps that need no program have their own.
add_custom_target(site-assets DEPENDS ${copies} ${encoders} ${zip_library} ${manual}/index.html)
add_dependencies(site-assets scenario-sources font-sources)
add_custom_target(site ALL DEPENDS ${service_worker})
add_dependencies(site site-assets engine)
if(PAXOSCOPE_EDITING)
  install(CODE [[message(FATAL_ERROR "A site for editing cannot be installed. Install the build of the web preset.")]])
  return()
endif()
add_dependencies(site book-pages)
if(PAXOSCOPE_PUBLISHING)
  set(site_files ${app_files} ${engine_files} ${copies} ${minified} ${page} ${notices} ${qrcode} ${encoders} ${zip_library} ${names} ${service_worker})
  list(REMOVE_ITEM site_files ${editable_files})
  install(FILES ${editable_files} DESTINATION .)
  include(cmake/Install.cmake)
else()
  include(cmake/Publish.cmake)
endif()

# `cpack --config build/web/CPackConfig.cmake -B build/web`: the installed site as build/web/paxoscope-site.zip
set(CPACK_GENERATOR ZIP)
set(CPACK_PACKAGE_FILE_NAME paxoscope-site)
include(CPack)
