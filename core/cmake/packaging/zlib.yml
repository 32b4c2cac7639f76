# The static zlib that web/package.sh installs for each system that it cross-compiles for.
channels: [conda-forge, nodefaults]
dependencies: [zlib=1.3.1]
