// SPDX-License-Identifier: Apache-2.0
// A visitor made of lambdas: std::visit(Overload{...}, variant) does not build if a case is missing.
#pragma once

namespace duet {

template <class... F>
struct Overload : F... {
  using F::operator()...;
};

}  // namespace duet
