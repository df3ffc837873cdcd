#include "gui/pages/connect/join_dialog.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QShortcut>
#include <QTextBoundaryFinder>
#include <QTimer>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/events/join_risk_text.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/capture_offer.h"
#include "gui/pages/connect/expander_button.h"
#include "gui/pages/connect/metadata_comparison.h"
#include "gui/pages/connect/setting_field.h"
#include "gui/pages/nodes/metadata_editor.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

using JoinRiskKind = events::JoinRisk::Kind;

enum JoinPayloadTab { kMetadataTab, kAckPayloadTab, kJoinPayloadTabCount };

constexpr int kJoinFormWidth = 560;
constexpr int kJoinPayloadHeight = 56;

bool isSerfPlan(const events::JoinPlan& plan) {
    return diagnosis::knownProducts().find(plan.app).traits().usesSerfProtocol();
}

Confirmation makeJoinQuestion(const QString& cluster, bool isProduction) {
    Confirmation question;
    question.title = JoinDialog::tr("Join cluster");
    question.message = JoinDialog::tr("Join %1 as a cluster member?").arg(cluster);
    question.confirmLabel = JoinDialog::tr("Join");
    question.requiredInput = isProduction ? cluster : QString();
    question.isDangerous = isProduction;
    return question;
}

/// Returns an empty string if the Join button alone accepts the risk.
QString overrideLabel(JoinRiskKind kind) {
    switch (kind) {
        case JoinRiskKind::Application:
            return JoinDialog::tr("Join this application anyway");
        case JoinRiskKind::NameReuse:
            return JoinDialog::tr("Use this name anyway");
        case JoinRiskKind::Merge:
            return JoinDialog::tr("Merge the clusters");
        case JoinRiskKind::InboundUdp:
            return JoinDialog::tr("Join without inbound UDP");
        case JoinRiskKind::LoopbackExposure:
            return JoinDialog::tr("Listen on a network address anyway");
        default:
            return {};
    }
}

bool needsOverride(const events::JoinRisk& risk) {
    return risk.needsConsent && !overrideLabel(risk.kind).isEmpty();
}

/// The session checks an edited payload, and asks again if it has such a risk too.
bool isAboutReplacedPayload(JoinRiskKind kind, const JoinConsent& edited) {
    if (kind == JoinRiskKind::MetaFormat || kind == JoinRiskKind::FieldTypes) {
        return edited.meta.has_value();
    }
    return kind == JoinRiskKind::AckFormat && edited.ackPayload;
}

QString firstSentenceOf(const QString& text) {
    QTextBoundaryFinder sentences(QTextBoundaryFinder::Sentence, text);
    return text.left(sentences.toNextBoundary()).trimmed();
}

/// Shows the whole form if the screen has room, and otherwise keeps the buttons on the screen.
void fitFormToScreen(QWidget& dialog, QScrollArea& scroll) {
    constexpr int kTitleBarHeight = 40;
    const QWidget& form = *scroll.widget();
    const int width = std::max(form.minimumWidth(), form.minimumSizeHint().width());
    scroll.setMinimumWidth(width + scroll.verticalScrollBar()->sizeHint().width());
    dialog.layout()->activate();
    const int otherHeight = dialog.height() - scroll.height() + kTitleBarHeight;
    const int room = dialog.screen()->availableGeometry().height() - otherHeight;
    const int needed =
        form.hasHeightForWidth() ? form.heightForWidth(width) : form.sizeHint().height();
    scroll.setFixedHeight(std::min(needed, std::max(room, scaled(kJoinPayloadHeight))));
}

}  // namespace

