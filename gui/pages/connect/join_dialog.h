#pragma once

#include <QList>
#include <functional>

#include "engine/payload/schema.h"
#include "gui/models/connection/connection_settings.h"
#include "gui/widgets/confirm_dialog.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QToolButton;

namespace swimscope::gui {

class MetadataComparison;
class MetadataEditor;

/// Shows a join plan and asks for consent. The dialog starts with the main risk, the risks that
/// need a check box, the name and, for an unknown program, the metadata fields. The other
/// risks and the payload editors are under Details. Only that button resizes the dialog.
class JoinDialog final : public ConfirmDialog {
    Q_OBJECT

public:
    /// Returns true if a running node has the name.
    using NameLookup = std::function<bool(const std::string& name)>;

    /// For a production cluster, the Join button is red, and the user must type the name `cluster`.
    /// For an unknown program, the dialog offers `capture`, which also rejects the dialog.
    JoinDialog(const events::JoinPlan& plan, const QString& cluster, bool isProduction,
               QWidget* parent, NameLookup isNameInUse = {}, QAction* capture = nullptr);

    /// Gives the metadata and the ack payload their field names. Call it before any edit.
    void useSchema(const payload::SchemaRef& schema);
    /// Enters `meta` as an edit, and opens the details unless the fields show all of it. Does
    /// nothing if the metadata is not editable.
    void prefillMetadata(const base::Bytes& meta);
    /// Returns the payloads that differ from those of the plan.
    JoinConsent edits() const;
    /// Returns the name if it differs from that of the plan.
    std::optional<std::string> editedName() const;

private:
    /// A risk that Swimscope refuses by default, and the check box that accepts it.
    struct Override {
        events::JoinRisk::Kind kind;
        QCheckBox* box;
    };

    QWidget* makeOverride(const events::JoinRisk& risk, QWidget* form);
    QLayout* makeNameRow(QWidget* form);
    QWidget* makeDetails(QWidget* form);
    /// Shows one payload at a time, so that the dialog fits a small screen.
    QLayout* makePayloadEditors(QWidget* form);
    void showDetails(QWidget& details, bool isVisible);
    void showSelectedPayload();
    /// Returns true if the join has no risk, so that Enter may confirm it.
    bool asksOnlyForName() const;
    void updateRisks();
    /// Each returns the reason why the join is blocked, or an empty string.
    QString validateName();
    QString validatePayloads();
    QString validateOverrides();
    void validate();

    const events::JoinPlan m_plan;
    const NameLookup m_isNameInUse;
    QScrollArea* m_scroll;
    QLabel* m_mainRisk;
    QLineEdit* m_name;
    QLabel* m_nameError;
    QPushButton* m_detailsButton;
    QLabel* m_otherRisks;
    /// Both are null unless the payloads are editable.
    MetadataEditor* m_meta = nullptr;
    MetadataEditor* m_ackPayload = nullptr;
    QList<QToolButton*> m_payloadTabs;
    /// Null unless a node of an unknown program has metadata.
    MetadataComparison* m_comparison = nullptr;
    QList<Override> m_overrides;
};

}  // namespace swimscope::gui
