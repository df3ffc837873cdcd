#include "gui/views/findings_view.h"

#include <QApplication>
#include <QClipboard>
#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QToolButton>
#include <QVBoxLayout>
#include <utility>

#include "gui/models/findings_model.h"
#include "gui/models/text_format.h"
#include "gui/views/finding_card.h"
#include "gui/views/severity_mark.h"
#include "gui/views/theme.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {
namespace {

constexpr int kListWidth = 360;
constexpr int kFindingBar = 40;
constexpr int kFindingMark = 16;
constexpr int kTextLeft = 42;
constexpr int kDividerHeight = 34;

/// Mark and sentence, below it the word and how long it has been so. Above the first one that is
/// over stands what the rest of the list is.
class FindingDelegate final : public QStyledItemDelegate {
public:
    FindingDelegate(const FindingsModel& model, QObject* parent)
        : QStyledItemDelegate(parent), m_model(model) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const bool over = isOver(index);
        const QRect row = option.rect.adjusted(0, dividerOf(index), 0, 0);
        if (row.top() > option.rect.top()) {
            paintDivider(*painter, option.rect);
        }
        const bool chosen = option.state.testFlag(QStyle::State_Selected);
        const bool under = option.state.testFlag(QStyle::State_MouseOver);
        painter->fillRect(row, chosen ? theme().sel : under ? theme().hover : theme().surface);
        if (chosen) {
            painter->fillRect(QRect(row.topLeft(), QSize(3, row.height())), theme().accent);
        }
        painter->setPen(theme().border);
        painter->drawLine(row.bottomLeft(), row.bottomRight());
        const auto severity =
            static_cast<diagnosis::Severity>(index.data(FindingsModel::SeverityRole).toInt());
        paintGlyph(*painter, QRectF(row.left() + 14, row.top() + 11, kFindingMark, kFindingMark),
                   over ? Glyph::Ok : glyphOf(severity));
        const QRect text = row.adjusted(kTextLeft, 10, -14, -10);
        painter->setFont(typeFont(chosen ? TypeRole::BodyStrong : TypeRole::Body));
        painter->setPen(over ? theme().text2 : theme().text);
        painter->drawText(text, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap,
                          index.data().toString());
        painter->setFont(typeFont(TypeRole::Small));
        painter->setPen(over ? theme().text3 : theme().text2);
        painter->drawText(text, Qt::AlignLeft | Qt::AlignBottom, timesOf(index));
    }

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const auto* list = qobject_cast<const QListView*>(option.widget);
        const int width = list != nullptr ? list->viewport()->width() : kListWidth;
        const QRect room(0, 0, width - kTextLeft - 14, 1000);
        const QFontMetrics strong(typeFont(TypeRole::BodyStrong));
        const int text =
            strong.boundingRect(room, Qt::AlignLeft | Qt::TextWordWrap, index.data().toString())
                .height();
        return {width,
                dividerOf(index) + text + QFontMetrics(typeFont(TypeRole::Small)).height() + 24};
    }

private:
    static bool isOver(const QModelIndex& index) {
        return index.data(FindingsModel::UntilRole).toLongLong() != 0;
    }
    int dividerOf(const QModelIndex& index) const {
        return index.row() == m_model.lasting() && isOver(index) ? scaled(kDividerHeight) : 0;
    }
    static QString timesOf(const QModelIndex& index) {
        const qint64 until = index.data(FindingsModel::UntilRole).toLongLong();
        const QString since =
            TextFormat::beginning(index.data(FindingsModel::SinceRole).toLongLong(),
                                  index.data(FindingsModel::SinceBeforeRole).toBool());
        const QString word = index.siblingAtColumn(FindingsModel::Severity).data().toString();
        if (index.data(FindingsModel::AcknowledgedRole).toBool()) {
            return FindingsView::tr("%1, since %2, acknowledged").arg(word, since);
        }
        return until == 0 ? FindingsView::tr("%1, since %2").arg(word, since)
                          : FindingsView::tr("%1, from %2 to %3")
                                .arg(word, since, TextFormat::moment(until));
    }
    static void paintDivider(QPainter& painter, const QRect& rect) {
        const QRect title(rect.left(), rect.top(), rect.width(), scaled(kDividerHeight));
        painter.fillRect(title, theme().sunken);
        painter.setPen(theme().border);
        painter.drawLine(title.bottomLeft(), title.bottomRight());
        painter.setPen(theme().text2);
        painter.setFont(typeFont(TypeRole::SmallStrong));
        painter.drawText(title.adjusted(14, 0, -14, 0), Qt::AlignLeft | Qt::AlignVCenter,
                         FindingsView::tr("Over"));
    }

    const FindingsModel& m_model;
};

}  // namespace