JoinDialog::JoinDialog(const events::JoinPlan& plan, const QString& cluster, bool isProduction,
                       QWidget* parent, NameLookup isNameInUse, QAction* capture)
    : ConfirmDialog(makeJoinQuestion(cluster, isProduction), parent),
      m_plan(plan),
      m_isNameInUse(std::move(isNameInUse)) {
    auto* form = makeWidget<QWidget>(this, QStringLiteral("joinPlan"));
    form->setMinimumWidth(scaled(kJoinFormWidth));
    QVBoxLayout* column = makeColumnLayout(form, {}, {.spacing = 10});
    for (const events::JoinRisk& risk : plan.risks) {
        if (needsOverride(risk)) {
            column->addWidget(makeOverride(risk, form));
        }
    }
    column->addLayout(makeNameRow(form));
    if (plan.hasProgramRisk() && !plan.peerMeta.empty()) {
        m_comparison = new MetadataComparison(NodeName(plan.peerName), plan.peerMeta, form);
        column->addWidget(m_comparison);
    }
    m_detailsButton = makeExpanderButton(form, QStringLiteral("joinDetailsButton"), tr("Details"));
    QWidget* details = makeDetails(form);
    column->addWidget(m_detailsButton, 0, Qt::AlignLeft);
    column->addWidget(details);
    column->addStretch(1);
    if (capture != nullptr && plan.hasRisk(JoinRiskKind::UnknownProgram)) {
        auto* offer =
            new CaptureOffer(this, QStringLiteral("joinCapture"), QBoxLayout::LeftToRight);
        connect(offer, &CaptureOffer::accepted, this, &QDialog::reject);
        addForm(offer);
        offer->setAction(*capture);
    }
    m_scroll = makeScrollArea(this, QStringLiteral("joinScroll"), form);
    m_scroll->setFixedHeight(0);
    addForm(m_scroll);
    // Outside the scroll area, so that opening the details never hides the main risk.
    m_mainRisk = makeParagraph(this, QStringLiteral("joinMainRisk"));
    addForm(m_mainRisk);
    details->hide();
    connect(m_detailsButton, &QPushButton::toggled, this,
            [this, details](bool isChecked) { showDetails(*details, isChecked); });
    if (m_comparison) {
        connect(m_comparison, &MetadataComparison::edited, m_meta, &MetadataEditor::setBytes);
    }
    // Enter would activate the default button, which cancels the join.
    for (QLineEdit* field : form->findChildren<QLineEdit*>()) {
        auto* enter = new QShortcut(field);
        enter->setKeys({QKeySequence(Qt::Key_Return), QKeySequence(Qt::Key_Enter)});
        enter->setContext(Qt::WidgetShortcut);
        connect(enter, &QShortcut::activated, this, [this] {
            focusConfirmButton();
            if (auto* join = qobject_cast<QPushButton*>(focusWidget()); join && asksOnlyForName()) {
                join->click();
            }
        });
    }
    onWidgetEvents(*this, {QEvent::Resize}, [this] { keepAboveScreenBottom(*this); });
    // By default, Qt limits a new window to two thirds of the screen and would squeeze the rows.
    layout()->setSizeConstraint(QLayout::SetFixedSize);
    validate();
    ensurePolished();
    // The fields must not move up when an edit removes a risk.
    m_mainRisk->setAlignment(Qt::AlignTop);
    m_mainRisk->setVisible(!m_mainRisk->text().isEmpty());
    m_mainRisk->setFixedHeight(std::max(0, m_mainRisk->heightForWidth(form->minimumWidth())));
    fitFormToScreen(*this, *m_scroll);
    if (asksOnlyForName()) {
        m_name->setFocus();
        m_name->selectAll();
    }
}

bool JoinDialog::asksOnlyForName() const {
    return m_plan.openRisks() == events::JoinRiskKinds{JoinRiskKind::DefaultName};
}

void JoinDialog::useSchema(const payload::SchemaRef& schema) {
    if (m_comparison != nullptr) {
        m_comparison->useSchema(schema);
    }
    if (m_meta != nullptr) {
        m_meta->useSchema({schema, payload::PayloadRole::Meta});
        m_ackPayload->useSchema({schema, payload::PayloadRole::Ack});
    }
}

void JoinDialog::prefillMetadata(const base::Bytes& meta) {
    if (!m_meta || meta == m_plan.meta) {
        return;
    }
    m_meta->setBytes(meta);
    if (!m_comparison || !m_comparison->showsAllChangesTo(m_plan.meta)) {
        m_detailsButton->setChecked(true);
    }
}

void JoinDialog::showDetails(QWidget& details, bool isVisible) {
    details.setVisible(isVisible);
    fitFormToScreen(*this, *m_scroll);
    // Queued, because the scroll range follows the next layout.
    QTimer::singleShot(0, this,
                       [this] { m_scroll->verticalScrollBar()->setValue(m_detailsButton->y()); });
}

QWidget* JoinDialog::makeOverride(const events::JoinRisk& risk, QWidget* form) {
    auto* row = makeWidget<QWidget>(form, QStringLiteral("joinOverrideRow"));
    QLabel* text = makeParagraph(row, QStringLiteral("joinRisk"));
    text->setText(translatePhrase(risk.text));
    auto* box = makeWidget<QCheckBox>(row, QStringLiteral("joinOverride"));
    box->setText(overrideLabel(risk.kind));
    box->setAccessibleDescription(text->text());
    connect(box, &QCheckBox::toggled, this, &JoinDialog::validate);
    makeColumnLayout(row, {text, box}, {.spacing = 4});
    m_overrides.append({risk.kind, box});
    return row;
}

