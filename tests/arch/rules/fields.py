# SPDX-License-Identifier: Apache-2.0
"""No class of core/node, core/policy or core/fencing has more than 20 fields. References count."""
import re

from .tree import CPP, line_of

LIMIT = 20
_TYPE = re.compile(r"\b(?:class|struct)\s+([\w:]+)(?:\s*:[^;{}()]*)?\s*\{")
_NO_FIELD = re.compile(r"\s*(?:using|friend|static|enum|class|struct|template)\b")


def _statements(code, start):
    """Returns the text inside the braces that open before `start`, without the content of nested braces."""
    depth, text = 1, ""
    for at in range(start, len(code)):
        depth += (code[at] == "{") - (code[at] == "}")
        if depth == 0:
            break
        if depth == 1:
            text += code[at]
        elif depth == 2 and code[at - 1:at + 1] == " {":  # a body ends its declaration; an initializer has no space
            text += ";"
    return re.sub(r"\b(?:public|protected|private):|\}", "", text).split(";")


def _is_field(statement):
    declaration = re.sub(r"<.*>", "", statement.partition(" = ")[0], flags=re.DOTALL)
    return len(declaration.split()) > 1 and "(" not in declaration and not _NO_FIELD.match(statement)


def _class(fields):
    return ("class A : public B {\n public:\n  A() : a_{1}, b_{2} {}\n  int f() const { return a_; }\n  void g();\n"
            "  struct Inner { int x; };\n private:\n  std::function<void(int)> call_ = make();\n" +
            "".join(f"  int m{n}_{{0}};\n" for n in range(fields - 1)) + "};\n")


class Fields:
    BAD = [({"core/node/x.hpp": _class(LIMIT + 1)}, "core/node/x.hpp:1: A has 21 fields")]
    GOOD = [{"core/node/x.hpp": _class(LIMIT)}]

    @staticmethod
    def find(tree):
        found = []
        for path in tree.select(*CPP, under=("core",)):
            code = tree.code(path) if path.startswith(("core/node/", "core/policy/", "core/fencing/")) else ""
            for match in _TYPE.finditer(code):
                count = sum(map(_is_field, _statements(code, match.end())))
                if count > LIMIT:
                    line = line_of(code, match.start())
                    found.append(f"{path}:{line}: {match.group(1)} has {count} fields, at most {LIMIT}")
        return found
