#include "engine/swim/state_exchange.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>
#include <vector>

#include "engine/swim/version_check.h"
#include "engine/wire/message_codec.h"

namespace swimscope::swim {

namespace {

/// Of so many rows it is fetched from memory side by side where their names stand.
constexpr std::size_t kRowsTogether = 16;

/// As it is written.
wire::PushNodeState written(const MemberView& member) {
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

std::vector<wire::PushNodeState> written(const MemberTable& table) {
    std::vector<wire::PushNodeState> rows;
    rows.reserve(table.size());
    table.forEach([&](Slot slot) { rows.push_back(written(table.view(slot))); });
    return rows;
}

}  // namespace

bool StateExchange::handsOverTables() const {
    return m_core.table.pools()->exchangesTables && m_core.security.label.empty() &&
           !m_core.security.encryptionEnabled();
}

const base::Bytes& StateExchange::ours(bool join) const {
    WrittenState& last = m_core.buffers.state;
    base::Bytes userState = m_core.delegate.localState(join);
    const bool compress = m_core.options.enableCompression;
    if (last.change != m_core.table.lastChange() || last.join != join ||
        last.compressed != compress || last.userState != userState) {
        last.bytes = wire::encodePushPull(join, written(m_core.table), userState);
        if (compress) {
            last.bytes = wire::compressedStream(last.bytes);
        }
        last.userState = std::move(userState);
        last.change = m_core.table.lastChange();
        last.join = join;
        last.compressed = compress;
    }
    return last.bytes;
}

base::Status StateExchange::merge(const wire::PushPull& theirs, bool join,
                                  const base::Endpoint& peer) {
    auto status = checkVersions(theirs.nodes.samples(), m_core.table);
    if (status && join && m_core.delegate.checksMerge()) {
        status = askApplication(theirs.nodes.all());
    }
    if (!status) {
        return status;
    }
    m_claims.expect(theirs.nodes.size());
    std::array<wire::PushNodeState, kRowsTogether> rows;
    for (std::size_t first = 0; first < theirs.nodes.size(); first += rows.size()) {
        const std::size_t count = std::min(rows.size(), theirs.nodes.size() - first);
        for (std::size_t i = 0; i < count; ++i) {
            rows[i] = theirs.nodes[first + i];
            m_core.table.pools()->identities.fetchHash(IdentityPool::hashOf(rows[i].name));
        }
        for (std::size_t i = 0; i < count; ++i) {
            takeRow(rows[i], peer);
        }
    }
    if (!theirs.userState.empty()) {
        m_core.delegate.mergeRemoteState(theirs.userState, join);
    }
    return {};
}

base::Status StateExchange::merge(const TableState& theirs, bool join, const base::Endpoint& peer) {
    auto status = checkVersions(theirs.table, m_core.table);
    if (status && join && m_core.delegate.checksMerge()) {
        status = askApplication(written(theirs.table));
    }
    if (!status) {
        return status;
    }
    m_core.table.forEachNews(theirs.table,
                             [&](Slot slot) { takeRow(written(theirs.table.view(slot)), peer); });
    if (!theirs.userState.empty()) {
        m_core.delegate.mergeRemoteState(theirs.userState, join);
    }
    return {};
}

base::Status StateExchange::askApplication(std::span<const wire::PushNodeState> rows) const {
    std::vector<PeerClaim> peers;
    peers.reserve(rows.size());
    for (const auto& row : rows) {
        const base::Endpoint address{
            base::IpAddress::fromBytes(row.addr).value_or(base::IpAddress{}),
            m_core.portOf(row.port)};
        const bool known = row.state >= 0 && row.state <= static_cast<int>(State::Left);
        peers.push_back({Identity::of({row.name, address, row.meta, versionsFrom(row.vsn)}),
                         row.incarnation, known ? static_cast<State>(row.state) : State::Dead});
    }
    if (auto why = m_core.delegate.vetoMerge(peers)) {
        return base::Error{base::verbatim(*why)};
    }
    return {};
}

void StateExchange::takeRow(const wire::PushNodeState& row, const base::Endpoint& peer) {
    switch (row.state) {
        case static_cast<int>(wire::NodeState::Alive): {
            const auto ip = base::IpAddress::fromBytes(row.addr);
            if (!ip) {
                return m_core.reject(peer, base::sentence("'{0}' has an address of {1} bytes",
                                                          row.name, row.addr.size()));
            }
            return m_claims.alive(AliveClaim{row.incarnation, row.name, *ip,
                                             m_core.portOf(row.port), row.meta, row.vsn},
                                  peer);
        }
        case static_cast<int>(wire::NodeState::Left):
            return m_claims.dead(row.incarnation, row.name, row.name);
        case static_cast<int>(wire::NodeState::Suspect):
        case static_cast<int>(wire::NodeState::Dead):
            // A death is never believed at second hand: it starts a suspicion of our own.
            return m_claims.suspect(row.incarnation, row.name, m_core.options.name);
        default:
            return;
    }
}

void StateExchange::checkOwnName(const wire::PushPull& theirs) {
    for (std::size_t i = 0; i < theirs.nodes.size(); ++i) {
        const wire::PushNodeState row = theirs.nodes[i];
        if (!m_core.isSelf(row.name)) {
            continue;
        }
        // A name that has left is free at once (protocol.md 4.4).
        if (row.state == static_cast<int>(wire::NodeState::Left)) {
            return m_claims.nameHeldBy(m_core.options.advertise);
        }
        const auto ip = base::IpAddress::fromBytes(row.addr);
        return m_claims.nameHeldBy({ip.value_or(base::IpAddress{}), m_core.portOf(row.port)});
    }
}

void StateExchange::checkOwnName(const TableState& theirs) {
    if (const Slot row = theirs.table.find(m_core.options.name); row != MemberTable::kNone) {
        m_claims.nameHeldBy(theirs.table.identity(row).address());
    }
}

}  // namespace swimscope::swim
