#include "gui/models/beliefs_model.h"

#include <QElapsedTimer>
#include <algorithm>
#include <utility>
#include <variant>

#include "gui/models/engine_text.h"
#include "gui/models/member_state.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

/// Between two refreshes, at least; a refresh that took long is followed by a longer rest.
constexpr int kRestMilliseconds = 100;
constexpr int kRestPerWork = 9;
/// The same for a lab, which has something new many times a second.
constexpr int kLabRestMilliseconds = 250;

bool showsTheSame(const sim::LabFrame& a, const sim::LabFrame& b) {
    const auto same = [&](const sim::LabNode& one, const sim::LabNode& other) {
        return LabBeliefs::observes(a, one) == LabBeliefs::observes(b, other) &&
               one.incarnation == other.incarnation && one.common == other.common;
    };
    return a.beliefs == b.beliefs && a.guests == b.guests && a.identities == b.identities &&
           a.branch == b.branch &&
           std::equal(a.nodes.begin(), a.nodes.end(), b.nodes.begin(), b.nodes.end(), same);
}

/// A cell of the matrix.
struct Belief {
    const diagnosis::MemberStatus& about;
    const watch::View& view;
    const std::string& observer;
    diagnosis::Opinion opinion;
};

std::vector<PlainField<Belief>> beliefFields(const WallClock& clock) {
    /// Of what only a listed member has.
    const auto listed = [](auto read) {
        return [read](const Belief& b) {
            return b.opinion.listed ? QVariant(read(b.opinion)) : QVariant();
        };
    };
    using diagnosis::Opinion;
    return {
        {"node", [](const Belief& b) { return TextFormat::nodeName(b.about.name()); }},
        {"verdict",
         [](const Belief& b) { return memberStateName(memberState(b.about.judgement())); }},
        {"agree", [](const Belief& b) { return b.about.agree(); }},
        {"of", [](const Belief& b) { return b.about.of(); }},
        {"observer", [](const Belief& b) { return TextFormat::nodeName(b.observer); }},
        {"listed", [](const Belief& b) { return b.opinion.listed; }},
        {"state", listed([](const Opinion& o) { return watch::beliefName(o.belief); })},
        {"incarnation", listed([](const Opinion& o) { return o.incarnation; })},
        {"since", listed([clock](const Opinion& o) { return plainTime(clock.at(o.since)); })},
        {"sinceBefore", listed([](const Opinion& o) { return o.sinceBefore; })},
        {"otherMeta", listed([](const Opinion& o) { return o.otherMeta; })},
        {"at", [clock](const Belief& b) { return plainTime(clock.at(b.view.answeredAt)); }},
        {"partial",
         [](const Belief& b) {
             return b.view.partial ? plainText(englishText(b.view.why.sentence())) : QVariant();
         }},
    };
}

}  // namespace

BeliefsModel::BeliefsModel(QObject* parent)
    : QObject(parent),
      m_digest(std::make_shared<const BeliefDigest>()),
      m_labBeliefs(std::make_shared<LabBeliefs>()) {
    m_timer.setSingleShot(true);
    m_timer.setInterval(kRestMilliseconds);
    connect(&m_timer, &QTimer::timeout, this, &BeliefsModel::refresh);
}

BeliefsModel::~BeliefsModel() = default;

void BeliefsModel::apply(const std::vector<observe::Report>& reports) {
    bool sweepMoved = false;
    bool reads = m_reading;
    for (const observe::Report& report : reports) {
        if (const auto* concluded = std::get_if<observe::Concluded>(&report.event)) {
            wait([status = concluded->status,
                  clock = WallClock::of(report)] { return arrangeBeliefs(status, clock); },
                 kRestMilliseconds);
        } else if (const auto* accused = std::get_if<diagnosis::Accused>(&report.event)) {
            m_accused[accused->node] = accused->accusations;
        } else if (const auto* event = std::get_if<watch::Event>(&report.event)) {
            reads = true;
            if (const auto* progress = std::get_if<watch::SweepProgress>(event)) {
                m_sweep = *progress;
                m_swept = m_swept || progress->done;
                sweepMoved = true;
            }
        }
    }
    if (reads != m_reading) {
        m_reading = reads;
        Q_EMIT readingChanged();
    }
    if (sweepMoved) {
        Q_EMIT sweepChanged();
    }
}

