#include "gui/models/node_store.h"

#include <QSet>
#include <algorithm>
#include <chrono>
#include <numeric>
#include <utility>

#include "engine/diagnosis/member_from_row.h"
#include "engine/dialect/dialect.h"
#include "gui/models/node_order.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

qint64 wholeMilliseconds(base::Duration duration) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

diagnosis::Judgement judgementOf(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return {diagnosis::Verdict::Alive};
        case swim::State::Suspect:
            return {diagnosis::Verdict::Suspect};
        case swim::State::Dead:
            return {diagnosis::Verdict::Dead};
        case swim::State::Left:
            break;
    }
    return {diagnosis::Verdict::Left};
}

Accuser::Hand handFrom(diagnosis::Hand hand) {
    switch (hand) {
        case diagnosis::Hand::First:
            return Accuser::Hand::First;
        case diagnosis::Hand::Retold:
            return Accuser::Hand::Retold;
        case diagnosis::Hand::Second:
            break;
    }
    return Accuser::Hand::Second;
}

}  // namespace

qint64 wallTime(const observe::Report& report) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(report.wall.time_since_epoch())
        .count();
}

void NodeStore::apply(const observe::Report& report) {
    m_clock = WallClock::of(report);
    m_now = std::max(m_now, m_clock.wall);
    std::visit([&](const auto& event) { on(report, event); }, report.event);
}

NodeStore::Changes NodeStore::takeChanges() {
    for (const int index : m_changes.touched) {
        m_touchedFlags[static_cast<std::size_t>(index)] = false;
    }
    std::sort(m_changes.touched.begin(), m_changes.touched.end());
    return std::exchange(m_changes, {});
}

const std::vector<int>& NodeStore::nameRanks() const {
    if (m_nameRanks.size() == m_records.size()) {
        return m_nameRanks;
    }
    const auto before = [this](int a, int b) { return compareNatural(at(a).name, at(b).name) < 0; };
    // Records only ever come behind the others: those that have a rank are in order already.
    std::vector<int> order(m_records.size());
    const auto fresh = order.begin() + static_cast<std::ptrdiff_t>(m_nameRanks.size());
    for (std::size_t i = 0; i < m_nameRanks.size(); ++i) {
        order[static_cast<std::size_t>(m_nameRanks[i])] = static_cast<int>(i);
    }
    std::iota(fresh, order.end(), static_cast<int>(m_nameRanks.size()));
    std::sort(fresh, order.end(), before);
    std::inplace_merge(order.begin(), fresh, order.end(), before);
    m_nameRanks.resize(m_records.size());
    for (std::size_t i = 0; i < order.size(); ++i) {
        m_nameRanks[static_cast<std::size_t>(order[i])] = static_cast<int>(i);
    }
    return m_nameRanks;
}

std::vector<bool> NodeStore::gone() const {
    std::vector<bool> marked(m_records.size());
    std::transform(m_records.begin(), m_records.end(), marked.begin(),
                   [](const NodeRecord& record) { return record.gone; });
    return marked;
}

std::vector<bool> NodeStore::oldestForgotten(int count) const {
    std::vector<int> forgotten;
    for (int i = 0; i < size(); ++i) {
        if (at(i).forgottenSince) {
            forgotten.push_back(i);
        }
    }
    std::stable_sort(forgotten.begin(), forgotten.end(), [this](int a, int b) {
        return *at(a).forgottenSince < *at(b).forgottenSince;
    });
    forgotten.resize(std::min(forgotten.size(), static_cast<std::size_t>(std::max(0, count))));
    std::vector<bool> marked(m_records.size(), false);
    for (const int index : forgotten) {
        marked[static_cast<std::size_t>(index)] = true;
    }
    return marked;
}

std::vector<int> NodeStore::remove(const std::vector<bool>& marked) {
    std::vector<int> moved(m_records.size(), -1);
    std::vector<NodeRecord> kept;
    m_index.clear();
    for (std::size_t i = 0; i < m_records.size(); ++i) {
        if (marked[i]) {
            continue;
        }
        moved[i] = static_cast<int>(kept.size());
        m_index.insert(m_records[i].name, moved[i]);
        kept.push_back(std::move(m_records[i]));
    }
    m_records = std::move(kept);
    m_touchedFlags.assign(m_records.size(), false);
    for (int& place : m_places) {
        place = place < 0 ? place : moved[static_cast<std::size_t>(place)];
    }
    m_nameRanks.clear();
    m_changes = {};
    return moved;
}