QLayout* JoinDialog::makeNameRow(QWidget* form) {
    m_name = makeWidget<QLineEdit>(form, QStringLiteral("joinName"));
    m_name->setText(TextFormat::escapeName(m_plan.name));
    connect(m_name, &QLineEdit::textChanged, this, &JoinDialog::validate);
    m_nameError = makeParagraph(form, QStringLiteral("joinNameError"), FontRole::Small, "error");
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(2);
    grid->addWidget(makeFormLabel(form, tr("Node name"), *m_name), 0, 0);
    grid->addWidget(m_name, 0, 1);
    grid->addWidget(m_nameError, 1, 1);
    return grid;
}

QWidget* JoinDialog::makeDetails(QWidget* form) {
    auto* details = makeWidget<QWidget>(form, QStringLiteral("joinDetails"));
    m_otherRisks = makeParagraph(details, QStringLiteral("joinOtherRisks"));
    QLabel* notes =
        makeParagraph(details, QStringLiteral("joinNotes"), FontRole::Small, "secondary");
    QVBoxLayout* column = makeColumnLayout(details, {m_otherRisks, notes}, {.spacing = 8});
    QStringList lines{tr("Versions: protocol %1, delegate %2")
                          .arg(m_plan.protocolVersion)
                          .arg(m_plan.delegateVersion)};
    if (m_plan.hasRisk(JoinRiskKind::UnknownProgram) && !isSerfPlan(m_plan)) {
        lines.prepend(
            tr("The cluster runs an unknown program. Observing it and sending direct messages need "
               "no join."));
    }
    if (m_plan.hasProgramRisk()) {
        column->insertLayout(0, makePayloadEditors(details));
    }
    // Accents on capital letters extend above the line.
    notes->setContentsMargins(0, 1, 0, 1);
    notes->setText(lines.join(u'\n'));
    return details;
}

QLayout* JoinDialog::makePayloadEditors(QWidget* form) {
    m_payloadTabs = makeSegmentButtons(form, QStringLiteral("joinPayload"), kJoinPayloadTabCount);
    QToolButton* metaTab = m_payloadTabs[kMetadataTab];
    QToolButton* ackTab = m_payloadTabs[kAckPayloadTab];
    metaTab->setText(tr("Metadata"));
    ackTab->setText(tr("Ack payload"));
    m_meta = new MetadataEditor(form, QStringLiteral("joinMeta"), metaTab->text(), m_plan.meta,
                                isSerfPlan(m_plan));
    m_ackPayload = new MetadataEditor(form, QStringLiteral("joinAck"), ackTab->text(),
                                      m_plan.ackPayload, /*isSerf=*/false);
    for (MetadataEditor* editor : {m_meta, m_ackPayload}) {
        editor->textEdit().setMinimumHeight(scaled(kJoinPayloadHeight));
        connect(editor, &PayloadEditor::changed, this, &JoinDialog::validate);
    }
    if (isSerfPlan(m_plan)) {
        // Serf's ack payload is a network coordinate, so only the tags are editable.
        metaTab->hide();
        ackTab->hide();
    }
    connect(metaTab, &QToolButton::toggled, this, &JoinDialog::showSelectedPayload);
    showSelectedPayload();
    QLayout* header = makeRowLayout(
        nullptr, {metaTab, ackTab, Stretch{}, m_meta->viewBar(), m_ackPayload->viewBar()});
    return makeColumnLayout(nullptr, {header, m_meta, m_ackPayload}, {.spacing = 6});
}

void JoinDialog::showSelectedPayload() {
    const bool isMetadata = m_payloadTabs[kMetadataTab]->isChecked();
    PayloadEditor* shown = isMetadata ? m_meta : m_ackPayload;
    PayloadEditor* hidden = isMetadata ? m_ackPayload : m_meta;
    hidden->hide();
    hidden->viewBar()->hide();
    shown->show();
    shown->viewBar()->show();
}

