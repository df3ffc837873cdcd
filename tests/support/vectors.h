#pragma once

#include <fstream>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "engine/common/base/bytes.h"

namespace swimscope::test {

using Json = nlohmann::json;

/// Returns the two memberlist versions whose output is stored in tests/vectors.
inline const std::vector<std::string>& vectorVersions() {
    static const std::vector<std::string> kVersions = {"v0.2.2", "head"};
    return kVersions;
}

/// Converts a memberlist version to a suffix for a parameterized test name.
struct VectorVersionName {
    template <typename Info>
    std::string operator()(const Info& info) const {
        return info.param == "head" ? "Head" : "Old";
    }
};

using BytesList = std::vector<base::Bytes>;

/// Loads a file from tests/vectors, such as "head/lzw.json". Throws if it is missing or invalid,
/// which fails the test.
inline Json loadVectors(const std::string& file) {
    std::ifstream stream(std::string(SWIMSCOPE_VECTORS) + "/" + file);
    return Json::parse(stream);
}

/// Returns the test cases of a file. Returned by value so that a range-for keeps them alive.
inline Json loadCases(const std::string& file, const char* list = "vectors") {
    Json vectors = loadVectors(file).at(list);
    if (vectors.empty()) {
        throw std::runtime_error("no cases in " + file);
    }
    return vectors;
}

/// Decodes a hexadecimal JSON string. Null yields empty bytes.
inline base::Bytes hexBytes(const Json& value) {
    base::Bytes out;
    if (!value.is_null() && !base::fromHex(value.get<std::string>(), out)) {
        throw std::runtime_error("not hexadecimal: " + value.dump());
    }
    return out;
}

/// Generates the pseudorandom input of the test vectors. Each step computes x = x * 1664525 +
/// 1013904223 and outputs the top byte of x.
inline base::Bytes lcgBytes(std::uint32_t seed, std::size_t length) {
    base::Bytes out(length);
    for (std::uint8_t& byte : out) {
        seed = seed * 1664525u + 1013904223u;
        byte = static_cast<std::uint8_t>(seed >> 24);
    }
    return out;
}

}  // namespace swimscope::test
