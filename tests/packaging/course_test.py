"""Uses the course in Chromium and Firefox: course_test.py COURSE_FOLDER BINARY_FOLDER [TEST ...].

The browsers have no network. The native programs supply the expected hashes and results."""

import json
import re
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from selenium import webdriver
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select, WebDriverWait

from browsers import Browser, Chromium, Firefox

ROOT = Path(__file__).resolve().parents[2]
LESSONS = sorted(ROOT.glob("resources/demos/*.demo"))
COURSE, BINARIES = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
DESKTOP, PHONE = (1280, 720), (360, 740)

# The test supplies the frames, so that the time of a click does not depend on the host's load.
MANUAL_FRAMES = "window.requestAnimationFrame = () => 0;"
# Plays for the given number of seconds, or until the exercise has a result.
PLAY = """
for (let frame = 0; frame < 10 * arguments[0] && !byId("result").textContent; ++frame) {
  course.update(100);
}
"""
DESCRIBE_STEP = """
return {address: location.hash, caption: byId("caption").textContent};
"""
# Visits each step, answer, hint and result of all lessons, and lists what a student cannot read or
# reach without scrolling. The argument is the minimum font size of the picture's labels.
FIND_LAYOUT_PROBLEMS = """
const problems = [];
const check = (state) => {
  course.update();
  const report = (text) => problems.push(`${location.hash} ${state}: ${text}`);
  const parts = "#caption, #result, #detail, #player button, #player select, #player a";
  for (const part of document.querySelectorAll(parts)) {
    for (const {left, right, top, bottom, width, height} of part.getClientRects()) {
      const isInView = left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
      const isUncovered = part.contains(document.elementFromPoint((left + right) / 2, bottom - 4));
      if (width > 0 && height > 0 && !(isInView && isUncovered)) {
        report(`"${part.textContent}" is hidden`);
      }
    }
  }
  const size = measureCanvas(byId("picture"));
  const {width, height, shapes} = course.request("draw", size).picture;
  const labels = shapes.filter(({type}) => type === "text");
  const scale = Math.min(size.width / width, size.height / height);
  const usualSize = 17;
  if (scale * usualSize < arguments[0]) {
    report(`the labels have ${(scale * usualSize).toFixed(1)} pixels`);
  }
  for (const [index, {text, rect: [x, y, w, h]}] of labels.entries()) {
    const covered = labels.slice(0, index).find(
      ({rect: [left, top, wide, high]}) => x < left + wide && left < x + w && y < top + high && top < y + h);
    if (covered && state === "step") {
      report(`"${text}" covers "${covered.text}"`);
    }
  }
};
const choose = () => byId("choices").firstChild.click();
for (const [index, {stepCount}] of course.contents.lessons.entries()) {
  location.hash = `#${index + 1}.1`;
  dispatchEvent(new Event("hashchange"));
  for (let step = 0; step < stepCount; ++step) {
    check("step");
    if (byId("choices").firstChild) {
      choose();
      check("answer");
    }
    course.run("forward");
  }
  check("task");
  if (byId("choices").firstChild) {
    course.run("hint");
    check("hint");
    course.run("solution");
    course.run("speed", {value: 20});
    for (let frame = 0; frame < 100 && !byId("result").textContent; ++frame) {
      course.update(100);
    }
    check("result");
  }
  course.run("explore");
  check("lab");
}
return problems;
"""
# Counts the pixels of the picture that have a color of the current theme.
COUNT_PIXELS = """
const canvas = byId("picture");
const color = getComputedStyle(canvas).getPropertyValue(arguments[0]);
const pixels = new DataView(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer);
let count = 0;
for (let offset = 0; offset < pixels.byteLength; offset += 4) {
  count += pixels.getUint32(offset) === parseInt(color.slice(1) + "ff", 16);
}
return count;
"""


def find_lines(path, pattern):
    return re.findall(f"^{pattern}$", path.read_text(encoding="utf-8"), re.MULTILINE)


def run_native_experiment(index, settings):
    """Returns the CSV file of the native build."""
    with subprocess.Popen([BINARIES / "course_driver"], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, encoding="utf-8") as driver:
        def request(command, **arguments):
            print(json.dumps({"command": command, **arguments}), file=driver.stdin, flush=True)
            return json.loads(driver.stdout.readline())

        request("startExperiment", index=index, settings=settings)
        for _ in range(100_000):
            if request("advanceExperiment")["isFinished"]:
                break
        return request("drawExperiment")["csv"]


