# What needs files, sockets or other native libraries: configurations in HOCON and TOML, the file logger, servers.
find_path(HOCON_DIR hocon/config.hpp)
find_library(HOCON_LIBRARY cpp-hocon)
find_path(LEATHERMAN_DIR leatherman/locale/locale.hpp)
find_library(BOOST_REGEX_LIBRARY boost_regex)
if(HOCON_DIR AND HOCON_LIBRARY AND LEATHERMAN_DIR AND BOOST_REGEX_LIBRARY)
  file(GLOB configuration_sources CONFIGURE_DEPENDS configuration/*.cpp)
  paxoscope_join_folders(configuration_sources configuration)
  paxoscope_library(paxoscope_native ${configuration_sources})
  # cpp-hocon's headers format their messages with Boost's regular expressions.
  target_link_libraries(paxoscope_native PUBLIC paxoscope_core PRIVATE ${HOCON_LIBRARY} ${BOOST_REGEX_LIBRARY})
else()
  message(STATUS "paxoscope_native is left out: cpp-hocon was not found (apt-get install libcpp-hocon-dev "
                 "libleatherman-dev libboost-dev libboost-regex-dev)")
endif()

# Real servers of any protocol.
find_package(Threads QUIET)
find_path(ASIO_DIR boost/asio.hpp)
find_path(XXHASH_DIR xxhash.h)
find_path(NLOHMANN_DIR nlohmann/json.hpp)
find_package(OpenSSL QUIET)
if(ASIO_DIR AND XXHASH_DIR AND NLOHMANN_DIR AND Threads_FOUND AND OPENSSL_FOUND)
  file(GLOB sources CONFIGURE_DEPENDS *.cpp files/*.cpp clients/*.cpp)
  paxoscope_join(sources node "/core/node/")
  paxoscope_library(paxoscope_node ${sources})
  target_link_libraries(paxoscope_node PUBLIC paxoscope_core Threads::Threads OpenSSL::SSL)
else()
  message(STATUS "serve is left out: Boost.Asio, xxHash, nlohmann-json or OpenSSL was not found "
                 "(apt-get install libboost-dev libxxhash-dev nlohmann-json3-dev libssl-dev)")
endif()
