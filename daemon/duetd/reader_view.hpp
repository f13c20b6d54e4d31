// SPDX-License-Identifier: Apache-2.0
// The cluster view for read-only clients: enough for the status, and nothing from which a secret could be recovered.
#pragma once

#include "core/message/ipc.hpp"

namespace duet {

/// Secrets are normally references (ADR 0034), but a restored or older configuration can hold them in clear text.
/// So this removes the parameters of resources, the secrets of fence devices and nodes, the digests made of them,
/// and every configuration besides the effective one.
[[nodiscard]] ClusterView reader_view(ClusterView view);

}  // namespace duet
