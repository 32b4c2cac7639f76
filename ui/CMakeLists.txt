# The command line; the screen, in Dear ImGui; and the native window around it.
paxoscope_thin_archives()
if(NOT EMSCRIPTEN)
  add_subdirectory(cli)
endif()
if(PAXOSCOPE_PARTS STREQUAL "command")
  return()
endif()

include(ImGui)  # compiled from source
include(Fonts)

paxoscope_glob(sources GLOB_RECURSE *.cpp)
list(FILTER sources EXCLUDE REGEX "${PAXOSCOPE_ROOT_REGEX}/ui/(arguments|book|cli|desktop|cmake)/")
if(EMSCRIPTEN)  # The page knows nothing of its C++ source.
  list(FILTER sources EXCLUDE REGEX "${PAXOSCOPE_ROOT_REGEX}/ui/views/tools/source/")
endif()
# The table of panels stays apart: a program can bring another one.
list(FILTER sources EXCLUDE REGEX "/tools/panels\\.cpp$")
if(PAXOSCOPE_PUBLISHING)  # In one unit with its many callers, the kit would be inlined, which enlarges the module.
  paxoscope_join(sources ui_kit kit)
endif()
paxoscope_join(sources ui)
paxoscope_library(paxoscope_ui ${sources} views/tools/panels.cpp ${PAXOSCOPE_FONT_SOURCES})
target_include_directories(paxoscope_ui PUBLIC ${PAXOSCOPE_ROOTS_OF_teaching})  # So the screen cannot include a protocol.
target_link_libraries(paxoscope_ui PUBLIC paxoscope_lab paxoscope_histories imgui)
add_dependencies(paxoscope_ui font-sources)
paxoscope_small(paxoscope_ui imgui)
paxoscope_precompile(paxoscope_ui engine/run/simulation.h ui/kit/view.h ui/kit/widgets.h)
paxoscope_without_exceptions(paxoscope_ui imgui)

# The book is written while the site is built, so the app does not contain its code.
paxoscope_glob(book_sources GLOB book/*.cpp)
paxoscope_join(book_sources ui_book)
set(book_texts ${CMAKE_CURRENT_SOURCE_DIR}/book/chapters.toml ${CMAKE_CURRENT_SOURCE_DIR}/book/comparison.toml)
set(book_text_source ${PAXOSCOPE_GENERATED_DIR}/ui/book_texts.cpp)
add_custom_command(
  OUTPUT ${book_text_source}
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/cmake/embed_book.py ${book_text_source} ${book_texts}
  DEPENDS cmake/embed_book.py ${book_texts}
  COMMENT "Embedding the book's texts" VERBATIM)
paxoscope_library(paxoscope_book ${book_sources} ${book_text_source})
set_target_properties(paxoscope_book PROPERTIES EXCLUDE_FROM_ALL ON)
target_link_libraries(paxoscope_book PUBLIC paxoscope_ui)
paxoscope_small(paxoscope_book)
paxoscope_without_exceptions(paxoscope_book)
if(EMSCRIPTEN OR PAXOSCOPE_FUZZ)
  return()
endif()

find_package(glfw3 3.3 QUIET)
find_package(OpenGL QUIET)
find_package(PNG QUIET)
if(glfw3_FOUND AND OPENGL_FOUND AND PNG_FOUND)
  add_library(imgui_glfw STATIC ${imgui_dir}/backends/imgui_impl_glfw.cpp)
  target_link_libraries(imgui_glfw PUBLIC imgui glfw)
  target_compile_definitions(imgui_glfw PRIVATE GLFW_INCLUDE_NONE)
  # The page fetches this trace when it is wanted, and the desktop program carries it.
  set(sample_failure ${PROJECT_SOURCE_DIR}/public/sample-failure.jsonl)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sample_failure})
  file(READ ${sample_failure} sample_trace)
  file(CONFIGURE OUTPUT ${PAXOSCOPE_GENERATED_DIR}/ui/sample_failure.h
       CONTENT "#pragma once\ninline constexpr char kSampleFailure[] = R\"trace(@sample_trace@)trace\";\n" @ONLY)
  paxoscope_glob(desktop_sources GLOB arguments/*.cpp desktop/*.cpp)
  list(FILTER desktop_sources EXCLUDE REGEX "/(main|live_request)\\.cpp$")
  paxoscope_join(desktop_sources ui_desktop_arguments arguments desktop/command_line.cpp)  # CLI11 is slow to compile.
  paxoscope_join(desktop_sources ui_desktop)
  # The addresses are compiled again here, because the libraries that have them need Boost.
  paxoscope_library(paxoscope_window ${desktop_sources} desktop/live_request.cpp ${PROJECT_SOURCE_DIR}/core/server/node/address.cpp)
  target_include_directories(paxoscope_window PUBLIC ${PROJECT_SOURCE_DIR}/core/server)
  target_link_libraries(paxoscope_window PRIVATE header_cli11 header_json PNG::PNG)
  if(TARGET header_boost)  # Without it, the app opens no live cluster.
    target_link_libraries(paxoscope_window PRIVATE header_boost)
    set_source_files_properties(desktop/live_request.cpp PROPERTIES COMPILE_DEFINITIONS PAXOSCOPE_HAS_BOOST)
  endif()
  target_link_libraries(paxoscope_window PUBLIC paxoscope_ui paxoscope_link imgui_gl imgui_glfw OpenGL::GL)
  paxoscope_small(paxoscope_window)
  # Without libportal, the file dialogs are those of zenity, kdialog or osascript.
  find_package(PkgConfig QUIET)
  if(PkgConfig_FOUND)
    pkg_check_modules(portal QUIET IMPORTED_TARGET libportal)
  endif()
  if(portal_FOUND)
    target_link_libraries(paxoscope_window PRIVATE PkgConfig::portal)
    target_compile_definitions(paxoscope_window PRIVATE PAXOSCOPE_HAS_PORTAL)
  endif()
  paxoscope_executable(paxoscope-desktop desktop/main.cpp)
  target_link_libraries(paxoscope-desktop PRIVATE paxoscope_window)
else()
  string(CONCAT reason "it needs GLFW 3.3, libpng and OpenGL's headers "
         "(apt: libglfw3-dev libpng-dev libgl1-mesa-dev; dnf: glfw-devel libpng-devel mesa-libGL-devel)")
  paxoscope_leave_out("${reason}" paxoscope-desktop paxoscope-pictures)
endif()
