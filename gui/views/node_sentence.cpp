#include "gui/views/node_sentence.h"

#include <QCoreApplication>

#include "gui/models/text_format.h"

namespace swimscope::gui {
namespace {

/// Accusers in a sentence; the tool tip of the table names more.
constexpr int kAccusersNamed = 5;

struct NodeSentence {
    Q_DECLARE_TR_FUNCTIONS(NodeSentence)
};

QString bold(const QString& text) {
    return QStringLiteral("<b>%1</b> ").arg(text.toHtmlEscaped());
}

QString accusedBy(const NodeRecord& record) {
    const QStringList names = record.accuserNames().mid(0, kAccusersNamed);
    const auto more = record.accuserCount - static_cast<int>(names.size());
    const QString all = TextFormat::list(names);
    return more > 0 ? NodeSentence::tr("%1 and %n more", nullptr, more).arg(all) : all;
}

QString suspectSentence(const NodeRecord& record, qint64 now) {
    QString text = bold(NodeSentence::tr("Suspect for %1.")
                            .arg(TextFormat::age(now - record.since, record.sinceBefore)));
    if (record.deathAt && *record.deathAt > now) {
        text += NodeSentence::tr("Declared dead in %1 unless it refutes.")
                    .arg(TextFormat::duration(*record.deathAt - now)) +
                QLatin1Char(' ');
    }
    if (!record.accusers.empty()) {
        text += NodeSentence::tr("Accused by %1.").arg(accusedBy(record)).toHtmlEscaped();
    }
    return text;
}

QString disputedSentence(const NodeRecord& record, qint64 now) {
    const QString age = TextFormat::age(now - record.since, record.sinceBefore);
    const bool answers =
        record.judgement.verdict == diagnosis::Verdict::Alive && !record.judgement.unread;
    return bold(NodeSentence::tr("Disputed for %1.").arg(age)) +
           (answers ? NodeSentence::tr("It answers us, but %1 of %2 observers do not hold it "
                                       "alive.")
                          .arg(record.observers() - record.agreeing())
                          .arg(record.observers())
                    : NodeSentence::tr("%1 of %2 observers hold it %3.")
                          .arg(record.agreeing())
                          .arg(record.observers())
                          .arg(TextFormat::stateWord(memberState({record.judgement.verdict}))));
}

QString deadSentence(const NodeRecord& record, qint64 now) {
    // A lab has a time of its own, in which only ages mean something.
    const QString since =
        bold(record.told ? NodeSentence::tr("Dead since %1.")
                               .arg(TextFormat::beginning(record.since, record.sinceBefore))
                         : NodeSentence::tr("Dead for %1.")
                               .arg(TextFormat::age(now - record.since, record.sinceBefore)));
    if (record.demo && !record.running) {
        return since + NodeSentence::tr("You stopped this demo node. Restart brings it back.");
    }
    if (!record.told) {
        return since + NodeSentence::tr("It answered no probe and did not refute in time.");
    }
    return record.accusers.empty() ? since
                                   : since + NodeSentence::tr("Declared dead by %1.")
                                                 .arg(accusedBy(record))
                                                 .toHtmlEscaped();
}

QString stateSentence(const NodeRecord& record, qint64 now) {
    switch (record.state()) {
        case MemberState::Suspect:
            return suspectSentence(record, now);
        case MemberState::Dead:
            return deadSentence(record, now);
        case MemberState::Left:
            return bold(NodeSentence::tr("Left %1 ago.")
                            .arg(TextFormat::age(now - record.since, record.sinceBefore))) +
                   NodeSentence::tr("It said goodbye, so the others do not look for it.");
        case MemberState::Disputed:
            return disputedSentence(record, now);
        case MemberState::Unknown:
            return bold(NodeSentence::tr("Unknown.")) +
                   NodeSentence::tr("Nobody who could tell has answered.");
        case MemberState::Alive:
            break;
    }
    return record.judgement.unread
               ? bold(NodeSentence::tr("Not read.")) +
                     NodeSentence::tr(
                         "Others hold it alive. It was not asked, or did not answer us.")
               : QString();
}

}  // namespace

QString nodeSentence(const NodeRecord& record, qint64 now) {
    QString sentence = stateSentence(record, now);
    if (record.isAcknowledged()) {
        sentence = sentence.trimmed() + QLatin1Char(' ') + NodeSentence::tr("Acknowledged.");
    }
    if (!record.forgottenSince) {
        return sentence;
    }
    const auto since = [&record] {
        return TextFormat::beginning(*record.forgottenSince, record.forgottenBefore);
    };
    const QString forgotten =
        !record.told ? NodeSentence::tr("Our member has forgotten it.")
        : record.told->serfStatus().empty()
            ? NodeSentence::tr("Forgotten by the cluster since %1.").arg(since())
            : NodeSentence::tr(
                  "In no member's table since %1; the list of 'serf members' keeps it "
                  "as %2.")
                  .arg(since(),
                       TextFormat::text(std::string(record.told->serfStatus())).toHtmlEscaped());
    return sentence.isEmpty() ? forgotten : sentence.trimmed() + QLatin1Char(' ') + forgotten;
}

}  // namespace swimscope::gui
