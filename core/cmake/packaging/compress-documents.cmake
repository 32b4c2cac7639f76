# Compresses the staged man pages and changelogs as Debian's policy requires: at the highest level, and without a timestamp.
set(share "${CPACK_TEMPORARY_DIRECTORY}/*${CPACK_PACKAGING_INSTALL_PREFIX}/share")
file(GLOB documents "${share}/man/man1/*.1" "${share}/doc/*/changelog" "${share}/doc/*/NEWS")
execute_process(COMMAND gzip -9 --no-name ${documents} COMMAND_ERROR_IS_FATAL ANY)
