#include "engine/payload/comparison.h"

#include <algorithm>
#include <charconv>
#include <deque>
#include <locale>
#include <map>
#include <ranges>
#include <set>
#include <span>
#include <sstream>
#include <utility>

#include "engine/common/base/checksum.h"
#include "engine/payload/payload_tree.h"

namespace swimscope::payload {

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
    /// Empty outside of an object. Each value of a protobuf field has the field's number.
    MemberKey key{};
    /// The guessed type of a protobuf field, such as ":double". It can differ between repetitions.
    std::string_view fieldType{};
    /// True for an entry of a protobuf map.
    bool isMapEntry = false;
    std::uint64_t hash = 0;
    /// Like `hash`, but independent of the order of any list.
    std::uint64_t unorderedHash = 0;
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

/// The other arrays of a protobuf message are the content of a single field.
bool isRepeatedField(const json::Value& field) {
    return field.type == json::Type::Array && !field.key.ends_with(":delimited") &&
           !field.key.ends_with(":packed");
}

bool isContainerValue(const HashedValue& entry) {
    return entry.value->type == json::Type::Object || entry.value->type == json::Type::Array;
}

/// Returns true if the repetitions of a protobuf field have the form of a map. Some encoders omit a
/// key or a value that is zero, which leaves an empty string if both are.
bool isProtobufMap(std::span<HashedValue* const> entries) {
    std::set<std::uint64_t> keys;
    bool hasValue = false;
    for (const HashedValue* entry : entries) {
        const bool isEmpty = entry->value->type == json::Type::String && entry->value->text.empty();
        if (entry->value->type != json::Type::Object && !isEmpty) {
            return false;
        }
        std::span<const HashedValue> fields = entry->children;
        std::uint64_t key = 0;
        if (!fields.empty() && fields.front().key.text == "1" &&
            !isContainerValue(fields.front())) {
            key = fields.front().hash;
            fields = fields.subspan(1);
        }
        if (!fields.empty() && fields.front().key.text == "2") {
            hasValue = true;
            fields = fields.subspan(1);
        }
        if (!fields.empty() || !keys.insert(key).second) {
            return false;
        }
    }
    return hasValue;
}

std::uint64_t hashMemberKey(MemberKey key) {
    return combineHashes(key.isLiteral, hashValueText(key.text));
}

/// Returns the hash of an object's members, and marks those that are entries of a protobuf map.
/// Only the order of members with the same key counts.
std::uint64_t hashMembers(std::vector<HashedValue>& children, bool isProtobuf) {
    std::vector<HashedValue*> members;
    members.reserve(children.size());
    for (HashedValue& child : children) {
        members.push_back(&child);
    }
    std::ranges::stable_sort(members, {}, &HashedValue::key);
    std::uint64_t sum = 0;
    for (auto start = members.begin(); start != members.end();) {
        const MemberKey key = (*start)->key;
        const auto end = std::ranges::upper_bound(start, members.end(), key, {}, &HashedValue::key);
        const std::span<HashedValue* const> values(start, end);
        const bool isMap = isProtobuf && values.size() > 1 && isProtobufMap(values);
        for (std::size_t i = 0; i < values.size(); ++i) {
            values[i]->isMapEntry = isMap;
            sum += combineHashes(combineHashes(hashMemberKey(key), isMap ? 0 : i), values[i]->hash);
        }
        start = end;
    }
    return sum;
}

HashedValue hashTree(const json::Value& value, bool isProtobuf);

/// Adds one child per repetition. The decoder groups only consecutive values of one guessed type.
void addProtobufField(HashedValue& message, const json::Value& field) {
    const std::string_view key = field.key;
    const std::string_view number = key.substr(0, key.find(':'));
    const std::span<const json::Value> values =
        isRepeatedField(field) ? std::span(field.children) : std::span(&field, 1);
    for (const json::Value& value : values) {
        HashedValue& child = message.children.emplace_back(hashTree(value, /*isProtobuf=*/true));
        child.key = {number};
        child.fieldType = key.substr(number.size());
        child.hash = combineHashes(hashValueText(child.fieldType), child.hash);
        child.unorderedHash = combineHashes(hashValueText(child.fieldType), child.unorderedHash);
    }
}

HashedValue hashTree(const json::Value& value, bool isProtobuf) {
    HashedValue result{.value = &value, .key = {value.key, value.hasLiteralKey}};
    const bool isCall = value.type == json::Type::Call;
    const bool isObject = value.type == json::Type::Object;
    result.children.reserve(value.children.size());
    for (const json::Value& child : value.children) {
        if (isProtobuf && isObject) {
            addProtobufField(result, child);
        } else {
            result.children.push_back(
                hashTree(child, isCall ? value.text == "protobuf" : isProtobuf));
        }
    }

    const std::uint64_t own =
        combineHashes(static_cast<std::uint64_t>(value.type),
                      value.type == json::Type::Number ? hashValueText(normalizeNumber(value.text))
                                                       : hashValueText(value.text));
    std::uint64_t ordered = 0;
    std::uint64_t unordered = 0;
    for (const HashedValue& child : result.children) {
        ordered = combineHashes(ordered, child.hash);
        if (isCall) {
            unordered = combineHashes(unordered, child.unorderedHash);
        } else {
            unordered += combineHashes(hashMemberKey(child.key), child.unorderedHash);
        }
    }
    result.hash = combineHashes(own, isObject ? hashMembers(result.children, isProtobuf) : ordered);
    result.unorderedHash = combineHashes(own, unordered);
    return result;
}

/// The result refers to `payload`.
HashedValue hashPayload(const DecodedPayload& payload) {
    // With a schema, maps are objects and lists are arrays, as in JSON.
    return hashTree(payload.value,
                    payload.format == DecodedPayload::Format::Protobuf && payload.type == nullptr);
}

std::uint32_t digestPayload(base::BytesView bytes, std::uint64_t HashedValue::* hash) {
    const DecodedPayload payload = decodeComparedTree(bytes);
    if (!payload.isStructured()) {
        return base::crc32(bytes);
    }
    const std::uint64_t type = payload.typeByte ? 1u + *payload.typeByte : 0u;
    return static_cast<std::uint32_t>(combineHashes(type, hashPayload(payload).*hash));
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

/// The keys that lead from an entry of a list to a scalar. An empty key is the first element of an
/// array.
using IdPath = std::vector<MemberKey>;

/// Skips the calls around a container, as in `bytes(protobuf({…}))`.
const HashedValue& findContent(const HashedValue& entry) {
    const bool isCall = entry.value->type == json::Type::Call && !entry.children.empty();
    const HashedValue& inner = isCall ? findContent(entry.children.back()) : entry;
    return isContainerValue(inner) ? inner : entry;
}
const HashedValue& findContent(HashedValue&& entry) = delete;

/// Returns null unless `entry` has a scalar at `path`.
const HashedValue* findEntryId(const HashedValue& entry, const IdPath& path) {
    const HashedValue* value = &findContent(entry);
    for (const MemberKey key : path) {
        const auto member = std::ranges::find(value->children, key, &HashedValue::key);
        if (!isContainerValue(*value) || member == value->children.end()) {
            return nullptr;
        }
        value = &findContent(*member);
    }
    return isContainerValue(*value) ? nullptr : value;
}

/// Returns the paths of the scalars of `entry`, outer ones first. The limit bounds the time.
std::vector<IdPath> listIdPaths(const HashedValue& entry) {
    constexpr std::size_t kMaxVisitedMembers = 48;
    std::vector<IdPath> scalars;
    std::deque<std::pair<const HashedValue*, IdPath>> open{{&findContent(entry), {}}};
    for (std::size_t visited = 0; !open.empty(); open.pop_front()) {
        const auto& [container, path] = open.front();
        const bool isArray = container->value->type == json::Type::Array;
        if (!isContainerValue(*container) || (isArray && !path.empty())) {
            continue;
        }
        for (const HashedValue& child :
             container->children | std::views::take(isArray ? 1 : kMaxVisitedMembers)) {
            ++visited;
            if (visited > kMaxVisitedMembers) {
                return scalars;
            }
            IdPath longer = path;
            longer.push_back(child.key);
            if (isContainerValue(findContent(child))) {
                open.emplace_back(&findContent(child), std::move(longer));
            } else if (!std::ranges::contains(scalars, longer)) {
                scalars.push_back(std::move(longer));
            }
        }
    }
    return scalars;
}

std::string formatIdPath(const IdPath& path) {
    std::string text;
    for (const MemberKey key : path) {
        text += (text.empty() ? "" : ".") + (key.text.empty() ? "0" : formatPathKey(key));
    }
    return text;
}

/// Returns the first scalars that two versions of an entry share, as in `room="attic",id=7`.
std::string formatUnchangedFields(const HashedValue& first, const HashedValue& second) {
    constexpr std::size_t kMaxFields = 4;
    constexpr std::size_t kMaxValueBytes = 64;
    std::string text;
    std::size_t count = 0;
    for (const IdPath& path : listIdPaths(first)) {
        const HashedValue* a = findEntryId(first, path);
        const HashedValue* b = findEntryId(second, path);
        const bool isUnchanged = a != nullptr && b != nullptr && a->hash == b->hash;
        if (isUnchanged && count < kMaxFields) {
            ++count;
            text += (text.empty() ? "" : ",") + formatIdPath(path) + '=' +
                    base::truncateText(json::write(*a->value), kMaxValueBytes);
        }
    }
    return text;
}

/// The entries of a list by the hash of their ID.
using EntriesById = std::map<std::uint64_t, const HashedValue*>;

/// Returns nullopt unless each entry has its own value for `key`.
std::optional<EntriesById> indexEntries(const HashedEntries& entries, const IdPath& key) {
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
    IdPath name;
    EntriesById first;
    EntriesById second;
    /// Number of IDs that are in both lists.
    std::size_t matches = 0;
};

/// Returns the unique member that matches the most entries. One list must have an entry.
std::optional<ListKey> chooseListKey(const HashedEntries& first, const HashedEntries& second) {
    const HashedValue& sample = first.empty() ? *second.front() : *first.front();
    std::optional<ListKey> best;
    for (const IdPath& name : listIdPaths(sample)) {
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
        if (name == IdPath{{"1"}}) {
            return key;
        }
        if (!best || key.matches > best->matches) {
            best = std::move(key);
        }
    }
    return best;
}

/// Formats a short list whole, and a few entries of a long one from the index `start`.
std::string formatListExcerpt(const HashedEntries& entries, std::size_t start) {
    constexpr std::size_t kMaxExcerptEntries = 10;
    const std::size_t begin = entries.size() <= kMaxExcerptEntries ? 0 : start;
    const std::size_t end = std::min(entries.size(), begin + kMaxExcerptEntries);
    std::string text = begin > 0 ? "[…," : "[";
    for (std::size_t i = begin; i < end; ++i) {
        text += (i > begin ? "," : "") + json::write(*entries[i]->value);
    }
    return text + (end < entries.size() ? ",…]" : "]");
}

/// Returns the guessed type of a protobuf field, or an empty string if its values have several.
std::string findCommonFieldType(const HashedEntries& first, const HashedEntries& second) {
    const std::string_view type = (first.empty() ? second : first).front()->fieldType;
    const auto hasType = [type](const HashedValue* entry) { return entry->fieldType == type; };
    const bool isCommon =
        std::ranges::all_of(first, hasType) && std::ranges::all_of(second, hasType);
    return std::string(isCommon ? type : "");
}

bool isOrderedList(const HashedEntries& entries) {
    return entries.empty() || !entries.front()->isMapEntry;
}

/// Returns true for two lists of numbers, such as vector clocks, that have the same length and
/// differ in more than their order.
bool areComparableByPosition(const HashedEntries& first, const HashedEntries& second) {
    const auto isNumber = [](const HashedValue* entry) {
        return entry->value->type == json::Type::Number;
    };
    const auto sumHashes = [](const HashedEntries& entries) {
        std::uint64_t sum = 0;
        for (const HashedValue* entry : entries) {
            sum += entry->hash;
        }
        return sum;
    };
    const bool areNumbers =
        std::ranges::all_of(first, isNumber) && std::ranges::all_of(second, isNumber);
    return areNumbers && first.size() == second.size() && sumHashes(first) != sumHashes(second);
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
                {.lines = {"- type(): " + format(first), "+ type(): " + format(second)}});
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

    /// Returns null, and counts the difference as omitted, once the lines have reached their limit.
    PayloadDifference* beginDifference() {
        if (m_bytes >= m_maxBytes) {
            ++m_result.omitted;
            return nullptr;
        }
        return &m_result.entries.emplace_back();
    }

    void addLine(PayloadDifference& difference, const char* sign, const std::string& value) {
        std::string line = sign + m_path + (m_path.empty() ? "" : ": ") + value;
        m_bytes += line.size();
        difference.lines.push_back(std::move(line));
    }

    void addDifference(Side first, Side second) {
        PayloadDifference* difference = beginDifference();
        for (const auto& [sign, side] : {std::pair{"- ", first}, std::pair{"+ ", second}}) {
            if (difference == nullptr || side.entry == nullptr) {
                continue;
            }
            const bool isRepeated = first.count > 1 || second.count > 1;
            addLine(*difference, sign,
                    json::write(*side.entry->value) +
                        (isRepeated ? " ×" + std::to_string(side.count) : ""));
        }
    }

    /// Adds a difference unless two lists with the same entries have the same order.
    void compareOrder(const HashedEntries& first, const HashedEntries& second,
                      bool isOnlyDifference) {
        const auto mismatch =
            std::ranges::mismatch(first, second, {}, &HashedValue::hash, &HashedValue::hash).in1;
        PayloadDifference* difference = mismatch == first.end() ? nullptr : beginDifference();
        if (difference == nullptr) {
            return;
        }
        const auto start = static_cast<std::size_t>(mismatch - first.begin());
        addLine(*difference, "- ", formatListExcerpt(first, start));
        addLine(*difference, "+ ", formatListExcerpt(second, start));
        difference->note =
            isOnlyDifference
                ? base::phrase("These lists differ only in order.")
                : base::phrase("The entries that both lists have are in another order.");
    }

    void compareValues(const HashedValue& first, const HashedValue& second) {
        if (first.hash == second.hash) {
            return;
        }
        const json::Type type = first.value->type;
        const bool isSameKind =
            type == second.value->type && first.value->text == second.value->text;
        if (!isSameKind) {
            addDifference({&first}, {&second});
            return;
        }
        if (type == json::Type::Object) {
            compareObjects(first, second);
        } else if (type == json::Type::Array) {
            compareLists(listChildren(first), listChildren(second));
        } else if (differInLastContainer(first, second)) {
            compareValues(first.children.back(), second.children.back());
        } else {
            addDifference({&first}, {&second});
        }
    }

    /// Returns true if two calls differ only in their last value, and that has entries.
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
            const PathStep step(m_path, (m_path.empty() ? "" : ".") + formatPathKey(key) +
                                            findCommonFieldType(inFirst, inSecond));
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
        if (areComparableByPosition(first, second)) {
            compareByPosition(first, second);
        } else if (const std::optional<ListKey> key = chooseListKey(first, second)) {
            const bool haveSameEntries = compareByKey(*key);
            compareOrderOfIds(first, second, *key, haveSameEntries);
        } else {
            compareByContent(first, second);
        }
    }

