# Compresses and installs `site_files`, the book and the manual. The build compresses quickly; an installation makes the files as small
# as possible, which takes a minute.
set(compress ${CMAKE_CURRENT_LIST_DIR}/compress.mjs)
list(TRANSFORM site_files APPEND .br OUTPUT_VARIABLE compressed)
list(TRANSFORM site_files APPEND .gz OUTPUT_VARIABLE gzipped)
list(APPEND compressed ${gzipped})
set(compress_inputs ${site_files})
list(REMOVE_ITEM compress_inputs ${app_wasm} ${engine_files})  # the two targets write these
add_custom_command(
  OUTPUT ${compressed}
  COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} ${compress} ${site_files} ${book}
  DEPENDS app engine ${compress_inputs} ${book_index} ${compress}
  COMMENT "Compressing the site" VERBATIM)
target_sources(site PRIVATE ${compressed})

file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/compressed)  # Under `sudo cmake --install`, root would create and own it.
install(FILES ${site_files} ${compressed} DESTINATION .)
install(CODE "
  if(NOT \"\$ENV{PAXOSCOPE_COMPRESSION}\" STREQUAL quick)
    message(STATUS \"Compressing the site at the best quality\")
    set(files \"${site_files}\")
    list(TRANSFORM files REPLACE \"^.*/\" \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/\")
    execute_process(COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} \"${compress}\" --best \"${PROJECT_BINARY_DIR}/compressed\" \${files}
                    COMMAND_ERROR_IS_FATAL ANY)
  endif()")
install(DIRECTORY ${manual} ${book} DESTINATION .)
install(FILES ${PROJECT_BINARY_DIR}/sitemap.xml DESTINATION . OPTIONAL)
