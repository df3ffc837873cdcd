#include "gui/pages/connect/join_dialog.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QToolButton>
#include <algorithm>
#include <string_view>
#include <utility>

#include "engine/app_protocols/json_marker.h"
#include "engine/app_protocols/limits.h"
#include "engine/events/join_risk_text.h"
#include "engine/products/products.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/connect/metadata_comparison.h"
#include "gui/pages/messages/payload_editor.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

using JoinRiskKind = events::JoinRisk::Kind;

enum JoinPayloadTab { kMetadataTab, kAckPayloadTab, kJoinPayloadTabCount };

constexpr int kJoinFormWidth = 560;
constexpr int kJoinPayloadHeight = 56;

/// Returns true if the user can edit the payloads. Serf defines the format of both.
bool hasRawPayloads(const events::JoinPlan& plan) {
    return plan.hasRisk(JoinRiskKind::UnknownProgram) &&
           !products::all().find(plan.app).traits().usesSerfProtocol();
}

Confirmation makeJoinQuestion(const events::JoinPlan& plan, const QString& cluster,
                              bool isProduction) {
    Confirmation question;
    question.title = JoinDialog::tr("Join cluster");
    question.message = JoinDialog::tr("Join %1 as a cluster member?").arg(cluster);
    if (hasRawPayloads(plan)) {
        question.detail = JoinDialog::tr(
            "The cluster runs an unknown program. Observing it and sending direct messages need no "
            "join.");
    }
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
        case JoinRiskKind::Membership:
        case JoinRiskKind::UnknownProgram:
            break;
    }
    return {};
}

bool isMissingFieldsRisk(const events::JoinRisk& risk) {
    return std::string_view(risk.text.key()) == events::describeMissingFields({}).key();
}

void addPlanRow(QGridLayout& grid, const QString& title, QWidget* value) {
    QLabel* label = makeLabel(value->parentWidget(), value->objectName() + QLatin1String("Label"),
                              FontRole::Body, "secondary");
    label->setText(title);
    const int row = grid.rowCount();
    grid.addWidget(label, row, 0);
    grid.addWidget(value, row, 1);
}

PayloadEditor* makeJoinEditor(QWidget* form, const QString& name, const QString& title,
                              base::BytesView planned) {
    auto* editor = new PayloadEditor(form, name, title);
    editor->textEdit().setPlaceholderText(JoinDialog::tr("Empty"));
    editor->setPayload(toByteArray(planned));
    editor->textEdit().setMinimumHeight(scaled(kJoinPayloadHeight));
    return editor;
}

/// Shows an error or a note below the payload. Returns the error, or an empty string.
QString validateJoinPayload(PayloadEditor& editor) {
    const QByteArray bytes = editor.payload().value_or(QByteArray());
    QString error = editor.inputError();
    if (std::cmp_greater(bytes.size(), app_protocols::kMaxMetaBytes)) {
        error = JoinDialog::tr("Invalid payload: expected at most %1 bytes.")
                    .arg(app_protocols::kMaxMetaBytes);
    }
    const bool hasMarker =
        base::asText(toBytesView(bytes)).starts_with(app_protocols::kSwimscopeJsonPrefix);
    if (error.isEmpty() && hasMarker) {
        editor.setError(
            JoinDialog::tr("The spaces mark a Swimscope node without adding a JSON field."),
            /*highlighted=*/false);
    } else {
        editor.setError(error, /*highlighted=*/true);
    }
    return error;
}

/// Returns nullopt unless `editor` exists and has a valid payload other than `planned`.
std::optional<base::Bytes> findEditedPayload(const PayloadEditor* editor, base::BytesView planned) {
    const auto bytes = editor ? editor->payload() : std::nullopt;
    if (!bytes || base::equal(toBytesView(*bytes), planned)) {
        return std::nullopt;
    }
    return base::toBytes(toBytesView(*bytes));
}

}  // namespace

