# Builds zip.js, the part of fflate that writes a zip archive, and sets `zip_library` to its path. Needs Encoders.cmake's esbuild.
paxoscope_npm_package(fflate fflate@0.8.2 61fd5061e2fc8e5e3e3129f7f2fec7bd78a313e1bf4becbf1cc1cc9998d141dc)
paxoscope_add_notice(fflate "MIT License" "" "" ${fflate}/LICENSE)

set(zip_library ${PROJECT_BINARY_DIR}/zip.js)
set(zip_entry ${CMAKE_CURRENT_BINARY_DIR}/zip-entry.mjs)
file(CONFIGURE OUTPUT ${zip_entry} @ONLY CONTENT [[
export {zipSync} from "@fflate@/esm/browser.js";
]])
add_custom_command(
  OUTPUT ${zip_library}
  COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} ${esbuild}/bin/esbuild ${zip_entry} --bundle --minify --format=esm --log-level=error
          --legal-comments=none "--banner:js=// fflate (MIT). See notices.txt." --outfile=${zip_library}
  DEPENDS ${zip_entry}
  COMMENT "Bundling the zip writer" VERBATIM)
