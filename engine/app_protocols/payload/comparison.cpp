#include "engine/app_protocols/payload/comparison.h"

#include <algorithm>
#include <charconv>
#include <locale>
#include <map>
#include <sstream>
#include <utility>

#include "engine/app_protocols/payload/payload.h"
#include "engine/wire/checksum.h"

namespace swimscope::app_protocols {

namespace {

struct MemberKey {
    std::string_view text{};
    /// See json::Value::hasLiteralKey.
    bool isLiteral = false;

    auto operator<=>(const MemberKey&) const = default;
};

/// A value of a payload's tree, with a hash that is the same for equal values.
struct HashedValue {
    const json::Value* value = nullptr;
    /// Empty outside of an object. Each value of a repeated protobuf field has the field's key.
    MemberKey key{};
    bool isPair = false;
    std::uint64_t hash = 0;
    std::vector<HashedValue> children{};
};
using HashedEntries = std::vector<const HashedValue*>;

/// Uses the finalizer of SplitMix64, so that a sum of results identifies a multiset.
std::uint64_t combineHashes(std::uint64_t seed, std::uint64_t next) {
    std::uint64_t bits = seed * 0x9e3779b97f4a7c15 + next + 1;
    bits = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
    bits = (bits ^ (bits >> 27)) * 0x94d049bb133111eb;
    return bits ^ (bits >> 31);
}

/// FNV-1a. Unlike std::hash, it is the same in every build.
std::uint64_t hashValueText(std::string_view text) {
    std::uint64_t hash = 0xcbf29ce484222325;
    for (const std::uint8_t byte : base::asBytes(text)) {
        hash = (hash ^ byte) * 0x100000001b3;
    }
    return hash;
}

bool hasPairShape(const json::Value& value) {
    return value.type == json::Type::Array && value.children.size() == 2 &&
           value.children.front().type != json::Type::Array;
}

/// The other arrays of a protobuf message are the content of a single field.
bool isRepeatedField(const json::Value& field) {
    return field.type == json::Type::Array && !field.key.ends_with(":delimited") &&
           !field.key.ends_with(":packed");
}

HashedValue hashTree(const json::Value& value, bool isProtobuf, bool isPair) {
    HashedValue result{.value = &value, .key = {value.key, value.hasLiteralKey}, .isPair = isPair};
    const bool isCall = value.type == json::Type::Call;
    const bool isList = value.type == json::Type::Array && !isPair;
    const bool hasProtobuf = isCall ? value.text == "protobuf" : isProtobuf;
    result.children.reserve(value.children.size());
    for (const json::Value& child : value.children) {
        if (isProtobuf && value.type == json::Type::Object && isRepeatedField(child)) {
            // The decoder groups only consecutive values of one type, which depends on their order.
            for (const json::Value& element : child.children) {
                result.children.push_back(hashTree(element, hasProtobuf, /*isPair=*/false));
                result.children.back().key = {child.key};
            }
        } else {
            result.children.push_back(hashTree(child, hasProtobuf, isList && hasPairShape(child)));
        }
    }

    std::uint64_t content = value.type == json::Type::Number
                                ? hashValueText(normalizeNumber(value.text))
                                : hashValueText(value.text);
    for (const HashedValue& child : result.children) {
        if (isCall || isPair) {
            content = combineHashes(content, child.hash);
        } else {
            const std::uint64_t key =
                combineHashes(child.key.isLiteral, hashValueText(child.key.text));
            content += combineHashes(key, child.hash);
        }
    }
    result.hash = combineHashes(static_cast<std::uint64_t>(value.type), content);
    return result;
}

/// The tree that is compared, which is the one that the inspector shows.
DecodedPayload decodeForComparison(base::BytesView bytes) {
    return decodePayloadTree(bytes);
}

/// The result refers to `payload`.
HashedValue hashPayload(const DecodedPayload& payload) {
    return hashTree(payload.value, payload.format == DecodedPayload::Format::Protobuf,
                    /*isPair=*/false);
}

bool isContainerValue(const HashedValue& entry) {
    return entry.value->type == json::Type::Object || entry.value->type == json::Type::Array;
}

/// Quotes a key that would be ambiguous in a path, and puts one that is not a string in
/// parentheses.
std::string formatPathKey(MemberKey key) {
    const std::string_view name = key.text;
    if (key.isLiteral) {
        return '(' + std::string(name) + ')';
    }
    constexpr std::string_view kWordLetters =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-:/";
    if (!name.empty() && name.find_first_not_of(kWordLetters) == name.npos) {
        return std::string(name);
    }
    std::string quoted;
    json::appendString(quoted, name);
    return quoted;
}

/// Returns the member `key` of an object or the first element of an array, if that can identify
/// `entry` in a list. Otherwise returns null.
const HashedValue* findEntryId(const HashedValue& entry, MemberKey key) {
    const auto id = std::ranges::find(entry.children, key, &HashedValue::key);
    if (!isContainerValue(entry) || id == entry.children.end()) {
        return nullptr;
    }
    return entry.isPair || !isContainerValue(*id) ? &*id : nullptr;
}

/// The entries of a list by the hash of their ID.
using EntriesById = std::map<std::uint64_t, const HashedValue*>;

/// Returns nullopt unless each entry has its own value for `key`.
std::optional<EntriesById> indexEntries(const HashedEntries& entries, MemberKey key) {
    EntriesById index;
    for (const HashedValue* entry : entries) {
        const HashedValue* id = findEntryId(*entry, key);
        if (id == nullptr || !index.emplace(id->hash, entry).second) {
            return std::nullopt;
        }
    }
    return index;
}

/// The member that identifies the entries of two lists.
struct ListKey {
    MemberKey name;
    EntriesById first;
    EntriesById second;
    /// Number of IDs that are in both lists.
    std::size_t matches = 0;
};

/// Returns the unique member that matches the most entries. One list must have an entry.
std::optional<ListKey> chooseListKey(const HashedEntries& first, const HashedEntries& second) {
    // Bounds the time for entries with many members.
    constexpr std::size_t kMaxCandidates = 16;
    const HashedValue& sample = first.empty() ? *second.front() : *first.front();
    std::optional<ListKey> best;
    for (std::size_t i = 0; i < std::min(sample.children.size(), kMaxCandidates); ++i) {
        const MemberKey name = sample.children[i].key;
        std::optional<EntriesById> inFirst = indexEntries(first, name);
        std::optional<EntriesById> inSecond = indexEntries(second, name);
        if (!inFirst || !inSecond) {
            continue;
        }
        ListKey key{name, *std::move(inFirst), *std::move(inSecond)};
        for (const auto& [id, entry] : key.first) {
            key.matches += key.second.count(id);
        }
        // The key of a protobuf map is field 1, even if the values match more often.
        if (name.text == "1") {
            return key;
        }
        if (!best || key.matches > best->matches) {
            best = std::move(key);
        }
    }
    return best;
}

class DifferenceLister {
public:
    explicit DifferenceLister(std::size_t maxBytes) : m_maxBytes(maxBytes) {}

