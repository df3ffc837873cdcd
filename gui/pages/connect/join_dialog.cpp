#include "gui/pages/connect/join_dialog.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <algorithm>

#include "engine/app_protocols/json_marker.h"
#include "engine/app_protocols/limits.h"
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

constexpr int kJoinFormWidth = 480;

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

void addPlanRow(QGridLayout& grid, const QString& title, QWidget* value) {
    QLabel* label = makeLabel(value->parentWidget(), value->objectName() + QLatin1String("Label"),
                              FontRole::Body, "secondary");
    label->setText(title);
    const int row = grid.rowCount();
    grid.addWidget(label, row, 0);
    grid.addWidget(value, row, 1);
}

}  // namespace

JoinDialog::JoinDialog(const events::JoinPlan& plan, const QString& cluster, bool isProduction,
                       QWidget* parent)
    : ConfirmDialog(makeJoinQuestion(plan, cluster, isProduction), parent) {
    auto* form = makeWidget<QWidget>(this, QStringLiteral("joinPlan"));
    form->setMinimumWidth(scaled(kJoinFormWidth));
    auto* grid = new QGridLayout;
    grid->setColumnStretch(1, 1);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(6);
    QLabel* name = makeParagraph(form, QStringLiteral("joinName"));
    name->setText(TextFormat::escapeName(plan.name));
    addPlanRow(*grid, tr("Node name"), name);
    m_meta.planned = plan.meta;
    if (hasRawPayloads(plan)) {
        QLabel* versions = makeLabel(form, QStringLiteral("joinVersions"));
        versions->setText(
            tr("Protocol %1, delegate %2").arg(plan.protocolVersion).arg(plan.delegateVersion));
        addPlanRow(*grid, tr("Versions"), versions);
        m_meta = addField(*grid, form, QStringLiteral("joinMeta"), tr("Metadata"), plan.meta);
        m_ackPayload =
            addField(*grid, form, QStringLiteral("joinAck"), tr("Ack payload"), plan.ackPayload);
    }
    m_error = makeParagraph(form, QStringLiteral("joinError"), FontRole::Small, "error");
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
    column->addWidget(m_error);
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

JoinDialog::BytesField JoinDialog::addField(QGridLayout& grid, QWidget* form, const QString& name,
                                            const QString& label, const base::Bytes& planned) {
    BytesField field{makeWidget<QLineEdit>(form, name),
                     makeWidget<QCheckBox>(form, name + QLatin1String("Hex")), planned};
    field.edit->setFont(fontForRole(FontRole::Mono));
    field.edit->setAccessibleName(label);
    field.edit->setPlaceholderText(tr("Empty"));
    if (base::asText(planned).starts_with(app_protocols::kSwimscopeJsonPrefix)) {
        field.edit->setToolTip(tr("The spaces mark a Swimscope node without adding a JSON field."));
    }
    field.isHex->setText(tr("Hex"));
    field.isHex->setAccessibleDescription(label);
    field.show(planned, /*prefersHex=*/false);
    addPlanRow(grid, label, field.edit);
    grid.addWidget(field.isHex, grid.rowCount() - 1, 2);
    connect(field.edit, &QLineEdit::textChanged, this, &JoinDialog::validate);
    connect(field.isHex, &QCheckBox::clicked, this, [this, field](bool isHex) {
        if (const auto bytes = field.read(!isHex)) {
            field.show(*bytes, isHex);
        }
        validate();
    });
    return field;
}

std::optional<base::Bytes> JoinDialog::BytesField::read(bool asHex) const {
    const auto bytes = asHex ? parseHex(edit->text()) : edit->text().toUtf8();
    return bytes ? std::optional(base::toBytes(toBytesView(*bytes))) : std::nullopt;
}

std::optional<base::Bytes> JoinDialog::BytesField::value() const {
    return edit ? read(isHex->isChecked()) : planned;
}

void JoinDialog::BytesField::show(base::BytesView bytes, bool prefersHex) const {
    const QByteArray data = toByteArray(bytes);
    isHex->setChecked(prefersHex || !base::isPrintableUtf8(bytes) || data.contains('\n'));
    edit->setText(QString::fromUtf8(isHex->isChecked() ? data.toHex(' ') : data));
    edit->setCursorPosition(0);
}

JoinConsent JoinDialog::edits() const {
    const auto findEdit = [](const BytesField& field) {
        return field.value() == field.planned ? std::nullopt : field.value();
    };
    return {findEdit(m_meta), findEdit(m_ackPayload)};
}

void JoinDialog::validate() {
    if (const auto meta = m_meta.value(); meta && m_comparison) {
        m_comparison->setLocalMetadata(*meta);
    }
    QString error;
    for (const auto& bytes : {m_meta.value(), m_ackPayload.value()}) {
        if (!bytes) {
            error = tr("Invalid hex payload: expected pairs of digits (0-9, a-f).");
        } else if (bytes->size() > app_protocols::kMaxMetaBytes) {
            error =
                tr("Invalid payload: expected at most %1 bytes.").arg(app_protocols::kMaxMetaBytes);
        }
    }
    setTextOrHide(*m_error, error);
    if (error.isEmpty() && !std::ranges::all_of(m_overrides, &QCheckBox::isChecked)) {
        error = tr("Select each check box under the risks to join.");
    }
    setBlockReason(error);
}

}  // namespace swimscope::gui

#include "moc_join_dialog.cpp"
