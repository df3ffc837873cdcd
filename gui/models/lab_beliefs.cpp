#include "gui/models/lab_beliefs.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/islands.h"
#include "engine/diagnosis/member_book.h"

namespace swimscope::gui {

namespace {

/// Named in the details; the matrix shows them all.
constexpr std::size_t kMostAccusers = 16;

using sim::HostId;
using sim::LabTruth;

/// Who is doubted by whom, by observer and then by subject.
std::vector<sim::LabBelief> byObserver(const sim::LabFrame& frame) {
    std::vector<sim::LabBelief> beliefs =
        frame.beliefs == nullptr ? std::vector<sim::LabBelief>() : *frame.beliefs;
    if (frame.guests != nullptr) {
        beliefs.insert(beliefs.end(), frame.guests->beliefs.begin(), frame.guests->beliefs.end());
    }
    std::sort(beliefs.begin(), beliefs.end(), [](const sim::LabBelief& a, const sim::LabBelief& b) {
        return a.observer != b.observer ? a.observer < b.observer : a.subject < b.subject;
    });
    return beliefs;
}

watch::Belief heldBelief(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return watch::Belief::Alive;
        case swim::State::Suspect:
            return watch::Belief::Suspect;
        case swim::State::Dead:
            return watch::Belief::Dead;
        case swim::State::Left:
            break;
    }
    return watch::Belief::Left;
}

/// Our own nodes are looked into with every frame; a guest is asked now and then.
base::Instant answeredAt(const sim::LabFrame& frame, HostId observer) {
    const bool asked = frame.guests != nullptr && frame.guests->read.contains(observer);
    return asked ? frame.guests->read.at(observer) : frame.now;
}

/// Whoever left and is forgotten is not looked for any more.
bool isObserved(const sim::LabNode& node) {
    const bool listed = node.against[static_cast<std::size_t>(swim::State::Left)] > 0;
    return node.truth != LabTruth::NotStarted &&
           (node.common.verdict != diagnosis::Verdict::Left || listed);
}

/// How many say what the verdict says. Whoever has forgotten a member takes it for gone.
void countVoices(const diagnosis::OpinionTable& opinions, std::size_t row,
                 diagnosis::Assessment& member) {
    for (std::size_t observer = 0; observer < opinions.observers().size(); ++observer) {
        const watch::Row* held = opinions.row(row, observer);
        const bool alive = held != nullptr && held->belief == watch::Belief::Alive;
        const bool suspect = held != nullptr && held->belief == watch::Belief::Suspect;
        const bool agrees = member.verdict() == diagnosis::Verdict::Alive     ? alive
                            : member.verdict() == diagnosis::Verdict::Suspect ? suspect
                                                                              : !alive && !suspect;
        member.agree += agrees ? 1 : 0;
        const bool accuses = suspect || (held != nullptr && held->belief == watch::Belief::Dead);
        if (accuses && member.accusers.size() < kMostAccusers) {
            member.accusers.push_back(opinions.observers()[observer]);
        }
    }
    member.of = static_cast<std::uint32_t>(opinions.observers().size());
}

}  // namespace

bool LabBeliefs::observes(const sim::LabFrame& frame, const sim::LabNode& node) {
    if (node.outside) {
        return frame.guests != nullptr && frame.guests->read.contains(node.id);
    }
    switch (node.truth) {
        case LabTruth::NotStarted:
        case LabTruth::Killed:
        case LabTruth::Left:
            return false;
        case LabTruth::Running:
        case LabTruth::Paused:
        case LabTruth::Slow:
        case LabTruth::CutOff:
            break;
    }
    return true;
}

LabBeliefs::Shown LabBeliefs::choose(const sim::LabFrame& frame) const {
    const bool all = frame.nodes.size() <= kMost;
    std::vector<bool> doubts(frame.nodes.size() + 1, false);
    std::vector<bool> doubted(frame.nodes.size() + 1, false);
    if (!all && frame.beliefs != nullptr) {
        for (const sim::LabBelief& belief : *frame.beliefs) {
            doubts[belief.observer] = true;
            doubted[belief.subject] = true;
        }
    }
    Shown shown;
    std::vector<HostId> calm;
    for (const sim::LabNode& node : frame.nodes) {
        if (observes(frame, node)) {
            (all || doubts[node.id] ? shown.observers : calm).push_back(node.id);
        }
        if (isObserved(node) && (all || doubted[node.id])) {
            shown.observed.push_back(node.id);
        }
    }
    shown.observers.insert(shown.observers.end(), calm.begin(), calm.end());
    shown.observers.resize(std::min(shown.observers.size(), kMost));
    shown.observed.resize(std::min(shown.observed.size(), kMost));
    std::sort(shown.observers.begin(), shown.observers.end());
    return shown;
}