    void compareByPosition(const HashedEntries& first, const HashedEntries& second) {
        for (std::size_t i = 0; i < first.size(); ++i) {
            const PathStep step(m_path, '[' + std::to_string(i) + ']');
            compareValues(*first[i], *second[i]);
        }
    }

    void compareOrderOfIds(const HashedEntries& first, const HashedEntries& second,
                           const ListKey& key, bool haveSameEntries) {
        if (!isOrderedList(first) || !isOrderedList(second)) {
            return;
        }
        const auto listCommonIds = [&key](const HashedEntries& entries, const EntriesById& other) {
            HashedEntries ids;
            for (const HashedValue* entry : entries) {
                if (const HashedValue* id = findEntryId(*entry, key.name);
                    other.contains(id->hash)) {
                    ids.push_back(id);
                }
            }
            return ids;
        };
        const PathStep step(m_path,
                            key.name == IdPath(1) ? "[][0]" : "[]." + formatIdPath(key.name));
        compareOrder(listCommonIds(first, key.second), listCommonIds(second, key.first),
                     haveSameEntries);
    }

    /// Returns true if the lists have the same entries.
    bool compareByKey(const ListKey& key) {
        // Sorted by the text of the ID, so that the result does not depend on the order of a list.
        std::map<std::string, std::pair<const HashedValue*, const HashedValue*>> entries;
        const auto formatId = [&key](const HashedValue& entry) {
            const std::string id = json::write(*findEntryId(entry, key.name)->value);
            return formatIdPath(key.name) + '=' + id;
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
            } else {
                compareValues(*first, *second);
            }
        }
        return entries.empty();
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
        std::set<std::uint64_t> listed;
        const auto listCommonEntries = [&](const HashedEntries& entries) {
            HashedEntries common;
            for (const HashedValue* entry : entries) {
                const std::pair<Side, Side>& sides = counts.at(entry->hash);
                if (isEquallyFrequent(sides.first, sides.second)) {
                    common.push_back(entry);
                } else if (listed.insert(entry->hash).second) {
                    differences.push_back(sides);
                }
            }
            return common;
        };
        const HashedEntries commonInFirst = listCommonEntries(first);
        const HashedEntries commonInSecond = listCommonEntries(second);
        addListEntries(differences);
        if (isOrderedList(first) && isOrderedList(second)) {
            compareOrder(commonInFirst, commonInSecond, differences.empty());
        }
    }

    void addListEntries(const std::vector<std::pair<Side, Side>>& differences) {
        // One entry in the place of another is most likely a change of that entry.
        if (differences.size() == 2 && isUnmatched(differences[0].first, differences[0].second) &&
            isUnmatched(differences[1].second, differences[1].first)) {
            const HashedValue& first = *differences[0].first.entry;
            const HashedValue& second = *differences[1].second.entry;
            const PathStep step(m_path, '[' + formatUnchangedFields(first, second) + ']');
            compareValues(first, second);
            return;
        }
        const PathStep step(m_path, "[]");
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
    return digestPayload(bytes, &HashedValue::hash);
}

std::uint32_t digestIgnoringOrder(base::BytesView bytes) {
    return digestPayload(bytes, &HashedValue::unorderedHash);
}

std::optional<PayloadDifferences> listDifferences(base::BytesView first, base::BytesView second,
                                                  std::size_t maxBytes,
                                                  const PayloadSchema& schema) {
    const auto [firstPayload, secondPayload] = decodeComparedTrees(first, second, schema);
    if (!firstPayload.isStructured() || !secondPayload.isStructured()) {
        return std::nullopt;
    }
    return DifferenceLister(maxBytes).list(firstPayload, secondPayload);
}

}  // namespace swimscope::payload
