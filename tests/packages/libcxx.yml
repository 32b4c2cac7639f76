# The libraries against which tests/packages/libcxx.sh compiles. Their headers serve for each of its systems.
channels: [conda-forge, nodefaults]
dependencies: [asio, benchmark, cli11, cpp-expected, doctest, glfw, libboost-headers, libpng, nlohmann_json, openssl, rapidcheck, tomlplusplus, xxhash, zlib]
