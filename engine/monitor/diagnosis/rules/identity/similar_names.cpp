#include <algorithm>
#include <map>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Non-ASCII spaces and zero-width characters, which can slip in when a name is copied.
constexpr std::string_view kInvisibleChars[] = {"\u00a0", "\u00ad", "\u200b", "\u200c", "\u200d",
                                                "\u200e", "\u200f", "\u2060", "\u3000", "\ufeff"};

/// Normalizes a name for comparison. Converts it to lowercase, because DNS and Consul ignore case,
/// and removes spaces and invisible characters.
std::string normalizeName(std::string name) {
    for (const std::string_view invisible : kInvisibleChars) {
        for (std::size_t at = name.find(invisible); at != std::string::npos;
             at = name.find(invisible, at)) {
            name.erase(at, invisible.size());
        }
    }
    std::string plain;
    for (const char letter : name) {
        const auto byte = static_cast<unsigned char>(letter);
        if (byte > ' ' && byte != 0x7f) {
            plain += byte >= 'A' && byte <= 'Z' ? static_cast<char>(byte + 32) : letter;
        }
    }
    return plain;
}

void reportSimilarNames(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    // Two names that are already normalized cannot collide, because member names are unique.
    std::map<std::string, std::vector<std::string>> byPlainName;
    for (const std::size_t member : snapshot.memberIndex().ambiguousIdentities) {
        if (const std::string name(snapshot.memberName(member)); !isNormalizedName(name)) {
            byPlainName[normalizeName(name)].push_back(name);
        }
    }
    for (auto& [plain, names] : byPlainName) {
        const MemberStatus* same = findStatus(snapshot, plain);
        if (same && isLivePeer(*same) && isNormalizedName(plain)) {
            names.insert(std::ranges::upper_bound(names, plain), plain);
        }
        if (names.size() > 1 && !plain.empty()) {
            out.add(plain)
                .culprits(names)
                .text(phrase("Similar node names: {0}", formatList(names)))
                .evidence(
                    phrase("The names differ only in case, whitespace or invisible characters"))
                .advice(phrase("Check whether {0} are separate nodes. If they are, set distinct "
                               "names, because DNS and Consul ignore case.",
                               formatList(names)));
        }
    }
}

}  // namespace

Rule makeSimilarNamesRule() {
    return {
        .code = "similar-names",
        .severity = Severity::Warning,
        .cluster = {.report = reportSimilarNames},
    };
}

}  // namespace swimscope::diagnosis
