#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "engine/common/base/bytes.h"
#include "tests/fuzz/fuzz_target.h"

/// Usage: fuzz_replay TARGET [CORPUS ...]
///        fuzz_replay --write-corpus DIR [CORPUS ...]
///
/// Replays seeds through a fuzz target: every hex string in the golden vectors and every line of
/// the corpus files on the command line. The second form writes the seeds as
/// libFuzzer corpus files instead.
namespace {

namespace fs = std::filesystem;
using swimscope::base::Bytes;

/// Minimum seed size in bytes. Shorter hex strings in the vectors are ports, names or keys.
constexpr std::size_t kShortestSeed = 4;

std::map<std::string, swimscope::fuzz::Target>& targets() {
    static std::map<std::string, swimscope::fuzz::Target> all;
    return all;
}

void collect(const nlohmann::json& value, std::vector<Bytes>& seeds) {
    if (value.is_string()) {
        Bytes bytes;
        if (swimscope::base::fromHex(value.get<std::string>(), bytes) &&
            bytes.size() >= kShortestSeed) {
            seeds.push_back(std::move(bytes));
        }
    } else if (value.is_structured()) {
        for (const nlohmann::json& item : value) {
            collect(item, seeds);
        }
    }
}

std::vector<Bytes> loadVectorSeeds() {
    std::vector<Bytes> seeds;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(SWIMSCOPE_VECTORS)) {
        if (entry.path().extension() == ".json") {
            std::ifstream stream(entry.path());
            collect(nlohmann::json::parse(stream), seeds);
        }
    }
    return seeds;
}

/// Reads a corpus file with one hex-encoded input per line.
std::vector<Bytes> loadCorpusFile(const std::string& path) {
    std::ifstream stream(path);
    if (!stream) {
        throw std::runtime_error("cannot open corpus " + path);
    }
    std::vector<Bytes> seeds;
    for (std::string line; std::getline(stream, line);) {
        if (!swimscope::base::fromHex(line, seeds.emplace_back())) {
            throw std::runtime_error(path + ": line " + std::to_string(seeds.size()) +
                                     " is not hexadecimal");
        }
    }
    if (seeds.empty()) {
        throw std::runtime_error(path + " is empty");
    }
    return seeds;
}

/// Runs each seed in full and truncated to half, since truncation is the most common corruption.
std::size_t replaySeeds(swimscope::fuzz::Target target, const std::vector<Bytes>& seeds) {
    for (const Bytes& seed : seeds) {
        target(seed.data(), seed.size());
        target(seed.data(), seed.size() / 2);
    }
    return 2 * seeds.size();
}

void writeCorpus(const fs::path& folder, const std::vector<Bytes>& seeds) {
    fs::create_directories(folder);
    for (std::size_t i = 0; i < seeds.size(); ++i) {
        std::ofstream stream(folder / ("seed_" + std::to_string(i)), std::ios::binary);
        stream.write(reinterpret_cast<const char*>(seeds[i].data()),
                     static_cast<std::streamsize>(seeds[i].size()));
    }
    std::printf("wrote %zu seeds\n", seeds.size());
}

int run(std::vector<std::string> arguments) {
    std::string folder;
    swimscope::fuzz::Target target = nullptr;
    if (arguments.size() >= 2 && arguments[0] == "--write-corpus") {
        folder = arguments[1];
        arguments.erase(arguments.begin(), arguments.begin() + 2);
    } else if (!arguments.empty() && targets().contains(arguments[0])) {
        target = targets().at(arguments[0]);
        arguments.erase(arguments.begin());
    } else {
        throw std::runtime_error("Invalid arguments: expected a target or --write-corpus DIR");
    }
    std::vector<Bytes> seeds = loadVectorSeeds();
    for (const std::string& path : arguments) {
        std::ranges::move(loadCorpusFile(path), std::back_inserter(seeds));
    }
    if (!target) {
        writeCorpus(folder, seeds);
        return 0;
    }
    const std::size_t replayed = replaySeeds(target, seeds);
    std::printf("replayed %zu inputs\n", replayed);
    return replayed > 0 ? 0 : 1;
}

}  // namespace

bool swimscope::fuzz::registerTarget(const char* name, Target target) {
    return targets().emplace(name, target).second;
}

int main(int argc, char** argv) {
    try {
        return run(std::vector<std::string>(argv + 1, argv + argc));
    } catch (const std::exception& error) {
        std::fprintf(stderr, "%s\n", error.what());
        return 1;
    }
}
