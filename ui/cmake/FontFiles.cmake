# Sets font_files to a list of NAME=FILE. Each font comes from the system if it is installed there, and from npm otherwise.
include(${CMAKE_CURRENT_LIST_DIR}/../../core/cmake/Paths.cmake)
set(PAXOSCOPE_FONTS "$ENV{PAXOSCOPE_FONTS}" CACHE PATH "The directory below which to look for fonts; empty: the system's font directories")
set(font_directories ${PAXOSCOPE_FONTS})
if(APPLE AND NOT PAXOSCOPE_FONTS)
  set(font_directories /Library/Fonts $ENV{HOME}/Library/Fonts)
elseif(NOT PAXOSCOPE_FONTS)
  string(REPLACE ":" ";" font_directories "/usr/share:/usr/local/share:$ENV{XDG_DATA_DIRS}:$ENV{HOME}/.local/share")
  list(FILTER font_directories INCLUDE REGEX "^/")
  list(TRANSFORM font_directories APPEND /fonts)
endif()

# paxoscope_find_font(NAME STEM DEBIAN_PACKAGE NPM_PACKAGE SHA256 FILE_IN_NPM_PACKAGE)
# Appends the font to font_files, and sets font_file and npm_directory (empty for a font of the system).
function(paxoscope_find_font name stem debian_package npm_package sha256 npm_file)
  set(found "")
  set(npm_directory "")
  foreach(directory ${font_directories})
    paxoscope_escape_glob(directory ${directory})
    file(GLOB_RECURSE matches ${directory}/${stem}.otf ${directory}/${stem}.ttf)
    list(APPEND found ${matches})
  endforeach()
  if(found)
    list(GET found 0 file)
  else()
    if(PAXOSCOPE_FONTS)
      set(debian_package "")  # Installing it would not help, because the system's directories are not searched.
    endif()
    paxoscope_npm_package(npm_directory ${npm_package} ${sha256} ${debian_package})
    string(REGEX REPLACE "\\.woff2$" ".ttf" file ${npm_directory}/${npm_file})
  endif()
  if(NOT EXISTS ${file})
    execute_process(COMMAND ${PAXOSCOPE_PYTHON} -m fontTools.ttLib.woff2 decompress -o ${file}.part ${npm_directory}/${npm_file}
                    RESULT_VARIABLE status OUTPUT_QUIET ERROR_VARIABLE errors)
    if(NOT status EQUAL 0)
      message(FATAL_ERROR "${npm_file} could not be decompressed. ${PAXOSCOPE_PYTHON} needs the module brotli for that: install "
                          "python3-brotli (apt), brotli-python (conda-forge) or brotli (pip).\n${errors}")
    endif()
    file(RENAME ${file}.part ${file})
  endif()
  set(font_files ${font_files} ${name}=${file} PARENT_SCOPE)
  set(font_file ${file} PARENT_SCOPE)
  set(npm_directory ${npm_directory} PARENT_SCOPE)
endfunction()

set(font_files "")
set(font_licence "SIL Open Font License 1.1")
set(inter fonts-inter inter-ui@4.1.1 e392e4d71f18a7c1f23dfecd833d68fa05eeab41862686584e80fd2b5d87e9c0)
paxoscope_find_font(inter_regular Inter-Regular ${inter} web/Inter-Regular.woff2)
paxoscope_find_font(inter_semibold Inter-SemiBold ${inter} web/Inter-SemiBold.woff2)
list(TRANSFORM npm_directory APPEND /LICENSE.txt OUTPUT_VARIABLE licence_file)
paxoscope_add_notice("Inter (a subset)" ${font_licence} ${font_file} fonts-inter ${licence_file})

paxoscope_find_font(jetbrains_mono JetBrainsMono-Medium fonts-jetbrains-mono jetbrains-mono@1.0.6
                    6c94284d9b510f302b429cb44b72e05d73f2e6023d793fd1ede267c64740242c fonts/webfonts/JetBrainsMono-Medium.woff2)
paxoscope_add_notice("JetBrains Mono (a subset)" ${font_licence} ${font_file} fonts-jetbrains-mono)

paxoscope_find_font(font_awesome fontawesome-webfont fonts-font-awesome font-awesome@4.7.0
                    92042b715919e17499ded134884b0318fd88041efac9b0f3204069df52222a61 fonts/fontawesome-webfont.ttf)
# After Debian 13, fonts-font-awesome has version 7, and depends on fonts-font-awesome-legacy, which has this file.
paxoscope_add_notice("Font Awesome 4.7 (a subset of the font)" ${font_licence} ${font_file} "fonts-font-awesome-legacy;fonts-font-awesome")
