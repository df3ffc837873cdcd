#include "gui/views/links_view.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QListWidget>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <utility>

#include "gui/models/engine_text.h"
#include "gui/models/links_model.h"
#include "gui/models/text_format.h"
#include "gui/views/fact_grid.h"
#include "gui/views/links_matrix.h"
#include "gui/views/theme.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {
namespace {

constexpr int kLinksBar = 40;
/// Two of them and what is odd take two lines.
constexpr int kOddName = 100;
constexpr int kSideWidth = 292;
constexpr int kKeyBar = 40;
constexpr QSize kHeatSize(168, 26);

/// The steps of the round trip, or one of the other marks of a cell.
class LinkKey final : public QWidget {
public:
    enum Kind { Heat, Barred, Unasked, Unresponsive };
    LinkKey(Kind kind, const LinksModel& model, QWidget* parent)
        : QWidget(parent), m_kind(kind), m_model(model) {
        setObjectName(QStringLiteral("linkKey"));
        setFixedSize(kind == Heat ? kHeatSize : QSize(16, 16));
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        if (m_kind == Heat) {
            return paintHeat(painter);
        }
        const QRectF box(2, 2, 12, 12);
        if (m_kind == Barred) {
            paintBarred(painter, box);
        } else if (m_kind == Unresponsive) {
            painter.setFont(typeFont(TypeRole::TinyStrong));
            painter.setPen(theme().text2);
            painter.drawText(rect(), Qt::AlignCenter, QStringLiteral("?"));
        } else {
            painter.setPen(QPen(theme().borderStrong, 1, Qt::DotLine));
            painter.drawRect(box);
        }
    }

private:
    void paintHeat(QPainter& painter) const {
        constexpr int steps = std::tuple_size_v<decltype(Theme::heat)>;
        for (int i = 0; i < steps; ++i) {
            const int left = width() * i / steps;
            painter.fillRect(QRect(left, 0, width() * (i + 1) / steps - left - 1, 10),
                             theme().heat[static_cast<std::size_t>(i)]);
        }
        painter.setFont(typeFont(TypeRole::Tiny));
        painter.setPen(theme().text2);
        QString last;
        for (int i = 0; i < static_cast<int>(m_model.steps().size()); ++i) {
            const double step = m_model.steps()[static_cast<std::size_t>(i)];
            const QString text = QLocale().toString(step, 'f', step < 1 ? 2 : step < 10 ? 1 : 0);
            // Steps that are the same in these digits are told once.
            if (text != std::exchange(last, text)) {
                painter.drawText(QRect(width() * (i + 1) / steps - 25, 11, 50, 15), Qt::AlignCenter,
                                 text);
            }
        }
    }

    Kind m_kind;
    const LinksModel& m_model;
};

QString oddText(const OddLink& odd, const QString& from, const QString& to) {
    const QString pair = QStringLiteral("%1 → %2").arg(from, to);
    switch (odd.kind) {
        case OddLink::OneWay:
            return LinksView::tr("%1: one way is cut").arg(pair);
        case OddLink::Unreached:
            return LinksView::tr("%1: cannot reach").arg(pair);
        case OddLink::Uneven:
            break;
    }
    return LinksView::tr("%1: much slower than back").arg(pair);
}

}  // namespace

LinksView::LinksView(LinksModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("linksView"));
    auto* left = new QWidget(this);
    left->setObjectName(QStringLiteral("linksLeft"));
    m_matrix = new LinksMatrix(model, left);
    m_stack = new QStackedWidget(left);
    m_stack->setObjectName(QStringLiteral("linksStack"));
    m_stack->addWidget(makeEmpty());
    m_stack->addWidget(m_matrix);
    auto* column = makeColumn(left);
    column->addWidget(makeBar());
    column->addWidget(m_stack, 1);
    column->addWidget(makeKey());
    auto* row = makeRow(this);
    row->addWidget(left, 1);
    row->addWidget(makePanel());
    connect(&model, &LinksModel::changed, this, &LinksView::refresh);
    connect(m_matrix, &MatrixView::cellSelected, this, &LinksView::showPair);
    followLanguage(*this, [this] {
        retranslate();
        refresh();
    });
}

