#pragma once

#include <QList>

#include "gui/models/connection/connection_settings.h"
#include "gui/widgets/confirm_dialog.h"

class QCheckBox;
class QGridLayout;
class QLabel;

namespace swimscope::gui {

class MetadataComparison;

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
    /// A payload as text or as hexadecimal digits.
    struct BytesField {
        QLineEdit* edit = nullptr;
        QCheckBox* isHex = nullptr;
        base::Bytes planned = {};

        /// Each returns nullopt for invalid digits.
        std::optional<base::Bytes> read(bool asHex) const;
        std::optional<base::Bytes> value() const;
        void show(base::BytesView bytes, bool prefersHex) const;
    };

    QLayout* makeRiskList(const events::JoinPlan& plan, QWidget* form);
    BytesField addField(QGridLayout& grid, QWidget* form, const QString& name, const QString& label,
                        const base::Bytes& planned);
    void validate();

    BytesField m_meta;
    BytesField m_ackPayload;
    /// Null unless a node of an unknown program has metadata.
    MetadataComparison* m_comparison = nullptr;
    QList<QCheckBox*> m_overrides;
    QLabel* m_error;
};

}  // namespace swimscope::gui
