# Builds slides-libraries.js, the parts of Mediabunny and gifenc that write animations, and sets `encoders` to its path.
# All of Mediabunny would be four times as large, and the service worker downloads this file for every visitor.
paxoscope_npm_package(mediabunny mediabunny@1.66.7 4183287ab2c9b12bea6a90bc73f5aadf1602b09a19c558ae42df03c93cab14e2)
paxoscope_npm_package(gifenc gifenc@1.0.3 29470c10132cd66ecac3b4da025b57ab9ec35df6e40215947f22eb2f14a128d4)
paxoscope_npm_package(esbuild esbuild-wasm@0.25.10 2ce2d3adcfd20c049ae51c3a2c2990729405a9430fa0cf9f05a07ff28d4387e6)

# Bundling removes the sources' own notices, so these repeat them.
paxoscope_add_notice("Mediabunny, unmodified" "Mozilla Public License 2.0" "" "" ${mediabunny}/LICENSE CREDITS
  "Copyright (c) 2026-present, Vanilagy and contributors"
  "Source code: src/ in the npm package mediabunny@1.66.7, and https://github.com/Vanilagy/mediabunny")
paxoscope_add_notice(gifenc "MIT License" "" "" ${gifenc}/LICENSE.md CREDITS
  "gifenc derives from these projects, which have the same licence:"
  "  gif.js, Copyright (c) 2013-2018 Johan Nordberg, with an LZW encoder by Kevin Weiner, Thibault Imbert and others"
  "  gif-codec, Copyright (c) 2018 Giovanni Cappellotto"
  "Its colour quantizer has the next notice.")
# gifenc does not ship the MPL's text. Mediabunny's copy is the standard one.
paxoscope_add_notice("PnnQuant.js, as modified in gifenc's colour quantizer" "Mozilla Public License 2.0" "" "" ${mediabunny}/LICENSE CREDITS
  "Copyright (C) 2004-2019 Mark Tyler and Dmitry Groshev"
  "Copyright (c) 2018-2021 Miller Cy Chan"
  "Source code: src/pnnquant2.js in the npm package gifenc@1.0.3, and https://github.com/mattdesl/gifenc"
  "Paxoscope does not change that file. The original project is https://github.com/mcychan/PnnQuant.js")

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
          --legal-comments=none "--banner:js=// Mediabunny (MPL-2.0), gifenc (MIT) and PnnQuant.js (MPL-2.0). See notices.txt." --outfile=${encoders}
  DEPENDS ${encoders_entry}
  COMMENT "Bundling the video and GIF writers" VERBATIM)
