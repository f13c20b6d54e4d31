// SPDX-License-Identifier: Apache-2.0
// fence_virt: asks one host over TCP.
#include "agents/fence_xvm/program.hpp"

int main(int argc, char** argv) {
  return duet::xvm::run_program(duet::xvm::Agent::fence_virt, argc, argv);
}
