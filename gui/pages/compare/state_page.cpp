#include "gui/pages/compare/state_page.h"

#include <QComboBox>
#include <QElapsedTimer>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSplitter>
#include <QTabBar>
#include <QTableView>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_clock.h"
#include "gui/models/storage/files.h"
#include "gui/pages/payload/payload_view.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/tables/cell_paint.h"
#include "gui/widgets/tables/column_fitter.h"
#include "gui/widgets/tables/filter_bar.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {
namespace {

using StatePayloads = diagnosis::StateTable::Payloads;

/// The pause after an update, as a multiple of its duration.
constexpr int kStateUpdatePause = 4;

/// Paints a warning glyph before a marked value.
class StateCellDelegate final : public RowDelegate {
public:
    using RowDelegate::RowDelegate;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return RowDelegate::sizeHint(option, index) + QSize(indent(index), 0);
    }

private:
    static constexpr int kSize = 14;

    static int indent(const QModelIndex& index) {
        return index.data(StateTableModel::kMarkedRole).toBool() ? kSize + 6 : 0;
    }
    void paintContent(QPainter& painter, const QRect& content,
                      const QModelIndex& index) const override {
        if (indent(index) > 0) {
            paintGlyph(painter,
                       QRectF(content.left(), content.center().y() - kSize / 2.0 + 1, kSize, kSize),
                       Glyph::Warning);
        }
        RowDelegate::paintContent(painter, content.adjusted(indent(index), 0, 0, 0), index);
    }
};

QString stateRowName(const diagnosis::StateRow& row) {
    return translatePhrase(row.nodes.empty() ? diagnosis::formatStateValue(row.cells.front().value)
                                             : base::formatList(row.nodes, 3));
}

}  // namespace

StatePage::StatePage(const FindingsModel& findings, const SessionClock& clock, QWidget* parent)
    : TablePage(parent), m_findings(findings), m_clock(clock) {
    setObjectName(QStringLiteral("stateView"));
    setAccessibleName(tr("Application state"));
    setProperty("panel", QStringLiteral("surface"));
    m_empty = makeParagraph(this, QStringLiteral("stateEmpty"), FontRole::Body, "secondary");
    m_empty->setAlignment(Qt::AlignCenter);
    m_content = makeWidget<QWidget>(this, QStringLiteral("stateContent"));
    m_tabs = makeWidget<QTabBar>(m_content, QStringLiteral("stateTabs"));
    m_tabs->setAccessibleName(tr("Parts of the state"));
    m_tabs->setExpanding(false);
    m_tabs->setAutoHide(true);
    m_summary = new WrappingLabel(m_content, QStringLiteral("stateSummary"), FontRole::Heading);
    m_notes = makeParagraph(m_content, QStringLiteral("stateNotes"), FontRole::Small, "secondary");
    m_filter = makeWidget<FilterBar>(m_content, QStringLiteral("stateFilterBar"));
    m_filter->setPlaceholder(tr("Filter"));
    m_filter->setTitle({});
    m_filter->setFields([this] { return StateTableModel::filterFields(m_model->table()); });
    auto* splitter = makeWidget<QSplitter>(m_content, QStringLiteral("stateSplitter"));
    m_table = new QTableView(splitter);
    m_table->setAccessibleName(tr("Application state"));
    setUpTable(*m_table, QStringLiteral("stateTable"));
    m_model = new StateTableModel(this);
    m_table->setModel(m_model);
    m_table->setItemDelegate(new StateCellDelegate(m_table));
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    new ColumnFitter(*m_table, [this](int column) { return m_model->isFreeText(column); });
    m_inspector = makeInspector(splitter);
    splitter->setHandleWidth(0);
    splitter->setChildrenCollapsible(false);
    splitter->setSizes({4500, 5500});
    splitter->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_notes->setContentsMargins(0, 2, 0, 0);
    QLayout* header = makeColumnLayout(nullptr, {m_summary, m_notes}, {.margins = {16, 6, 0, 8}});
    makeColumnLayout(m_content, {makeRowLayout(nullptr, {m_tabs}, {.margins = {16, 0, 16, 0}}),
                                 makeRowLayout(nullptr, {{header, 3}, {m_filter, 1, Qt::AlignTop}}),
                                 makeHairline(m_content),
                                 {splitter, 1}});
    makeColumnLayout(this, {m_empty, m_content});

    connect(m_tabs, &QTabBar::currentChanged, this, &StatePage::showTable);
    connect(m_filter, &FilterBar::filterChanged, this, &StatePage::showTable);
    connect(m_filter, &FilterBar::escapePressed, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &StatePage::showSelection);
    connect(&findings, &FindingsModel::statusUpdated, this, [this] {
        m_isOutdated = true;
        startUpdate();
    });
    onWidgetEvents(*this, {QEvent::Show}, [this] { startUpdate(); });
    setReport({});
    setTraits({.mainView = m_table, .filterBar = m_filter});
}