void NodeStore::clear() {
    *this = NodeStore();
}

void NodeStore::on(const observe::Report& report, const swim::Event& event) {
    if (report.observer == 0) {
        std::visit([&](const auto& inner) { on(report, inner); }, event);
    }
}

void NodeStore::on(const observe::Report& report, const dialect::Event& event) {
    if (report.observer == 0) {
        std::visit([&](const auto& inner) { on(report, inner); }, event);
    }
}

void NodeStore::on(const observe::Report& report, const observe::Started& event) {
    if (report.observer != 0) {
        return;
    }
    m_self = event.name.empty() ? QString() : TextFormat::nodeName(event.name);
    m_hasLeft = false;
    for (NodeRecord& record : m_records) {
        record.self = isLocalNode(record);
    }
    if (NodeRecord* record = known(event.name); record && record->state() == MemberState::Left) {
        // An earlier node of ours has left under this name, and this one runs.
        enter(*record, judgementOf(swim::State::Alive), wallTime(report));
    }
}

void NodeStore::on(const observe::Report&, const observe::ContactState& event) {
    m_isRefused = event.kind == observe::ContactState::Kind::Refused;
    if (const int index = find(m_self); index >= 0) {
        NodeRecord& record = m_records[static_cast<std::size_t>(index)];
        if (record.self != isLocalNode(record)) {
            record.self = !record.self;
            touch(index);
        }
    }
}

/// After a refused join, a node with the local node's name is usually the owner of that name.
bool NodeStore::isLocalNode(const NodeRecord& record) const {
    return isSelf(record.name) && !(m_isRefused && record.told && !record.told->swimscope());
}

qint64 NodeStore::wallOf(base::Instant instant) const {
    return m_clock.wall == 0 ? 0 : m_clock.at(instant);
}

void NodeStore::on(const observe::Report& report, const observe::ViewpointChanged& event) {
    m_self = event.name.empty() ? QString() : TextFormat::nodeName(event.name);
    m_turned = true;
    m_now = wallTime(report);
    for (NodeRecord& record : m_records) {
        record.self = isSelf(record.name);
        if (event.why == observe::ViewpointChanged::Why::OtherView) {
            record.forgetObserver();
        } else if (event.undoneFrom != base::Instant::max()) {
            record.takeBack(wallOf(event.undoneFrom));
        }
        touch(find(record.name));
    }
    m_changes.rtts = true;
    m_changes.states = true;
}

void NodeStore::on(const observe::Report& report, const observe::Roster& event) {
    if (!event.resync || report.observer != 0 || concludes()) {
        return;
    }
    const bool anew = std::exchange(m_turned, false);
    QSet<QString> present;
    for (const swim::Member& member : event.members) {
        const qint64 at = wallTime(report) -
                          std::max<qint64>(0, wholeMilliseconds(report.instant - member.since));
        NodeRecord& record = *recordAbout(member, at);
        present.insert(record.name);
        enter(record, judgementOf(member.state), at);
    }
    for (int i = 0; i < size(); ++i) {
        NodeRecord& record = m_records[static_cast<std::size_t>(i)];
        if (present.contains(record.name)) {
            continue;
        }
        if (anew) {
            // What the table does not hold after a turn was never there.
            drop(i);
        } else if (!record.forgottenSince) {
            record.forgottenSince = wallTime(report);
            m_changes.states = true;
            touch(i);
        }
    }
}

void NodeStore::on(const observe::Report&, const observe::DemoNode& event) {
    m_demo.insert(TextFormat::nodeName(event.name), event.running);
    if (NodeRecord* record = known(event.name)) {
        record->demo = true;
        record->running = event.running;
    }
}

void NodeStore::on(const observe::Report& report, const swim::Joined& event) {
    hold(report, event.member);
}

void NodeStore::on(const observe::Report& report, const swim::Refuted& event) {
    hold(report, event.member);
}

void NodeStore::on(const observe::Report& report, const swim::Suspected& event) {
    if (NodeRecord* record = concludes() ? nullptr : known(event.member.name())) {
        record->clearAccusers();
    }
    suspect(report, event.member, event.from, event.deadline);
}

void NodeStore::on(const observe::Report& report, const swim::SuspicionConfirmed& event) {
    suspect(report, event.member, event.from, event.deadline);
}

