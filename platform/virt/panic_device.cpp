// SPDX-License-Identifier: Apache-2.0
// See panic_device.hpp.
#include "platform/virt/panic_device.hpp"

#include "platform/virt/xml_text.hpp"

namespace duet::virt {

namespace {

bool has_linux_panic_device(std::string_view xml) {
  for (;;) {
    const std::string_view model = take_between(xml, "<panic model='", "'");
    if (model != "hyperv") return !model.empty();  // that model is for guests that take their host for Hyper-V
  }
}

}  // namespace

PanicSetup panic_setup_of(std::string_view xml) {
  const std::string_view type = take_between(xml, "<domain type='", "'");
  if (type != "kvm" && type != "qemu") return {};
  PanicSetup setup;
  setup.architecture = take_between(xml, "<type arch='", "'");
  setup.restarts = take_between(xml, "<on_crash>", "<") == "restart";
  setup.lacks_device = !has_linux_panic_device(xml);
  return setup;
}

}  // namespace duet::virt
