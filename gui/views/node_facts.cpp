#include "gui/views/node_facts.h"

#include <QLabel>
#include <QVBoxLayout>

#include "gui/models/node_row.h"
#include "gui/models/text_format.h"
#include "gui/views/widget_kit.h"

namespace swimscope::gui {
namespace {

/// More of them are only listed among the observers.
constexpr int kAccusersListed = 5;

QString metaName(const NodeRecord& record) {
    const QString text = tagsText(record);
    return record.onlyNamed() ? NodeFacts::tr("not known")
           : text.isEmpty()   ? NodeFacts::tr("none")
                              : text;
}

/// What its application's state holds and nobody here can show: a line for each part.
QString unreadText(const NodeRecord& record) {
    QStringList lines;
    if (record.told) {
        for (const dialect::UnreadPart& part : record.told->unreadParts()) {
            const QString size = TextFormat::size(static_cast<qint64>(part.size));
            lines << (part.name.empty() ? size
                                        : NodeFacts::tr("%1, %2", "the name of a part, 5 KB")
                                              .arg(TextFormat::text(part.name), size));
        }
    }
    return lines.join(QLatin1Char('\n'));
}

QString versionText(const NodeRecord& record) {
    if (record.onlyNamed()) {
        return NodeFacts::tr("not known");
    }
    const swim::Versions& v = record.versions;
    return NodeFacts::tr("protocol %1 to %2, speaks %3; delegate %4 to %5, speaks %6")
        .arg(v.pMin)
        .arg(v.pMax)
        .arg(v.pCur)
        .arg(v.dMin)
        .arg(v.dMax)
        .arg(v.dCur);
}

}  // namespace

NodeFacts::NodeFacts(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("factsSection"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    m_accusers = makeFact(QStringLiteral("accusers"));
    m_meta = makeFact(QStringLiteral("meta"));
    m_meta.value->setTextFormat(Qt::RichText);
    m_unread = makeFact(QStringLiteral("unread"));
    m_versions = makeFact(QStringLiteral("versions"));
    followLanguage(*this, [this] { retranslate(); });
}

NodeFacts::Fact NodeFacts::makeFact(const QString& name) {
    const Fact fact{makeLabel(this, name + QStringLiteral("Title"), TypeRole::Heading),
                    makeLabel(this, name + QStringLiteral("Value"), TypeRole::Body, "secondary")};
    fact.value->setTextInteractionFlags(Qt::TextSelectableByMouse);
    fact.value->setWordWrap(true);
    auto& column = static_cast<QVBoxLayout&>(*layout());
    column.addWidget(fact.title);
    column.addWidget(fact.value);
    column.addSpacing(10);
    return fact;
}

void NodeFacts::show(const NodeRecord& record) {
    QStringList accusers;
    for (const Accuser& accuser : record.accusers) {
        accusers << accuserText(accuser);
    }
    // Many of them are only listed among the observers, above.
    const bool told = record.observers() == 0 || record.accuserCount <= kAccusersListed;
    m_accusers.value->setText(accusers.join(QLatin1Char('\n')));
    m_accusers.value->setVisible(!accusers.isEmpty() && told);
    m_accusers.title->setVisible(!m_accusers.value->isHidden());
    showMetadata(record);
    m_unread.value->setText(unreadText(record));
    m_unread.value->setVisible(!m_unread.value->text().isEmpty());
    m_unread.title->setVisible(!m_unread.value->isHidden());
    m_versions.value->setText(versionText(record));
    // A screen reader says a label's name in place of its text, so the name is the text.
    for (QLabel* label : {m_accusers.value, m_unread.value, m_versions.value}) {
        label->setAccessibleName(label->text().isEmpty() ? tr("Node details") : label->text());
    }
}

void NodeFacts::showMetadata(const NodeRecord& record) {
    QStringList lines;
    for (const auto& [key, value] : record.tags) {
        lines << QStringLiteral("%1 <b>%2</b>")
                     .arg(TextFormat::text(key).toHtmlEscaped(),
                          TextFormat::text(value).toHtmlEscaped());
    }
    if (lines.isEmpty()) {
        lines << metaName(record).toHtmlEscaped();
    }
    m_meta.value->setText(lines.join(QStringLiteral("<br>")));
    const bool inRings = record.told && !record.told->ring()->empty();
    m_meta.title->setText(
        record.onlyNamed() ? tr("Metadata")
        : inRings          ? tr("Tags")
                           : tr("Metadata, %1").arg(TextFormat::size(qint64(record.meta.size()))));
    m_meta.value->setAccessibleName(metaName(record));
}

void NodeFacts::retranslate() {
    for (const Fact& fact : {m_accusers, m_meta, m_unread, m_versions}) {
        fact.value->setAccessibleName(tr("Node details"));
    }
    m_accusers.title->setText(tr("Who accuses"));
    m_unread.title->setText(tr("Application state that is not read"));
    m_versions.title->setText(tr("Versions"));
}

}  // namespace swimscope::gui

#include "moc_node_facts.cpp"