    PayloadDifferences list(const DecodedPayload& first, const DecodedPayload& second) {
        if (first.typeByte != second.typeByte) {
            const auto format = [](const DecodedPayload& payload) {
                return payload.typeByte ? std::to_string(*payload.typeByte) : "null";
            };
            m_result.entries.push_back(
                {"- type(): " + format(first), "+ type(): " + format(second)});
        }
        compareValues(hashPayload(first), hashPayload(second));
        return std::move(m_result);
    }

private:
    /// Appends a step to the path for its own lifetime.
    class PathStep {
    public:
        PathStep(std::string& path, const std::string& step) : m_path(path), m_size(path.size()) {
            m_path += step;
        }
        ~PathStep() { m_path.resize(m_size); }

    private:
        std::string& m_path;
        std::size_t m_size;
    };

    /// A value, or null for a payload that lacks it.
    struct Side {
        const HashedValue* entry = nullptr;
        /// Displayed if either side has more than one.
        std::size_t count = 1;
    };

    void addDifference(Side first, Side second) {
        if (m_bytes >= m_maxBytes) {
            ++m_result.omitted;
            return;
        }
        std::vector<std::string>& lines = m_result.entries.emplace_back();
        for (const auto& [sign, side] : {std::pair{"- ", first}, std::pair{"+ ", second}}) {
            if (side.entry == nullptr) {
                continue;
            }
            std::string line = sign + m_path + (m_path.empty() ? "" : ": ");
            line += json::write(*side.entry->value);
            if (first.count > 1 || second.count > 1) {
                line += " ×" + std::to_string(side.count);
            }
            m_bytes += line.size();
            lines.push_back(std::move(line));
        }
    }