/// Shows the risks of a crash and the effects on an unknown program without a click, or else the
/// first risk that needs consent but has no check box. The note below the metadata fields covers
/// the missing ones, so that risk comes first only if it is why the dialog asks again.
void JoinDialog::updateRisks() {
    const events::JoinRiskKinds crashRisks{JoinRiskKind::Crash, JoinRiskKind::MetaFormat,
                                           JoinRiskKind::FieldTypes, JoinRiskKind::AckFormat};
    const JoinConsent edited = edits();
    const bool isFirstJoin = m_plan.openRisks().contains(JoinRiskKind::UnknownProgram);
    QStringList mainRisks;
    QStringList others;
    for (const events::JoinRisk& risk : m_plan.risks) {
        const bool canCrash = crashRisks.contains(risk.kind);
        if (isAboutReplacedPayload(risk.kind, edited)) {
            continue;
        }
        QString text = translatePhrase(risk.text);
        const bool isAboutFields = m_comparison && risk.kind == JoinRiskKind::MissingFields;
        if (isAboutFields) {
            const std::vector<std::string>& fields = m_comparison->missingFields();
            text =
                reasonIf(!fields.empty(), translatePhrase(events::describeMissingFields(fields)));
        }
        if (text.isEmpty() || needsOverride(risk)) {
            continue;
        }
        // Swimscope cannot know which of the possible effects applies to the program.
        const bool isEffect = risk.kind == JoinRiskKind::UnknownProgram;
        const bool isCoveredByNote = isAboutFields && isFirstJoin;
        const bool isLeading = mainRisks.isEmpty() && !isCoveredByNote;
        const bool isMain = canCrash || isEffect || isLeading;
        if (risk.needsConsent && isMain) {
            mainRisks << firstSentenceOf(text);
        }
        if (!mainRisks.contains(text)) {
            others << text;
        }
    }
    if (m_plan.canDamageProgram()) {
        others << tr("Damage to the program can remain after the local node leaves.");
    }
    for (QString& text : others) {
        text.prepend(QStringLiteral("• "));
    }
    m_mainRisk->setText(mainRisks.join(u'\n'));
    setTextOrHide(*m_otherRisks, others.join(u'\n'));
}

std::optional<std::string> JoinDialog::editedName() const {
    const QString name = m_name->text().trimmed();
    if (name == TextFormat::escapeName(m_plan.name).trimmed()) {
        return std::nullopt;
    }
    return name.toStdString();
}

QString JoinDialog::validateName() {
    QString error;
    if (const std::optional<std::string> name = editedName()) {
        if (const base::Status status = session::checkName(*name); !status) {
            error = translatePhrase(status.error().text);
        } else if (m_isNameInUse && m_isNameInUse(*name)) {
            error = tr("Another node of the cluster has this name.");
        }
    }
    setStyleProperty(*m_name, "validity", QLatin1String(error.isEmpty() ? "" : "wrong"));
    m_name->setAccessibleDescription(error);
    m_nameError->setText(error);
    return error;
}

JoinConsent JoinDialog::edits() const {
    if (!m_meta) {
        return {};
    }
    return {m_meta->editedBytes(), m_ackPayload->editedBytes()};
}

QString JoinDialog::validatePayloads() {
    QString metaError;
    QString ackError;
    if (m_meta) {
        metaError = m_meta->error();
        ackError = m_ackPayload->error();
        // An error blocks the Join button, so its editor must stay visible.
        setDisabledReason(*m_payloadTabs[kAckPayloadTab], metaError);
        setDisabledReason(*m_payloadTabs[kMetadataTab], reasonIf(m_meta->isHidden(), ackError));
    }
    if (m_comparison && metaError.isEmpty()) {
        m_comparison->setLocalMetadata(edits().meta.value_or(m_plan.meta));
    } else if (m_comparison && m_meta && !m_meta->isVisible()) {
        m_comparison->showError(metaError);
    }
    QString error = firstReason({metaError, ackError});
    setDisabledReason(*m_detailsButton, reasonIf(m_detailsButton->isChecked(), error));
    return error;
}

QString JoinDialog::validateOverrides() {
    QString error;
    for (const Override& entry : std::as_const(m_overrides)) {
        // The session checks an edited name, and asks again if that name has an owner too.
        const bool applies = entry.kind != JoinRiskKind::NameReuse || !editedName();
        entry.box->parentWidget()->setEnabled(applies);
        if (applies && !entry.box->isChecked()) {
            error = tr("Select each check box under the risks to join.");
        }
    }
    return error;
}

void JoinDialog::validate() {
    setBlockReason(firstReason({validateName(), validatePayloads(), validateOverrides()}));
    updateRisks();
}

}  // namespace swimscope::gui

#include "moc_join_dialog.cpp"