QWidget* StatePage::makeInspector(QWidget* parent) {
    QFrame* panel = makePanel(parent, QStringLiteral("stateInspector"), "side");
    m_title = new WrappingLabel(panel, QStringLiteral("stateTitle"), FontRole::Heading);
    m_details = makeParagraph(panel, QStringLiteral("stateDetails"), FontRole::Small, "secondary");
    m_compare = makeNodeComboBox(panel, QStringLiteral("stateCompare"));
    // The items have text before the node name.
    m_compare->setMaximumWidth(2 * m_compare->maximumWidth());
    m_compare->setAccessibleName(tr("Node to compare with"));
    m_fetch = makeButton(panel, QStringLiteral("fetchStateButton"));
    m_fetch->setText(tr("Fetch"));
    m_save = makeButton(panel, QStringLiteral("saveStateButton"));
    m_save->setText(tr("Save…"));
    m_payload = new PayloadView(panel, m_save, QStringLiteral("state-"));
    makeColumnLayout(
        panel,
        {makeRowLayout(nullptr, {{m_title, 1}, m_fetch, m_compare}, {.spacing = 8}),
         makeRowLayout(nullptr, {{m_details, 1}, m_payload->decodeAsButton()}, {.spacing = 8}),
         m_payload->toolBar(),
         {m_payload->editor(), 1}},
        {.margins = {16, 10, 16, 12}, .spacing = 6});
    connect(m_compare, &QComboBox::currentIndexChanged, this, &StatePage::showSelection);
    connect(m_fetch, &QPushButton::clicked, this, &StatePage::fetch);
    connect(m_save, &QPushButton::clicked, this, &StatePage::save);
    connect(m_payload, &PayloadView::fieldMenuAboutToShow, this,
            [this](QMenu& menu, const payload::LocatedField& field) {
                if (m_model->table().payloads == StatePayloads::States) {
                    m_payload->addColumnAction(menu, field.keyedPath);
                }
            });
    return panel;
}

void StatePage::setDecoding(DecodingModel& model) {
    m_payload->setDecoding(model);
    connect(&model, &DecodingModel::schemaChanged, this, [this, &model] {
        m_schema = model.schema();
        m_texts.clear();
        ++m_generation;
        m_isOutdated = true;
        showSelection();
        startUpdate();
    });
}

void StatePage::startUpdate() {
    const diagnosis::ClusterStatusRef status = m_findings.status();
    if (!status) {
        ++m_generation;
        m_fetched.clear();
        m_texts.clear();
        setReport({});
        return;
    }
    if (!m_isOutdated || m_isUpdating || !isVisible()) {
        return;
    }
    m_isOutdated = false;
    m_isUpdating = true;
    const base::WallTime now = m_findings.updatedAt().value_or(base::WallTime());
    m_worker.start(
        [this, status, now, generation = m_generation, previous = m_texts, schema = m_schema] {
            QElapsedTimer timer;
            timer.start();
            diagnosis::StateReport built =
                events::describeState({status->applicationViews(), status->mergedState,
                                       status->stateVersions, status->at, now});
            const StateTexts texts = decodeStateTexts(built, previous, schema);
            const std::chrono::milliseconds pause(kStateUpdatePause * timer.elapsed());
            QMetaObject::invokeMethod(
                this, [this, generation, pause, texts, report = std::move(built)]() mutable {
                    if (generation == m_generation) {
                        m_texts = texts;
                        setReport(std::move(report));
                    }
                    QTimer::singleShot(pause, this, [this] {
                        m_isUpdating = false;
                        startUpdate();
                    });
                });
        });
}

