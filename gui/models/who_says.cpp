#include "gui/models/who_says.h"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>
#include <utility>

#include "gui/models/belief_text.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

/// What an observer holds; all that do not list the node hold the same.
using Stand = std::pair<bool, watch::Belief>;

Stand standOf(const WhoSays& word) {
    return word.listed ? Stand{true, word.belief} : Stand{};
}

bool isGone(const Stand& stand) {
    return !stand.first || stand.second == watch::Belief::Dead ||
           stand.second == watch::Belief::Left;
}

/// What most hold, as MemberStatus::agree counts them: who does not list a node agrees with whoever
/// holds it gone.
Stand mostOf(const std::map<Stand, int>& groups) {
    const auto forgotten = groups.find(Stand{});
    const auto size = [&](const auto& group) {
        const bool joined = group.first.first && isGone(group.first) && forgotten != groups.end();
        return group.second + (joined ? forgotten->second : 0);
    };
    return std::max_element(groups.begin(), groups.end(),
                            [&](const auto& a, const auto& b) { return size(a) < size(b); })
        ->first;
}

std::optional<Accuser::Hand> handAmong(const WhoSays& word, const NodeRecord& record) {
    const bool accuses = word.listed && (word.belief == watch::Belief::Suspect ||
                                         word.belief == watch::Belief::Dead);
    if (!accuses) {
        return std::nullopt;
    }
    const auto named =
        std::find_if(record.accusers.begin(), record.accusers.end(),
                     [&](const Accuser& accuser) { return accuser.name == word.observer; });
    return named == record.accusers.end() ? Accuser::Hand::Table : named->hand;
}

}  // namespace

std::vector<WhoSays> whoSaysWhat(const diagnosis::OpinionTable& opinions, std::size_t member,
                                 const NodeRecord& record,
                                 const std::function<qint64(base::Instant)>& wallOf) {
    std::vector<WhoSays> words;
    std::map<Stand, int> groups;
    std::uint32_t newest = 0;
    for (std::size_t observer = 0; observer < opinions.observers().size(); ++observer) {
        const diagnosis::Opinion opinion = opinions.opinion(member, observer);
        WhoSays word;
        word.observer = TextFormat::nodeName(opinions.observers()[observer]);
        word.self = word.observer == record.name;
        word.present = opinions.isPresent(observer);
        word.listed = opinion.listed;
        word.belief = opinion.belief;
        word.incarnation = opinion.incarnation;
        word.otherMeta = opinion.otherMeta;
        word.since = wallOf(opinion.since);
        word.sinceBefore = opinion.sinceBefore;
        word.answered = wallOf(opinions.view(observer)->answeredAt);
        word.hand = handAmong(word, record);
        groups[standOf(word)] += word.present ? 1 : 0;
        newest = std::max(newest, word.incarnation);
        words.push_back(std::move(word));
    }
    if (words.empty()) {
        return words;
    }
    const Stand most = mostOf(groups);
    for (WhoSays& word : words) {
        const bool agrees = standOf(word) == most || (!word.listed && isGone(most));
        word.dissents = word.present && !agrees;
        word.behind = word.listed && word.incarnation < newest;
    }
    const auto place = [&groups](const WhoSays& word) {
        const int group = word.dissents                   ? groups.at(standOf(word))
                          : word.otherMeta || word.behind ? std::numeric_limits<int>::max() - 1
                                                          : std::numeric_limits<int>::max();
        return std::tuple(!word.present, group, -static_cast<int>(word.belief), word.since);
    };
    std::stable_sort(words.begin(), words.end(),
                     [&place](const WhoSays& a, const WhoSays& b) { return place(a) < place(b); });
    return words;
}

WhoSaysModel::WhoSaysModel(QObject* parent) : QAbstractListModel(parent) {}

int WhoSaysModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_words.size());
}

void WhoSaysModel::setWords(std::vector<WhoSays> words, qint64 now) {
    const bool aged = std::exchange(m_now, now) / 1000 != now / 1000;
    if (words.size() != m_words.size()) {
        beginResetModel();
        m_words = std::move(words);
        endResetModel();
        return;
    }
    const bool other = words != m_words;
    m_words = std::move(words);
    if (!m_words.empty() && (other || aged)) {
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
    }
}

int WhoSaysModel::dissenters() const {
    return static_cast<int>(
        std::count_if(m_words.begin(), m_words.end(), [](const WhoSays& w) { return w.dissents; }));
}

namespace {

QString remarkOf(const WhoSays& word) {
    if (!word.present) {
        return WhoSaysModel::tr("earlier", "said before it stopped to answer");
    }
    if (word.otherMeta) {
        return WhoSaysModel::tr("other metadata");
    }
    if (word.self) {
        return WhoSaysModel::tr("itself");
    }
    if (word.hand) {
        switch (*word.hand) {
            case Accuser::Hand::First:
                return WhoSaysModel::tr("first hand");
            case Accuser::Hand::Retold:
                return WhoSaysModel::tr("by gossip");
            case Accuser::Hand::Table:
                return WhoSaysModel::tr("by table");
            case Accuser::Hand::Second:
                break;
        }
        return WhoSaysModel::tr("passed on");
    }
    return word.behind ? WhoSaysModel::tr("not heard yet") : QString();
}

QString beliefOf(const WhoSays& word) {
    return word.listed ? WhoSaysModel::tr("%1 (%2)", "a state at an incarnation")
                             .arg(BeliefText::word(word.belief))
                             .arg(word.incarnation)
                       : WhoSaysModel::tr("not listed");
}

}  // namespace

QString WhoSaysModel::spoken(const WhoSays& word) const {
    QString text = word.listed ? tr("%1: %2 for %3")
                                     .arg(word.observer, beliefOf(word),
                                          TextFormat::age(m_now - word.since, word.sinceBefore))
                               : tr("%1: %2").arg(word.observer, beliefOf(word));
    if (const QString remark = remarkOf(word); !remark.isEmpty()) {
        text += tr(", %1").arg(remark);
    }
    return text;
}

QVariant WhoSaysModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const WhoSays& word = m_words[static_cast<std::size_t>(index.row())];
    switch (role) {
        case Qt::DisplayRole:
        case ObserverRole:
            return word.observer;
        case BeliefRole:
            return beliefOf(word);
        case RemarkRole:
            return remarkOf(word);
        case AgeRole:
            // Since when somebody does not list it nobody saw.
            return word.listed ? (word.sinceBefore ? QStringLiteral("> ") : QString()) +
                                     TextFormat::roughly(std::max<qint64>(0, m_now - word.since))
                               : QString();
        case WordRole:
            return QVariant::fromValue(static_cast<void*>(const_cast<WhoSays*>(&word)));
        case Qt::AccessibleTextRole:
            return spoken(word);
        case Qt::ToolTipRole:
            return TextFormat::toolTip(
                spoken(word) + QLatin1Char('\n') +
                tr("Its table was read %1 ago")
                    .arg(TextFormat::duration(std::max<qint64>(0, m_now - word.answered))));
        default:
            return {};
    }
}

}  // namespace swimscope::gui

#include "moc_who_says.cpp"
