# SPDX-License-Identifier: Apache-2.0
"""Words and functions that have no place in the product."""
import re

from .tree import CPP, PRODUCT, line_of, strip

_SHIPPED = PRODUCT + ("proto", "systemd", "examples", "cmake")
# Put together, so that this file does not find itself.
_LEFTOVER = re.compile(r"\b(?:" + "|".join(("TO" + "DO", "FIX" + "ME", "X" + "XX", "HA" + "CK")) + r")\b")


class Words:
    BAD = [
        ({"core/a/x.cpp": "// TO" "DO: later\n"}, "core/a/x.cpp:1: leftover"),
        ({"systemd/x.service": "# FIX" "ME\n"}, "systemd/x.service:1: leftover"),
        ({"cli/x.cpp": "\n/* X" "XX */\n"}, "cli/x.cpp:2: leftover"),
    ]
    GOOD = [{"core/a/x.cpp": "// mkstemp wants /tmp/fooXXXXXX\n", "tests/x.cpp": "// TO" "DO\n"}]

    @staticmethod
    def find(tree):
        found = []
        for path in tree.files:
            if path.split("/")[0] not in _SHIPPED:
                continue
            for number, line in enumerate(tree.text(path).splitlines(), 1):
                match = _LEFTOVER.search(line)
                if match:
                    found.append(f"{path}:{number}: leftover '{match.group(0)}'")
        return found


class AgentNames:
    _TABLE = "core/model/config/known_agents."
    _NAME = r'"(?:ocf:\w+:[\w-]+|IPaddr2?|IPv6addr|Route|Filesystem|LVM-activate|controld)"'
    _COMPARED = re.compile(r'agent(?:\.|->)(?:type|text\(\))\s*[!=]=\s*"|[!=]=\s*' + _NAME)
    BAD = [({"cli/x.cpp": 'if (one.agent.type == "redis") f();\n'}, "cli/x.cpp:1: compares"),
           ({"status/x.cpp": 'return name != "ocf:heartbeat:mariadb";\n'}, "status/x.cpp:1: compares")]
    GOOD = [{"core/model/config/known_agents.hpp": 'return types == "IPaddr2";\n',
             "cli/x.cpp": 'a.agent.type == b.type;\n'}]

    @classmethod
    def find(cls, tree):
        found = []
        for path in tree.select(*CPP):
            if path.split("/")[0] in PRODUCT and not path.startswith(cls._TABLE):
                text = strip(tree.text(path), keep_strings=True)
                found += [f"{path}:{line_of(text, match.start())}: compares an agent's name; use traits_of()"
                          for match in cls._COMPARED.finditer(text)]
        return found


