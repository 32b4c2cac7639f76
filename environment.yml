# Build tools and libraries from conda-forge, for systems without a recent apt. web/run.sh and tests/run.sh create this environment,
# and the one in core/cmake/binaryen.yml, with micromamba, mamba or conda. The native C++ compiler is the system's.
name: paxoscope
channels:
  - conda-forge
  - nodefaults
dependencies:
  # Build tools
  - cmake >=3.25
  - ninja
  - ccache
  - emscripten 4.0.9
  - nodejs >=20
  - python >=3.11
  - fonttools
  - brotli-python
  - markdown
  # Libraries
  - cpp-expected
  - nlohmann_json
  - cli11
  - zlib
  - libboost-headers
  - openssl
  - xxhash
  - glfw
  - libpng
  # Tests
  - asio
  - curl
  - doctest
  - rapidcheck
  - tomlplusplus
  - redis-server
  - redis-py
