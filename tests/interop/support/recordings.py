"""Access to the raw contents of a recording."""

import contextlib
import ctypes
import sqlite3

ZSTD_MAGIC = b"\x28\xb5\x2f\xfd"


def decompress(frame):
    zstd = ctypes.CDLL("libzstd.so.1")
    zstd.ZSTD_decompress.restype = ctypes.c_ssize_t
    output = ctypes.create_string_buffer(1 << 24)
    size = zstd.ZSTD_decompress(output, ctypes.c_size_t(len(output)), frame,
                                ctypes.c_size_t(len(frame)))
    assert size >= 0, "invalid zstd frame"
    return output.raw[:size]


def all_contents(path):
    """Returns the bytes of the file, followed by every blob in decompressed form."""
    contents = path.read_bytes()
    with contextlib.closing(sqlite3.connect(f"{path.as_uri()}?mode=ro", uri=True)) as database:
        tables = database.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall()
        for (table,) in tables:
            for row in database.execute(f"SELECT * FROM {table}"):
                for blob in (value for value in row if isinstance(value, bytes)):
                    contents += decompress(blob) if blob.startswith(ZSTD_MAGIC) else blob
    return contents
