#include "engine/simulator/sim/cluster/trace_hash.h"

#include <bit>
#include <cstring>
#include <variant>

namespace swimscope::sim {

namespace {

std::uint64_t mixWord(std::uint64_t state, std::uint64_t word) {
    state = (state ^ word) * 0x9e3779b97f4a7c15u;
    return state ^ (state >> 32);
}

/// Reads up to eight bytes as a little-endian number. Full words and four-byte addresses take a
/// single load.
std::uint64_t readLittleEndian(const std::uint8_t* data, std::size_t size) {
    std::uint64_t word = 0;
    if constexpr (std::endian::native == std::endian::little) {
        if (size == 8) {
            std::memcpy(&word, data, 8);
            return word;
        }
        if (size == 4) {
            std::memcpy(&word, data, 4);
            return word;
        }
    }
    for (std::size_t i = 0; i < size; ++i) {
        word |= static_cast<std::uint64_t>(data[i]) << (8 * i);
    }
    return word;
}

std::uint64_t mixBytes(std::uint64_t state, const std::uint8_t* data, std::size_t size) {
    std::size_t i = 0;
    for (; i + 8 <= size; i += 8) {
        state = mixWord(state, readLittleEndian(data + i, 8));
    }
    return mixWord(mixWord(state, readLittleEndian(data + i, size - i)), size);
}

/// Hashes the fields of node events. Each event type has its own overload, which also hashes a
/// number that identifies the type. Do not change these numbers: a saved run stores the hash of its
/// events to verify that a replay is identical.
class EventHasher {
public:
    explicit EventHasher(std::uint64_t state) : m_state(state) {}
    std::uint64_t state() const { return m_state; }

    void addWord(std::uint64_t value) { m_state = mixWord(m_state, value); }
    void addTime(base::Duration value) { addWord(static_cast<std::uint64_t>(value.count())); }
    void addBytes(base::BytesView value) {
        m_state = mixBytes(m_state, value.data(), value.size());
    }
    void addText(std::string_view value) { addBytes(base::asBytes(value)); }
    void addEndpoint(const base::Endpoint& value) {
        addBytes(value.ip.bytes());
        addWord(value.port);
    }
    void addMember(const swim::Member& value) {
        addText(value.identity->name());
        addWord(value.incarnation);
        addWord(static_cast<std::uint64_t>(value.state));
    }
    void addMemberWithIdentity(const swim::Member& value) {
        addMember(value);
        addEndpoint(value.identity->address());
        addBytes(value.identity->meta());
    }

    void operator()(const swim::NodeJoinBatch& event) {
        for (const swim::Member& member : event.members) {
            (*this)(swim::NodeJoined{member});
        }
    }
    void operator()(const swim::NodeJoined& event) {
        addWord(1);
        addMemberWithIdentity(event.member);
    }
    void operator()(const swim::NodeSuspected& event) {
        addWord(2);
        addMember(event.member);
        addText(event.from);
        addTime(event.deadline.time_since_epoch());
    }
    void operator()(const swim::SuspicionConfirmed& event) {
        addWord(3);
        addMember(event.member);
        addText(event.from);
        addWord(event.confirmations);
        addTime(event.deadline.time_since_epoch());
    }
    void operator()(const swim::NodeRefuted& event) {
        addWord(4);
        addMember(event.member);
    }
    void operator()(const swim::NodeDied& event) {
        addWord(5);
        addMember(event.member);
        addText(event.from);
    }
    void operator()(const swim::NodeLeft& event) {
        addWord(6);
        addMember(event.member);
    }
    void operator()(const swim::NodeUpdated& event) {
        addWord(7);
        addMemberWithIdentity(event.member);
    }
    void operator()(const swim::NodeNameConflict& event) {
        addWord(8);
        addMember(event.existing);
        addEndpoint(event.other);
    }
    void operator()(const swim::NodeReaped& event) {
        addWord(9);
        addText(event.name);
    }
    void operator()(const swim::SelfRefuted& event) {
        addWord(10);
        addWord(event.incarnation);
        addText(event.suspectedBy);
    }
    void operator()(const swim::NameTaken& event) {
        addWord(11);
        addEndpoint(event.holder);
    }
    void operator()(const swim::MessageReceived& event) {
        addWord(12);
        addEndpoint(event.from);
        addWord(static_cast<std::uint64_t>(event.via));
        addBytes(event.bytes);
    }
    void operator()(const swim::ProbeAnswered& event) {
        addWord(13);
        addText(event.node);
        addWord(static_cast<std::uint64_t>(event.kind));
        addTime(event.rtt.value_or(base::Duration(-1)));
    }
    void operator()(const swim::ProbeFailed& event) {
        addWord(14);
        addText(event.node);
        addWord(event.nacksExpected);
        addWord(event.nacksReceived);
    }
    void operator()(const swim::UdpBlocked& event) {
        addWord(15);
        addText(event.node);
    }
    void operator()(const swim::HealthChanged& event) {
        addWord(16);
        addWord(event.score);
    }
    void operator()(const swim::PushPullDone& event) {
        addWord(17);
        addEndpoint(event.peer);
        addWord(static_cast<std::uint64_t>(event.initiated) << 1 | (event.join ? 1u : 0u));
        addWord(event.nodes);
        addWord(event.userStateBytes);
    }
    void operator()(const swim::PeerInputRejected& event) {
        addWord(18);
        addEndpoint(event.from);
    }
    void operator()(const swim::CommandResult& event) {
        addWord(19);
        addWord(event.id);
        addWord(static_cast<std::uint64_t>(event.final) << 1 | (event.ok ? 1u : 0u));
    }

private:
    std::uint64_t m_state;
};

}  // namespace

std::uint64_t stableHash(base::BytesView bytes) {
    return mixBytes(0x736d616c6c776f72u, bytes.data(), bytes.size());
}

std::uint64_t stableHash(std::string_view text) {
    return stableHash(base::asBytes(text));
}

void TraceHash::add(base::Instant instant, HostId observer, const swim::Event& event) {
    ++m_eventCount;
    EventHasher hasher(m_state);
    hasher.addTime(instant.time_since_epoch());
    hasher.addWord(observer);
    std::visit(hasher, event);
    m_state = hasher.state();
}

}  // namespace swimscope::sim
