# conda-forge's Emscripten 4.0.9 depends on Binaryen 117, which cannot optimize its output. One environment cannot hold both
# versions, so this is a second one. EM_BINARYEN_ROOT must name its directory.
name: paxoscope-binaryen
channels:
  - conda-forge
  - nodefaults
dependencies:
  - binaryen 121.*
