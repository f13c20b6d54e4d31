// SPDX-License-Identifier: Apache-2.0
// S26, and what it exempts from S1a, S1b, S2, S6 and S14: each exemption beside a trace just outside it.
#include "tests/checker/limit.hpp"

namespace duet::checker {

namespace {

/// n2 runs the address `ip`.
std::string stateless_pair(const std::string& services = "ip,web>ip;") {
  return "5 n1/a commit_durable step=entry hash=h stateless=" + services + R"(
  5 n1/a commit_durable step=committed hash=h
  6 n2/b truth_up resource=ip
)";
}
const std::string loses_peer = "10 n1/a view members=1 left=2 reason=node_down ring=4\n";
const std::string hears_silence = "11 n1/a decision rule=address_heard resource=ip what=silent\n";
const std::string takes_address = "12 n1/a op_begin resource=ip action=start op=3.1.1 mode=inplace\n";

}  // namespace

TEST_CASE("S26: a start without evidence needs a recent silence for each address", "[checker][S26]") {
  const std::string lost = stateless_pair() + loses_peer;
  check_limit("S26", lost + hears_silence + "@ n1/a op_begin resource=ip action=start op=3.1.1\n", "13.1", "13.2");
  check_limit("S26", lost + "11 n1/a decision rule=address_heard resource=ip what=@\n" + takes_address, "silent",
              "unsent");
  check_limit("S26",
              lost + "10 n1/a decision rule=address_heard resource=ip what=silent\n" +
                  "@ n1/a decision rule=address_heard resource=ip what=answered\n" + takes_address,
              "11", "10.8");
  check_limit("S26", stateless_pair("@") + loses_peer + hears_silence + takes_address, "ip>ip;", "ip,ip2>ip,ip2;");
  check_limit("S26", lost + "11 n1/a @ resource=ip\n12 n1/a op_begin resource=web action=start op=3.1.1\n", "truth_up",
              "truth_down");
}

TEST_CASE("S26: only a stateless service, and only after a witnessed loss, needs no evidence", "[checker][S26]") {
  const std::string failed_stop = "7 n2/b exec_end resource=ip action=stop status=done rc=1\n";
  const std::string start = hears_silence + takes_address + "12.1 n1/a truth_up resource=ip\n";
  const std::string before = stateless_pair() + failed_stop;
  const std::string id = GENERATE(as<std::string>{}, "S1a", "S1b", "S2", "S6");
  CAPTURE(id);
  check_limit(id, stateless_pair("@") + failed_stop + loses_peer + start, "ip>ip;", "other>other;");
  check_limit(id, before + "10 n1/a view members=1 left=2 reason=@ ring=4\n" + start, "node_down", "process_down");
  check_limit(id, before + loses_peer + "10 n1/a view corosync=1 quorate=@\n" + start, "yes", "no");
  check_limit(id, before + loses_peer + "10.5 n1/a view members=@ ring=5\n" + start, "1", "1,2");
}

TEST_CASE("S26: a node that has booted alone may start only a stateless service", "[checker][S26]") {
  const auto alone = [](const std::string& services, const std::string& machines) {
    return stateless_pair(services) + "7 n1/c boot\n7 n1/c proc_start process=duetd\n8 n1/c view corosync=" + machines +
           " quorate=no waits_for_all=yes\n8 n1/c view members=1 ring=4\n";
  };
  const std::string silence = "11 n1/c decision rule=address_heard resource=ip what=silent\n";
  const std::string start = " n1/c op_begin resource=ip action=start op=3.1.1 mode=inplace\n";
  const std::string id = GENERATE(as<std::string>{}, "S1b", "S3e", "S6");
  CAPTURE(id);
  check_limit(id, alone("@", "1") + silence + "12" + start, "ip>ip;", "other>other;");
  check_limit(id, alone("ip>ip;", "1,2") + "@" + start, "37", "36.9");
  check_limit(id, alone("ip>ip;", "1") + silence + "@ n1/c view corosync=1,2 quorate=yes\n12" + start, "11.9", "11.8");
  check_limit(
      "S26",
      alone("ip>ip;", "1") + "@ n1/c decision rule=address_heard resource=ip what=silent\n" + silence + "12" + start,
      "10", "10.1");
}

