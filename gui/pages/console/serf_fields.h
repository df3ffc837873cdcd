#pragma once

#include <QWidget>

#include "gui/models/connection/message_draft.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace swimscope::gui {

/// Input fields for a Serf user event or query besides its payload: the name, which selects the
/// agents' handlers, and the coalesce flag or the timeout.
class SerfFields final : public QWidget {
    Q_OBJECT

public:
    explicit SerfFields(QWidget* parent);
    /// Copies the fields into or from `message`.
    void store(OutgoingMessage& message) const;
    void load(const OutgoingMessage& message);
    /// Shows the fields and the texts for the delivery method of `draft`.
    void refresh(const MessageDraft& draft);
    /// Returns the field for the name, which the parent adds to its layout.
    QLineEdit* nameField() const { return m_name; }
    /// Returns a sentence about the effect of a user event or query.
    static QString describe(const MessageDraft& draft);

Q_SIGNALS:
    void changed();

private:
    QLineEdit* m_name;
    QCheckBox* m_coalesce;
    QLabel* m_timeoutLabel;
    QSpinBox* m_timeout;
};

}  // namespace swimscope::gui