void NodeStore::on(const observe::Report& report, const swim::Died& event) {
    hold(report, event.member);
    if (NodeRecord* record = known(event.member.name());
        record && event.from != event.member.name()) {
        accuse(*record, event.from, /*dead=*/true);
    }
}

void NodeStore::on(const observe::Report& report, const swim::Left& event) {
    hold(report, event.member);
}

void NodeStore::on(const observe::Report& report, const swim::Updated& event) {
    recordAbout(event.member, wallTime(report));
}

void NodeStore::on(const observe::Report& report, const swim::Reaped& event) {
    NodeRecord* record = concludes() ? nullptr : known(event.name);
    if (record) {
        record->forgottenSince = wallTime(report);
        m_changes.states = true;
    }
}

void NodeStore::on(const observe::Report& report, const swim::ProbeAnswered& event) {
    heardFrom(event.node, wallTime(report));
    if (event.rtt) {
        addSample(event.node, wallTime(report), event.rtt);
    }
}

void NodeStore::on(const observe::Report& report, const swim::ProbeFailed& event) {
    addSample(event.node, wallTime(report), std::nullopt);
}

void NodeStore::on(const observe::Report& report, const swim::UdpBlocked& event) {
    addSample(event.node, wallTime(report), std::nullopt);
}

void NodeStore::addSample(const std::string& node, qint64 at, std::optional<base::Duration> time) {
    NodeRecord* record = known(node);
    if (!record) {
        return;
    }
    const double rtt = time ? base::toMilliseconds(*time) : -1;
    const auto before = record->presentRtt();
    record->addSample({at, rtt});
    const auto now = record->presentRtt();
    // What rounds to the same text has not changed for whoever reads it.
    if (before && (!now || qRound(*before * 10) != qRound(*now * 10))) {
        changed(*record, Rtt);
    }
    m_changes.rtts = true;
}

void NodeStore::on(const observe::Report&, const dialect::StatusChanged& event) {
    if (NodeRecord* record = concludes() ? nullptr : known(event.node)) {
        record->status = TextFormat::text(event.status);
    }
}

NodeRecord& NodeStore::recordOf(std::string_view wireName, const diagnosis::Judgement& judgement,
                                qint64 at) {
    const QString name = TextFormat::nodeName(wireName);
    int index = find(name);
    if (index < 0) {
        index = size();
        NodeRecord record;
        record.name = name;
        record.self = isSelf(name);
        record.demo = m_demo.contains(name);
        record.running = m_demo.value(name, true);
        record.firstSeen = at;
        record.since = at;
        record.judgement = judgement;
        record.addSpan({at, judgement, 0});
        m_records.push_back(std::move(record));
        m_touchedFlags.push_back(false);
        m_index.insert(name, index);
        m_changes.states = true;
    }
    NodeRecord& record = m_records[static_cast<std::size_t>(index)];
    record.gone = false;
    touch(index);
    return record;
}

NodeRecord* NodeStore::known(std::string_view name) {
    const int index = find(TextFormat::nodeName(name));
    if (index < 0) {
        return nullptr;
    }
    touch(index);
    return &m_records[static_cast<std::size_t>(index)];
}

NodeRecord* NodeStore::recordAbout(const swim::Member& member, qint64 at) {
    if (concludes()) {
        return known(member.name());
    }
    NodeRecord& record = recordOf(member.name(), judgementOf(member.state), at);
    m_changes.states = m_changes.states || record.forgottenSince;
    record.forgottenSince.reset();
    fill(record, member);
    return &record;
}

void NodeStore::fill(NodeRecord& record, const swim::Member& member) {
    const QString address = TextFormat::text(member.identity->address().toString());
    const bool isNew = record.address.isEmpty();
    if (!isNew && record.address != address) {
        changed(record, Address);
    }
    if (!isNew && record.incarnation != member.incarnation) {
        changed(record, Incarnation);
    }
    record.address = address;
    record.incarnation = member.incarnation;
    if (isNew && record.history.size() == 1) {
        record.history.front().incarnation = member.incarnation;
    }
    record.versions = member.identity->versions();
    if (!base::equal(record.meta, member.identity->meta())) {
        if (!isNew) {
            changed(record, Metadata);
        }
        record.meta = base::toBytes(member.identity->meta());
        readTags(record);
    }
}

/// Of Loki and the like the rings say what others say in their metadata.
void NodeStore::readTags(NodeRecord& record) {
    record.tags = dialect::readTags(record.meta);
    if (record.told) {
        record.tags.insert(record.told->ring()->begin(), record.told->ring()->end());
    }
}

