# SPDX-License-Identifier: Apache-2.0
"""States and findings are values: no code that judges or shows the status compares the words that it prints."""
import re

from .tree import CPP, PRODUCT, line_of, strip

_WORD = (r'"(?:Started|Starting|Stopped|Stopping|FAILED|UNKNOWN|Promoted|Unpromoted|Promoting|Demoting|OK|WARNING|DOWN|'
         r'ERROR|online|OFFLINE[^"]*|UNCLEAN[^"]*)"')
_SEARCH = r"\b(?:find|count|contains|starts_with|ends_with)\("
_COMPARISON = re.compile(rf"[=!]=\s*{_WORD}|{_WORD}\s*[=!]=|{_SEARCH}(?:[^();]|\(\))*{_WORD}")
_SENTENCE = re.compile(rf"\b(?:reason|finding|warning|check)(?:\.|->)(?:text|fix)\.{_SEARCH}")
# In these files the word is input: a target-role, the role of an operation, or a value in a CIB.
_READERS = {
    "cli/agents/operations.cpp": "Started", "cli/change/commit/temporary_stop.cpp": "Stopped",
    "cli/commands/resources/resource_change.cpp": "Stopped", "cli/formats/cib/status.cpp": "online",
    "cli/words/arguments.cpp": "Stopped", "core/model/config/fence_cover.cpp": "Stopped",
    "core/node/config/overrides.cpp": "Stopped", "core/node/config/unconfirmed.cpp": "Stopped",
}


class DisplayWords:
    BAD = [
        ({"status/x.cpp": 'if (shown_role(item) == "Started") f();\n'}, "status/x.cpp:1: compares"),
        ({"daemon/x.cpp": '\nif ("OFFLINE (standby)" != word) f();\n'}, "daemon/x.cpp:2: compares"),
        ({"cli/x.cpp": 'std::find(all.begin(), all.end(), "UNCLEAN");\n'}, "compares"),
        ({"cli/words/arguments.cpp": 'return word == "FAILED";\n'}, "compares"),
        ({"core/a/x.cpp": "return reason.text.find(text) != npos;\n"}, "searches the sentence"),
    ]
    GOOD = [{"status/x.cpp": '// role == "Started"\nreturn item.role == RunState::started ? "Started" : "Stopped";\n',
             "cli/words/arguments.cpp": 'return role == "Stopped";\n'}]

    @staticmethod
    def find(tree):
        found = []
        for path in tree.select(*CPP, under=PRODUCT):
            text = strip(tree.text(path), keep_strings=True)
            found += [f"{path}:{line_of(text, match.start())}: compares with a display word; use the enumeration"
                      for match in _COMPARISON.finditer(text) if f'"{_READERS.get(path)}"' not in match.group(0)]
            found += [f"{path}:{line_of(text, match.start())}: searches the sentence of a finding; use its code"
                      for match in _SENTENCE.finditer(text)]
        return found