QWidget* LinksView::makeBar() {
    auto* bar = gui::makePanel(this, QStringLiteral("linksBar"), "bar");
    fixHeight(*bar, kLinksBar);
    m_note = makeLabel(bar, QStringLiteral("linksNote"), TypeRole::Small, "secondary");
    m_note->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_progress = makeLabel(bar, QStringLiteral("linksProgress"), TypeRole::Small, "secondary");
    m_measure = makeButton(bar, QStringLiteral("measureLinks"), nullptr, QStringLiteral("links"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(12, 0, 12, 0);
    row->setSpacing(8);
    row->addWidget(m_note, 1);
    row->addWidget(m_progress);
    row->addWidget(m_measure);
    connect(m_measure, &QPushButton::clicked, this, &LinksView::measureRequested);
    return bar;
}

QWidget* LinksView::makeEmpty() {
    const EmptyPage empty = makeEmptyPage(this, QStringLiteral("links"),
                                          QStringLiteral("emptyMeasure"), QStringLiteral("links"));
    m_empty = empty.why;
    m_emptyMeasure = empty.way;
    connect(m_emptyMeasure, &QPushButton::clicked, this, &LinksView::measureRequested);
    return empty.page;
}

QWidget* LinksView::makePanel() {
    auto* panel = gui::makePanel(this, QStringLiteral("linksPanel"), "side");
    panel->setFixedWidth(kSideWidth);
    auto* bar = gui::makePanel(panel, QStringLiteral("linksPanelBar"), "dockTitle");
    fixHeight(*bar, 32);
    m_oddTitle = makeLabel(bar, QStringLiteral("oddTitle"), TypeRole::Heading);
    auto* barRow = new QHBoxLayout(bar);
    barRow->setContentsMargins(12, 0, 12, 0);
    barRow->addWidget(m_oddTitle);
    m_odd = new QListWidget(panel);
    m_odd->setObjectName(QStringLiteral("oddLinks"));
    m_odd->setFrameShape(QFrame::NoFrame);
    m_odd->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_odd->setWordWrap(true);
    connect(m_odd, &QListWidget::currentRowChanged, this, [this](int row) {
        if (row >= 0 && row < static_cast<int>(m_model.odd().size())) {
            const OddLink& odd = m_model.odd()[static_cast<std::size_t>(row)];
            selectPair(odd.from, odd.to);
        }
    });
    auto* body = new QWidget(panel);
    body->setObjectName(QStringLiteral("linkBody"));
    m_pair = makeLabel(body, QStringLiteral("linkPair"), TypeRole::Title);
    m_sentence = makeLabel(body, QStringLiteral("linkSentence"));
    for (QLabel* label : {m_pair, m_sentence}) {
        label->setWordWrap(true);
    }
    m_grid = new FactGrid(
        body, QStringLiteral("linkFacts"),
        {QStringLiteral("linkThere"), QStringLiteral("linkBack"), QStringLiteral("linkMeasured"),
         QStringLiteral("linkTimeout"), QStringLiteral("linkDelivers")});
    auto* column = new QVBoxLayout(body);
    column->setContentsMargins(12, 12, 12, 12);
    column->setSpacing(10);
    column->addWidget(m_pair);
    column->addWidget(m_sentence);
    column->addWidget(m_grid);
    column->addStretch(1);
    QScrollArea* scroll = makeScroll(panel, QStringLiteral("linkScroll"), body);
    auto* all = new QVBoxLayout(panel);
    all->setContentsMargins(1, 0, 0, 0);
    all->setSpacing(0);
    all->addWidget(bar);
    all->addWidget(m_odd, 1);
    all->addWidget(makeHairline(panel));
    all->addWidget(scroll, 1);
    return panel;
}

QWidget* LinksView::makeKey() {
    QFrame* key = gui::makePanel(this, QStringLiteral("linksKey"), "foot");
    fixHeight(*key, kKeyBar);
    m_keyTitle = makeLabel(key, QStringLiteral("linksKeyTitle"), TypeRole::Small, "secondary");
    auto* row = new QHBoxLayout(key);
    row->setContentsMargins(12, 0, 12, 0);
    row->setSpacing(8);
    row->addWidget(m_keyTitle);
    row->addWidget(new LinkKey(LinkKey::Heat, m_model, key));
    for (const auto kind : {LinkKey::Barred, LinkKey::Unresponsive, LinkKey::Unasked}) {
        m_keys << makeLabel(key, QStringLiteral("linkKeyWord"), TypeRole::Small);
        row->addSpacing(8);
        row->addWidget(new LinkKey(kind, m_model, key));
        // In a longer language they are shortened before they lie over each other.
        m_keys.last()->setMinimumWidth(1);
        row->addWidget(m_keys.last());
    }
    row->addStretch(1);
    return key;
}

void LinksView::selectPair(const QString& from, const QString& to) {
    const int row = m_model.indexOf(from);
    const int column = m_model.indexOf(to);
    if (row >= 0 && column >= 0) {
        m_matrix->setSelected(row, column);
        Q_EMIT m_matrix->cellSelected(row, column);
    }
}

PlainTable LinksView::plainRows(Rows which) const {
    return m_model.plainRows(rowsOf(*m_matrix, which));
}

TablePage::Subject LinksView::subject() const {
    return {membersOf(*m_matrix), {}};
}

void LinksView::tick(qint64 now) {
    if (!isVisible()) {
        return;  // The pair that is selected is one of an older table; refresh() comes with the
                 // page.
    }
    m_now = now;
    showPair();
}

void LinksView::setWhyNot(const QString& whyNot) {
    m_whyNot = whyNot;
    offerMeasuring();
}

void LinksView::offerMeasuring() {
    const QString whyNot = m_model.isMeasuring() ? tr("The links are being measured.") : m_whyNot;
    m_measure->setEnabled(whyNot.isEmpty());
    m_measure->setToolTip(whyNot.isEmpty() ? m_measure->accessibleName() : whyNot);
    m_emptyMeasure->setVisible(whyNot.isEmpty());
    m_empty->setText(emptyText());
}

QString LinksView::emptyText() const {
    if (m_model.isMeasuring()) {
        return tr("Measuring: each member is asked to ping each other one.");
    }
    if (!m_whyNot.isEmpty()) {
        return m_whyNot;
    }
    return m_model.failure().empty()
               ? tr("No link has been measured yet. Each member can be asked to ping each other "
                    "one; nothing is announced to the cluster.")
               : tr("Not measured: %1.").arg(engineText(m_model.failure()));
}

QString LinksView::progressText() const {
    const qint64 names = m_model.count();
    const QString pairs = tr("%1 of %2 pairs")
                              .arg(TextFormat::number(m_model.measuredPairs()),
                                   TextFormat::number(names * (names - 1)));
    if (m_model.isMeasuring()) {
        return tr("Measuring: %1").arg(pairs);
    }
    const qint64 unanswered = m_model.unansweredPairs();
    const int newcomers = m_model.newcomers();
    const QString asked =
        unanswered == 0
            ? pairs
            : tr("%1, %2 could not be measured").arg(pairs, TextFormat::number(unanswered));
    return newcomers == 0
               ? asked
               : tr("%1; %n newer member(s) not asked yet", nullptr, newcomers).arg(asked);
}

void LinksView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void LinksView::refresh() {
    if (!isVisible()) {
        return;
    }
    m_now = QDateTime::currentMSecsSinceEpoch();
    const bool any = m_model.count() > 0 && m_model.failure().empty();
    m_stack->setCurrentIndex(any ? 1 : 0);
    QWidget* key = m_keyTitle->parentWidget();
    key->setVisible(any);
    key->findChild<QWidget*>(QStringLiteral("linkKey"))->update();
    m_progress->setText(any ? progressText() : QString());
    offerMeasuring();
    m_matrix->follow();
    fillOdd();
    showPair();
}

void LinksView::fillOdd() {
    QStringList texts;
    const auto brief = [this](const QString& name) {
        return elideMiddle(name, m_odd->font(), scaled(kOddName));
    };
    for (const OddLink& odd : m_model.odd()) {
        texts << oddText(odd, brief(odd.from), brief(odd.to));
    }
    m_oddTitle->setText(tr("One-way and odd links (%1)").arg(texts.size()));
    QStringList shown;
    for (int row = 0; row < m_odd->count(); ++row) {
        shown << m_odd->item(row)->text();
    }
    if (shown != texts) {
        const QSignalBlocker quiet(m_odd);
        m_odd->clear();
        m_odd->addItems(texts);
        for (int row = 0; row < m_odd->count(); ++row) {
            const OddLink& odd = m_model.odd()[static_cast<std::size_t>(row)];
            m_odd->item(row)->setToolTip(TextFormat::toolTip(oddText(odd, odd.from, odd.to)));
        }
    }
    if (m_matrix->selectedRow() < 0 && !m_model.odd().empty()) {
        selectPair(m_model.odd().front().from, m_model.odd().front().to);
    }
}

void LinksView::showPair() {
    const int row = m_matrix->selectedRow();
    const int column = m_matrix->selectedColumn();
    m_grid->setVisible(row >= 0 && row != column);
    if (row < 0 || row == column) {
        m_pair->setText(row < 0 ? QString() : m_model.name(row));
        m_sentence->setText(tr("Choose a cell to read how one member reaches another."));
        return;
    }
    const LinkRecord* there = m_model.link(row, column);
    m_pair->setText(tr("%1 to %2").arg(m_model.name(row), m_model.name(column)));
    const bool known = there != nullptr && m_model.age(row, column) != LinkAge::WhileAway;
    m_sentence->setText((known ? tr("%1 %2.") : tr("%1: %2."))
                            .arg(m_model.name(row), m_matrix->linkWords(row, column)));
    m_grid->setFact(There, tr("There"), m_matrix->linkWords(row, column));
    m_grid->setFact(Back, tr("Back"), m_matrix->linkWords(column, row));
    m_grid->setFact(
        Measured, tr("Measured"),
        there == nullptr
            ? QString()
            : tr("%1 ago, by borrowed ping").arg(TextFormat::duration(m_now - there->at)));
    m_grid->setFact(Timeout, tr("Nack after"),
                    there == nullptr || there->probeTimeoutMs < 0
                        ? QString()
                        : TextFormat::rtt(there->probeTimeoutMs));
    m_grid->setFact(Delivers, tr("Datagrams"),
                    there == nullptr || !there->delivers ? QString()
                    : *there->delivers                   ? tr("arrive")
                                                         : tr("do not arrive"));
}

void LinksView::retranslate() {
    setAccessibleName(tr("Links"));
    m_matrix->setAccessibleName(tr("Links: the row asks, the column is asked"));
    m_note->setText(tr("Row asks, column is asked. Members measure for us by indirect ping."));
    m_measure->setText(tr("Measure"));
    m_measure->setAccessibleName(tr("Ask every member to ping every other"));
    m_emptyMeasure->setText(tr("Measure all links"));
    m_emptyMeasure->setAccessibleName(m_measure->accessibleName());
    offerMeasuring();
    m_oddTitle->setText(tr("One-way and odd links (%1)").arg(m_odd->count()));
    m_odd->setAccessibleName(tr("One-way and odd links"));
    m_keyTitle->setText(tr("Round trip in ms"));
    const QStringList words{tr("cannot reach"), tr("no answer"), tr("not measured")};
    for (int i = 0; i < m_keys.size(); ++i) {
        m_keys[i]->setText(words[i]);
    }
    showPair();
}

}  // namespace swimscope::gui

#include "moc_links_view.cpp"
