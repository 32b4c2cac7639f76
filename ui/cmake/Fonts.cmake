# The fonts, cut down to what the screen writes, as byte arrays in C++.
include(FontFiles)
set(PAXOSCOPE_FONT_SOURCES ${PAXOSCOPE_GENERATED_DIR}/ui/font_data.cpp ${PAXOSCOPE_GENERATED_DIR}/ui/font_data.h)
add_custom_command(
  OUTPUT ${PAXOSCOPE_FONT_SOURCES}
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_LIST_DIR}/embed_fonts.py ${PROJECT_SOURCE_DIR}/ui/kit/theme.h
          ${PAXOSCOPE_GENERATED_DIR}/ui ${font_files}
  DEPENDS ${CMAKE_CURRENT_LIST_DIR}/embed_fonts.py ${PROJECT_SOURCE_DIR}/ui/kit/theme.h
  COMMENT "Subsetting fonts" VERBATIM)
add_custom_target(font-sources DEPENDS ${PAXOSCOPE_FONT_SOURCES})