void NodeStore::enter(NodeRecord& record, const diagnosis::Judgement& judgement, qint64 at) {
    const MemberState state = memberState(judgement);
    if (record.history.empty() || record.history.back().state() != state) {
        record.addSpan({at, judgement, record.incarnation});
        record.since = at;
        m_changes.states = true;
    }
    if (record.state() != state) {
        changed(record, State);
        m_changes.states = true;
    }
    record.judgement = judgement;
}

void NodeStore::hold(const observe::Report& report, const swim::Member& member) {
    NodeRecord* record = recordAbout(member, wallTime(report));
    if (!record) {
        return;
    }
    if (member.state != swim::State::Suspect) {
        record->deathAt.reset();
    }
    // Of everybody else the record of the cluster knows more.
    const bool weLeft = record->self && member.state == swim::State::Left;
    m_hasLeft = m_hasLeft || weLeft;
    if (concludes() && !weLeft) {
        return;
    }
    if (member.state == swim::State::Alive || member.state == swim::State::Left) {
        record->clearAccusers();
    }
    enter(*record, judgementOf(member.state), wallTime(report));
}

/// Our own member's probes are first hand; the others' word came by gossip.
void NodeStore::accuse(NodeRecord& record, const std::string& from, bool dead) {
    if (!concludes() && !from.empty()) {
        const QString accuser = TextFormat::nodeName(from);
        record.addAccuser(
            {accuser, isSelf(accuser) ? Accuser::Hand::First : Accuser::Hand::Retold, dead});
    }
}

void NodeStore::suspect(const observe::Report& report, const swim::Member& member,
                        const std::string& from, base::Instant deadline) {
    hold(report, member);
    if (NodeRecord* record = known(member.name())) {
        accuse(*record, from, /*dead=*/false);
        record->deathAt = wallTime(report) + wholeMilliseconds(deadline - report.instant);
    }
}

void NodeStore::on(const observe::Report& report, const watch::Event& event) {
    if (const auto* pinged = std::get_if<watch::Pinged>(&event)) {
        if (pinged->rtt) {
            heardFrom(pinged->node, wallTime(report));
        }
        addSample(pinged->node, wallTime(report), pinged->rtt);
    }
}

/// Both lists are in the order of names, and who has not changed is the same object: the cost is
/// that of the changes, and of one walk.
void NodeStore::on(const observe::Report&, const observe::Concluded& event) {
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, event.status);
    const std::vector<int> places = std::exchange(m_places, {});
    m_places.reserve(m_status->members.size());
    std::size_t old = 0;
    const auto dropUntil = [&](std::optional<std::string_view> name) {
        while (old < places.size() && (!name || before->members[old].name() < *name)) {
            drop(places[old++]);
        }
    };
    for (const diagnosis::MemberStatus& told : m_status->members) {
        if (old < places.size() && before->members[old] == told) {
            m_places.push_back(places[old++]);
            continue;
        }
        dropUntil(told.name());
        old += old < places.size() && before->members[old].name() == told.name() ? 1 : 0;
        NodeRecord& record = recordOf(told.name(), told.judgement(), wallOf(told.since()));
        m_places.push_back(static_cast<int>(&record - m_records.data()));
        // Our own node knows best whether it has left; others may still remember an earlier one.
        if (!record.self || (!m_hasLeft && told.verdict() != diagnosis::Verdict::Left)) {
            show(record, told);
        }
    }
    dropUntil(std::nullopt);
    if (!before) {
        for (int i = 0; i < size(); ++i) {
            if (!at(i).told) {
                drop(i);
            }
        }
    }
    m_changes.blind =
        m_changes.blind || m_blindSince.has_value() != m_status->blindSince.has_value();
    m_blindSince =
        m_status->blindSince ? std::optional(wallOf(*m_status->blindSince)) : std::nullopt;
}

