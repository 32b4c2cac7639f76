# The cross compiler of web/package.sh.
channels: [conda-forge, nodefaults]
dependencies: [zig=0.15.2]