class CourseTests:
    """The tests for each browser."""

    browser_type: type[Browser]

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.start_browser("light")

    def start_browser(self, theme: str) -> None:
        self.control = self.browser_type(self.folder, theme)
        self.addCleanup(self.control.close)
        self.browser = self.control.driver
        self.browser.set_script_timeout(300)

    def tearDown(self):
        self.assertEqual(self.control.read_errors(), [])

    def inject(self, source):
        self.control.inject(source)

    def open(self, address="", language="en", screen=DESKTOP, folder=COURSE):
        self.browser.get("about:blank")
        self.control.set_screen(*screen)
        self.browser.get((folder / f"swimscope-course-{language}.html").as_uri() + address)
        self.wait(lambda: not self.find_all("#loading"))

    def wait(self, condition):
        WebDriverWait(self.browser, 120, 0.05).until(lambda _: condition())

    def find(self, selector):
        return self.browser.find_element(By.CSS_SELECTOR, selector)

    def find_all(self, selector):
        return self.browser.find_elements(By.CSS_SELECTOR, selector)

    def press(self, *keys):
        webdriver.ActionChains(self.browser).send_keys(*keys).perform()

    def play(self, seconds=300):
        self.browser.execute_script(PLAY, seconds)
        return self.find("#feedback").get_attribute("class")

    def set_parameters(self, button, protocol, values):
        self.find(button).click()
        Select(self.find("#protocols")).select_by_index(protocol)
        for key, value in values.items():
            self.find(f"[name={key}]").clear()
            self.find(f"[name={key}]").send_keys(value)
        self.find("#apply").click()

    def act(self, action: str) -> None:
        Select(self.find("#actions")).select_by_visible_text(action)
        self.find("#act").click()

    def walk(self, language, screen, advance):
        separator = "(?: .*?)? : " if language == "en" else r"\[zh_CN\] "
        self.inject(MANUAL_FRAMES)
        self.open("", language, screen)
        self.find("#start").click()
        for lesson, path in enumerate(LESSONS, 1):
            self.wait(self.find("#forward").is_displayed)
            steps = find_lines(path, f"(caption|question){separator}(.*)")
            for step, (kind, text) in enumerate(steps, 1):
                self.assertEqual(self.browser.execute_script(DESCRIBE_STEP), {
                    "address": f"#{lesson}.{step}", "caption": text})
                if kind == "question":
                    self.find("#choices button").click()
                    self.assertTrue(self.find("#result").text)
                advance()
            self.find("#next-lesson").send_keys(Keys.ENTER)
        self.wait(self.find("#start").is_displayed)

    def test_all_steps_with_the_keyboard(self):
        self.walk("en", DESKTOP, lambda: self.press(Keys.ENTER))

    def test_all_steps_on_a_phone_in_chinese(self):
        self.walk("zh_CN", PHONE, lambda: self.find("#forward").click())

    def test_text_and_controls_fit_on_small_screens(self):
        self.inject(MANUAL_FRAMES)
        for screen in ((844, 340), (390, 720), (360, 640), (1280, 560)):
            for language in ("en", "zh_CN"):
                with self.subTest(screen=screen, language=language):
                    self.open("", language, screen)
                    problems = self.browser.execute_script(FIND_LAYOUT_PROBLEMS, 10)
                    self.assertFalse(problems, "\n".join(problems))

    def test_each_exercise_rejects_a_wrong_answer_and_accepts_its_solution(self):
        self.inject(MANUAL_FRAMES)
        for lesson, path in enumerate(LESSONS, 1):
            with self.subTest(path.name):
                self.open(f"#{lesson}.exercise")
                self.play(1)
                if find_lines(path, "task .*"):
                    self.solve(path)
        self.open()
        exercises = [path for path in LESSONS if find_lines(path, "task .*")]
        self.assertEqual(len(self.find_all("li.done")), len(exercises))

    def test_a_played_solution_does_not_complete_a_lesson(self):
        self.inject(MANUAL_FRAMES)
        self.open("#9.exercise")
        self.find("#solution").click()
        self.play()
        self.assertEqual(self.find("#result").text, "Solution")
        self.open()
        self.assertEqual(self.find_all("li.done"), [])

    def test_double_click_on_the_last_continue_keeps_the_exercise(self):
        self.inject(MANUAL_FRAMES)
        for screen in (DESKTOP, PHONE):
            self.open("#4.exercise", screen=screen)
            self.press(Keys.PAGE_UP)
            webdriver.ActionChains(self.browser).double_click(self.find("#forward")).perform()
            self.assertEqual(self.browser.execute_script(DESCRIBE_STEP)["address"], "#4.exercise")

    def solve(self, path):
        offers = find_lines(path, r"(?:offer|wrong after \S+) (.*)")
        wrong = find_lines(path, r"wrong after \S+ (.*)")[0]
        self.find_all("#choices button")[offers.index(wrong)].click()
        self.assertEqual(self.play(), "failure")
        self.find("#retry").click()
        self.play(1)
        now = 0
        for seconds, action in find_lines(path, r"solve at (\d+)s (.*)"):
            self.play(int(seconds) - now)
            now = int(seconds)
            self.find_all("#choices button")[offers.index(action)].click()
        self.assertEqual(self.play(), "success")

    def test_exercise_in_real_time_with_only_the_keyboard(self):
        self.open("#9.exercise")
        self.press(Keys.ENTER, Keys.ARROW_RIGHT, Keys.TAB, Keys.TAB, Keys.ENTER)
        self.wait(lambda: self.find("#result").text)
        self.press(Keys.ENTER)
        self.wait(lambda: self.find("#title").text.startswith("10."))
        self.press(Keys.ARROW_RIGHT)
        self.open()
        self.assertEqual([number.text for number in self.find_all(".done .number")], ["9"])
        self.assertTrue(self.find("#start").get_attribute("href").endswith("#10.2"))

    def test_lesson_hashes_equal_the_native_build(self):
        self.open("#1.1")
        for index, path in enumerate(LESSONS):
            output = subprocess.check_output(
                [BINARIES / "swimscope-node", "simulate", "--script", path, "--json"])
            actual = self.browser.execute_script(
                "return course.request('hashLesson', {index: arguments[0]}).hash", index)
            self.assertEqual(int(actual), int(json.loads(output)["hash"], 16), path.name)

    def test_exported_experiments_equal_the_native_build(self):
        for index, name in enumerate(("spread-time", "false-positives", "detection-time")):
            varied = {"seed": 4711, "indirectChecks": 1, "probeInterval": 1350}
            if name != "spread-time":
                varied["nodes"] = 13
            for settings in ({"protocol": 0, "values": {}}, {"protocol": 2, "values": varied}):
                self.open(f"#{name}")
                self.set_parameters("#experiment-parameters", **settings)
                started = time.monotonic()
                self.wait(self.find("#export").is_displayed)
                print(f"{name}, protocol {settings['protocol']}: {time.monotonic() - started:.1f} s")
                self.find("#export").click()
                download = self.folder / f"{name}.csv"
                self.wait(lambda path=download: path.exists() and path.stat().st_size)
                self.assertEqual(download.read_text(), run_native_experiment(index, settings))
                download.unlink()

    def test_experiment_waits_with_its_own_parameters(self):
        self.open("#lab")
        self.set_parameters("#lab-parameters", 2, {"retransmitMult": 3})
        self.browser.execute_script("location.hash = '#spread-time'")
        self.wait(self.find("#run").is_displayed)
        self.assertRegex(self.find("#fixed-parameters").text, "^SWIM subset.*RetransmitMult: 10$")
        self.assertEqual(self.find("#experiment-progress").get_attribute("value"), "0")
        self.find("#experiment-parameters").click()
        self.assertEqual(self.find_all("[name=nodes]"), [])

    def test_experiment_of_a_lesson_can_be_canceled(self):
        # With this clock, a frame has time for only one request.
        self.inject(MANUAL_FRAMES + "let fakeTime = 0; performance.now = () => fakeTime += 40;")
        self.open("#7.exercise")
        self.find("#lesson-experiment").click()
        self.wait(self.find("#run").is_displayed)
        self.find("#run").click()
        self.find("#cancel").click()
        progress = self.find("#experiment-progress").get_attribute("value")
        self.play(5)
        self.assertEqual(self.find("#experiment-progress").get_attribute("value"), progress)
        self.assertFalse(self.find("#export").is_displayed())

    def test_free_lab_draws_a_crash_in_both_themes(self):
        for theme in ("light", "dark"):
            if theme == "dark":
                self.assertEqual(self.control.read_errors(), [])
                self.start_browser(theme)
            self.inject(MANUAL_FRAMES)
            self.open("#lab")
            self.assertEqual(self.browser.execute_script(
                "return matchMedia('(prefers-color-scheme: dark)').matches"), theme == "dark")
            self.set_parameters("#lab-parameters", 1, {"nodes": 13})
            self.assertEqual(self.browser.execute_script(COUNT_PIXELS, "--dead-tint"), 0)
            Select(self.find("#node")).select_by_visible_text("n11")
            self.act("Kill n11")
            self.assertIn("n11 crashes", self.find("#caption").text)
            self.assertGreater(self.browser.execute_script(COUNT_PIXELS, "--dead-tint"), 100)
            Select(self.find("#speed")).select_by_value("5")
            self.play(4)
            self.assertIn("dead in 12 of 12 lists", self.find("#picture").accessible_name)

    def test_each_action_needs_a_choice_and_can_be_undone(self):
        self.inject(MANUAL_FRAMES)
        self.open("#lab")
        self.assertFalse(self.find("#undo").is_enabled())
        self.act("Broadcast “hi 1” from n1")
        self.assertFalse(self.find("#act").is_enabled())
        self.act("Kill n1")
        self.assertIn("crashed", self.find("#picture").accessible_name)
        self.find("#undo").click()
        self.assertNotIn("crashed", self.find("#picture").accessible_name)

    def test_free_lab_of_a_lesson_leads_back_and_to_the_next_lesson(self):
        self.open("#16.exercise")
        self.find("#explore").send_keys(Keys.ENTER)
        self.find("#back-to-lesson").send_keys(Keys.ENTER)
        self.find("#explore").send_keys(Keys.ENTER)
        self.assertFalse(self.find("#lab-parameters").is_displayed())
        self.find("#leave-lab").click()
        self.wait(lambda: self.find("#title").text.startswith("17."))

    def test_progress_lasts_for_the_visit_without_storage(self):
        self.inject("Object.defineProperty(window, 'localStorage', {get() { throw Error(); }});")
        self.open("#1.exercise")
        self.press(Keys.ARROW_LEFT, Keys.ARROW_RIGHT)
        self.find("#player header a").click()
        self.wait(lambda: self.find_all("li.done"))

    def test_invalid_addresses_show_a_page(self):
        for address in ("#0.1", "#99.1", "#3.0", "#3.99", "#3.x", "#%ff", "#-1", "#3.1e99"):
            self.open(address)
            self.assertEqual(len(self.find_all("main:not([hidden])")), 1, address)
            self.assertEqual(self.find("#error").text, "", address)

    def test_extra_lesson_is_shown_as_text(self):
        title = "</script><b>{{data}} & \\1"
        lesson = self.folder / "week 3.demo"
        lesson.write_text(f"title {title}\nnodes 3\nrun 2s\ncaption at 1s : <!-- Hello\n")
        subprocess.run([ROOT / "packaging/course", "--output", self.folder, lesson], check=True)
        self.open(folder=self.folder)
        self.find_all("li a")[-1].click()
        self.wait(lambda: self.find("#caption").text == "<!-- Hello")
        self.assertEqual(self.find("#title").text, f"{len(LESSONS) + 1}. {title}")

    def test_damaged_lessons_do_not_stop_the_engine(self):
        """An exception would abort the module, because it is built without unwinding."""
        self.open("#1.1")
        source = LESSONS[3].read_text(encoding="utf-8")
        lessons = [{"id": "custom/x", "source": source[:word.start()] + text + source[word.end():]}
                   for word in re.finditer(r"\d+", source) for text in ("", "0", "9" * 30, "-1")]
        errors = self.browser.execute_script("""
            course.request("start", {lessons: arguments[0]});
            return arguments[0].flatMap((_, index) => {
              try {
                course.request("openLesson", {index});
                course.update();
                return [];
              } catch (error) {
                return [error.message];
              }
            });""", lessons)
        self.assertTrue(errors)
        self.assertEqual([text for text in errors if not text.startswith("Cannot open lesson")], [])


class InChromium(CourseTests, unittest.TestCase):
    browser_type = Chromium


class InFirefox(CourseTests, unittest.TestCase):
    browser_type = Firefox


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
