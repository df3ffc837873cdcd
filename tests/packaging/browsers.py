"""Starts headless browsers without a network, and does what WebDriver has no command for."""

import json
import os
import shutil
from abc import ABC, abstractmethod
from pathlib import Path
from typing import Any

import websocket
from selenium import webdriver
from selenium.webdriver.chrome.service import Service as ChromiumService
from selenium.webdriver.firefox.service import Service as FirefoxService

# A browser sends each request to this proxy, the discard port of this host.
PROXY_HOST, PROXY_PORT = "127.0.0.1", 9
MAX_PHONE_SIDE = 400


class Browser(ABC):
    """The constructor takes the folder for downloads, and the theme: "light" or "dark"."""

    driver: webdriver.Remote

    def close(self) -> None:
        self.driver.quit()

    @abstractmethod
    def inject(self, source: str) -> None:
        """Runs a script before those of each later page."""

    @abstractmethod
    def set_screen(self, width: int, height: int) -> None:
        """Sets the size of the viewport in CSS pixels."""

    @abstractmethod
    def read_errors(self) -> list[str]:
        """Returns the errors in the console of all pages so far."""


class Chromium(Browser):
    driver: webdriver.Chrome

    def __init__(self, downloads: Path, theme: str) -> None:
        options = webdriver.ChromeOptions()
        for argument in ("--headless", "--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu",
                         "--host-resolver-rules=MAP * ~NOTFOUND",
                         f"--proxy-server={PROXY_HOST}:{PROXY_PORT}"):
            options.add_argument(argument)
        options.add_experimental_option("prefs", {"download.default_directory": str(downloads)})
        self.driver = webdriver.Chrome(service=ChromiumService(shutil.which("chromedriver")),
                                       options=options)
        self.driver.execute_cdp_cmd("Emulation.setEmulatedMedia", {
            "features": [{"name": "prefers-color-scheme", "value": theme}]})

    def inject(self, source: str) -> None:
        self.driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": source})

    def set_screen(self, width: int, height: int) -> None:
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": width, "height": height, "screenWidth": width, "screenHeight": height,
            "deviceScaleFactor": 1, "mobile": min(width, height) <= MAX_PHONE_SIDE})

    def read_errors(self) -> list[str]:
        return [line["message"] for line in self.driver.get_log("browser") if line["level"] == "SEVERE"]


class Firefox(Browser):
    """Uses WebDriver BiDi directly, because Debian's Selenium has no client for it."""

    driver: webdriver.Firefox

    def __init__(self, downloads: Path, theme: str) -> None:
        options = webdriver.FirefoxOptions()
        options.binary_location = shutil.which("firefox-esr")
        options.add_argument("-headless")
        options.set_capability("webSocketUrl", True)
        # geckodriver's own preferences turn off updates and telemetry.
        preferences = {
            "layout.css.prefers-color-scheme.content-override": ("dark", "light").index(theme),
            "browser.download.dir": str(downloads), "browser.download.folderList": 2,
            "browser.download.alwaysOpenPanel": False, "network.dns.disabled": True,
            "network.proxy.type": 1, "network.proxy.failover_direct": False,
            "network.proxy.allow_bypass": False,
            "network.proxy.http": PROXY_HOST, "network.proxy.http_port": PROXY_PORT,
            "network.proxy.ssl": PROXY_HOST, "network.proxy.ssl_port": PROXY_PORT}
        for name, value in preferences.items():
            options.set_preference(name, value)
        service = FirefoxService(shutil.which("geckodriver"), log_path=os.devnull)
        self.driver = webdriver.Firefox(service=service, options=options)
        self._socket = websocket.create_connection(self.driver.capabilities["webSocketUrl"],
                                                   timeout=120, suppress_origin=True)
        self._errors: list[str] = []
        self._send("session.subscribe", events=["log.entryAdded"])

    def close(self) -> None:
        self._socket.close()
        super().close()

    def _send(self, method: str, **parameters: Any) -> None:
        """Runs a command, and collects the events that precede its response."""
        self._socket.send(json.dumps({"id": 1, "method": method, "params": parameters}))
        while (message := json.loads(self._socket.recv()))["type"] == "event":
            if message["params"]["level"] == "error":
                self._errors.append(message["params"]["text"])
        if message["type"] == "error":
            raise RuntimeError(f"Cannot run {method}: {message['message']}")

    def inject(self, source: str) -> None:
        self._send("script.addPreloadScript", functionDeclaration=f"() => {{ {source} }}")

    def set_screen(self, width: int, height: int) -> None:
        self._send("browsingContext.setViewport", context=self.driver.current_window_handle,
                   viewport={"width": width, "height": height})

    def read_errors(self) -> list[str]:
        self._send("browsingContext.getTree")
        return self._errors