FindingsView::FindingsView(FindingsModel& model, QWidget* parent)
    : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("findingsView"));
    m_list = new QListView(this);
    m_list->setObjectName(QStringLiteral("findingsList"));
    m_list->setModel(&model);
    m_list->setModelColumn(FindingsModel::Text);
    m_list->setItemDelegate(new FindingDelegate(model, m_list));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setMouseTracking(true);
    m_list->setFixedWidth(kListWidth);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_list->setResizeMode(QListView::Adjust);
    m_empty = makeLabel(this, QStringLiteral("findingsEmpty"), TypeRole::Body, "secondary");
    m_empty->setContentsMargins(20, 20, 20, 20);
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setWordWrap(true);
    m_card = new FindingCard(this);
    auto* row = new QHBoxLayout;
    row->setSpacing(0);
    row->addWidget(m_list);
    row->addWidget(m_card, 1);
    row->addWidget(m_empty, 1);
    auto* column = makeColumn(this);
    column->addWidget(makeBar());
    column->addLayout(row, 1);
    connect(&model, &FindingsModel::concluded, this, &FindingsView::refresh);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& current) {
                if (current.isValid()) {
                    m_key = m_model.keyOf(current.row());
                    showChosen();
                }
            });
    connect(m_card, &FindingCard::nodeRequested, this, &FindingsView::nodeRequested);
    connect(m_card, &FindingCard::sweepRequested, this, &FindingsView::sweepRequested);
    connect(m_card, &FindingCard::measureRequested, this, &FindingsView::measureRequested);
    connect(m_card, &FindingCard::searchRequested, this, &FindingsView::searchRequested);
    connect(m_card, &FindingCard::acknowledgeRequested, this, &FindingsView::acknowledgeRequested);
    connect(m_card, &FindingCard::copyRequested, this,
            [this] { QApplication::clipboard()->setText(chosenText()); });
    connect(m_card, &FindingCard::muteRequested, this, [this](bool mute) {
        Q_EMIT muteRequested(m_model.index(chosenRow(), 0).data(FindingsModel::KeyRole).toString(),
                             mute);
        showChosen();
    });
    followLanguage(*this, [this] { retranslate(); });
}

QWidget* FindingsView::makeBar() {
    auto* bar = makePanel(this, QStringLiteral("findingsBar"), "bar");
    fixHeight(*bar, kFindingBar);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(12, 0, 12, 0);
    row->setSpacing(0);
    m_shown = makeSegments(bar, QStringLiteral("findingsShown"), 3);
    for (QToolButton* segment : std::as_const(m_shown)) {
        row->addWidget(segment);
        connect(segment, &QToolButton::toggled, this, &FindingsView::filter);
    }
    row->addSpacing(16);
    for (const auto severity :
         {diagnosis::Severity::Critical, diagnosis::Severity::Warning, diagnosis::Severity::Info}) {
        row->addWidget(new GlyphLabel(glyphOf(severity), 14, bar));
        row->addSpacing(6);
        m_counts << makeLabel(bar, QStringLiteral("findingCount%1").arg(m_counts.size()));
        row->addWidget(m_counts.last());
        row->addSpacing(14);
    }
    m_checked = makeLabel(bar, QStringLiteral("findingsChecked"), TypeRole::Small, "secondary");
    row->addStretch(1);
    row->addWidget(m_checked);
    return bar;
}

int FindingsView::chosenRow() const {
    return m_model.rowOf(m_key);
}

void FindingsView::select(int row) {
    if (m_list->isRowHidden(row)) {
        m_shown[All]->click();
    }
    m_list->setCurrentIndex(m_model.index(row, FindingsModel::Text));
}

