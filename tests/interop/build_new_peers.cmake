# Usage, in the folder of go.mod: cmake -DPEERS=FILE=PACKAGE,FILE=PACKAGE -P build_new_peers.cmake
# Builds the programs with the first Go toolchain that is recent enough. On failure it writes the
# reason to FILE.reason, and the tests of these peers are skipped.
set(oldest 1.27)

function(find_go result)
  string(REPLACE ":" ";" folders "$ENV{PATH}")
  foreach(folder ${folders} /usr/local/go/bin /usr/lib/go/bin)
    if(EXISTS ${folder}/go)
      execute_process(COMMAND ${folder}/go env GOVERSION OUTPUT_VARIABLE version ERROR_QUIET)
      if(version MATCHES "^go([0-9.]+)" AND CMAKE_MATCH_1 VERSION_GREATER_EQUAL oldest)
        set(${result} ${folder}/go PARENT_SCOPE)
        return()
      endif()
    endif()
  endforeach()
endfunction()

# The caller's GOOS and GOARCH are unset to prevent cross-compilation.
function(build go output package reason)
  execute_process(
    COMMAND ${CMAKE_COMMAND} -E env --unset=GOOS --unset=GOARCH --unset=GO111MODULE GOFLAGS=
      GOWORK=off ${go} build -buildvcs=false -tags modern -o ${output} ${package}
    RESULT_VARIABLE status OUTPUT_VARIABLE log ERROR_VARIABLE log TIMEOUT 900)
  if(NOT status EQUAL 0)
    string(REGEX REPLACE "[ \n\t]+" " " log "${log}")
    string(SUBSTRING "${log}" 0 300 log)
    set(${reason} "go build: ${log} (${status})" PARENT_SCOPE)
  endif()
endfunction()

string(REPLACE "," ";" peers "${PEERS}")
set(programs ${peers})
list(TRANSFORM programs REPLACE "=.*" "")
set(reason "")
find_go(go)
if(NOT go)
  set(reason "Go ${oldest} or later is not installed")
else()
  foreach(pair ${peers})
    string(REGEX MATCH "^(.*)=(.*)$" ignored "${pair}")
    if(NOT reason)
      build(${go} ${CMAKE_MATCH_1} ${CMAKE_MATCH_2} reason)
    endif()
  endforeach()
endif()

if(reason)
  message(STATUS "Cannot build the latest peers: ${reason}")
  foreach(program ${programs})
    file(REMOVE ${program})
    file(WRITE ${program}.reason "${reason}\n")
  endforeach()
else()
  foreach(program ${programs})
    file(REMOVE ${program}.reason)
  endforeach()
endif()
