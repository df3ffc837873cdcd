// The WebAssembly module of course_adapter_test.py. A request is an array of a function's name and
// its arguments. Arguments and results are hexadecimal, and null stands for rejected input.

#include <algorithm>

#include "engine/common/base/address.h"
#include "engine/common/base/checksum.h"
#include "engine/common/json/json.h"
#include "engine/node/wire/cipher.h"
#include "engine/node/wire/snappy.h"
#include "packaging/wasm/exports.h"

namespace swimscope::wasm {

namespace {

std::optional<base::Bytes> call(std::string_view name, const std::vector<base::Bytes>& arguments) {
    const base::Bytes& input = arguments[0];
    base::Bytes out;
    if (name == "crc32") {
        return base::toBytes(std::to_string(base::crc32(input)));
    }
    if (name == "toBase64") {
        return base::toBytes(base::toBase64(input));
    }
    if (name == "fromBase64") {
        return base::fromBase64(base::asText(input), out) ? std::optional(out) : std::nullopt;
    }
    if (name == "address") {
        const auto address = base::IpAddress::parse(base::asText(input));
        return address ? std::optional(base::toBytes(address->toString())) : std::nullopt;
    }
    if (name == "snappy") {
        return wire::snappyDecompress(input, SIZE_MAX);
    }
    const auto cipher = wire::Cipher::create(arguments[1]);
    if (!cipher) {
        return std::nullopt;
    }
    const base::Bytes& aad = arguments[2];
    if (name == "open") {
        return (*cipher)->open(input, aad, out) ? std::optional(out) : std::nullopt;
    }
    wire::Nonce nonce;
    std::ranges::copy(arguments[3], nonce.begin());
    (*cipher)->seal(arguments[4].front(), wire::NonceGenerator::repeatForTest(nonce), input, aad,
                    out);
    return out;
}

}  // namespace

std::string handleRequest(std::string_view request) {
    const std::vector<json::Value> words = json::parse(request, /*maxDepth=*/1).value().children;
    std::vector<base::Bytes> arguments;
    for (const json::Value& word : std::span(words).subspan(1)) {
        base::fromHex(word.text, arguments.emplace_back());
    }
    const auto result = call(words.front().text, arguments);
    return json::write(result ? json::makeString(base::toHex(*result)) : json::Value{});
}

}  // namespace swimscope::wasm