JoinDialog::JoinDialog(const events::JoinPlan& plan, const QString& cluster, bool isProduction,
                       QWidget* parent)
    : ConfirmDialog(makeJoinQuestion(plan, cluster, isProduction), parent),
      m_plannedMeta(plan.meta),
      m_plannedAckPayload(plan.ackPayload) {
    auto* form = makeWidget<QWidget>(this, QStringLiteral("joinPlan"));
    form->setMinimumWidth(scaled(kJoinFormWidth));
    auto* grid = new QGridLayout;
    grid->setColumnStretch(1, 1);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(6);
    QLabel* name = makeParagraph(form, QStringLiteral("joinName"));
    name->setText(TextFormat::escapeName(plan.name));
    addPlanRow(*grid, tr("Node name"), name);
    if (hasRawPayloads(plan)) {
        QLabel* versions = makeLabel(form, QStringLiteral("joinVersions"));
        versions->setText(
            tr("Protocol %1, delegate %2").arg(plan.protocolVersion).arg(plan.delegateVersion));
        addPlanRow(*grid, tr("Versions"), versions);
        grid->addLayout(makePayloadEditors(form), grid->rowCount(), 0, 1, 2);
    }
    QVBoxLayout* column = makeColumnLayout(form, {makeRiskList(plan, form)}, {.spacing = 12});
    if (plan.canDamageProgram()) {
        QLabel* damage = makeParagraph(form, QStringLiteral("joinDamage"), FontRole::BodyStrong);
        damage->setText(tr("Damage to the program can remain after the local node leaves."));
        column->addWidget(damage);
    }
    if (plan.hasRisk(JoinRiskKind::UnknownProgram) && !plan.peerMeta.empty()) {
        m_comparison = new MetadataComparison(NodeName(plan.peerName), plan.peerMeta, form);
        column->addWidget(m_comparison);
    }
    column->addLayout(grid);
    addForm(form);
    // By default, Qt limits a new window to two thirds of the screen and would squeeze the rows.
    layout()->setSizeConstraint(QLayout::SetFixedSize);
    validate();
}

QLayout* JoinDialog::makeRiskList(const events::JoinPlan& plan, QWidget* form) {
    auto* list = new QGridLayout;
    list->setColumnStretch(1, 1);
    list->setHorizontalSpacing(8);
    list->setVerticalSpacing(4);
    for (const events::JoinRisk& risk : plan.risks) {
        QLabel* bullet = makeLabel(form, QStringLiteral("joinRiskBullet"));
        bullet->setText(QStringLiteral("•"));
        QLabel* text = makeParagraph(form, QStringLiteral("joinRisk"));
        text->setText(translatePhrase(risk.text));
        const int row = list->rowCount();
        list->addWidget(bullet, row, 0, Qt::AlignTop);
        list->addWidget(text, row, 1);
        if (isMissingFieldsRisk(risk)) {
            m_missingFieldsBullet = bullet;
            m_missingFieldsText = text;
        }
        if (const QString label = overrideLabel(risk.kind); risk.needsConsent && !label.isEmpty()) {
            auto* box = makeWidget<QCheckBox>(form, QStringLiteral("joinOverride"));
            box->setText(label);
            box->setAccessibleDescription(text->text());
            connect(box, &QCheckBox::toggled, this, &JoinDialog::validate);
            list->addWidget(box, row + 1, 1);
            m_overrides << box;
        }
    }
    return list;
}

QLayout* JoinDialog::makePayloadEditors(QWidget* form) {
    m_payloadTabs = makeSegmentButtons(form, QStringLiteral("joinPayload"), kJoinPayloadTabCount);
    QToolButton* metaTab = m_payloadTabs[kMetadataTab];
    QToolButton* ackTab = m_payloadTabs[kAckPayloadTab];
    metaTab->setText(tr("Metadata"));
    ackTab->setText(tr("Ack payload"));
    m_meta = makeJoinEditor(form, QStringLiteral("joinMeta"), metaTab->text(), m_plannedMeta);
    m_ackPayload =
        makeJoinEditor(form, QStringLiteral("joinAck"), ackTab->text(), m_plannedAckPayload);
    connect(m_meta, &PayloadEditor::changed, this, &JoinDialog::validate);
    connect(m_ackPayload, &PayloadEditor::changed, this, &JoinDialog::validate);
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

void JoinDialog::updateMissingFieldsRisk() {
    if (m_missingFieldsText == nullptr) {
        return;
    }
    const std::vector<std::string>& fields = m_comparison->missingFields();
    m_missingFieldsText->setText(translatePhrase(events::describeMissingFields(fields)));
    m_missingFieldsText->setHidden(fields.empty());
    m_missingFieldsBullet->setHidden(fields.empty());
}

JoinConsent JoinDialog::edits() const {
    return {findEditedPayload(m_meta, m_plannedMeta),
            findEditedPayload(m_ackPayload, m_plannedAckPayload)};
}

void JoinDialog::validate() {
    QString metaError;
    QString ackError;
    if (m_meta) {
        metaError = validateJoinPayload(*m_meta);
        ackError = validateJoinPayload(*m_ackPayload);
        // An error blocks the Join button, so its editor must stay visible.
        setDisabledReason(*m_payloadTabs[kAckPayloadTab], metaError);
        setDisabledReason(*m_payloadTabs[kMetadataTab], reasonIf(m_meta->isHidden(), ackError));
    }
    if (m_comparison && metaError.isEmpty()) {
        m_comparison->setLocalMetadata(edits().meta.value_or(m_plannedMeta));
        updateMissingFieldsRisk();
    }
    QString error = firstReason({metaError, ackError});
    if (error.isEmpty() && !std::ranges::all_of(m_overrides, &QCheckBox::isChecked)) {
        error = tr("Select each check box under the risks to join.");
    }
    setBlockReason(error);
}

}  // namespace swimscope::gui

#include "moc_join_dialog.cpp"
