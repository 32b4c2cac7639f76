# What needs files, sockets or other native libraries: configurations in HOCON and TOML, the file logger, servers.
include_directories(${PAXOSCOPE_ROOTS_OF_server})

find_path(HOCON_DIR hocon/config.hpp)
find_library(HOCON_LIBRARY cpp-hocon)
find_path(LEATHERMAN_DIR leatherman/locale/locale.hpp)
find_library(BOOST_REGEX_LIBRARY boost_regex)
paxoscope_find_headers(header_boost boost Boost Boost::headers)
option(PAXOSCOPE_HOCON "Read HOCON configuration files if cpp-hocon is found; TOML is always read" ON)
paxoscope_glob(configuration_sources GLOB configuration/*.cpp)
list(REMOVE_ITEM configuration_sources ${shared_server_sources})  # paxoscope_core has these.
if(PAXOSCOPE_HOCON AND HOCON_DIR AND HOCON_LIBRARY AND LEATHERMAN_DIR AND BOOST_REGEX_LIBRARY AND TARGET header_boost)
  paxoscope_join(configuration_sources node_configuration)
  paxoscope_library(paxoscope_native ${configuration_sources})
  target_include_directories(paxoscope_native SYSTEM PRIVATE ${HOCON_DIR} ${LEATHERMAN_DIR})
  # cpp-hocon's headers format their messages with Boost's regular expressions.
  target_link_libraries(paxoscope_native PRIVATE ${HOCON_LIBRARY} ${BOOST_REGEX_LIBRARY} $<BUILD_INTERFACE:header_boost>)
  set_target_properties(paxoscope_native PROPERTIES PAXOSCOPE_HAS_HOCON ON)
else()
  if(PAXOSCOPE_HOCON)
    message(STATUS "HOCON files cannot be read: cpp-hocon was not found (apt: libcpp-hocon-dev libleatherman-dev libboost-dev "
                   "libboost-regex-dev)")
  endif()
  list(FILTER configuration_sources EXCLUDE REGEX "/hocon[^/]*$")
  paxoscope_join(configuration_sources node_configuration)
  paxoscope_library(paxoscope_native ${configuration_sources} configuration/fallback/without_hocon.cpp)
endif()
target_link_libraries(paxoscope_native PUBLIC paxoscope_core)

paxoscope_glob(sources GLOB_RECURSE *.cpp)
list(FILTER sources EXCLUDE REGEX "${PAXOSCOPE_ROOT_REGEX}/core/server/node/configuration/")
list(REMOVE_ITEM sources ${shared_server_sources})

# The web server of `paxoscope open`, which needs no OpenSSL. Its objects are also part of paxoscope_node, which uses them.
find_package(Threads QUIET)
if(TARGET header_boost AND Threads_FOUND)
  paxoscope_select(site_sources "${sources}" address.cpp http/server http/site_server.cpp site store/client_memory.cpp)
  list(REMOVE_ITEM sources ${site_sources})
  paxoscope_join(site_sources node_site)
  add_library(paxoscope_site OBJECT EXCLUDE_FROM_ALL ${site_sources})
  target_compile_options(paxoscope_site PRIVATE ${PAXOSCOPE_WARNINGS})
  target_link_libraries(paxoscope_site PUBLIC paxoscope_core Threads::Threads header_boost)
  if(PAXOSCOPE_SANITIZE STREQUAL thread AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # Asio has fences, which ThreadSanitizer ignores. That is harmless, because its queues also take a mutex.
    target_compile_options(header_boost INTERFACE -Wno-tsan)
  endif()
endif()

# Real servers of any protocol.
find_package(OpenSSL 3 QUIET)
paxoscope_find_headers(header_xxhash xxhash.h xxHash xxHash::xxhash)
if(TARGET paxoscope_site AND TARGET header_xxhash AND TARGET header_json AND OPENSSL_FOUND)
  paxoscope_join(sources node_host files host links store)  # These include no Asio.
  paxoscope_join(sources node_io)
  paxoscope_library(paxoscope_node ${sources} $<TARGET_OBJECTS:paxoscope_site>)
  paxoscope_precompile(paxoscope_node filesystem boost/asio/io_context.hpp boost/asio/ip/tcp.hpp boost/asio/ssl.hpp
                       boost/asio/steady_timer.hpp nlohmann/json.hpp)
  target_link_libraries(paxoscope_node PUBLIC paxoscope_core Threads::Threads OpenSSL::SSL $<BUILD_INTERFACE:header_boost>
                        $<BUILD_INTERFACE:header_xxhash> $<BUILD_INTERFACE:header_json>)
else()
  string(CONCAT reason "the servers need Boost's headers, xxHash, nlohmann-json and OpenSSL 3 or later "
         "(apt: libboost-dev libxxhash-dev nlohmann-json3-dev libssl-dev; conda-forge: libboost-headers xxhash nlohmann_json openssl)")
  paxoscope_leave_out("${reason}" paxoscope_node paxoscope_simulation test-server-sim)
endif()
