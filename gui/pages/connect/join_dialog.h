#pragma once

#include <QList>

#include "gui/models/connection/connection_settings.h"
#include "gui/widgets/confirm_dialog.h"

class QCheckBox;
class QLabel;
class QToolButton;

namespace swimscope::gui {

class MetadataComparison;
class PayloadEditor;

/// Shows a join plan and asks for consent. For an unknown program, the dialog compares the metadata
/// with a peer's, and the payloads are editable. Each risk that Swimscope refuses by default has a
/// check box, which the user must select.
class JoinDialog final : public ConfirmDialog {
    Q_OBJECT

public:
    /// For a production cluster, the Join button is red, and the user must type the name `cluster`.
    JoinDialog(const events::JoinPlan& plan, const QString& cluster, bool isProduction,
               QWidget* parent);

    /// Returns the payloads that differ from those of the plan.
    JoinConsent edits() const;

private:
    QLayout* makeRiskList(const events::JoinPlan& plan, QWidget* form);
    /// Shows one payload at a time, so that the dialog fits a small screen.
    QLayout* makePayloadEditors(QWidget* form);
    void showSelectedPayload();
    void updateMissingFieldsRisk();
    void validate();

    const base::Bytes m_plannedMeta;
    const base::Bytes m_plannedAckPayload;
    /// Both are null unless the payloads are editable.
    PayloadEditor* m_meta = nullptr;
    PayloadEditor* m_ackPayload = nullptr;
    QList<QToolButton*> m_payloadTabs;
    /// Null unless a node of an unknown program has metadata.
    MetadataComparison* m_comparison = nullptr;
    QList<QCheckBox*> m_overrides;
    /// Both are null unless the plan has the risk of missing metadata fields.
    QLabel* m_missingFieldsBullet = nullptr;
    QLabel* m_missingFieldsText = nullptr;
};

}  // namespace swimscope::gui
