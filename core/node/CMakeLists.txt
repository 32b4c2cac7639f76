# What needs files, sockets or other native libraries: configurations in HOCON and TOML, the file logger, servers.
find_path(HOCON_DIR hocon/config.hpp)
find_library(HOCON_LIBRARY cpp-hocon)
find_path(LEATHERMAN_DIR leatherman/locale/locale.hpp)
find_library(BOOST_REGEX_LIBRARY boost_regex)
paxoscope_find_headers(header_boost boost Boost Boost::headers)
option(PAXOSCOPE_HOCON "Read HOCON configuration files if cpp-hocon is found; TOML is always read" ON)
file(GLOB configuration_sources CONFIGURE_DEPENDS configuration/*.cpp)
if(PAXOSCOPE_HOCON AND HOCON_DIR AND HOCON_LIBRARY AND LEATHERMAN_DIR AND BOOST_REGEX_LIBRARY AND TARGET header_boost)
  paxoscope_join_folders(configuration_sources configuration)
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
  paxoscope_join_folders(configuration_sources configuration)
  paxoscope_library(paxoscope_native ${configuration_sources} configuration/fallback/without_hocon.cpp)
endif()
target_link_libraries(paxoscope_native PUBLIC paxoscope_core)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/core/node/configuration/")

# The web server of `paxoscope open`, which needs no OpenSSL. Its objects are also part of paxoscope_node, whose headers offer them.
find_package(Threads QUIET)
if(TARGET header_boost AND Threads_FOUND)
  set(site_pattern "/core/node/(site/.*|http/server/.*|http/site_server|address|store/client_memory)\\.cpp$")
  set(site_sources ${sources})
  list(FILTER site_sources INCLUDE REGEX "${site_pattern}")
  list(FILTER sources EXCLUDE REGEX "${site_pattern}")
  paxoscope_join(site_sources node_site "/core/node/")
  add_library(paxoscope_site OBJECT EXCLUDE_FROM_ALL ${site_sources})
  target_compile_options(paxoscope_site PRIVATE ${PAXOSCOPE_WARNINGS})
  target_link_libraries(paxoscope_site PUBLIC paxoscope_core Threads::Threads header_boost)
  if(PAXOSCOPE_SANITIZE STREQUAL thread AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # Asio has fences, which ThreadSanitizer ignores. That is harmless, because its queues also take a mutex.
    target_compile_options(header_boost INTERFACE -Wno-tsan)
  endif()
endif()

# Real servers of any protocol.
find_package(OpenSSL QUIET)
paxoscope_find_headers(header_xxhash xxhash.h xxHash xxHash::xxhash)
if(TARGET paxoscope_site AND TARGET header_xxhash AND TARGET header_json AND OPENSSL_FOUND)
  # The deterministic part includes no Asio, so its units do without the precompiled header.
  foreach(directory host links store files)
    paxoscope_join(sources node_${directory} "/core/node/${directory}/")
    set_source_files_properties(${PROJECT_BINARY_DIR}/joined/node_${directory}.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
  endforeach()
  # Files that instantiate the same parts of Beast or Asio share a unit.
  paxoscope_join(sources node_http "/core/node/(http/.*|register/json_peer)\\.cpp$")
  paxoscope_join(sources node_loop "/core/node/io/(loop|client)[^/]*\\.cpp$")
  paxoscope_join(sources node_peers "/core/node/((io|watcher)/.*|live/(event_feed|record_stream))\\.cpp$")
  paxoscope_join(sources node_others "/core/node/")
  paxoscope_library(paxoscope_node ${sources} $<TARGET_OBJECTS:paxoscope_site>)
  paxoscope_precompile(paxoscope_node filesystem boost/asio/io_context.hpp boost/asio/ip/tcp.hpp boost/asio/ssl.hpp
                       boost/asio/steady_timer.hpp nlohmann/json.hpp)
  target_link_libraries(paxoscope_node PUBLIC paxoscope_core Threads::Threads OpenSSL::SSL $<BUILD_INTERFACE:header_boost>
                        $<BUILD_INTERFACE:header_xxhash> $<BUILD_INTERFACE:header_json>)
  # core comes first, because both directories have a raft/marks.h.
  target_include_directories(paxoscope_node PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/core>
                             $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/core/compat>)

  # The HTTP register server of release 9676fd3.
  file(GLOB http_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/core/compat/native/http/*.cpp)
  paxoscope_library(paxoscope_http ${http_sources})
  target_link_libraries(paxoscope_http PUBLIC paxoscope_node)
else()
  message(STATUS "The servers are left out: Boost's headers, xxHash, nlohmann-json or OpenSSL was not found "
                 "(apt: libboost-dev libxxhash-dev nlohmann-json3-dev libssl-dev; "
                 "conda-forge: libboost-headers xxhash nlohmann_json openssl)")
endif()
