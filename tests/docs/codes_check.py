#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""finding-codes.md is made from the table of codes, and each code's advice is tried or has a reason why not.

DUET_REWRITE=1 writes the page anew.
"""
import ast
import os
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs/reference/finding-codes.md"
ROW = re.compile(r'^\n// (.*)$|^DUET_CODE\((\w+),\s*"(.*)"\)', re.MULTILINE)
INTRODUCTION = """# Finding codes

Each reason of the health, each check of `duet doctor` and each finding of `duet verify` has a `code` in the JSON \
output.
Scripts should match the code and the `subject`, because the wording can change. A later version can add codes.

    duet status --output-format=json | jq -r '.health.reasons[] | [.code, .subject, .node] | @tsv'

`next` in the status and `fix` in the others say what to do; a few warnings have their advice in the `text`. \
Replace words in
capitals, such as `ADDRESS`, and type the rest of a command as it is printed.
A cause that the reason of a stopped service quotes, such as a lost node, is not listed a second time.
"""


def advice_faults(codes):
    """Compares the codes with the tables of advice_cases.py. Importing that file would need the lab."""
    text = (ROOT / "tests/e2e/diagnosis/advice_cases.py").read_text(encoding="utf-8")
    tables = {node.targets[0].id: eval(ast.unparse(node.value), {}) for node in ast.parse(text).body
              if isinstance(node, ast.Assign) and getattr(node.targets[0], "id", "") in ("ELSEWHERE", "UNTRIED")}
    listed = [*set(re.findall(r'\bCase\("(\w+)"', text)), *tables["ELSEWHERE"], *tables["UNTRIED"]]
    faults = [f"{code} must be in exactly one table of tests/e2e/diagnosis/advice_cases.py"
              for code in sorted(codes) if listed.count(code) != 1]
    faults += [f"tests/e2e/diagnosis/advice_cases.py names {code}, which is no code"
               for code in listed if code not in codes]
    for test in tables["ELSEWHERE"].values():
        file, name = test.split(".")
        if f"\ndef {name}(" not in (ROOT / f"tests/e2e/{file}.py").read_text(encoding="utf-8"):
            faults.append(f"tests/e2e/diagnosis/advice_cases.py names {test}, which is no test")
    return faults


def main():
    rows = ROW.findall((ROOT / "core/model/reports/finding_codes.inc").read_text(encoding="utf-8"))
    page = INTRODUCTION
    for section, code, meaning in rows:
        page += f"\n## {section}\n\n| Code | Meaning |\n|---|---|\n" if section else f"| `{code}` | {meaning} |\n"
    if os.environ.get("DUET_REWRITE"):
        PAGE.write_text(page, encoding="utf-8")
    faults = advice_faults({code for _, code, _ in rows if code})
    if PAGE.read_text(encoding="utf-8") != page:
        faults.append("docs/reference/finding-codes.md is out of date: DUET_REWRITE=1 tests/docs/codes_check.py")
    print(*faults, sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
