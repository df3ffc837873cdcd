#include "engine/node/swim/stream/state_exchange.h"

#include <memory>
#include <utility>
#include <vector>

#include "engine/node/swim/membership/version_check.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::swim {

namespace {

/// Converts a member to its push/pull entry.
wire::PushNodeState toWireState(const MemberRef& member) {
    const Identity& identity = *member.identity;
    wire::PushNodeState row;
    row.name = identity.name();
    row.addr = identity.ipBytes();
    row.port = identity.port();
    row.meta = identity.meta();
    row.incarnation = member.incarnation;
    row.state = static_cast<std::int64_t>(member.state);
    row.vsn = identity.versionBytes();
    return row;
}

std::vector<wire::PushNodeState> toWireState(const MemberTable& table) {
    std::vector<wire::PushNodeState> rows;
    rows.reserve(table.size());
    table.forEach([&](Slot slot) { rows.push_back(toWireState(table.view(slot))); });
    return rows;
}

}  // namespace

bool StateExchange::canExchangeTables() const {
    return m_core.table.pools()->directTableExchange && m_core.security.label.empty() &&
           !m_core.security.encryptionEnabled();
}

const base::Bytes& StateExchange::encodeLocalState(bool join) const {
    EncodedState& last = m_core.buffers.state;
    base::Bytes userState = m_core.delegate.localState(join);
    const bool compress = m_core.options.enableCompression;
    const bool hasSameState =
        last.revision == m_core.table.revision() && last.userState == userState;
    const bool hasSameFlags = last.join == join && last.compressed == compress;
    if (!hasSameState || !hasSameFlags) {
        last.bytes = wire::encodePushPull(join, toWireState(m_core.table), userState);
        if (compress) {
            last.bytes = wire::compressStream(last.bytes);
        }
        last.userState = std::move(userState);
        last.revision = m_core.table.revision();
        last.join = join;
        last.compressed = compress;
    }
    return last.bytes;
}

base::Bytes StateExchange::encodeOwnState(bool join) const {
    std::vector<wire::PushNodeState> rows;
    if (m_core.self != MemberTable::kNone) {
        rows.push_back(toWireState(m_core.table.view(m_core.self)));
    }
    return wire::encodePushPull(join, rows, m_core.delegate.ownState());
}

std::optional<base::Phrase> StateExchange::findRefusal(const wire::PushPull& request,
                                                       const base::Endpoint& peer) const {
    if (!m_core.options.peerFilter) {
        return std::nullopt;
    }
    return m_core.options.peerFilter->checkRequest(peer.ip, request.nodes.all(), request.userState);
}

base::Status StateExchange::merge(const wire::PushPull& remote, bool join,
                                  const base::Endpoint& peer) {
    auto status = checkVersions(remote.nodes.samples(), m_core.table);
    if (status && join && m_core.options.vetoMerge) {
        status = checkMergeVeto(remote.nodes.all());
    }
    if (!status) {
        return status;
    }
    m_updater.reserve(remote.nodes.size());
    for (std::size_t i = 0; i < remote.nodes.size(); ++i) {
        mergeRow(remote.nodes[i], peer);
    }
    if (!remote.userState.empty()) {
        m_core.delegate.mergeRemoteState(remote.userState, join);
    }
    return {};
}

base::Status StateExchange::merge(const TableState& remote, bool join, const base::Endpoint& peer) {
    auto status = checkVersions(remote.table, m_core.table);
    if (status && join && m_core.options.vetoMerge) {
        status = checkMergeVeto(toWireState(remote.table));
    }
    if (!status) {
        return status;
    }
    m_core.table.forEachDifference(
        remote.table, [&](Slot slot) { mergeRow(toWireState(remote.table.view(slot)), peer); });
    if (!remote.userState.empty()) {
        m_core.delegate.mergeRemoteState(remote.userState, join);
    }
    return {};
}

base::Status StateExchange::checkMergeVeto(std::span<const wire::PushNodeState> rows) const {
    std::vector<PeerInfo> peers;
    peers.reserve(rows.size());
    for (const auto& row : rows) {
        const base::Endpoint address{
            base::IpAddress::fromBytes(row.addr).value_or(base::IpAddress{}),
            m_core.effectivePort(row.port)};
        const State state = wire::parseNodeState(row.state);
        peers.push_back({Identity::create({row.name, address, row.meta, parseVersions(row.vsn)}),
                         row.incarnation, state == State::Unknown ? State::Dead : state});
    }
    if (auto reason = m_core.options.vetoMerge(peers)) {
        return base::Error{base::verbatim(*reason), base::ErrorCode::Rejected};
    }
    return {};
}

void StateExchange::mergeRow(const wire::PushNodeState& row, const base::Endpoint& peer) {
    switch (wire::parseNodeState(row.state)) {
        case State::Alive: {
            const auto ip = base::IpAddress::fromBytes(row.addr);
            if (!ip) {
                m_core.emitRejection(
                    peer, base::phrase("node \"{0}\" has an invalid address length ({1} bytes)",
                                       row.name, row.addr.size()));
                return;
            }
            m_updater.handleAlive(AliveUpdate{row.incarnation, row.name, *ip,
                                              m_core.effectivePort(row.port), row.meta, row.vsn},
                                  peer);
            return;
        }
        case State::Left:
            m_updater.handleDead(row.incarnation, row.name, row.name);
            return;
        case State::Suspect:
        case State::Dead:
            // A node that a push/pull reports as dead is only marked suspect, so that it has a
            // chance to refute.
            m_updater.handleSuspect(row.incarnation, row.name, m_core.options.name);
            return;
        case State::Unknown:
            return;
    }
}

void StateExchange::checkNameConflict(const wire::PushPull& remote) {
    for (std::size_t i = 0; i < remote.nodes.size(); ++i) {
        const wire::PushNodeState row = remote.nodes[i];
        if (!m_core.isSelf(row.name)) {
            continue;
        }
        // The peer lists the local node's name. An entry in the left state is not a name conflict,
        // because the name can be reclaimed immediately (protocol.md 4.4). Passing the local node's
        // own address clears any recorded conflict.
        if (wire::parseNodeState(row.state) == State::Left) {
            m_updater.updateNameConflict(m_core.options.advertise);
            return;
        }
        const auto ip = base::IpAddress::fromBytes(row.addr);
        m_updater.updateNameConflict(
            {ip.value_or(base::IpAddress{}), m_core.effectivePort(row.port)});
        return;
    }
}

void StateExchange::checkNameConflict(const TableState& remote) {
    if (const Slot row = remote.table.find(m_core.options.name); row != MemberTable::kNone) {
        m_updater.updateNameConflict(remote.table.identity(row).address());
    }
}

}  // namespace swimscope::swim
