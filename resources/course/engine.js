"use strict";

/**
 * Instantiates the WebAssembly module that packaging/wasm builds.
 *
 * @param {string} wasmBase64 The module.
 * @param {(text: string, pixelSize: number, weight: number) => number} measureText Returns the width
 *     of a text in CSS pixels.
 * @returns {Promise<(request: object) => object>} A synchronous function that calls Course::handle().
 *     After a trap, that call and all later calls throw, because the engine's state is undefined.
 */
async function loadEngine(wasmBase64, measureText) {
  const WASI_SUCCESS = 0;
  const WASI_BAD_DESCRIPTOR = 8;
  const decoder = new TextDecoder();
  const encoder = new TextEncoder();
  let engine = null;
  let errorOutput = "";
  let failure = null;

  // Growing the memory detaches its buffer, so views are never kept.
  const bytesAt = (address, size) => new Uint8Array(engine.memory.buffer, address >>> 0, size);
  const wordsAt = (address, count) => new Uint32Array(engine.memory.buffer, address >>> 0, count);
  const textAt = (address, size) => decoder.decode(bytesAt(address, size));

  // The engine has no environment or files. It writes only the reason for an abort.
  const wasi = {
    environ_get: () => WASI_SUCCESS,
    environ_sizes_get(countAddress, sizeAddress) {
      wordsAt(countAddress, 1)[0] = 0;
      wordsAt(sizeAddress, 1)[0] = 0;
      return WASI_SUCCESS;
    },
    fd_write(descriptor, vectorsAddress, count, writtenAddress) {
      const vectors = wordsAt(vectorsAddress, 2 * count);
      let written = 0;
      for (let i = 0; i < vectors.length; i += 2) {
        errorOutput += textAt(vectors[i], vectors[i + 1]);
        written += vectors[i + 1];
      }
      wordsAt(writtenAddress, 1)[0] = written;
      return WASI_SUCCESS;
    },
  };
  const page = {
    measureText: (address, size, pixelSize, weight) => measureText(textAt(address, size), pixelSize, weight),
  };

  const module = await WebAssembly.compile(Uint8Array.from(atob(wasmBase64), (c) => c.charCodeAt(0)));
  for (const { name } of WebAssembly.Module.imports(module)) {
    wasi[name] ??= () => WASI_BAD_DESCRIPTOR;
  }
  engine = (await WebAssembly.instantiate(module, { page, wasi_snapshot_preview1: wasi })).exports;
  engine._initialize();

  return (request) => {
    if (failure) {
      throw failure;
    }
    const bytes = encoder.encode(JSON.stringify(request));
    let size;
    try {
      engine.resizeBuffer(bytes.length);
      bytesAt(engine.bufferAddress(), bytes.length).set(bytes);
      size = engine.handle();
    } catch (cause) {
      failure = new Error(errorOutput.trim() || cause.message, { cause });
      throw failure;
    }
    return JSON.parse(textAt(engine.bufferAddress(), size));
  };
}