TEST_CASE("S26: the peer's answer stops counting without its duet-admind and a fencing", "[checker][S26]") {
  const auto trace = [](const std::string& asked, const std::string& answer, const std::string& fencing,
                        const std::string& who) {
    return stateless_pair("ip>ip; devices=d:1,2") + loses_peer + "10 n1/a fence_done result=" + fencing +
           "\n10.1 n1/a decision rule=admind_asked\n10.2 n1/a decision rule=admind_heard\n" + asked +
           " n1/a decision rule=admind_asked\n11.2 n1/a decision rule=" + answer +
           "\n11.5 n1/a decision rule=address_heard resource=ip what=" + who + "\n" + takes_address;
  };
  check_limit("S26", trace("@", "other", "failed", "peer"), "11", "11.1");
  check_limit("S26", trace("11", "@", "failed", "peer"), "other", "admind_heard");
  check_limit("S26", trace("11", "other", "@", "peer"), "failed", "pending");
  check_limit("S26", trace("11", "other", "failed", "@"), "peer", "answered");
}

TEST_CASE("S26: only what is stateless starts without a fence device", "[checker][S26]") {
  check_limit("S18", stateless_pair("@ nodes=1,2 index=2") + takes_address, "ip>ip;", "other>other;");
  check_limit("S18", stateless_pair("other>other; stateless_clones=@ nodes=1,2 index=2") + takes_address, "ip", "web");
}

TEST_CASE("S26: the leave to run twice ends with the next ordinary start", "[checker][S26]") {
  check_limit("S1a", stateless_pair() + loses_peer + hears_silence + takes_address + R"(
  20 n1/a view members=1,2 joined=2 ring=5
  21 n1/a op_begin resource=ip action=@ op=4.1.1
  22 n1/a truth_up resource=ip
)",
              "probe", "start");
}

TEST_CASE("S26: a duetd without quorum starts alone after a clean leave, and not after a crash", "[checker][S26]") {
  check_limit("S1b", stateless_pair() + R"(7 n1/a view members=1,2 ring=3
  7 n1/a join member=2 member_boot=b step=joined
  8 n1/a proc_exit process=duetd why=stopped clean=@
  9 n1/a proc_start process=duetd
  9 n1/a view corosync=1 quorate=no
  9 n1/a view members=1 ring=4
)" + hears_silence + takes_address,
              "yes", "no");
}

TEST_CASE("S26: a lone start needs its silence also beside a boot that it has no record of", "[checker][S26]") {
  const auto trace = [](const std::string& services, const std::string& silent_from) {
    return stateless_pair(services) + R"(6 n1/a evidence evidence_kind=E3 id=E3-1 target=2 target_boot=b
  7 n1/c boot
  7 n1/c proc_start process=duetd
  7 n2/d boot
  8 n2/d truth_up resource=ip
  8 n1/c view corosync=1 quorate=no waits_for_all=yes
  8 n1/c view members=1 ring=4
  )" + silent_from +
           R"( n1/c decision rule=address_heard resource=ip what=silent
  11 n1/c decision rule=address_heard resource=ip what=silent
  12 n1/c op_begin resource=ip action=start op=3.1.1 mode=inplace
  13 n1/c truth_up resource=ip
)";
  };
  check_limit("S1a", trace("@", "10"), "ip>ip;", "other>other;");
  check_limit("S26", trace("ip>ip;", "@"), "10", "10.1");
}

TEST_CASE("S26: old evidence needs a silence too once the peer has started alone", "[checker][S26]") {
  const auto trace = [](const std::string& action, const std::string& heard) {
    return stateless_pair() + R"(6 n2/b commit_durable step=entry hash=h stateless=ip,web>ip;
  6 n2/b commit_durable step=committed hash=h
  6 n1/a view members=1 left=2 reason=node_down ring=4
  6 n1/a evidence evidence_kind=E3 id=E3-1 target=2 target_boot=b
  7 n2/d boot
  7 n2/d proc_start process=duetd
  7 n2/d view members=2 ring=5
  7 n2/d decision rule=address_heard resource=ip what=silent
  9 n2/d decision rule=address_heard resource=ip what=silent
  9 n2/d op_begin resource=ip op=3.1.2 mode=inplace action=)" +
           action + R"(
  9 n2/d truth_up resource=ip
  11 n1/a decision rule=address_heard resource=ip what=)" +
           heard + R"(
  12 n1/a op_begin resource=ip action=start op=3.1.1 mode=normal evidence=E3-1
  13 n1/a truth_up resource=ip
)";
  };
  check_limit("S1a", trace("@", "silent"), "start", "probe");
  check_limit("S26", trace("start", "@"), "silent", "answered");
}

