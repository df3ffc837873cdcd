#include "engine/monitor/events/journal_writer.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/findings/node_label.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/member_conversion.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/monitor/events/journal_text.h"

namespace swimscope::events {

namespace {

/// The states of nodes that the status does not list are discarded beyond this number.
constexpr std::size_t kMaxUnlistedStates = 1024;

JournalEntry summarizeJoins(std::vector<swim::Member> members) {
    JournalEntry entry{.kind = JournalKind::Joined,
                       .state = swim::State::Alive,
                       .text = base::counted(members.size(), "{0} node joined", "{0} nodes joined"),
                       .source = base::phrase("local node"),
                       .callback = "NotifyJoin",
                       .count = static_cast<std::uint32_t>(members.size())};
    entry.joinedNodes = std::make_shared<std::vector<swim::Member>>(std::move(members));
    return entry;
}

JournalEntry describeClusterJoin(const swim::PushPullDone& exchange,
                                 std::vector<swim::Member> members) {
    const auto seed = std::ranges::find(members, exchange.peer, [](const swim::Member& member) {
        return member.identity->address();
    });
    const std::string name =
        seed == members.end() ? exchange.peer.toString() : std::string(seed->name());
    JournalEntry entry = summarizeJoins(std::move(members));
    entry.kind = JournalKind::ClusterJoined;
    entry.text = base::phrase("Joined through {0} (member list has {1})", name,
                              base::counted(exchange.nodes, "{0} node", "{0} nodes"));
    entry.callback = "Join";
    entry.peer = exchange.peer;
    return entry;
}

}  // namespace

void JournalSequence::stamp(JournalEntry& entry, base::WallTime time) {
    const std::int64_t microseconds = time.time_since_epoch() / std::chrono::microseconds(1);
    entry.id =
        std::max(m_nextId, static_cast<std::uint64_t>(std::max<std::int64_t>(microseconds, 0)));
    entry.time = std::chrono::floor<std::chrono::milliseconds>(time);
    m_nextId = entry.id + 1 + entry.singleJoinCount();
}

JournalWriter::JournalWriter()
    : m_status(std::make_shared<diagnosis::ClusterStatus>()), m_previousStatus(m_status) {
    m_incidents.setStatus(m_status);
}

void JournalWriter::setNextStatus(diagnosis::ClusterStatusRef status) {
    m_status = std::move(status);
}

void JournalWriter::tick(base::Instant now) {
    m_now = now;
    writeSummaries(now, /*isFinal=*/false);
}

void JournalWriter::finish(base::Instant now) {
    m_now = now;
    setDialing(false);
    writeSummaries(now, /*isFinal=*/true);
    for (JournalEntry& summary : m_remoteWaves.takeSummaries(now, /*isFinal=*/true)) {
        append(std::move(summary));
    }
}

void JournalWriter::setMember(bool isMember) {
    if (m_isMember && !isMember) {
        // A failure that only the local node has detected must not hide a later verdict.
        std::erase_if(m_states, [this](const auto& item) {
            const diagnosis::MemberStatus* member = m_status->find(item.first);
            const bool isAlive = member && member->verdict() == diagnosis::Verdict::Alive;
            return isAlive && item.second.state != swim::State::Left;
        });
    }
    m_isMember = isMember;
}

void JournalWriter::setDialing(bool isDialing) {
    if (m_dialed) {
        addLocalJoins(*std::exchange(m_dialed, std::nullopt));
    }
    if (isDialing) {
        m_dialed.emplace();
    }
}

void JournalWriter::add(base::Instant now, const SessionEvent& event) {
    m_now = now;
    const auto* change = std::get_if<diagnosis::Change>(&event);
    if (const auto* started = std::get_if<SessionStarted>(&event)) {
        m_localName = started->name;
    } else if (const auto* updated = std::get_if<StatusEvaluated>(&event)) {
        addStatus(updated->status);
    } else if (std::holds_alternative<SessionEnded>(event)) {
        finish(now);
    } else if (change && !change->newcomers.empty()) {
        addMassJoin(*change);
        return;
    }
    const bool isJoin = addJoinEvent(std::get_if<swim::Event>(&event));
    if (isJoin) {
        return;
    }
    std::optional<JournalEntry> entry = describeEvent(event, {now, m_localName, *m_status});
    if (!entry || !m_limiter.admit(now, *entry)) {
        return;
    }
    if (change) {
        addVerdict(*std::move(entry));
    } else if (entry->kind == JournalKind::Gossip) {
        addGossip(*std::move(entry));
    } else {
        storeState(*entry);
        write(*std::move(entry));
    }
}

bool JournalWriter::addJoinEvent(const swim::Event* event) {
    if (const auto* joined = std::get_if<swim::NodeJoined>(event)) {
        addLocalJoins({joined->member});
        return true;
    }
    if (const auto* batch = std::get_if<swim::NodeJoinBatch>(event)) {
        addLocalJoins(batch->members);
        return true;
    }
    const auto* exchange = std::get_if<swim::PushPullDone>(event);
    const bool endsDial = exchange && exchange->initiated && exchange->join;
    if (!endsDial || !m_dialed || m_dialed->empty()) {
        return false;
    }
    write(describeClusterJoin(*exchange, *std::exchange(m_dialed, std::nullopt)));
    return true;
}

void JournalWriter::addLocalJoins(std::vector<swim::Member> members) {
    const auto isLocal = [this](const swim::Member& member) {
        return member.name() == m_localName;
    };
    for (const swim::Member& member : members) {
        clearState(member.name());
        if (isLocal(member)) {
            // The local node lists itself before any peer has accepted it.
            JournalEntry entry = describeJoin(member);
            entry.isRoutine = true;
            write(std::move(entry));
        }
    }
    std::erase_if(members, isLocal);
    if (m_dialed) {
        std::ranges::move(members, std::back_inserter(*m_dialed));
    } else if (members.size() == 1) {
        write(describeJoin(members.front()));
    } else if (!members.empty()) {
        write(summarizeJoins(std::move(members)));
    }
}

void JournalWriter::addMassJoin(const diagnosis::Change& change) {
    if (m_isMember) {
        return;
    }
    std::vector<swim::Member> members;
    for (const wire::IdentityRef& identity : change.newcomers) {
        const diagnosis::MemberStatus* member = m_status->find(identity->name());
        members.push_back({identity, member ? member->incarnation() : 0, swim::State::Alive});
        clearState(identity->name());
    }
    JournalEntry entry = summarizeJoins(std::move(members));
    entry.source = base::phrase("diagnosis");
    entry.callback.clear();
    write(std::move(entry));
}

void JournalWriter::addVerdict(JournalEntry entry) {
    refineVerdict(entry);
    if (isRepeatedVerdict(entry)) {
        entry.isRoutine = true;
    }
    if (entry.isRoutine) {
        entry.count = 0;
    }
    const bool hasRecovered = entry.kind == JournalKind::Recovered;
    if (!entry.isRoutine || hasRecovered) {
        storeState(entry);
    }
    write(std::move(entry));
}

void JournalWriter::refineVerdict(JournalEntry& entry) const {
    const diagnosis::MemberStatus* before = m_previousStatus->find(entry.node());
    const diagnosis::MemberStatus* after = m_status->find(entry.node());
    if (entry.kind == JournalKind::Left && before && !after) {
        entry.kind = JournalKind::Reaped;
        entry.state.reset();
    }
    if (entry.kind != JournalKind::Recovered || !before || !after) {
        return;
    }
    if (before->verdict() == after->verdict()) {
        entry.kind = JournalKind::DisputeEnded;
        entry.state.reset();
        // A dispute also ends when the groups of a partition reap each other. One view may lag.
        entry.isRoutine = after->agreeingObserverCount() + 1 < after->observerCount() ||
                          !m_status->partitions.empty();
    } else if (before->verdict() == diagnosis::Verdict::Suspect &&
               after->incarnation() > before->incarnation()) {
        entry.kind = JournalKind::Refuted;
    }
}

bool JournalWriter::isRepeatedVerdict(const JournalEntry& entry) const {
    if (!m_localName.empty() && entry.node() == m_localName) {
        // The connection state already reports each join and whether the peers have accepted it.
        return true;
    }
    if (entry.kind == JournalKind::Updated || entry.state == swim::State::Alive) {
        return m_isMember;
    }
    if (!entry.state) {
        return false;
    }
    const swim::State written = findState(entry.node()).state;
    if (!m_isMember) {
        return *entry.state == written;
    }
    // The verdict follows the local node with a delay.
    return *entry.state <= written || isProbedLocally(entry.node());
}

bool JournalWriter::isProbedLocally(const std::string& node) const {
    const diagnosis::ViewMatrix& matrix = m_status->matrix;
    const auto member = matrix.findMember(node);
    const auto observer = matrix.findObserver(m_localName);
    if (!member || !observer) {
        return false;
    }
    const diagnosis::ViewCell cell = matrix.cell(*member, *observer);
    return cell.listed && wire::isLiveState(cell.state);
}

void JournalWriter::addGossip(JournalEntry entry) {
    write(entry);
    const diagnosis::MemberStatus* member = m_status->find(entry.node());
    if (m_isMember || entry.state != swim::State::Suspect || !member) {
        return;
    }
    const WrittenState written = findState(entry.node());
    // Any host can forge a higher incarnation, which would hide all later suspicions.
    const bool isCurrent = member->verdict() == diagnosis::Verdict::Alive &&
                           entry.incarnation == member->incarnation();
    const bool isNew =
        written.state == swim::State::Alive || entry.incarnation > written.incarnation;
    if (isCurrent && isNew) {
        entry.kind = JournalKind::Suspected;
        entry.isRoutine = false;
        storeState(entry);
        write(std::move(entry));
    }
}

void JournalWriter::addStatus(const diagnosis::ClusterStatusRef& status) {
    m_status = m_previousStatus = status;
    m_incidents.setStatus(status);
    if (m_states.size() > status->members.size() + kMaxUnlistedStates) {
        std::erase_if(m_states, [&status](const auto& item) { return !status->find(item.first); });
    }
    if (m_isMember) {
        return;
    }
    std::vector<swim::Member> refuted;
    std::vector<std::string> expired;
    for (const auto& [node, written] : m_states) {
        const auto* member = written.state == swim::State::Suspect ? status->find(node) : nullptr;
        if (!member || member->verdict() != diagnosis::Verdict::Alive) {
            continue;
        }
        if (member->incarnation() > written.incarnation) {
            refuted.push_back(diagnosis::toMember(*member));
        } else if (m_now > written.writtenAt + diagnosis::kMaxSuspicionAge) {
            // A node never refutes a suspicion from across a partition, so its next suspicion has
            // the same incarnation.
            expired.push_back(node);
        }
    }
    for (const std::string& node : expired) {
        clearState(node);
    }
    for (const swim::Member& member : refuted) {
        JournalEntry entry = describeRefutation(member);
        entry.source = base::phrase("diagnosis");
        clearState(member.name());
        write(std::move(entry));
    }
}

JournalWriter::WrittenState JournalWriter::findState(const std::string& node) const {
    const auto found = m_states.find(node);
    return found == m_states.end() ? WrittenState() : found->second;
}

void JournalWriter::storeState(const JournalEntry& entry) {
    if (entry.state == swim::State::Alive) {
        clearState(entry.node());
    } else if (entry.state) {
        m_states[entry.node()] = {*entry.state, entry.incarnation.value_or(0), m_now};
    }
}

void JournalWriter::clearState(std::string_view node) {
    if (const auto found = m_states.find(node); found != m_states.end()) {
        m_states.erase(found);
    }
}

void JournalWriter::writeSummaries(base::Instant now, bool isFinal) {
    for (JournalEntry& summary : m_limiter.takeSummaries(now, isFinal)) {
        append(std::move(summary));
    }
    for (JournalEntry& summary : m_summarizer.takeSummaries(now, isFinal)) {
        append(std::move(summary));
    }
    // The entries of the next status are incomplete until its StatusEvaluated event.
    if (m_status != m_previousStatus) {
        return;
    }
    for (JournalEntry& incident : m_incidents.takeSettled(now, isFinal)) {
        append(std::move(incident));
    }
}

void JournalWriter::write(JournalEntry entry) {
    std::optional<JournalEntry> incident;
    if (!entry.findingId.empty()) {
        m_incidents.setStatus(m_status);
        incident = m_incidents.add(m_now, entry);
    } else if (!entry.isRoutine && entry.category() == JournalCategory::Members) {
        const diagnosis::MemberStatus* before = m_previousStatus->find(entry.node());
        const bool hasFailed = before && before->verdict() == diagnosis::Verdict::Dead;
        // The join of a new node is no part of a recovery.
        const bool maySummarize = entry.kind != JournalKind::Joined || hasFailed;
        for (JournalEntry& summary : m_summarizer.add(m_now, entry, maySummarize)) {
            append(std::move(summary));
        }
    }
    append(std::move(entry));
    // The recoveries that ended an incident must not follow its end.
    if (incident && incident->kind == JournalKind::IncidentResolved) {
        for (JournalEntry& summary : m_summarizer.takeSummaries(m_now, /*isFinal=*/true)) {
            append(std::move(summary));
        }
    }
    if (incident) {
        append(*std::move(incident));
    }
}

void JournalWriter::append(JournalEntry entry) {
    if (entry.source.empty() && !entry.peer.ip.empty()) {
        entry.source = base::verbatim(namePeer(*m_status, entry.peer));
    }
    // Metadata is quoted unchanged, and a replacement often changes nothing but the name.
    const bool keepsNames =
        entry.kind == JournalKind::Updated || entry.kind == JournalKind::Replaced;
    // A finding already has its labels.
    if (entry.findingId.empty() && !keepsNames) {
        entry.text = diagnosis::labelNodes(entry.text, *m_status);
    }
    entry.source = diagnosis::labelNodes(entry.source, *m_status);
    m_entries.push_back(std::move(entry));
}

std::vector<JournalEntry> JournalWriter::take(base::WallTime time) {
    for (JournalEntry& entry : m_entries) {
        m_sequence.stamp(entry, time);
    }
    return std::exchange(m_entries, {});
}

}  // namespace swimscope::events