void BeliefsModel::applyLab(const std::shared_ptr<const sim::LabFrame>& frame) {
    if (frame->nodes.empty() || (m_labSeen != nullptr && showsTheSame(*frame, *m_labSeen))) {
        return;
    }
    m_labSeen = frame;
    wait([lab = m_labBeliefs,
          frame] { return lab->digest(*frame, std::chrono::system_clock::now()); },
         kLabRestMilliseconds);
}

void BeliefsModel::wait(std::function<Digest()> make, int rest) {
    m_next = {std::move(make), rest};
    if (!m_timer.isActive() && !m_digesting) {
        m_timer.start(std::max(rest, m_timer.interval()));
    }
}

void BeliefsModel::clear() {
    // What was digested for the last session is let go where it was made: it may be large.
    m_tasks(
        [lab = std::exchange(m_labBeliefs, std::make_shared<LabBeliefs>()),
         next = std::exchange(m_next, {}),
         digest = std::exchange(m_digest, std::make_shared<const BeliefDigest>())]() mutable {
            lab.reset();
            next = {};
            digest.reset();
        },
        [] {});
    ++m_session;
    m_labSeen = nullptr;
    m_accused.clear();
    m_timer.stop();
    m_timer.setInterval(kRestMilliseconds);
    m_digesting = false;
    m_sweep = {};
    m_swept = false;
    m_reading = false;
    Q_EMIT changed();
    Q_EMIT sweepChanged();
    Q_EMIT readingChanged();
}

void BeliefsModel::refresh() {
    m_timer.stop();
    if (!m_next.make || m_digesting) {
        return;
    }
    m_digesting = true;
    struct Work {
        Next next;
        Digest digest;
    };
    auto work = std::make_shared<Work>();
    work->next = std::exchange(m_next, {});
    m_tasks(
        [work] {
            QElapsedTimer took;
            took.start();
            work->digest = work->next.make();
            work->next.make = nullptr;
            work->next.rest =
                std::max(work->next.rest, kRestPerWork * static_cast<int>(took.elapsed()));
        },
        [this, work, session = m_session] {
            // Another session began meanwhile.
            if (session == m_session) {
                take(std::move(work->digest), work->next.rest);
            }
        });
}

void BeliefsModel::take(Digest digest, int rest) {
    // The last to hold old tables pays for letting them go; that is not the window.
    m_tasks([old = std::exchange(m_digest, std::move(digest))]() mutable { old.reset(); }, [] {});
    m_digesting = false;
    m_timer.setInterval(rest);
    if (m_next.make) {
        m_timer.start();
    }
    Q_EMIT changed();
}

void BeliefsModel::setDisagreementsOnly(bool only) {
    if (m_disagreementsOnly != only) {
        m_disagreementsOnly = only;
        Q_EMIT changed();
    }
}

int BeliefsModel::rowCount() const {
    // Disagreements come first, so that the filter is a shorter look at the same order.
    return m_disagreementsOnly ? m_digest->disagreeing : static_cast<int>(m_digest->rows.size());
}

QString BeliefsModel::rowName(int row) const {
    return TextFormat::nodeName(opinions().members()[observedAt(row)]);
}

QString BeliefsModel::columnName(int column) const {
    return TextFormat::nodeName(opinions().observers()[observerAt(column)]);
}

int BeliefsModel::rowOf(const QString& name) const {
    const auto found = opinions().findMember(TextFormat::rawName(name));
    const auto last = m_digest->rows.begin() + rowCount();
    const auto at = found ? std::find(m_digest->rows.begin(), last, *found) : last;
    return at == last ? -1 : static_cast<int>(at - m_digest->rows.begin());
}

bool BeliefsModel::knows(const QString& name) const {
    return opinions().findMember(TextFormat::rawName(name)).has_value();
}

int BeliefsModel::columnOf(const QString& name) const {
    const auto found = opinions().findObserver(TextFormat::rawName(name));
    const auto& columns = m_digest->columns;
    const auto at = found ? std::find(columns.begin(), columns.end(), *found) : columns.end();
    return at == columns.end() ? -1 : static_cast<int>(at - columns.begin());
}

