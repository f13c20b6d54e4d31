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


def _fits_a_phone(browser, name):
    browser.emulate(width=360)
    browser.screenshot(name)
    expect(browser.script("return document.documentElement.scrollWidth") <= 360, "a phone has to scroll sideways")
    edges = browser.script("return [...document.querySelectorAll('#overview td')]"
                           ".map(cell => cell.getBoundingClientRect().right)")
    expect(0 < min(edges) and max(edges) <= 360, f"a phone loses a column of the overview: {edges}")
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
        _fits_a_phone(browser, "phone")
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
        _fits_a_phone(browser, "phone-failures")
        errors = browser.errors()
        expect(not errors, f"the console shows: {errors}")


def test_page_is_marked_when_stale(c):
    """The page says that it is stale when duetd stops, and when its node dies; it recovers from both by itself."""
    with Browser(c.lab) as browser:
        _open(c, browser, "server4")
        expect(browser.text(".live") and not browser.text(".banner"), "a current page is not marked as live")
        c.sh("server4", "systemctl stop duetd")
        _shows(c, browser, "#outage", "Stale. duetd is not running")
        expect(not browser.text(".live") and "haproxy" in browser.text("#nodes"), "live, or the last state is gone")
        browser.screenshot("stale-duetd")
        c.sh("server4", "systemctl start duetd")
        c.wait(lambda: browser.text(".live") and not browser.text("#outage"), 30, "live again", 0.2)
        c.wait_settled()
        died = c.server4.crash()
        _shows(c, browser, "#offline", "No status from server4")
        figure("the page of a dead node is marked as stale", c.now() - died, 3.0)
        expect(browser.script("return document.title").startswith("STALE"), "the title does not say STALE")
        browser.screenshot("stale-node")
        c.wait(lambda: browser.text(".live") and not browser.text("#offline"), 90, "live after the reboot", 0.5)
        c.wait_online(40)
