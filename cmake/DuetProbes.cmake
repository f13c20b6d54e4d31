# SPDX-License-Identifier: Apache-2.0
# Asks the compiler which flags it knows. They differ by compiler, version and processor.
include(CheckCXXCompilerFlag)

# duet_accepted_flags(RESULT flag...): sets RESULT to the list of those flags that the compiler takes without a warning.
function(duet_accepted_flags result)
  set(accepted "")
  set(CMAKE_REQUIRED_QUIET ON)
  foreach(flag IN LISTS ARGN)
    string(MAKE_C_IDENTIFIER "DUET_ACCEPTS${flag}" answer)
    check_cxx_compiler_flag("-Werror ${flag}" ${answer})
    if(${answer})
      list(APPEND accepted "${flag}")
    endif()
  endforeach()
  set(${result} "${accepted}" PARENT_SCOPE)
endfunction()