    void compareValues(const HashedValue& first, const HashedValue& second) {
        if (first.hash == second.hash) {
            return;
        }
        const json::Type type = first.value->type;
        const bool isSameKind = type == second.value->type && first.isPair == second.isPair &&
                                first.value->text == second.value->text;
        if (!isSameKind) {
            addDifference({&first}, {&second});
            return;
        }
        if (type == json::Type::Object) {
            compareObjects(first, second);
        } else if (type == json::Type::Array && !first.isPair) {
            compareLists(listChildren(first), listChildren(second));
        } else if (differInLastContainer(first, second)) {
            compareValues(first.children.back(), second.children.back());
        } else {
            addDifference({&first}, {&second});
        }
    }

    /// Returns true if two calls or pairs differ only in their last value, and that has entries.
    static bool differInLastContainer(const HashedValue& first, const HashedValue& second) {
        const std::vector<HashedValue>& a = first.children;
        const std::vector<HashedValue>& b = second.children;
        if (a.empty() || a.size() != b.size() || a.back().children.empty()) {
            return false;
        }
        const auto isEqual = [](const auto& x, const auto& y) { return x.hash == y.hash; };
        return std::equal(a.begin(), a.end() - 1, b.begin(), isEqual);
    }

    static HashedEntries listChildren(const HashedValue& list) {
        HashedEntries entries;
        for (const HashedValue& child : list.children) {
            entries.push_back(&child);
        }
        return entries;
    }

    void compareObjects(const HashedValue& first, const HashedValue& second) {
        std::map<MemberKey, std::pair<HashedEntries, HashedEntries>> members;
        for (const HashedValue& child : first.children) {
            members[child.key].first.push_back(&child);
        }
        for (const HashedValue& child : second.children) {
            members[child.key].second.push_back(&child);
        }
        for (const auto& [key, values] : members) {
            const auto& [inFirst, inSecond] = values;
            const PathStep step(m_path, (m_path.empty() ? "" : ".") + formatPathKey(key));
            if (inFirst.size() > 1 || inSecond.size() > 1) {
                compareLists(inFirst, inSecond);
            } else if (inFirst.empty()) {
                addDifference({}, {inSecond.front()});
            } else if (inSecond.empty()) {
                addDifference({inFirst.front()}, {});
            } else {
                compareValues(*inFirst.front(), *inSecond.front());
            }
        }
    }

    void compareLists(const HashedEntries& first, const HashedEntries& second) {
        if (const std::optional<ListKey> key = chooseListKey(first, second)) {
            compareByKey(*key);
        } else {
            compareByContent(first, second);
        }
    }