void StatePage::setReport(diagnosis::StateReport report) {
    m_report = std::move(report);
    const QSignalBlocker blocker(m_tabs);
    const QString current = m_tabs->tabText(m_tabs->currentIndex());
    int count = 0;
    for (diagnosis::StateTable& part : m_report.tables) {
        for (diagnosis::StateRow& row : part.rows) {
            keepFetchedPayload(row);
        }
        const QString title = translatePhrase(part.title).replace(u'&', QLatin1String("&&"));
        if (count == m_tabs->count()) {
            m_tabs->addTab({});
        }
        if (m_tabs->tabText(count) != title) {
            m_tabs->setTabText(count, title);
            m_tabs->setCurrentIndex(title == current ? count : m_tabs->currentIndex());
        }
        ++count;
    }
    while (m_tabs->count() > count) {
        m_tabs->removeTab(count);
    }
    const QString notes = translatePhrase(m_report.notes).join(u'\n');
    setTextOrHide(*m_notes, notes);
    const bool hasViews = m_findings.status() && m_findings.status()->matrix.responderCount() > 0;
    m_empty->setText(
        firstReason({notes, reasonIf(!hasViews, tr("No node has returned a current state.")),
                     tr("The polls returned no application state. A poll calls "
                        "Delegate.LocalState with join=false, so it does not show state that a "
                        "program returns only during a join.")}));
    m_empty->setVisible(count == 0);
    m_content->setVisible(count > 0);
    showTable();
}

void StatePage::keepFetchedPayload(diagnosis::StateRow& row) {
    for (diagnosis::StateRow& fetched : m_fetched) {
        const bool isAwaited = !fetched.payload && findRowOf(row.nodes, fetched.nodes.back()) >= 0;
        if (row.payload && isAwaited) {
            fetched = row;
        } else if (!row.payload && row.key == fetched.key) {
            row.payload = fetched.payload;
        }
    }
}

void StatePage::showTable() {
    const int tab = m_tabs->currentIndex();
    diagnosis::StateTable part =
        tab < 0 ? diagnosis::StateTable() : m_report.tables[static_cast<std::size_t>(tab)];
    const Filter filter(m_filter->text(), StateTableModel::filterFields(part));
    const bool hasPayloads = part.payloads != StatePayloads::None;
    m_filter->setError(filter.error());
    m_summary->setText(translatePhrase(part.summary));
    m_model->setTable(std::move(part), filter, m_texts);
    m_filter->setCountText(filter.isEmpty() ? QString() : describeMatches());
    m_inspector->setVisible(hasPayloads && m_model->rowCount() > 0);
    if (hasPayloads && selectedRow() == nullptr) {
        m_table->selectRow(0);
    }
    showSelection();
}

QString StatePage::describeMatches() const {
    const diagnosis::StateTable& part = m_model->table();
    if (part.payloads != StatePayloads::States) {
        return tr("%1 of %2").arg(m_model->rowCount()).arg(part.rows.size());
    }
    std::size_t matching = 0;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        matching += m_model->rowAt(row)->nodes.size();
    }
    std::size_t total = 0;
    std::size_t unsearched = 0;
    for (const diagnosis::StateRow& row : part.rows) {
        total += row.nodes.size();
        if (!m_texts.contains(row.key)) {
            unsearched += row.nodes.size();
        }
    }
    if (unsearched > 0) {
        return tr("%1 of %2 nodes (%3 not searched)").arg(matching).arg(total).arg(unsearched);
    }
    return tr("%1 of %2 nodes").arg(matching).arg(total);
}

void StatePage::updateComparedNodes() {
    const diagnosis::StateTable& part = m_model->table();
    const bool isComparable = part.payloads == StatePayloads::States;
    NodeNames names;
    for (const diagnosis::StateRow& row : part.rows) {
        if (isComparable && &row != selectedRow()) {
            names << toNodeNames(row.nodes);
        }
    }
    // A comparison continues while the two states are equal, because they may differ again.
    const std::optional<NodeName> compared = comparedNode();
    const NodeNames selected = rowContext().members;
    if (compared && selected.size() > 1 && selected.contains(*compared)) {
        names << *compared;
    }
    std::sort(names.begin(), names.end());
    m_compare->setVisible(isComparable && part.rows.size() > 1);
    if (names == m_comparedNames) {
        return;
    }
    m_comparedNames = names;
    const QSignalBlocker blocker(m_compare);
    const QVariant current = m_compare->currentData();
    m_compare->clear();
    m_compare->addItem(tr("Compare with…"));
    for (const NodeName& name : std::as_const(names)) {
        m_compare->addItem(tr("Compare with %1").arg(name.escaped()), QVariant::fromValue(name));
    }
    m_compare->setCurrentIndex(std::max(0, m_compare->findData(current)));
}