void NodeStore::show(NodeRecord& record, const diagnosis::MemberStatus& told) {
    const std::optional<diagnosis::MemberStatus> before = std::exchange(record.told, told);
    record.read = m_self.isEmpty();
    record.self = isLocalNode(record);
    record.status = TextFormat::text(std::string(told.serfStatus()));
    const bool same = before && before->identity() == told.identity() &&
                      before->incarnation() == told.incarnation();
    if (told.recorded() && !same) {
        fill(record,
             diagnosis::memberOf({told.identity(), told.incarnation(), watch::Belief::Unknown},
                                 watch::Belief::Unknown));
    } else if (!told.recorded()) {
        record.address =
            told.address().ip.empty() ? QString() : TextFormat::text(told.address().toString());
        record.incarnation = told.incarnation();
    }
    if (!(told.ring() == (before ? before->ring() : base::Shared<dialect::Tags>()))) {
        readTags(record);
        if (before) {
            changed(record, Metadata);
        }
    }
    m_changes.states =
        m_changes.states || record.forgottenSince.has_value() != told.forgottenSince().has_value();
    record.forgottenSince =
        told.forgottenSince() ? std::optional(wallOf(*told.forgottenSince())) : std::nullopt;
    record.forgottenBefore = told.forgottenBefore();
    if (told.lastAnswer()) {
        const qint64 at = wallOf(*told.lastAnswer());
        record.lastHeard = std::max(record.lastHeard.value_or(at), at);
    }
    // A further observer that says the same is no news.
    if (before && before->of() - before->agree() != told.of() - told.agree()) {
        changed(record, Agreement);
    }
    enter(record, told.judgement(), wallOf(told.since()));
    record.since = wallOf(told.since());
    record.sinceBefore = told.sinceBefore();
    nameAccusers(record);
}

void NodeStore::drop(int index) {
    if (index >= 0) {
        m_records[static_cast<std::size_t>(index)].gone = true;
        m_changes.gone = true;
        touch(index);
    }
}

void NodeStore::on(const observe::Report&, const diagnosis::Accused& event) {
    if (event.accusations.empty()) {
        m_accused.erase(event.node);
    } else {
        m_accused[event.node] = event.accusations;
    }
    if (NodeRecord* record = known(event.node); record && record->told) {
        nameAccusers(*record);
    }
}

/// Gossip tells who said it and how, the tables who holds it now.
void NodeStore::nameAccusers(NodeRecord& record) {
    const diagnosis::MemberStatus& told = *record.told;
    const int before = record.accuserCount;
    record.clearAccusers();
    if (told.verdict() == diagnosis::Verdict::Left) {
        return;
    }
    if (const auto accused = m_accused.find(told.name()); accused != m_accused.end()) {
        for (const diagnosis::Accusation& one : accused->second) {
            if (one.incarnation >= told.incarnation()) {
                record.addAccuser(
                    {TextFormat::nodeName(one.accuser), handFrom(one.hand), one.dead});
            }
        }
    }
    const diagnosis::OpinionTable& opinions = m_status->opinions;
    const auto member = opinions.findMember(told.name());
    for (const std::string& accuser : told.accusers()) {
        const auto observer = opinions.findObserver(accuser);
        const watch::Row* row = member && observer ? opinions.row(*member, *observer) : nullptr;
        const bool dead = row && row->belief == watch::Belief::Dead;
        const bool holds = dead || (row && row->belief == watch::Belief::Suspect);
        record.addAccuser({TextFormat::nodeName(accuser),
                           holds ? Accuser::Hand::Table : Accuser::Hand::Second, dead});
    }
    if (member && !told.accusers().empty()) {
        const diagnosis::Tally tally = opinions.tally(*member);
        record.accuserCount =
            std::max(record.accuserCount, static_cast<int>(tally.suspect + tally.dead));
    }
    if (record.accuserCount > before) {
        changed(record, Accusation);
    }
}

void NodeStore::heardFrom(const std::string& node, qint64 at) {
    if (NodeRecord* record = known(node)) {
        record->lastHeard = std::max(record->lastHeard.value_or(at), at);
    }
}

std::vector<WhoSays> NodeStore::whoSays(const QString& name) const {
    const int index = find(name);
    const auto member = m_status && index >= 0 && at(index).told
                            ? m_status->opinions.findMember(at(index).told->name())
                            : std::nullopt;
    if (!member) {
        return {};
    }
    return whoSaysWhat(m_status->opinions, *member, at(index),
                       [this](base::Instant instant) { return wallOf(instant); });
}

void NodeStore::changed(const NodeRecord& record, Value value) {
    m_changes.values[static_cast<int>(&record - m_records.data())] |= value;
}

void NodeStore::touch(int index) {
    if (!m_touchedFlags[static_cast<std::size_t>(index)]) {
        m_touchedFlags[static_cast<std::size_t>(index)] = true;
        m_changes.touched.push_back(index);
    }
}

}  // namespace swimscope::gui