diagnosis::Opinion BeliefsModel::cell(int row, int column) const {
    return opinions().opinion(observedAt(row), observerAt(column));
}

const watch::Row* BeliefsModel::entry(int row, int column) const {
    return opinions().row(observedAt(row), observerAt(column));
}

bool BeliefsModel::isSelf(int row, int column) const {
    return m_digest->columnRows[static_cast<std::size_t>(column)] == observedAt(row);
}

bool BeliefsModel::changedNow(int row, int column) const {
    return opinions().changed(observedAt(row), observerAt(column));
}

QString BeliefsModel::partialWhy(int column) const {
    const watch::View& view = *opinions().view(observerAt(column));
    return view.partial ? engineText(view.why) : QString();
}

qint64 BeliefsModel::wallOf(base::Instant instant) const {
    return m_digest->clock.at(instant);
}

qint64 BeliefsModel::clockAt(qint64 wall) const {
    if (!fromLab()) {
        return wall;
    }
    qint64 latest = 0;
    for (int column = 0; column < columnCount(); ++column) {
        latest = std::max(latest, answeredAt(column));
    }
    return latest;
}

qint64 BeliefsModel::answeredAt(int column) const {
    return wallOf(opinions().view(observerAt(column))->answeredAt);
}

BeliefFacts BeliefsModel::facts(int row, int column) const {
    const std::size_t observed = observedAt(row);
    const std::string_view raw = opinions().members()[observed];
    BeliefFacts facts;
    facts.node = rowName(row);
    facts.observer = columnName(column);
    facts.cell = cell(row, column);
    facts.self = isSelf(row, column);
    facts.since = wallOf(facts.cell.since);
    facts.answered = answeredAt(column);
    if (const auto own = opinions().findObserver(raw)) {
        facts.own = opinions().opinion(observed, *own);
    }
    const diagnosis::MemberStatus& status = member(row);
    facts.partial = partialWhy(column);
    facts.agreeing = static_cast<int>(status.agree());
    facts.observers = static_cast<int>(status.of());
    facts.judgement = status.judgement();
    for (const std::string& accuser : status.accusers()) {
        facts.accusers << TextFormat::nodeName(accuser);
    }
    findFirstNotice(observed, facts);
    return facts;
}

/// An accuser's own words are heard before its table shows them; a table counts when it said
/// otherwise before, or it was like that when we came.
void BeliefsModel::findFirstNotice(std::size_t member, BeliefFacts& facts) const {
    std::optional<base::Instant> first;
    const auto offer = [&](const std::string& who, base::Instant at, bool told) {
        if (!first || at < *first) {
            first = at;
            facts.firstNotice = TextFormat::nodeName(who);
            facts.firstNoticeAt = wallOf(at);
            facts.firstNoticeTold = told;
        }
    };
    if (const auto accused = m_accused.find(opinions().members()[member]);
        accused != m_accused.end()) {
        for (const diagnosis::Accusation& one : accused->second) {
            offer(one.accuser, one.at, /*told=*/true);
        }
    }
    for (std::size_t observer = 0; observer < opinions().observers().size(); ++observer) {
        const watch::Row* row = opinions().row(member, observer);
        const bool accuses = row != nullptr && (row->belief == watch::Belief::Suspect ||
                                                row->belief == watch::Belief::Dead);
        if (accuses && opinions().changed(member, observer)) {
            offer(opinions().observers()[observer], opinions().since(member, observer),
                  /*told=*/false);
        }
    }
}

PlainTable BeliefsModel::plainRows(const QList<int>& rows) const {
    const qsizetype observers = columnCount();
    const auto cellAt = [digest = m_digest, rows, observers](qsizetype at) {
        const std::size_t member = digest->rows[static_cast<std::size_t>(rows[at / observers])];
        const std::size_t observer = digest->columns[static_cast<std::size_t>(at % observers)];
        const diagnosis::OpinionTable& opinions = digest->status->opinions;
        return Belief{digest->status->members[member], *opinions.view(observer),
                      opinions.observers()[observer], opinions.opinion(member, observer)};
    };
    return plainTable(QStringLiteral("beliefs"), beliefFields(m_digest->clock),
                      rows.size() * observers, cellAt);
}

}  // namespace swimscope::gui

#include "moc_beliefs_model.cpp"