TEST_CASE("S26: a lone start waits for the peer also without an address to ask for", "[checker][S26]") {
  check_limit("S26", stateless_pair("web>;") + R"(7 n1/c boot
  7 n1/c proc_start process=duetd
  7 n1/c view corosync=1 quorate=no waits_for_all=yes
  7 n1/c view members=1 ring=4
  @ n1/c op_begin resource=web action=start op=3.1.1 mode=inplace
)",
              "8", "7.9");
}

TEST_CASE("S26: a peer whose snapshot the node has taken can be lost", "[checker][S26]") {
  check_limit("S1a",
              stateless_pair() + R"(7 n2/d boot
  7 n2/d truth_up resource=ip
  8 n1/a join member=2 member_boot=d step=hello
  8 n1/a evidence evidence_kind=E4 id=E4-1 target=2 target_boot=b
  8 n1/a join member=1 member_boot=a step=@
)" + loses_peer + hears_silence +
                  takes_address + "13 n1/a truth_up resource=ip\n",
              "snapshot", "other");
}

TEST_CASE("S26: only the surplus address may stop before what follows it", "[checker][S26]") {
  const auto trace = [](const std::string& services, const std::string& taken) {
    return "5 n2/b commit_durable step=entry hash=h groups=ip,web; stateless=" + services + R"(
  5 n2/b commit_durable step=committed hash=h
  5 -- config hash=h groups=ip,web;
)" + stateless_pair(services + " groups=ip,web;") +
           "6 n2/b truth_up resource=web\n" + loses_peer + hears_silence + takes_address + "13 n1/a " + taken +
           " resource=ip\n60 n2/b exec_begin resource=ip action=stop\n";
  };
  check_limit("S14", trace("@", "truth_up"), "ip,web>ip;", "ip,web,ip2>ip2;");
  check_limit("S14", trace("ip,web>ip;", "@"), "truth_up", "decision");
}

TEST_CASE("S26: an address is also surplus after a takeover with fencing disabled", "[checker][S26]") {
  check_limit("S14",
              R"(5 n2/b commit_durable step=entry hash=h groups=ip,web; stateless=ip,web>ip;
  5 n2/b commit_durable step=committed hash=h
  5 -- config hash=h groups=ip,web;
)" + stateless_pair("ip,web>ip; groups=ip,web;") +
                  R"(6 n2/b truth_up resource=web
  12 n1/a op_begin resource=ip action=start op=3.1.1 mode=inplace evidence=@-1-a-1-1
  13 n1/a truth_up resource=ip
  60 n2/b exec_begin resource=ip action=stop
)",
              "off", "E3");
}

TEST_CASE("S26: so is one without a mark, if its service is harmless twice", "[checker][S26]") {
  const auto trace = [](const std::string& unfenced, const std::string& evidence) {
    const auto stores = [&](const std::string& node) {
      return "5 " + node + " commit_durable step=entry hash=h groups=ip,web; unfenced=" + unfenced + "\n5 " + node +
             " commit_durable step=committed hash=h\n";
    };
    return "5 -- config hash=h groups=ip,web;\n" + stores("n1/a") + stores("n2/b") +
           "6 n2/b truth_up resource=ip\n6 n2/b truth_up resource=web\n" +
           "12 n1/a op_begin resource=ip action=start op=3.1.1 mode=inplace evidence=" + evidence + "-1-a-1-1\n" +
           "13 n1/a truth_up resource=ip\n60 n2/b exec_begin resource=ip action=stop\n";
  };
  check_limit("S14", trace("@", "off"), "ip,", "other,");
  check_limit("S14", trace("ip,", "@"), "off", "E3");
}

TEST_CASE("S26: after an emergency change, another address of the service may be left unasked", "[checker][S26]") {
  const auto trace = [](const std::string& step, const std::string& asked, const std::string& started) {
    return stateless_pair() + "7 n1/a commit_durable step=" + step + "\n" + loses_peer +
           "11 n1/a decision rule=address_heard what=answered resource=" + asked +
           "\n12 n1/a op_begin action=start op=3.1.1 mode=inplace resource=" + started + "\n";
  };
  check_limit("S26", trace("@", "other", "web"), "override", "other");
  check_limit("S26", trace("override", "@", "web"), "other", "ip");
  check_limit("S26", trace("override", "other", "@"), "web", "ip");
}

}  // namespace duet::checker