const diagnosis::StateRow* StatePage::selectedRow() const {
    return m_model->rowAt(m_table->currentIndex().row());
}

std::optional<NodeName> StatePage::comparedNode() const {
    const QVariant node = m_compare->currentData();
    if (!node.isValid()) {
        return std::nullopt;
    }
    return node.value<NodeName>();
}

const diagnosis::StateRow* StatePage::comparedRow() const {
    const std::optional<NodeName> node = comparedNode();
    if (!node) {
        return nullptr;
    }
    for (const diagnosis::StateRow& row : m_model->table().rows) {
        if (&row != selectedRow() && findRowOf(row.nodes, node->wireBytes()) >= 0) {
            return &row;
        }
    }
    return nullptr;
}

const diagnosis::StateRow* StatePage::incompleteRow() const {
    for (const diagnosis::StateRow* row : {selectedRow(), comparedRow()}) {
        if (row != nullptr && !row->payload) {
            return row;
        }
    }
    return nullptr;
}

void StatePage::showSelection() {
    updateComparedNodes();
    const diagnosis::StateRow* row = selectedRow();
    const diagnosis::StateRow* other = comparedRow();
    const diagnosis::StateRow* incomplete = incompleteRow();
    m_title->setText(row ? stateRowName(*row) : QString());
    m_fetch->setVisible(incomplete && !incomplete->fetchAddress.empty());
    setDisabledReason(*m_fetch, m_clock.replayReason());
    m_payload->toolBar()->setVisible(row && !incomplete);
    if (!row || incomplete) {
        m_shownKeys = {};
        m_payload->setPayload({}, {});
        m_details->setText(incomplete ? translatePhrase(incomplete->missingReason) : QString());
        return;
    }
    // An equal state can arrive with its keys in another order, which must not move the text.
    const std::pair keys(row->key, other ? other->key : std::string());
    if (m_shownKeys != keys) {
        m_shownKeys = keys;
        m_payload->setRole(findPayloadRole(m_model->table()));
        m_payload->setPayload(toByteArray(*row->payload), tr("The payload is empty."),
                              other ? std::optional(toByteArray(*other->payload)) : std::nullopt);
    }
    QStringList details{TextFormat::byteSize(m_payload->payload().size()), m_payload->formatName()};
    if (const QString node = escapeOrEmpty(comparedNode()); other) {
        details << tr("+ only on %1").arg(stateRowName(*row)) << tr("− only on %1").arg(node);
    } else if (!node.isEmpty() && !m_compare->isHidden()) {
        details << tr("equal to the state of %1").arg(node);
    }
    details.removeAll(QString());
    m_details->setText(details.join(QStringLiteral(" · ")));
}

void StatePage::fetch() {
    if (const diagnosis::StateRow* row = incompleteRow()) {
        m_fetched.removeIf([](const diagnosis::StateRow& old) { return !old.payload; });
        m_fetched = m_fetched.mid(m_fetched.size() - 1) << *row;
        Q_EMIT fetchRequested(QString::fromStdString(row->fetchAddress));
    }
}

void StatePage::save() {
    // The selection can change while the dialog is open.
    const QByteArray bytes = m_payload->payload();
    const bool isJson = m_payload->formatName() == QLatin1String("JSON");
    const QString name = datedFileName(
        {escapeAll(rowContext().members).value(0, m_title->text()), QStringLiteral("state")});
    const QString path =
        chooseFileToSave(*this, tr("Save state"), name + QLatin1String(isJson ? ".json" : ".bin"),
                         {isJson ? tr("JSON files (*.json)") : tr("Binary files (*.bin)")});
    if (path.isEmpty()) {
        return;
    }
    if (const QString error = writeFile(path, bytes); !error.isEmpty()) {
        ConfirmDialog::showError(*this, tr("Cannot save file"), error);
    }
}

ExportTable StatePage::exportRows(RowScope which) const {
    return m_model->exportRows(rowIndexes(*m_table, which));
}

TablePage::RowContext StatePage::rowContext() const {
    const diagnosis::StateRow* row = selectedRow();
    return {row ? toNodeNames(row->nodes) : NodeNames(), std::nullopt};
}

}  // namespace swimscope::gui

#include "moc_state_page.cpp"
