# The fonts, cut down to what the screen writes, as byte arrays in C++.
include(FontFiles)
set(PAXOSCOPE_FONT_SOURCES ${PAXOSCOPE_GENERATED_DIR}/ui/font_data.cpp ${PAXOSCOPE_GENERATED_DIR}/ui/font_data.h)
# The page's copy, with fewer letters, and the file from which it fetches the others.
set(page_fonts ${PAXOSCOPE_GENERATED_DIR}/ui/font_data_page.cpp ${PAXOSCOPE_GENERATED_DIR}/ui/fonts.json)
add_custom_command(
  OUTPUT ${PAXOSCOPE_FONT_SOURCES} ${page_fonts}
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_LIST_DIR}/embed_fonts.py ${PROJECT_SOURCE_DIR}/ui/kit/theme.h
          ${PAXOSCOPE_GENERATED_DIR}/ui ${font_files}
  DEPENDS ${CMAKE_CURRENT_LIST_DIR}/embed_fonts.py ${PROJECT_SOURCE_DIR}/ui/kit/theme.h
  COMMENT "Subsetting fonts" VERBATIM)
add_custom_target(font-sources DEPENDS ${PAXOSCOPE_FONT_SOURCES} ${page_fonts})
