# SPDX-License-Identifier: Apache-2.0
"""The animated SVG of tools/record-demo. tests/e2e/setup/test_readme.py runs the whole script."""

import re
import unittest
from xml.etree import ElementTree

from recording.svg import HOLD, Frame, Span, render

HEADING = (Span("a && b <c>"),)
FRAMES = [Frame(seconds, [HEADING, (Span("Health: "), Span(word, colour))])
          for seconds, word, colour in ((0, "OK", "green"), (1, "OK", "green"), (2, "DOWN", "red"),
                                        (2.5, "OK", "green"), (4, "WARNING", "brown"))]


def visible(document, seconds=None):
    """The texts that a browser shows at this time; without a time, those of a viewer that does not animate."""
    duration = float(re.search(r"animation:([\d.]+)s step-end infinite", document)[1])
    texts = []
    for group in ElementTree.fromstring(document).findall("{*}g"):
        opacity = group.get("opacity")
        if seconds is not None:
            rule = re.search(rf"@keyframes {group.get('style').split(':')[1]}{{.*", document)[0]
            steps = re.findall(r"([\d.]+)%{opacity:(\d)}", rule)
            opacity = [value for at, value in steps if float(at) / 100 * duration <= seconds % duration][-1]
        if opacity == "1":
            texts += group.findall("{*}text")
    return [text.text for text in sorted(texts, key=lambda text: (int(text.get("y")), int(text.get("x"))))]


class Animation(unittest.TestCase):
    document = render(FRAMES, 20, "<title>")

    def test_each_screen_is_shown_at_its_time(self):
        for seconds, word in ((0, "OK"), (1.99, "OK"), (2.01, "DOWN"), (2.49, "DOWN"), (2.51, "OK"),
                              (3.99 + HOLD, "WARNING"), (4.01 + HOLD, "OK")):
            self.assertEqual(visible(self.document, seconds), ["a && b <c>", "Health:", word], seconds)

    def test_the_still_image_is_the_last_screen(self):
        self.assertEqual(visible(self.document), ["a && b <c>", "Health:", "WARNING"])

    def test_an_unchanged_line_is_stored_once(self):
        self.assertEqual(self.document.count("a &amp;&amp; b"), 1)

    def test_columns_are_aligned_across_colours(self):
        document = render([Frame(0, [(Span("ab", "red"), Span("  x")), (Span("    x"),)])], 20, "")
        first, second = re.findall(r'<text x="(\d+)"[^>]*>x<', document)
        self.assertEqual(first, second)


if __name__ == "__main__":
    unittest.main()