void LabBeliefs::startAnewIfNeeded(const sim::LabFrame& frame, const Shown& shown) {
    const bool gone = !std::includes(shown.observers.begin(), shown.observers.end(),
                                     m_observers.begin(), m_observers.end());
    if (gone || frame.branch != m_branch || frame.now < m_now) {
        m_opinions = diagnosis::OpinionTable();
    }
    m_observers = shown.observers;
    m_branch = frame.branch;
    m_now = frame.now;
}

void LabBeliefs::keepRecords(const sim::LabFrame& frame) {
    if (frame.identities == m_identities && m_records.size() == frame.nodes.size()) {
        return;
    }
    m_identities = frame.identities;
    m_records.clear();
    for (std::size_t i = 0; i < frame.nodes.size(); ++i) {
        wire::IdentityView record;
        if (m_identities != nullptr && i < m_identities->size()) {
            record.name = (*m_identities)[i].name;
            record.address = (*m_identities)[i].address;
        }
        m_records.push_back(wire::Identity::of(record));
    }
}

void LabBeliefs::hear(const sim::LabFrame& frame, const Shown& shown) {
    const std::vector<sim::LabBelief> beliefs = byObserver(frame);
    // Tables are by name.
    std::vector<std::pair<wire::IdentityRef, HostId>> records;
    for (const HostId host : shown.observed) {
        records.emplace_back(recordOf(host), host);
    }
    std::sort(records.begin(), records.end(),
              [](const auto& a, const auto& b) { return a.first->name() < b.first->name(); });
    auto held = beliefs.begin();
    std::vector<std::optional<swim::State>> word(frame.nodes.size() + 1);
    for (const HostId observer : shown.observers) {
        std::fill(word.begin(), word.end(), swim::State::Alive);
        while (held != beliefs.end() && held->observer < observer) {
            ++held;
        }
        for (; held != beliefs.end() && held->observer == observer; ++held) {
            word[held->subject] = held->state;
        }
        auto view = std::make_shared<watch::View>();
        view->observer = recordOf(observer)->name();
        view->askedAt = answeredAt(frame, observer);
        view->answeredAt = view->askedAt;
        for (const auto& [record, host] : records) {
            if (word[host]) {
                view->rows.edit().push_back(
                    {record, frame.nodes[sim::indexOf(host)].incarnation, heldBelief(*word[host])});
            }
        }
        m_opinions.put(std::move(view));
    }
}

diagnosis::ClusterStatusRef LabBeliefs::conclude(const sim::LabFrame& frame,
                                                 const Shown& shown) const {
    auto status = std::make_shared<diagnosis::ClusterStatus>();
    status->at = frame.now;
    status->opinions = m_opinions;
    status->opinions.settle();
    const auto unknown = base::Ref<diagnosis::Assessment>::make();
    for (const std::string_view name : m_opinions.members()) {
        status->members.append({wire::Identity::of({name}), unknown});
    }
    for (const HostId host : shown.observed) {
        const sim::LabNode& node = frame.nodes[sim::indexOf(host)];
        const auto row = m_opinions.findMember(recordOf(host)->name());
        if (row) {
            diagnosis::Assessment member;
            member.recorded = true;
            member.incarnation = node.incarnation;
            member.judgement = node.common;
            countVoices(m_opinions, *row, member);
            status->members.edit(*row) = {recordOf(host), std::move(member)};
        }
    }
    const diagnosis::MemberContacts none;
    const diagnosis::MemberBook book(status->members);
    const diagnosis::Situation situation(frame.now, status->opinions, book, none, {});
    const diagnosis::Islands islands(situation);
    if (islands.split()) {
        for (const auto& group : islands.groups()) {
            status->islands.push_back(situation.names(group));
        }
    }
    return status;
}

std::shared_ptr<const BeliefDigest> LabBeliefs::digest(const sim::LabFrame& frame,
                                                       std::chrono::system_clock::time_point wall) {
    const Shown shown = choose(frame);
    startAnewIfNeeded(frame, shown);
    keepRecords(frame);
    hear(frame, shown);
    const auto now = std::chrono::duration_cast<std::chrono::milliseconds>(wall.time_since_epoch());
    auto digest = arrangeBeliefs(conclude(frame, shown), {frame.now, now.count()});
    digest->nodes = frame.nodes.size();
    digest->part = frame.nodes.size() > kMost || frame.beliefsLeftOut;
    return digest;
}

}  // namespace swimscope::gui
