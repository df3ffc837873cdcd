"""Walks through the exported course in Chromium: course_test.py SWIMSCOPE LESSON_FOLDER.

The browser has no network, and reads the files from a temporary folder."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

try:
    from selenium import webdriver
    from selenium.webdriver.chrome.service import Service
    from selenium.webdriver.common.by import By
    from selenium.webdriver.common.keys import Keys
except ImportError:
    webdriver = None

PROGRAM, LESSONS = sys.argv[1], Path(sys.argv[2])
DESKTOP, PHONE = (1280, 720), (360, 740)

# Describes the visible page. Sizes are in CSS pixels.
DESCRIBE_PAGE = """
const visible = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility());
const pictures = visible("svg");
const labels = visible("svg text");
const next = visible("a[rel=next]")[0].getBoundingClientRect();
return {
  pages: visible("section, main").map((page) => page.id),
  texts: visible(".text p").map((text) => text.textContent),
  pictures: pictures.length,
  shapes: visible("svg circle, svg ellipse").length,
  scale: pictures.length && pictures[0].getScreenCTM().a,
  labels: labels.length,
  overflows: document.documentElement.scrollWidth > innerWidth,
  nextIsOnScreen: next.top >= 0 && next.bottom <= innerHeight,
};
"""

# Returns the text of each visible packet, and the distance that each of its animations covers.
MEASURE_PACKETS = """
const picture = document.querySelector(":target .wide");
// Displaying the picture again restarts the animations, which may have ended.
picture.style.display = "none";
picture.getAnimations({ subtree: true });
picture.style.display = "";
return [...picture.querySelectorAll(".packet")].map((packet) => [
  packet.textContent.trim(),
  packet.getAnimations().map((animation) => {
    animation.currentTime = 0;
    const start = packet.getBoundingClientRect();
    animation.finish();
    const end = packet.getBoundingClientRect();
    return Math.hypot(end.x - start.x, end.y - start.y);
  }),
]);
"""


def read_steps(language):
    """Returns the anchor and the text of each step, and whether the step is a question."""
    prefix = r"^(?:caption|question)(?: .*?)? : " if language == "en" \
        else r"^(?:caption|question)\[zh_CN\] "
    for lesson, path in enumerate(sorted(LESSONS.glob("*.demo")), 1):
        matches = re.finditer(prefix + "(.*)$", path.read_text(encoding="utf-8"), re.MULTILINE)
        for step, match in enumerate(matches, 1):
            yield f"{lesson}.{step}", match[1], match[0].startswith("question")


class Course(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        subprocess.run([PROGRAM, "--export-course", folder.name], check=True, timeout=300,
                       env={**os.environ, "XDG_CONFIG_HOME": folder.name, "DISPLAY": ""})
        options = webdriver.ChromeOptions()
        for argument in ("--headless", "--no-sandbox", "--disable-dev-shm-usage",
                         "--host-resolver-rules=MAP * ~NOTFOUND", "--proxy-server=127.0.0.1:9"):
            options.add_argument(argument)
        cls.browser = webdriver.Chrome(service=Service(shutil.which("chromedriver")),
                                       options=options)
        cls.addClassCleanup(cls.browser.quit)

    def tearDown(self):
        self.assertEqual(self.browser.get_log("browser"), [])

    def open(self, language, screen, anchor=""):
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": screen[0], "height": screen[1], "deviceScaleFactor": 1,
            "mobile": screen == PHONE})
        self.browser.get("about:blank")
        self.browser.get((self.folder / f"swimscope-course-{language}.html").as_uri() + anchor)

    def page(self):
        return self.browser.execute_script(DESCRIBE_PAGE)

    def press(self, key):
        webdriver.ActionChains(self.browser).send_keys(key).perform()

    def click(self, selector):
        self.browser.find_element(By.CSS_SELECTOR, selector).click()

    def walk(self, language, screen, advance):
        self.open(language, screen)
        self.click("main li a")
        for anchor, text, is_question in read_steps(language):
            page = self.page()
            self.assertEqual((page["pages"], page["texts"], page["pictures"]),
                             ([anchor], [text], 1))
            self.assertTrue(page["shapes"] and page["labels"] and page["nextIsOnScreen"], anchor)
            self.assertFalse(page["overflows"], anchor)
            # The usual text of a picture has 17 units, and must have 10 pixels.
            self.assertGreaterEqual(17 * page["scale"], 10, anchor)
            if is_question:
                advance()
                self.assertEqual(self.page()["texts"][0], text)
                self.assertEqual(len(self.page()["texts"]), 2, anchor)
            advance()
        self.assertEqual(self.page()["pages"], ["contents"])

    def test_arrow_keys_walk_through_the_english_course(self):
        self.walk("en", DESKTOP, lambda: self.press(Keys.ARROW_RIGHT))

    def test_buttons_walk_through_the_chinese_course_on_a_phone(self):
        self.walk("zh_CN", PHONE, lambda: self.click(":target a[rel=next]"))

    def test_link_opens_its_step_and_choices_are_judged(self):
        anchor = next(anchor for anchor, _, is_question in read_steps("en") if is_question)
        for button, result in (("button.correct", "Correct."), ("button:not(.correct)", "Incorrect.")):
            self.open("en", DESKTOP, "#" + anchor)
            self.click(":target " + button)
            self.assertTrue(self.page()["texts"][1].startswith(result))
        self.press(Keys.ARROW_LEFT)
        self.assertNotEqual(self.page()["pages"], [anchor])
        self.browser.back()
        self.assertEqual(self.page()["pages"], [anchor])

    def measure_ping(self, reduced_motion):
        self.browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {
            "features": [{"name": "prefers-reduced-motion", "value": reduced_motion}]})
        self.addCleanup(self.browser.execute_cdp_cmd, "Emulation.setEmulatedMedia", {"features": []})
        self.open("en", DESKTOP)
        step = self.browser.find_element(
            By.XPATH, "//section[.//*[@class='packet'][normalize-space()='ping']]")
        self.open("en", DESKTOP, "#" + step.get_attribute("id"))
        return dict(self.browser.execute_script(MEASURE_PACKETS))["ping"]

    def test_packet_moves_once_with_its_label(self):
        [distance] = self.measure_ping("no-preference")
        self.assertGreater(distance, 50)

    def test_reduced_motion_stops_the_packets(self):
        self.assertEqual(self.measure_ping("reduce"), [])

    def test_contents_have_a_cover(self):
        for screen in (DESKTOP, PHONE):
            self.open("en", screen)
            page = self.page()
            self.assertEqual((page["pictures"], page["overflows"]), (1, False))
            self.assertTrue(page["shapes"] and page["nextIsOnScreen"])

    def test_unknown_link_shows_the_contents(self):
        self.open("en", PHONE, "#99.99")
        self.assertEqual(self.page()["pages"], ["contents"])


if __name__ == "__main__":
    if webdriver is None or not shutil.which("chromedriver"):
        print("case course: not run: Selenium or ChromeDriver is not installed")
    else:
        unittest.main(argv=sys.argv[:1])
