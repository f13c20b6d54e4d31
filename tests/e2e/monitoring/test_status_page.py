# SPDX-License-Identifier: Apache-2.0
"""The status page in Chromium during a real failover. The screenshots are left in build/screenshots."""

import json
import os
from datetime import datetime

from harness.browser import ENTER, TAB, Browser
from harness.cluster import HERE
from harness.runner import expect, figure
from lab import web

HOSTILE = '</pre><img src=x onerror="window.injected=1"><script>window.injected=1</script>'  # as agents/Rude prints
# Records when the page first shows haproxy as started on server4. A page reload would lose the record.
NOTE_TAKEOVER = """new MutationObserver(() => {
    if (document.querySelector('#node-server4 #resource-haproxy .pill.ok')) window.shownAt ??= Date.now();
}).observe(document.body, {subtree: true, childList: true, attributes: true, characterData: true});"""
# Selects the last place in an element's text that has these words.
SELECT = """const text = document.querySelector(arguments[0]).firstChild, at = text.data.lastIndexOf(arguments[1]);
getSelection().setBaseAndExtent(text, at, text, at + arguments[1].length);
return text.data;"""
# The names of ordinary length that stand on more than one line.
BROKEN_NAMES = """return [...document.querySelectorAll('#overview td:first-child, #nodes b, #nodes h2')].filter(one => {
    const range = document.createRange();
    range.selectNodeContents(one);
    return one.textContent.length <= 24 && range.getClientRects().length > 1;
}).map(one => one.textContent);"""
# The lowest contrast of any visible text, as WCAG defines it, with the opacity of its ancestors.
LOWEST_CONTRAST = """const rgb = colour => colour.match(/[\\d.]+/g).map(Number);
const light = colour => colour.slice(0, 3).map(part => part / 255)
    .map(part => part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4)
    .reduce((sum, part, at) => sum + part * [0.2126, 0.7152, 0.0722][at], 0.05);
return Math.min(...[...document.querySelectorAll('body *')]
    .filter(one => one.checkVisibility() && [...one.childNodes].some(child => child.data?.trim())).map(one => {
        const styles = [];
        for (let up = one; up; up = up.parentElement) styles.push(getComputedStyle(up));
        const back = styles.map(style => rgb(style.backgroundColor)).find(colour => colour[3] !== 0);
        const opacity = styles.reduce((all, style) => all * style.opacity, 1);
        const front = rgb(styles[0].color).map((part, at) => part * opacity + back[at] * (1 - opacity));
        return Math.max(light(front) / light(back), light(back) / light(front));
    }));"""


def _open(c, browser, name):
    c.ready("server1")
    web.enable(c.lab)
    address = web.published(c.lab).get(name) or web.publish(c.lab, name, private=True)
    browser.emulate()
    browser.open(address)
    _shows(c, browser, "#health h2", "OK")
    return address


def _shows(c, browser, selector, text, timeout=15):
    c.wait(lambda: text in browser.text(selector), timeout, f"'{text}' in {selector}", 0.2)


def _fits_narrow_screens(browser, name):
    for width in (360, 720, 900, 1060):  # the layout changes at 704 and at 1056
        browser.emulate(width=width)
        browser.screenshot(f"{name}-{width}")
        expect(browser.script("return document.documentElement.scrollWidth") <= width, f"{width} px scroll sideways")
        edges = browser.script("return [...document.querySelectorAll('#overview td')]"
                               ".map(cell => cell.getBoundingClientRect().right)")
        expect(0 < min(edges) and max(edges) <= width, f"{width} px lose a column of the overview: {edges}")
        broken = browser.script(BROKEN_NAMES)
        expect(width < 700 or not broken, f"{width} px break the names {broken}")
    browser.emulate()


