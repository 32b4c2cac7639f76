# Builds slides-libraries.js, the parts of Mediabunny and gifenc that write animations, and sets `encoders` to its path.
# All of Mediabunny would be four times as large, and the service worker downloads this file for every visitor.
set(by_hand "unpack that package into ${PAXOSCOPE_FETCH_DIR}/NAME-VERSION")
paxoscope_npm_package(mediabunny mediabunny@1.66.7 4183287ab2c9b12bea6a90bc73f5aadf1602b09a19c558ae42df03c93cab14e2 "${by_hand}")
paxoscope_npm_package(gifenc gifenc@1.0.3 29470c10132cd66ecac3b4da025b57ab9ec35df6e40215947f22eb2f14a128d4 "${by_hand}")
paxoscope_npm_package(esbuild esbuild-wasm@0.25.10 2ce2d3adcfd20c049ae51c3a2c2990729405a9430fa0cf9f05a07ff28d4387e6 "${by_hand}")
paxoscope_add_notice("Mediabunny, unmodified. Source code: https://github.com/Vanilagy/mediabunny" "Mozilla Public License 2.0" "" ""
                     ${mediabunny}/LICENSE)
paxoscope_add_notice(gifenc "MIT License" "" "" ${gifenc}/LICENSE.md)

set(encoders ${PROJECT_BINARY_DIR}/slides-libraries.js)
set(encoders_entry ${CMAKE_CURRENT_BINARY_DIR}/encoders-entry.mjs)
file(CONFIGURE OUTPUT ${encoders_entry} @ONLY CONTENT [[
export {BufferTarget, EncodedPacket, EncodedVideoPacketSource, Mp4OutputFormat, Output, WebMOutputFormat}
  from "@mediabunny@/dist/modules/src/index.js";
export {GIFEncoder, applyPalette, quantize} from "@gifenc@/dist/gifenc.esm.js";
]])
add_custom_command(
  OUTPUT ${encoders}
  COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} ${esbuild}/bin/esbuild ${encoders_entry} --bundle --minify --format=esm --log-level=error
          --legal-comments=none "--banner:js=// Mediabunny (MPL-2.0) and gifenc (MIT). See notices.txt." --outfile=${encoders}
  DEPENDS ${encoders_entry}
  COMMENT "Bundling the video and GIF writers" VERBATIM)