    void compareByKey(const ListKey& key) {
        // Sorted by the text of the ID, so that the result does not depend on the order of a list.
        std::map<std::string, std::pair<const HashedValue*, const HashedValue*>> entries;
        const auto formatId = [&key](const HashedValue& entry) {
            const std::string id = json::write(*findEntryId(entry, key.name)->value);
            return key.name.text.empty() ? id : formatPathKey(key.name) + '=' + id;
        };
        for (const auto& [id, entry] : key.first) {
            const auto other = key.second.find(id);
            if (other == key.second.end()) {
                entries[formatId(*entry)].first = entry;
            } else if (other->second->hash != entry->hash) {
                entries[formatId(*entry)] = {entry, other->second};
            }
        }
        for (const auto& [id, entry] : key.second) {
            if (!key.first.contains(id)) {
                entries[formatId(*entry)].second = entry;
            }
        }
        for (const auto& [id, sides] : entries) {
            const PathStep step(m_path, '[' + id + ']');
            const auto [first, second] = sides;
            if (first == nullptr || second == nullptr) {
                addDifference({first}, {second});
            } else if (first->isPair && second->isPair) {
                compareValues(first->children.back(), second->children.back());
            } else {
                compareValues(*first, *second);
            }
        }
    }

    void compareByContent(const HashedEntries& first, const HashedEntries& second) {
        std::map<std::uint64_t, std::pair<Side, Side>> counts;
        const auto count = [](Side& side, const HashedValue* entry) {
            side = {entry, side.entry == nullptr ? 1 : side.count + 1};
        };
        for (const HashedValue* entry : first) {
            count(counts[entry->hash].first, entry);
        }
        for (const HashedValue* entry : second) {
            count(counts[entry->hash].second, entry);
        }
        std::vector<std::pair<Side, Side>> differences;
        for (const HashedEntries* list : {&first, &second}) {
            for (const HashedValue* entry : *list) {
                const auto sides = counts.extract(entry->hash);
                if (sides && !isEquallyFrequent(sides.mapped().first, sides.mapped().second)) {
                    differences.push_back(sides.mapped());
                }
            }
        }
        const PathStep step(m_path, "[]");
        // One entry in the place of another is most likely a change of that entry.
        if (differences.size() == 2 && isUnmatched(differences[0].first, differences[0].second) &&
            isUnmatched(differences[1].second, differences[1].first)) {
            compareValues(*differences[0].first.entry, *differences[1].second.entry);
            return;
        }
        for (const auto& [inFirst, inSecond] : differences) {
            addDifference(inFirst, inSecond);
        }
    }

    static bool isEquallyFrequent(Side first, Side second) {
        return first.entry != nullptr && second.entry != nullptr && first.count == second.count;
    }

    /// Returns true if the entry of `side` occurs once, and never on the `other` side.
    static bool isUnmatched(Side side, Side other) {
        return other.entry == nullptr && side.count == 1;
    }

    const std::size_t m_maxBytes;
    std::size_t m_bytes = 0;
    std::string m_path;
    PayloadDifferences m_result;
};

}  // namespace

std::string normalizeNumber(std::string_view literal) {
    constexpr std::size_t kExactDigits = 15;
    if (literal.size() > kExactDigits || literal.find_first_of(".eE") == literal.npos) {
        return std::string(literal);
    }
    // The libc++ of macOS lacks std::from_chars() for floating-point numbers.
    std::istringstream stream{std::string(literal)};
    stream.imbue(std::locale::classic());
    double number = 0;
    if (!(stream >> number) || !stream.eof()) {
        return std::string(literal);
    }
    char text[32];
    return {
        text,
        std::to_chars(text, std::end(text), number, std::chars_format::general, kExactDigits).ptr};
}

std::uint32_t digestByValue(base::BytesView bytes) {
    const DecodedPayload payload = decodeForComparison(bytes);
    if (!payload.isStructured()) {
        return wire::crc32(bytes);
    }
    const std::uint64_t type = payload.typeByte ? 1u + *payload.typeByte : 0u;
    return static_cast<std::uint32_t>(combineHashes(type, hashPayload(payload).hash));
}

std::optional<PayloadDifferences> listDifferences(base::BytesView first, base::BytesView second,
                                                  std::size_t maxBytes) {
    const DecodedPayload firstPayload = decodeForComparison(first);
    const DecodedPayload secondPayload = decodeForComparison(second);
    if (!firstPayload.isStructured() || !secondPayload.isStructured()) {
        return std::nullopt;
    }
    return DifferenceLister(maxBytes).list(firstPayload, secondPayload);
}

}  // namespace swimscope::app_protocols
