# The licences of everything that the site and the programs contain.

# paxoscope_add_notice(TITLE LICENCE_NAME LOCATION DEBIAN_PACKAGES [LICENCE_FILE…] [CREDITS LINE…])
# Records a third-party component that was found at LOCATION. Its notice is the first LICENCE_FILE that exists, or else the
# copyright file of one of DEBIAN_PACKAGES in the same prefix as LOCATION. If there is neither, the notice only names the licence.
# CREDITS come before that text, and have what it omits, such as the authors of code that the component has taken from others.
function(paxoscope_add_notice title licence_name location debian_packages)
  cmake_parse_arguments(PARSE_ARGV 4 notice "" "" CREDITS)
  set(candidates ${notice_UNPARSED_ARGUMENTS})
  while(location MATCHES "^(.+)/[^/]*$")
    set(location ${CMAKE_MATCH_1})
    foreach(package ${debian_packages})
      list(APPEND candidates ${location}/share/doc/${package}/copyright)
    endforeach()
  endwhile()
  set(text "Distributed under the ${licence_name}.")
  foreach(file ${candidates})
    if(EXISTS ${file})
      file(READ ${file} text)
      break()
    endif()
  endforeach()
  string(STRIP "${text}" text)
  if(notice_CREDITS)
    list(JOIN notice_CREDITS "\n" credits)
    string(PREPEND text "${credits}\n\n")
  endif()
  string(REPEAT "=" 80 rule)
  set_property(GLOBAL APPEND_STRING PROPERTY PAXOSCOPE_NOTICES "\n\n${rule}\n${title}\n${rule}\n\n${text}\n")
endfunction()

# Writes all notices that have been recorded so far.
function(paxoscope_write_notices output)
  get_property(notices GLOBAL PROPERTY PAXOSCOPE_NOTICES)
  file(CONFIGURE OUTPUT ${output} CONTENT "The licences of Paxoscope and of the software and fonts that it contains.\n@notices@" @ONLY)
endfunction()

paxoscope_add_notice(Paxoscope "Apache License 2.0" "" "" ${PROJECT_SOURCE_DIR}/LICENSE)
paxoscope_add_notice(tl::expected "CC0 1.0 public domain dedication" "${header_expected_dir}" libexpected-dev)
paxoscope_add_notice("JSON for Modern C++" "MIT License" "${header_json_dir}" nlohmann-json3-dev)
