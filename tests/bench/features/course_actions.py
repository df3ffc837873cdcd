"""Usage: course_actions.py PAGE NODES

Uses the course in Chromium, and measures each action for features.py. It runs with Debian's Python,
which has Selenium."""

import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "packaging"))

from browsers import Chromium  # noqa: E402
from selenium.webdriver.support.ui import WebDriverWait  # noqa: E402

# The script supplies the frames. `timed` measures one task of the page.
PRELUDE = """
let [total, longest] = [0, 0];
const timed = (work) => {
  const start = performance.now();
  work();
  total += performance.now() - start;
  longest = Math.max(longest, performance.now() - start);
};
const go = (address) => timed(() => {
  location.hash = address;
  dispatchEvent(new Event("hashchange"));
});
"""
ACTIONS = {
    "Show each step of all lessons": """
        for (const [index, {stepCount}] of course.contents.lessons.entries()) {
          for (let step = 1; step <= stepCount; ++step) {
            go(`#${index + 1}.${step}`);
          }
        }""",
    "Open the lab": """
        go("#lab");
        timed(() => course.run("openLab", {settings: {protocol: 0, values: {nodes: arguments[0]}}}));""",
    "Play the lab for 5 s": """
        timed(() => course.run("play", {isPlaying: true}));
        for (let frame = 0; frame < 300; ++frame) {
          timed(() => course.update(17));
        }""",
}


def main() -> None:
    page, nodes = Path(sys.argv[1]).resolve(), int(sys.argv[2])
    with tempfile.TemporaryDirectory() as downloads:
        browser = Chromium(Path(downloads), "light")
        try:
            browser.inject("window.requestAnimationFrame = () => 0;")
            browser.set_screen(1280, 720)
            browser.driver.set_script_timeout(300)
            browser.driver.get(page.as_uri())
            WebDriverWait(browser.driver, 60).until(
                lambda driver: driver.execute_script("return Boolean(window.course?.contents)"))
            for name, script in ACTIONS.items():
                total, longest = browser.driver.execute_script(
                    f"{PRELUDE}{script} return [total, longest];", nodes)
                print(name, total / 1000, "", longest / 1000, sep="\t")
        finally:
            browser.close()


if __name__ == "__main__":
    main()
