"""Runs packaging/run and packaging/test in a small copy of the project, whose path contains a space.
Stubs replace apt, the build tools and the GUI, and record their calls."""

import os
import select
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TIMEOUT = 120

# The behavior of each stub on a Debian host that has all packages and is used as root.
STUBS = {
    "id": "echo 0",
    "sudo": "exit 1",
    "nproc": "echo 8",
    "dpkg": "",
    "dpkg-query": "printf installed",
    "dpkg-deb": 'mkdir -p "$3/usr/bin"; touch "$3/usr/bin/prometheus-alertmanager"',
    "apt-cache": "echo 'Candidate: 6.4.2'",
    "apt-get": 'if [ "$1" = download ]; then touch package.deb; fi',
    "micromamba": "exit 1",
    "c++": "echo 16",
    "cmake": '[ "$1" != --version ] || echo "cmake version 4.10.1"',
    "python3": "echo Python 3.15.0",
    "ninja": "",
    "ctest": "",
}
MISSING_ASIO = 'case "$*" in *libasio-dev) exit 1 ;; *) printf installed ;; esac'


class ScriptCase(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.folder = Path(directory.name).resolve()
        self.clone = self.folder / "my clone"
        layers = ("engine/node/swim", "engine/node/wire")
        for name in ("packaging", "gui/pages", *layers, *(f"tests/{layer}" for layer in layers)):
            (self.clone / name).mkdir(parents=True)
        for layer in layers:
            (self.clone / layer / "CMakeLists.txt").touch()
        for name in ("run", "test", "lib.sh", "conda-gcc"):
            shutil.copy(ROOT / "packaging" / name, self.clone / "packaging")
        self.environment = {"PATH": f"{self.folder}/bin:{os.environ['PATH']}", "DISPLAY": ":0",
                            "FOLDER": str(self.folder)}
        (self.folder / "calls").touch()
        for name, script in STUBS.items():
            self.stub(name, script)
        self.stub_gui("")

    def stub(self, name, script, folder=None):
        path = (folder or self.folder / "bin") / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f'#!/bin/sh\necho "{name} $*" >>"$FOLDER/calls"\n{script}\n', "utf-8")
        path.chmod(0o755)

    def stub_gui(self, script):
        self.stub("swimscope", script, self.clone / "build/dev/bin")

    def calls(self, prefix=""):
        lines = (self.folder / "calls").read_text("utf-8").splitlines()
        return [line for line in lines if line.startswith(prefix)]

    def start(self, script, *arguments, **environment):
        process = subprocess.Popen(
            [f"my clone/packaging/{script}", *arguments], cwd=self.folder, text=True,
            env=self.environment | environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def run_script(self, script, *arguments, status=0, **environment):
        process = self.start(script, *arguments, **environment)
        output = process.communicate(timeout=TIMEOUT)[0]
        self.assertEqual(process.returncode, status, output)
        return output

    def make_pipe(self, name):
        """Creates a named pipe, on which a stub can block. Returns its path."""
        os.mkfifo(self.folder / name)
        return self.folder / name

    def read_until(self, process, text):
        for line in process.stdout:
            if text in line:
                return
        self.fail(f"The script ended before it printed: {text}")


class BuildTreeTest(ScriptCase):
    def test_help_runs_no_tool(self):
        for script in ("run", "test"):
            self.assertIn(f"Usage: packaging/{script}", self.run_script(script, "--help"))
        self.assertEqual(self.calls(), [])

    def test_both_scripts_use_one_tree_and_keep_its_warning_setting(self):
        self.run_script("run")
        self.run_script("test")
        self.assertEqual(self.calls("cmake --preset"),
                         ["cmake --preset dev", "cmake --preset dev -DBUILD_TESTING=ON"])
        self.assertEqual(self.calls("ninja"), self.calls("ninja -C build/dev "))

    def test_layers_select_their_programs_and_tests(self):
        self.run_script("test", "swim", "gui_pages", "-DSWIMSCOPE_NO_UNITY=swim", "-R", "Probe")
        self.assertRegex(self.calls("cmake --preset")[0], " -DSWIMSCOPE_NO_UNITY=swim$")
        self.assertRegex(self.calls("ninja")[0], r"-j \d+ swim_test gui_pages_test$")
        self.assertIn(" -R Probe -L ^(swim|gui_pages)$", self.calls("ctest")[0])

    def test_unknown_layer_is_rejected_before_any_work(self):
        self.assertIn("Invalid layer 'swam': expected one of swim wire gui_pages",
                      self.run_script("test", "swam", status=1))
        self.assertEqual(self.calls(), [])

    def test_second_script_waits_for_a_running_build(self):
        started, release = self.make_pipe("started"), self.make_pipe("release")
        self.stub("ninja", 'mkdir "$FOLDER/once" || exit 0\n'
                           'echo >"$FOLDER/started"; cat "$FOLDER/release"')
        first = self.start("test")
        started.read_text()
        second = self.start("run")
        self.read_until(second, "Waiting for another build")
        self.assertEqual(len(self.calls("cmake --preset")), 1)
        release.write_text("")
        self.assertEqual([first.wait(TIMEOUT), second.wait(TIMEOUT)], [0, 0])


class JobCountTest(ScriptCase):
    def count_jobs(self, cgroup, limits):
        files = {"proc/meminfo": "MemTotal: 32000000 kB", "proc/self/cgroup": cgroup, **limits}
        with tempfile.TemporaryDirectory() as system:
            for name, text in files.items():
                Path(system, name).parent.mkdir(parents=True, exist_ok=True)
                Path(system, name).write_text(text + "\n", "utf-8")
            script = 'source packaging/lib.sh; proc="$1/proc" cgroups="$1/cgroup"; compilers'
            return int(subprocess.check_output(["bash", "-c", script, "bash", system],
                                               cwd=self.clone, env=self.environment))

    def test_the_lowest_memory_limit_applies(self):
        self.assertEqual(self.count_jobs("0::/a/b", {"cgroup/a/b/memory.max": "max"}), 8)
        self.assertEqual(self.count_jobs("0::/a/b", {"cgroup/a/b/memory.max": str(12 << 30),
                                                     "cgroup/a/memory.max": str(6 << 30)}), 3)
        self.assertEqual(self.count_jobs("0::/", {"cgroup/memory.max": str(1 << 30)}), 1)
        self.assertEqual(
            self.count_jobs("4:memory:/a", {"cgroup/memory/a/memory.limit_in_bytes": str(4 << 30)}), 2)

    def test_the_parallel_level_of_cmake_overrides_the_count(self):
        self.run_script("test", CMAKE_BUILD_PARALLEL_LEVEL="13")
        self.assertEqual(self.calls("ninja"), ["ninja -C build/dev -j 13"])


class DependencyTest(ScriptCase):
    def test_one_dead_apt_source_does_not_select_conda(self):
        self.stub("dpkg-query", MISSING_ASIO)
        self.stub("apt-get", '[ "$1" != update ]')
        self.run_script("run")
        self.assertRegex(self.calls("apt-get install -y")[0], " libasio-dev$")
        self.assertEqual(self.calls("micromamba"), [])

    def test_the_missing_package_is_named_without_sudo(self):
        self.stub("dpkg-query", MISSING_ASIO)
        self.stub("id", "echo 1000")
        self.stub("cmake", "exit 1")
        self.assertIn("without root or sudo: libasio-dev", self.run_script("run", status=1))

    def test_the_reason_for_sudo_is_printed_once_before_its_first_call(self):
        self.stub("dpkg-query", MISSING_ASIO)
        self.stub("id", "echo 1000")
        self.stub("sudo", 'echo "sudo was called"; exec "$@"')
        lines = [line for line in self.run_script("run").splitlines() if "sudo" in line]
        self.assertEqual(lines[0], "== Using sudo to install these packages with apt: libasio-dev")
        self.assertEqual(set(lines[1:]), {"sudo was called"})

    def test_a_host_without_cmake_gets_a_reason_and_tries_conda(self):
        self.stub("dpkg-query", MISSING_ASIO)
        self.stub("id", "echo 1000")
        programs = self.folder / "bin"
        (programs / "cmake").unlink()
        for name in ("bash", "basename", "cmp", "dirname", "grep", "rm"):
            (programs / name).symlink_to(shutil.which(name))
        output = self.run_script("run", status=1, PATH=str(programs))
        self.assertIn("cmake is not installed", output)
        self.assertNotIn("not found", output)
        self.assertEqual(len(self.calls("micromamba env create")), 1)

    def test_an_old_tool_is_replaced_once_and_the_libraries_stay_those_of_apt(self):
        self.stub("micromamba", 'mkdir -p "$5/bin"; cp "$FOLDER/new/cmake" "$5/bin"')
        self.stub("cmake", 'echo "new cmake" >>"$FOLDER/calls"', self.folder / "new")
        for name, version in (("c++", "12"), ("cmake", "cmake version 3.31.6"),
                              ("python3", "Python 3.9.2")):
            with self.subTest(name):
                (self.folder / "calls").write_text("", "utf-8")
                self.stub(name, f"echo {version}")
                self.assertIn("expected at least GCC 16", self.run_script("run"))
                self.run_script("test")
                self.assertEqual([call.split(" conda-forge ")[1] for call in self.calls("micromamba")],
                                 [f"gxx_impl_linux-{os.uname().machine.removeprefix('x86_')}=16",
                                  "cmake=4.4 python=3.15"])
                self.assertEqual(len(self.calls("new cmake")), 2)
            self.stub(name, STUBS[name])
            shutil.rmtree(self.clone / "build/toolchain")

    def test_the_toolchain_of_a_release_check_does_not_replace_current_tools(self):
        self.stub("micromamba", 'mkdir -p "$5/bin"; cp "$FOLDER/new/cmake" "$5/bin"')
        self.stub("cmake", "exit 1", self.folder / "new")
        cache = self.clone / "build/dev/CMakeCache.txt"
        cache.touch()
        subprocess.run(["bash", "-c", "source packaging/lib.sh; install_toolchain"], check=True,
                       cwd=self.clone, env=self.environment, stdout=subprocess.DEVNULL)
        self.run_script("run")
        self.assertTrue(cache.exists())

    def test_an_interrupted_installation_of_the_toolchain_is_repeated(self):
        self.stub("c++", "echo 12")
        self.stub("micromamba", 'mkdir -p "$5/bin"; [ "${5##*/}" = gcc ]')
        for _ in range(2):
            self.assertIn("Cannot install CMake", self.run_script("run", status=1))
        self.assertEqual(self.calls("ninja"), [])

    def test_services_are_unpacked_once_and_never_installed(self):
        self.stub("dpkg-query", "exit 1")
        self.stub("dpkg-deb", "exit 1")
        self.run_script("test", status=1)
        self.stub("dpkg-deb", STUBS["dpkg-deb"])
        self.run_script("test")
        self.run_script("test")
        self.assertEqual(len(self.calls("apt-get download -qq serf")), 2)
        self.assertNotRegex(" ".join(self.calls("apt-get install")), "serf|prometheus|openssh-server")


class RunTest(ScriptCase):
    def test_the_gui_runs_in_the_directory_of_the_caller(self):
        (self.folder / "my.keys").write_text("the key", "utf-8")
        self.stub_gui('cat "$2"')
        self.assertIn("the key", self.run_script("run", "--key-file", "my.keys"))

    def test_the_last_line_names_the_folder_of_both_programs(self):
        self.stub_gui('echo summary >"$FOLDER/my clone/build/screenshots/summary.txt" || true')
        for display in (":0", ""):
            self.assertEqual(
                self.run_script("run", DISPLAY=display).splitlines()[-1],
                f"== The GUI (swimscope) and the CLI (swimscope-node) are in {self.clone}/build/dev/bin")

    def test_a_run_without_a_display_shows_errors_but_no_warning_about_the_desktop(self):
        self.stub_gui('[ -d "$XDG_RUNTIME_DIR" ] && [ -n "$LANG" ] || echo "Qt warning" >&2\n'
                      'echo "This plugin does not support raise()" >&2\n'
                      'echo "Invalid option" >&2; exit 2')
        output = self.run_script("run", status=1, DISPLAY="")
        self.assertEqual(output.splitlines()[-2:],
                         ["Invalid option", "run: swimscope exited with status 2"])
        self.assertNotRegex(output, "Qt warning|plugin")

    def test_a_rejected_option_stops_the_background_build(self):
        # The build keeps this pipe open for as long as it runs.
        alive = os.open(self.make_pipe("alive"), os.O_RDONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, alive)
        self.make_pipe("started")
        self.make_pipe("never")
        self.stub("ninja", 'case "$*" in *cli_programs) exec 3>"$FOLDER/alive"\n'
                           'echo >"$FOLDER/started"; read -r _ <"$FOLDER/never" ;; esac')
        self.stub_gui('cat "$FOLDER/started"; exit 2')
        self.run_script("run", "--typo", status=2)
        self.assertEqual(select.select([alive], [], [], TIMEOUT)[0], [alive])
        self.assertEqual(os.read(alive, 1), b"")

    def test_closing_the_window_reports_the_remaining_build(self):
        release = self.make_pipe("release")
        self.stub("ninja", 'case "$*" in *cli_programs) cat "$FOLDER/release" ;; esac')
        process = self.start("run")
        self.read_until(process, "Waiting for the build of the CLI")
        release.write_text("")
        self.assertEqual(process.wait(TIMEOUT), 0)


class OutputTest(ScriptCase):
    def test_progress_is_condensed_but_problems_are_shown(self):
        self.stub("ninja", "seq -f '[%g/500 1.0s] Building' 500; echo 'a.cpp:1: warning: unused'")
        self.stub("ctest", "seq -f '      Start %g: a' 500\n"
                           "seq -f '%g/501 Test #1: a ....   Passed    0.01 sec' 500\n"
                           "echo '501/501 Test #2: b ....***Failed    0.01 sec'; exit 8")
        output = self.run_script("test", "swim", status=8)
        self.assertIn("warning: unused", output)
        self.assertIn("b ....***Failed", output)
        self.assertLess(len(output.splitlines()), 20)

    def test_progress_continues_while_a_step_is_silent(self):
        library = self.clone / "packaging/lib.sh"
        library.write_text(library.read_text("utf-8") + "progress_interval=1\n", "utf-8")
        release = self.folder / "release"
        os.mkfifo(release)
        self.stub("cmake", STUBS["cmake"] + '\n[ "$1" = --version ] || cat "$FOLDER/release"')
        self.stub("ninja", 'echo "[3/9 1.0s] Building"; cat "$FOLDER/release"')
        process = self.start("test", "swim")
        for progress in ("Still running after", "3 of 9 steps after"):
            self.read_until(process, progress)
            release.write_text("")
        self.assertEqual(process.wait(TIMEOUT), 0)

    def test_a_skipped_test_fails_a_run_that_requires_all_peers(self):
        self.stub("ctest", "echo '<skipped message=\"no peer\"/>' >build/dev/test-report.xml")
        self.run_script("test")
        self.assertIn("expected no skipped test",
                      self.run_script("test", status=1, SWIMSCOPE_ALL_PEERS="1"))


if __name__ == "__main__":
    unittest.main()