class Functions:
    _NAMES = ("system popen strcpy strncpy strcat strncat sprintf vsprintf gets tmpnam mktemp tempnam strtok atoi atol"
              " atoll atof rand srand alloca setjmp longjmp").split()
    # Not a method (after . or ->), not a name of another namespace, but std:: and :: are the functions themselves.
    _CALL = re.compile(r"(?<![\w.>:])(?:std::|::)?(" + "|".join(_NAMES) + r")\s*\(")
    _SHELL = re.compile(r'"(?:/bin/)?(?:ba)?sh"|\bsh -c\b|/proc/sysrq-trigger')
    # The one place that may name it, for `duet crash-test`: everything else is handed the path, and tests another one.
    _SYSRQ = ("daemon/execd/main.cpp", "/proc/sysrq-trigger")
    # It recognises a service's wrapper by these names, and runs nothing.
    _WRAPPERS = [("daemon/execd/readiness/server_processes.cpp", name) for name in ('"sh"', '"bash"')]
    # R24: duetd, duet-execd and the agents never wait for a name server. These may, or ask for numbers only.
    _LOOKUP = re.compile(r"\b(?:getaddrinfo|gethostbyname\w*|res_n?query)\s*\(")
    _MAY_LOOK_UP = ("daemon/admind/transport/lookup.cpp", "daemon/virtd/name_lookup.cpp", "platform/tls/endpoint.cpp")
    # Each mechanism, what to use instead, and the files that need it directly.
    _MECHANISMS = (
        # These watch their program from an event loop or beside other work.
        (re.compile(r"(?<![\w.>])(?:posix_)?spawnp?\s*\("), "run_to_end()",
         ("platform/process/child.cpp", "platform/process/child.hpp", "platform/process/run.cpp",
          "cli/shell/http_probe.cpp", "daemon/alertd/child_run.cpp", "daemon/execd/watches/checker.cpp",
          "daemon/execd/machine/password_check.cpp", "daemon/execd/sbd/sbd_disk_reader.cpp",
          "daemon/execd/runs/supervised.cpp", "daemon/execd/scripts/notifier.cpp",
          "daemon/execd/scripts/notify_calls.cpp")),
        # duet-run links no library; the others move files that exist.
        (re.compile(r"(?<![\w.>])rename(?:at2?)?\s*\([^;]*,"), "write_whole_file()",
         ("platform/process/write_file.cpp", "daemon/execd/duet_run.cpp", "daemon/execd/runs/places.cpp",
          "platform/process/durable_directory.cpp", "platform/process/durable_directory.hpp",
          "platform/log/log.cpp", "platform/log/private_log.cpp", "platform/store/store_file.cpp")),
    )
    BAD = [
        ({"daemon/x.cpp": "auto child = spawn(request);\n"}, "daemon/x.cpp:1: use run_to_end()"),
        ({"cli/x.cpp": "std::rename(a.c_str(), b);\n"}, "cli/x.cpp:1: use write_whole_file()"),
        ({"daemon/duetd/x.cpp": "::getaddrinfo(name, 0, 0, &found);\n"}, "daemon/duetd/x.cpp:1: a look-up of names"),
        ({"core/a/x.cpp": 'void f() { system("ls"); }\n'}, "core/a/x.cpp:1: system()"),
        ({"daemon/x.cpp": "int n = std::atoi(text);\n"}, "daemon/x.cpp:1: atoi()"),
        ({"daemon/x.cpp": "::strcpy(a, b);\n"}, "strcpy()"),
        ({"agents/x.cpp": "x = rand ();\n"}, "rand()"),
        ({"tests/unit/x.cpp": "sprintf(a, b);\n"}, "sprintf()"),
        ({"daemon/x.cpp": 'run({"/bin/sh", "-c"});\n'}, "a shell"),
        ({"daemon/x.cpp": 'open("/proc/sysrq-trigger");\n'}, "a shell or sysrq"),
        ({"daemon/execd/readiness/server_processes.cpp": 'run({"/bin/sh", "-c"});\n'}, "a shell"),
        ({"daemon/execd/main.cpp": 'run({"/bin/sh", "-c"});\n'}, "a shell"),
    ]
    GOOD = [
        {"core/a/x.cpp": "// system(x)\nlab.system(1);\nstrand(2);\nsnprintf(a, 1, b);\nfoo::rand(3);\n"
                         "const char* t = \"gets(\";\n"},
    ]

    @classmethod
    def find(cls, tree):
        found = []
        for path in tree.select(*CPP):
            code = tree.code(path)
            for match in cls._CALL.finditer(code):
                found.append(f"{path}:{line_of(code, match.start())}: {match.group(1)}() is banned")
            if path.split("/")[0] in PRODUCT:
                if path not in cls._MAY_LOOK_UP:
                    found += [f"{path}:{line_of(code, match.start())}: a look-up of names is banned here"
                              for match in cls._LOOKUP.finditer(code)]
                found += [f"{path}:{line_of(code, match.start())}: use {instead}"
                          for call, instead, allowed in cls._MECHANISMS if path not in allowed
                          for match in call.finditer(code)]
                text = strip(tree.text(path), keep_strings=True)
                for match in cls._SHELL.finditer(text):
                    if (path, match.group(0)) in (cls._SYSRQ, *cls._WRAPPERS):
                        continue
                    found.append(f"{path}:{line_of(text, match.start())}: {match.group(0)}: a shell or sysrq is banned")
        return found
