#include "engine/simulator/sim/cluster/key_value_store.h"

#include <algorithm>
#include <charconv>
#include <tuple>

namespace swimscope::sim {

namespace {

/// Half of Alertmanager's packet size.
constexpr std::size_t kMaxGossipedBytes = 700;

/// Returns N if `pair` ends in "(N B)" and N is below 65,536, and otherwise 0.
std::size_t findPaddedSize(std::string_view pair) {
    const auto start = pair.rfind('(');
    std::uint16_t size = 0;
    if (start != std::string_view::npos && pair.ends_with(" B)")) {
        std::from_chars(pair.data() + start + 1, pair.data() + pair.size(), size);
    }
    return size;
}

}  // namespace

bool KeyValueStore::isOversized(std::string_view pair) {
    return findPaddedSize(pair) > kMaxGossipedBytes;
}

KeyValueStore::Record& KeyValueStore::findRecord(std::string_view pair) {
    return m_records[std::string(pair.substr(0, pair.find('=')))];
}

const KeyValueStore::Record& KeyValueStore::write(std::string_view pair) {
    Record& record = findRecord(pair);
    record = {std::string(pair), record.version + 1, isOversized(pair) ? 0 : m_transmitLimit};
    return record;
}

std::string KeyValueStore::Record::encode() const {
    std::string message = pair + "@" + std::to_string(version);
    message.resize(std::max(message.size(), findPaddedSize(pair)), ' ');
    return message;
}

KeyValueStore::Record KeyValueStore::Record::decode(std::string_view message) {
    Record record{std::string(message.substr(0, message.rfind('@')))};
    const std::string_view version =
        message.substr(std::min(record.pair.size() + 1, message.size()));
    std::from_chars(version.data(), version.data() + version.size(), record.version);
    if (record.version == 0) {
        record.pair = message;
    }
    return record;
}

void KeyValueStore::merge(std::string_view message, std::uint32_t transmissions) {
    Record received = Record::decode(message);
    received.transmissions = isOversized(received.pair) ? 0 : transmissions;
    if (received.version == 0) {
        return;
    }
    // The value breaks a tie, so that concurrent writes converge.
    Record& record = findRecord(received.pair);
    if (std::tie(received.version, received.pair) > std::tie(record.version, record.pair)) {
        record = std::move(received);
    }
}

void KeyValueStore::takeBroadcasts(std::size_t overhead, std::size_t limit,
                                   std::vector<base::Bytes>& out) {
    for (auto& [key, record] : m_records) {
        const std::string message = record.encode();
        if (record.transmissions > 0 && overhead + message.size() <= limit) {
            limit -= overhead + message.size();
            --record.transmissions;
            out.emplace_back(message.begin(), message.end());
        }
    }
}

bool KeyValueStore::hasBroadcasts() const {
    return std::ranges::any_of(m_records,
                               [](const auto& entry) { return entry.second.transmissions > 0; });
}

base::Bytes KeyValueStore::encodeState() const {
    std::string state;
    for (const auto& [key, record] : m_records) {
        state += record.encode() + "\n";
    }
    return {state.begin(), state.end()};
}

void KeyValueStore::mergeState(std::string_view state) {
    for (auto end = state.find('\n'); end != std::string_view::npos; end = state.find('\n')) {
        merge(state.substr(0, end), 0);
        state.remove_prefix(end + 1);
    }
}

std::vector<KeyValueStore::Record> KeyValueStore::listRecords() const {
    std::vector<Record> records;
    for (const auto& [key, record] : m_records) {
        records.push_back(record);
    }
    return records;
}

bool KeyValueStore::contains(std::string_view pair) const {
    return std::ranges::any_of(m_records,
                               [pair](const auto& entry) { return entry.second.pair == pair; });
}

}  // namespace swimscope::sim