PlainTable FindingsView::plainRows(Rows which) const {
    QList<int> rows = allRows(m_model.rowCount());
    rows.removeIf([this, which](int row) {
        return which == Rows::Chosen ? row != chosenRow() : m_list->isRowHidden(row);
    });
    return m_model.plainRows(rows);
}

TablePage::Subject FindingsView::subject() const {
    return {m_model.index(chosenRow(), 0).data(FindingsModel::NodesRole).toStringList(), {}};
}

QString FindingsView::chosenText() const {
    return chosenRow() < 0 ? QString() : m_model.asText(chosenRow());
}

void FindingsView::tick(qint64 now) {
    m_now = now;
    m_checked->setText(
        m_model.checkedAt() == 0
            ? QString()
            : tr("checked %1 ago").arg(TextFormat::duration(m_now - m_model.checkedAt())));
    showChosen();
}

void FindingsView::setCanSweep(bool can) {
    m_card->setCanSweep(can);
}

void FindingsView::setAsksBefore(bool asks) {
    m_card->setAsksBefore(asks);
    showChosen();
}

void FindingsView::setMutes(std::function<bool(const QString& key)> isMuted) {
    m_isMuted = std::move(isMuted);
    showChosen();
}

void FindingsView::refresh() {
    const int lasting = m_model.lasting();
    m_shown[All]->setText(tr("All"));
    m_shown[Lasting]->setText(tr("Now %1").arg(lasting));
    m_shown[Over]->setText(tr("Over %1").arg(m_model.rowCount() - lasting));
    for (QToolButton* segment : std::as_const(m_shown)) {
        segment->setAccessibleName(segment->text());
    }
    const diagnosis::Severity severities[] = {
        diagnosis::Severity::Critical, diagnosis::Severity::Warning, diagnosis::Severity::Info};
    for (int i = 0; i < std::ssize(severities); ++i) {
        const int count = m_model.countOf(severities[i]);
        m_counts[i]->setText(TextFormat::number(count));
        m_counts[i]->setAccessibleName(
            QStringLiteral("%1: %2").arg(FindingsModel::severityWord(severities[i])).arg(count));
        m_counts[i]->setToolTip(m_counts[i]->accessibleName());
    }
    filter();
    tick(QDateTime::currentMSecsSinceEpoch());
}

/// Rows that are not wanted are hidden; the chosen one goes to the first that is left.
void FindingsView::filter() {
    const int lasting = m_model.lasting();
    int first = -1;
    for (int row = 0; row < m_model.rowCount(); ++row) {
        const bool hidden = m_shown[row < lasting ? Over : Lasting]->isChecked();
        m_list->setRowHidden(row, hidden);
        first = first < 0 && !hidden ? row : first;
    }
    m_empty->setText(m_model.status() == nullptr
                         ? tr("Findings appear here as soon as members have answered.")
                     : m_shown[Over]->isChecked()
                         ? tr("Nothing has come and gone since this session began.")
                         : tr("Nothing is amiss in what the members have said so far."));
    m_list->setVisible(first >= 0);
    m_card->setVisible(first >= 0);
    m_empty->setVisible(first < 0);
    const int chosen = chosenRow();
    const int wanted = chosen >= 0 && !m_list->isRowHidden(chosen) ? chosen : first;
    if (wanted >= 0 && m_list->currentIndex().row() != wanted) {
        select(wanted);
    }
}

void FindingsView::showChosen() {
    const int row = chosenRow();
    if (row < 0) {
        return;
    }
    const QModelIndex index = m_model.index(row, FindingsModel::Text);
    m_card->showFinding(index, m_now);
    m_card->setMute(m_isMuted != nullptr,
                    m_isMuted && m_isMuted(index.data(FindingsModel::KeyRole).toString()));
}

/// Whoever comes back to the page looks for what is wrong now, and not for what was.
void FindingsView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (chosenRow() >= m_model.lasting() && m_model.lasting() > 0 && !m_shown[Over]->isChecked()) {
        select(0);
    }
}

void FindingsView::retranslate() {
    setAccessibleName(tr("Findings"));
    m_list->setAccessibleName(tr("Findings, the gravest first"));
    refresh();
}

}  // namespace swimscope::gui

#include "moc_findings_view.cpp"