def test_page_follows_a_failover(c):
    """The page shows a takeover within 1 s and draws it. The keyboard opens `why`, which moves with its resource."""
    with Browser(c.lab) as browser:
        address = _open(c, browser, "server4")
        for selector, text in (("#node-server1", "haproxy"), ("#node-server4", "No resources"), ("#links", "up"),
                               ("#links", "10.77.0.11"), ("#devices", "healthy"), ("#incidents", "Incidents")):
            _shows(c, browser, selector, text)
        for _ in range(4):  # the overview, server1, VIP, haproxy
            browser.press(TAB)
        browser.press(ENTER)
        _shows(c, browser, "#resource-haproxy pre", "haproxy is running on server1")
        browser.script(NOTE_TAKEOVER)
        c.server1.crash()
        shown = c.wait(lambda: browser.script("return window.shownAt"), 40, "the page shows the takeover", 0.5)
        events = json.loads(c.duet("server4", "events --output-format=json").stdout)
        started = [event for event in events["events"] if (event["subject"], event["text"]) == ("haproxy", "started")]
        figure("the page shows a takeover", shown / 1000 - datetime.fromisoformat(started[-1]["time"]).timestamp(), 1.0)
        _shows(c, browser, "#incidents", f"Restored in {events['fail_over']['served_after_ms'] / 1000:.3f}s")
        _shows(c, browser, "#node-server4 #resource-haproxy pre", "haproxy is running on server4")
        expect(browser.script("return document.activeElement.parentElement.id") == "resource-haproxy", "focus is lost")
        drawn = browser.script("return [...document.querySelector('.phases').children].map(r => r.getBBox().width)")
        expect(len(drawn) == 3 and sum(drawn) > 1000, f"the timeline does not fill its width: {drawn}")
        browser.screenshot("taken-over")
        _shows(c, browser, "#health h2", "OK", 90)
        browser.script("document.activeElement.blur()")
        backgrounds = set()
        for scheme in ("dark", "light"):
            browser.emulate(scheme=scheme)
            browser.screenshot(scheme)
            backgrounds.add(browser.script("return getComputedStyle(document.body).backgroundColor"))
        expect(len(backgrounds) == 2, "dark looks like light")
        _fits_narrow_screens(browser, "healthy")
        loaded = browser.script("return performance.getEntriesByType('resource').map(entry => entry.name)")
        expect(loaded and all(name.startswith(address) for name in loaded), f"from elsewhere: {set(loaded)}")
        errors = browser.errors()
        expect(not errors, f"the console shows: {errors}")


def test_foreign_text_stays_text(c):
    """A typed value that looks like markup is shown as it is, an agent's output is hidden, and nothing of them runs."""
    with Browser(c.lab) as browser:
        address = _open(c, browser, "server4")
        with open(os.path.join(HERE, "agents", "Rude"), "rb") as agent:
            script = agent.read()
        for node in c.nodes.values():
            node.write("/usr/lib/ocf/resource.d/labtest/Rude", script, 0o755)
        name = "a_very_long_name_that_has_no_place_to_break_and_goes_on_and_on"
        c.duet("server1", f"resource create {name} ocf:labtest:Rude", check=False)
        c.duet("server1", ["node", "attribute", "server1", f"plug={HOSTILE}"])  # readers get any value of this name
        for patched in (True, False):  # the text as the script inserts it, then as parsed from a new page
            if not patched:
                browser.open(address)
            _shows(c, browser, "#health h2", "DOWN")
            _shows(c, browser, "#stopped", name)
            browser.script("document.querySelector('#stopped details:not([open]) summary')?.click()")
            for selector in ("#failures", "#stopped pre"):
                _shows(c, browser, selector, "<hidden: root sees it")
            for selector in ("#events", "footer"):
                _shows(c, browser, selector, HOSTILE)
            found = browser.script("return [window.injected ?? 0, "
                                   "document.querySelectorAll('img, body script').length]")
            expect(found == [0, 0], f"foreign text became markup: {found}")
        browser.screenshot("failures")
        _fits_narrow_screens(browser, "failures")
        errors = browser.errors()
        expect(not errors, f"the console shows: {errors}")


