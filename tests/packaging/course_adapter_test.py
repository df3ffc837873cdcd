"""Checks the adapters of packaging/wasm and engine.js in Chromium, with the vectors of Go memberlist.

Run packaging/course first, which installs Zig."""

import base64
import json
import shutil
import sys
import unittest
import zlib
from pathlib import Path

from selenium import webdriver
from selenium.common.exceptions import JavascriptException
from selenium.webdriver.chrome.service import Service

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "packaging/wasm"))
from module import build_module  # noqa: E402


class Adapters(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        module = build_module(ROOT / "tests/packaging/course_adapter.cpp",
                              ("common/base", "common/json", "common/msgpack", "node/wire"))
        cls.module = base64.b64encode(module).decode()
        options = webdriver.ChromeOptions()
        for argument in ("--headless", "--no-sandbox", "--disable-dev-shm-usage",
                         "--host-resolver-rules=MAP * ~NOTFOUND", "--proxy-server=127.0.0.1:9"):
            options.add_argument(argument)
        cls.browser = webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)
        cls.addClassCleanup(cls.browser.quit)

    def setUp(self):
        loader = (ROOT / "resources/course/engine.js").read_text("utf-8")
        self.browser.execute_script(
            loader + "return loadEngine(arguments[0]).then((engine) => { window.engine = engine; });",
            self.module)

    def call(self, name, *arguments):
        request = [name, *(argument.hex() for argument in arguments)]
        result = self.browser.execute_script("return engine(arguments[0]);", request)
        return None if result is None else bytes.fromhex(result)

    def load_vectors(self, name):
        vectors = json.loads((ROOT / "tests/vectors/head" / name).read_text("utf-8"))["vectors"]
        self.assertTrue(vectors)
        return vectors

    def test_cipher_matches_vectors_and_rejects_aes_192(self):
        key_sizes = set()
        for vector in self.load_vectors("encrypt.json"):
            plain, key, aad, nonce, block = (bytes.fromhex(vector[f"{field}_hex"])
                                             for field in ("plain", "key", "aad", "nonce", "cipher"))
            key_sizes.add(len(key))
            with self.subTest(vector):
                sealed = self.call("seal", plain, key, aad, nonce, bytes([vector["version"]]))
                if len(key) == 24:
                    self.assertIsNone(sealed)
                    continue
                self.assertEqual(sealed, block)
                self.assertEqual(self.call("open", block, key, aad), plain)
                self.assertIsNone(self.call("open", block, key, aad + b"x"))
                self.assertIsNone(self.call("open", block[:-1] + bytes([block[-1] ^ 1]), key, aad))
        self.assertEqual(key_sizes, {16, 24, 32})

    def test_checksum_matches_vectors(self):
        for vector in self.load_vectors("crc.json"):
            self.assertEqual(int(self.call("crc32", bytes.fromhex(vector["input_hex"]))),
                             int(vector["crc32_ieee"], 16))

    def test_base64_matches_python(self):
        for size in (0, 1, 2, 3, 16, 32, 256):
            plain = bytes(range(256 - size, 256))
            self.assertEqual(self.call("toBase64", plain), base64.b64encode(plain))
            self.assertEqual(self.call("fromBase64", base64.b64encode(plain)), plain)
        for text in (b"A", b"A=AA", b"AA*A"):
            self.assertIsNone(self.call("fromBase64", text), text)

    def test_addresses(self):
        self.assertEqual(self.call("address", b"10.0.0.1"), b"10.0.0.1")
        self.assertEqual(self.call("address", b"2001:DB8:0:0:0:0:0:1"), b"2001:db8::1")
        for text in (b"", b"10.0.0.256", b"10.0.0.1\0", b"fe80::1%eth0"):
            self.assertIsNone(self.call("address", text), text)

    def test_request_may_grow_the_memory(self):
        data = bytes(range(256)) * 4096
        self.assertEqual(int(self.call("crc32", data)), zlib.crc32(data))

    def test_trap_throws_its_reason_from_all_later_calls(self):
        for name in ("snappy", "crc32"):
            with self.assertRaisesRegex(JavascriptException, "Cannot use Snappy in the browser"):
                self.call(name, b"\0")


if __name__ == "__main__":
    unittest.main()
