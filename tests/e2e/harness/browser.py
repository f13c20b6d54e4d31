# SPDX-License-Identifier: Apache-2.0
"""Chromium in the lab's network namespace, driven through chromedriver's WebDriver protocol."""

import base64
import contextlib
import http.client
import json
import os
import shutil

from lab import network, procs
from lab.build import ROOT
from lab.settings import LabError

PORT = 9515
SCREENSHOTS = os.path.join(ROOT, "build", "screenshots")
TAB, ENTER = "\ue004", "\ue007"
FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync", "--no-proxy-server", "--hide-scrollbars"]


class Browser:
    """A browser session, used as a context manager. Its processes end with the lab at the latest."""

    def __init__(self, lab):
        self.lab, self.driver, self.session = lab, None, ""

    def __enter__(self):
        settings = self.lab.settings
        programs = [shutil.which(name) for name in ("chromium", "chromedriver")]
        if not all(programs):
            raise LabError("Chromium is missing: install the section 'monitoring' of tools/packages.txt")
        self.driver = procs.spawn(network.inside(settings, [programs[1], f"--port={PORT}"]),
                                  os.path.join(settings.logs, "chromedriver.log"),
                                  env=dict(os.environ, HOME=settings.data, TMPDIR=settings.run))
        procs.wait_until(self._ready, 60, "chromedriver answers", 0.2)
        flags = FLAGS + (["--no-sandbox"] if os.geteuid() == 0 else [])  # Chromium's sandbox does not run as root
        wanted = {"goog:chromeOptions": {"binary": programs[0], "args": flags}, "goog:loggingPrefs": {"browser": "ALL"}}
        self.session = "/session/" + self._call("/session", {"capabilities": {"alwaysMatch": wanted}})["sessionId"]
        return self

    def __exit__(self, kind, value, trace):
        with contextlib.suppress(OSError, LabError):
            self._call("", method="DELETE")
        self.driver.terminate()
        self.driver.wait(30)

    def _ready(self):
        with contextlib.suppress(OSError):
            return self._call("/status", method="GET")["ready"]
        return False

    def _call(self, path, body=None, method="POST"):
        with network.entered(f"/run/netns/{self.lab.settings.netns}"):
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", PORT, timeout=180)) as connection:
                connection.request(method, self.session + path, None if body is None else json.dumps(body))
                response = connection.getresponse()
                value = json.load(response)["value"]
        if response.status != 200:
            raise LabError(f"chromedriver: {path}: {value['message']}")
        return value

    def _devtools(self, command, **parameters):
        return self._call("/goog/cdp/execute", {"cmd": command, "params": parameters})

    def open(self, address):
        """Loads a page."""
        self._call("/url", {"url": address})

    def script(self, code, *arguments):
        """Runs `code` as a function body in the page and returns its result."""
        return self._call("/execute/sync", {"script": code, "args": arguments})

    def text(self, selector):
        """The text that a user sees in the first matching element; empty if there is none."""
        return self.script("const found = document.querySelector(arguments[0]);"
                           "return found?.checkVisibility() ? found.innerText : ''", selector)

    def press(self, key):
        """Presses and releases one key."""
        strokes = [{"type": "keyDown", "value": key}, {"type": "keyUp", "value": key}]
        self._call("/actions", {"actions": [{"type": "key", "id": "keyboard", "actions": strokes}]})

    def emulate(self, width=1200, scheme="light"):
        """Sets the screen width and the preferred colour scheme (light or dark)."""
        self._devtools("Emulation.setDeviceMetricsOverride", width=width, height=600, deviceScaleFactor=1,
                       mobile=width < 600)
        self._devtools("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])

    def screenshot(self, name):
        """Saves the whole page as build/screenshots/NAME.png."""
        width, height = self.script("return [innerWidth, document.documentElement.scrollHeight]")
        picture = self._devtools("Page.captureScreenshot", captureBeyondViewport=True,
                                 clip={"x": 0, "y": 0, "width": width, "height": height, "scale": 1})
        os.makedirs(SCREENSHOTS, exist_ok=True)
        with open(os.path.join(SCREENSHOTS, f"{name}.png"), "wb") as out:
            out.write(base64.b64decode(picture["data"]))

    def errors(self):
        """The console's errors since the last call, from scripts, the security policy and the network."""
        return [entry["message"] for entry in self._call("/se/log", {"type": "browser"}) if entry["level"] == "SEVERE"]