def test_a_selection_stays(c):
    """Selected words stay selected while an age in the same text changes, and while a reason appears above them."""
    with Browser(c.lab) as browser:
        _open(c, browser, "server4")
        browser.script("document.querySelector('#device-vmfence summary').click()")
        before = browser.script(SELECT, "#device-vmfence pre", "server4: covered")
        c.wait(lambda: browser.text("#device-vmfence pre").strip() != before.strip(), 15, "the age changes", 0.2)
        expect(browser.script("return String(getSelection())") == "server4: covered", "the selection is lost")
        c.duet("server1", "node standby server4")
        _shows(c, browser, ".reasons", "duet node unstandby server4")
        browser.script(SELECT, ".reasons code", "duet node unstandby server4")
        c.duet("server1", "resource unmanage haproxy")
        _shows(c, browser, ".reasons li", "is unmanaged")
        expect(browser.script("return String(getSelection())") == "duet node unstandby server4", "the command is lost")
        browser.screenshot("warnings")
    c.duet("server1", "resource manage haproxy")


def test_incidents_and_maintenance(c):
    """An open incident stays open when others arrive, older ones are counted, and maintenance promises nothing."""
    name = "customer_portal_backend"
    with Browser(c.lab) as browser:
        _open(c, browser, "server4")
        c.duet("server1", f"resource create {name} ocf:heartbeat:Dummy --wait")
        for moves in range(10):
            c.duet("server1", f"resource move {name} --wait")
            if moves == 0:
                _shows(c, browser, "#incidents details[open]", name)
                first = browser.script("return document.querySelector('#incidents details[open]').id")
            if moves == 2:
                c.wait(lambda: browser.script("return document.querySelector('#incidents details').id") != first,
                       15, "a newer incident", 0.2)
                expect(browser.script("return document.getElementById(arguments[0]).open", first), "it has closed")
        _shows(c, browser, "#older", "duet events --incidents")
        c.duet("server1", "property set maintenance-mode=true")
        _shows(c, browser, "#health", "may be down unnoticed")
        _fits_narrow_screens(browser, "maintenance")
    c.duet("server1", "property set maintenance-mode=false")
    c.duet("server1", f"resource delete {name}")


def test_page_is_marked_when_stale(c):
    """The page says that it is stale when duetd stops, and when its node dies; it recovers from both by itself."""
    with Browser(c.lab) as browser:
        _open(c, browser, "server4")
        expect(browser.text(".live") and not browser.text(".banner"), "a current page is not marked as live")
        c.sh("server4", "systemctl stop duetd")
        _shows(c, browser, "#outage", "Stale. duetd is not running")
        expect(not browser.text(".live") and "haproxy" in browser.text("#nodes"), "live, or the last state is gone")
        for scheme in ("dark", "light"):
            browser.emulate(scheme=scheme)
            contrast = browser.script(LOWEST_CONTRAST)
            expect(contrast >= 4.5, f"the stale page has a contrast of {contrast:.1f}:1 in {scheme}")
        browser.screenshot("stale-duetd")
        c.sh("server4", "systemctl start duetd")
        c.wait(lambda: browser.text(".live") and not browser.text("#outage"), 30, "live again", 0.2)
        c.wait_settled()
        died = c.server4.crash()
        _shows(c, browser, "#offline", "No status from server4")
        figure("the page of a dead node is marked as stale", c.now() - died, 3.0)
        expect(browser.text(".freshness time") in browser.text("#offline"), "the banner's time is not the header's")
        expect(browser.script("return document.title").startswith("STALE"), "the title does not say STALE")
        browser.screenshot("stale-node")
        c.wait(lambda: browser.text(".live") and not browser.text("#offline"), 90, "live after the reboot", 0.5)
        c.wait_online(40)
