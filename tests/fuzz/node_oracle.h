#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <variant>

#include "engine/node/swim/limits.h"
#include "engine/node/swim/membership/member_table.h"
#include "engine/node/swim/node.h"
#include "tests/fuzz/fuzz_security.h"

namespace swimscope::fuzz {

/// Checks a node's invariants against all actions and events that it emits. Aborts on a violation
/// so that the fuzzer reports it.
class NodeOracle {
public:
    explicit NodeOracle(std::string self) : m_self(std::move(self)) {}

    /// Allows a dead node's name to be reused, as when DeadNodeReclaimTime is set.
    void allowNameReclaim() { m_reclaims = true; }

    void commanded(swim::CommandId id) { m_open.insert(id); }
    void accepted(io::ExchangeId id) { m_streams.insert(id.value); }
    void leaving() { m_leaving = true; }
    /// Records that the driver reported a stream failure.
    void streamFailed(io::ExchangeId id) { m_streams.erase(id.value); }

    void check(const io::Action& action) {
        std::visit([this](const auto& entry) { checkAction(entry); }, action);
    }
    void check(const swim::Event& event) {
        std::visit([this](const auto& entry) { checkEvent(entry); }, event);
    }
    /// Checks the member table. Call after draining the node's actions and events.
    void check(const swim::Node& node) const {
        const swim::MemberTable& table = node.table();
        require(table.size() <= swim::kMaxMembers);
        require(table.wireSize() <= swim::kMaxTableBytes);
        require(node.counters().queued <= swim::kMaxQueuedBroadcasts);
        require(table.liveCount() <= table.size());
        std::size_t rows = 0;
        table.forEach([&](swim::Slot slot) {
            ++rows;
            require(table.find(table.name(slot)) == slot);
            const auto tracked = m_rows.find(table.name(slot));
            // A row for which no event was emitted must be dead. An alive message with incarnation
            // 0 for an unknown node creates such a row.
            require(tracked != m_rows.end() || table.state(slot) == swim::State::Dead);
            if (tracked != m_rows.end()) {
                require(tracked->second.state == table.state(slot));
                require(tracked->second.incarnation <= table.incarnation(slot));
            }
        });
        require(rows == table.size());
    }

private:
    struct Row {
        swim::State state = swim::State::Dead;
        std::uint32_t incarnation = 0;
    };
    using State = swim::State;

    void checkAction(const io::SendDatagram& send) {
        require(!send.bytes.empty());
        require(send.to.port != 0 && (send.to.ip.isV4() || send.to.ip.isV6()));
        touch(send.bytes);
    }
    void checkAction(const io::OpenStream& open) {
        require(open.timeout > base::Duration{});
        require(open.to.port != 0);
        require(m_streams.insert(open.id.value).second);
    }
    void checkAction(const io::SendOnStream& send) {
        require(m_streams.contains(send.id.value));
        touch(send.bytes);
    }
    void checkAction(const io::CloseStream& close) {
        require(m_streams.erase(close.id.value) == 1);
    }
    void checkAction(const io::Resolve& resolve) { require(!resolve.host.empty()); }

    void checkTransition(const swim::Member& member, std::set<State> from, State to) {
        const auto known = m_rows.find(member.name());
        // A node for which no event has been emitted counts as dead, because new entries start in
        // that state.
        require(from.contains(known == m_rows.end() ? State::Dead : known->second.state));
        require(member.state == to);
        if (known != m_rows.end()) {
            // The incarnation may decrease when a new node takes over the name of a node that left
            // or died.
            const bool takeover = known->second.state == State::Left ||
                                  (known->second.state == State::Dead && m_reclaims);
            require(member.incarnation >= known->second.incarnation || takeover);
        }
        m_rows[std::string(member.name())] = Row{to, member.incarnation};
        require(member.name() != m_self || to == State::Alive || m_leaving);
    }
    void checkEvent(const swim::NodeJoined& event) {
        checkTransition(event.member, {State::Dead, State::Left}, State::Alive);
    }
    void checkEvent(const swim::NodeSuspected& event) {
        checkTransition(event.member, {State::Alive}, State::Suspect);
    }
    void checkEvent(const swim::NodeRefuted& event) {
        checkTransition(event.member, {State::Suspect}, State::Alive);
    }
    void checkEvent(const swim::NodeDied& event) {
        checkTransition(event.member, {State::Alive, State::Suspect}, State::Dead);
    }
    void checkEvent(const swim::NodeLeft& event) {
        checkTransition(event.member, {State::Alive, State::Suspect}, State::Left);
    }
    void checkEvent(const swim::SuspicionConfirmed& event) {
        require(m_rows.at(std::string(event.member.name())).state == State::Suspect);
    }
    void checkEvent(const swim::NodeUpdated& event) {
        require(m_rows.at(std::string(event.member.name())).state == State::Alive);
        require(!base::equal(event.before->meta(), event.member.identity->meta()));
    }
    void checkEvent(const swim::NodeReaped& event) {
        const auto known = m_rows.find(event.name);
        require(known == m_rows.end() || known->second.state == State::Dead ||
                known->second.state == State::Left);
        m_rows.erase(event.name);
    }
    void checkEvent(const swim::CommandResult& event) {
        require(!event.text.empty());
        require(m_open.contains(event.id));
        if (event.final) {
            m_open.erase(event.id);
        }
    }
    void checkEvent(const swim::SelfRefuted& event) {
        // As in memberlist, refuting a message with the maximum incarnation wraps the local
        // incarnation to 0.
        std::uint32_t& selfIncarnation = m_rows[m_self].incarnation;
        require(event.incarnation > selfIncarnation || event.incarnation == 0);
        selfIncarnation = event.incarnation;
    }
    void checkEvent(const swim::PeerInputRejected& event) { require(!event.reason.empty()); }
    void checkEvent(const swim::MessageReceived& event) { touch(event.bytes); }
    template <typename Other>
    void checkEvent(const Other&) {}

    std::string m_self;
    bool m_leaving = false;
    bool m_reclaims = false;
    std::map<std::string, Row, std::less<>> m_rows;
    std::set<swim::CommandId> m_open;
    std::set<std::uint64_t> m_streams;
};

}  // namespace swimscope::fuzz
