# SPDX-License-Identifier: Apache-2.0
"""Screens of a terminal as an animated SVG.

GitHub runs no script in an image, so CSS shows each line for as long as it was on the screen. A viewer without
animation, or one that prefers reduced motion, shows the last screen. termtosvg would show the first, which tells
nothing about a failover."""

from itertools import groupby
from typing import Iterator, NamedTuple, Sequence
from xml.sax.saxutils import escape

HOLD = 5.0  # seconds for which the last screen stays before the animation repeats
_CELL_WIDTH, _CELL_HEIGHT, _BASELINE, _MARGIN = 8, 17, 13, 12  # pixels
_BACKGROUND = "#0d1117"
# By pyte's names, where yellow is "brown".
_COLOURS = {"default": "#d1d7e0", "black": "#656c76", "red": "#ff7b72", "green": "#56d364", "brown": "#e3b341",
            "blue": "#79c0ff", "magenta": "#d2a8ff", "cyan": "#56d4dd", "white": "#ffffff"}


class Span(NamedTuple):
    """Adjacent characters that look alike."""
    text: str
    colour: str = "default"
    reverse: bool = False


Line = tuple[Span, ...]


class Frame(NamedTuple):
    """The screen from this time on. All frames have the same number of lines."""
    seconds: float
    lines: Sequence[Line]


def _draw(row: int, line: Line) -> Iterator[str]:
    left, top = _MARGIN, _MARGIN + row * _CELL_HEIGHT
    for span in line:
        fill, width = _COLOURS[span.colour], len(span.text) * _CELL_WIDTH
        if span.reverse:
            yield f'<rect x="{left}" y="{top}" width="{width}" height="{_CELL_HEIGHT}" fill="{fill}"/>'
            fill = _BACKGROUND
        if text := span.text.strip():
            paint = "" if fill == _COLOURS["default"] else f' fill="{fill}"'
            # textLength keeps the columns aligned in whichever font the reader has.
            yield (f'<text x="{left + span.text.index(text) * _CELL_WIDTH}" y="{top + _BASELINE}" '
                   f'textLength="{len(text) * _CELL_WIDTH}"{paint}>{escape(text)}</text>')
        left += width


def render(frames: Sequence[Frame], columns: int, title: str) -> str:
    """The SVG document. The frames are in the order of their times, and the first is at 0."""
    rows, duration = len(frames[0].lines), frames[-1].seconds + HOLD
    shown: dict[tuple[float, float], str] = {}  # what is visible from one time until another
    for row in range(rows):
        changes = [next(equal) for _, equal in groupby(frames, lambda frame: frame.lines[row])]
        for change, until in zip(changes, [*(later.seconds for later in changes[1:]), duration]):
            if drawn := "".join(_draw(row, change.lines[row])):
                shown[change.seconds, until] = shown.get((change.seconds, until), "") + drawn
    rules, groups = [], []
    for number, ((since, until), drawn) in enumerate(sorted(shown.items())):
        steps = {0.0: 0, since: 1, until: 0}
        rules.append(f"@keyframes k{number}{{"
                     + "".join(f"{at / duration:.2%}{{opacity:{opacity}}}" for at, opacity in steps.items()) + "}")
        groups.append(f'<g style="animation-name:k{number}" opacity="{int(until == duration)}">{drawn}</g>')
    width, height = columns * _CELL_WIDTH + 2 * _MARGIN, rows * _CELL_HEIGHT + 2 * _MARGIN
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}"',
        f' role="img" xml:space="preserve" fill="{_COLOURS["default"]}" font-size="13.3"',
        ' font-family="Menlo,Consolas,DejaVu Sans Mono,Liberation Mono,monospace">',
        f"<title>{escape(title)}</title>",
        "<style>",
        "text{white-space:pre}",
        f"g{{animation:{duration:.2f}s step-end infinite}}",
        "@media (prefers-reduced-motion:reduce){g{animation:none!important}}",
        *rules,
        "</style>",
        f'<rect width="{width}" height="{height}" rx="6" fill="{_BACKGROUND}"/>',
        *groups,
        "</svg>\n"])
