#pragma once

#include <QBoxLayout>
#include <QPointer>
#include <QWidget>

class QAction;
class QLabel;
class QPushButton;

namespace swimscope::gui {

/// A button for the Capture messages action, with the sentence that states which nodes a capture
/// sees. The widget is hidden unless the action can start a capture.
class CaptureOffer final : public QWidget {
    Q_OBJECT

public:
    /// `direction` leads from the sentence to the button, whose object name is `name` + "Button".
    CaptureOffer(QWidget* parent, const QString& name, QBoxLayout::Direction direction);

    /// `action` is checked during a capture, and has the sentence as its What's This text.
    void setAction(QAction& action);
    /// Hides the offer while a capture would add nothing to the surrounding view.
    void setRelevant(bool isRelevant);
    /// Leaves only the button, with the sentence as its tool tip.
    void useCompactLayout();
    bool canStart() const;
    /// Returns the sentence, or an empty string while the offer is hidden.
    QString scope() const;

Q_SIGNALS:
    /// Emitted after a click, before the action is triggered.
    void accepted();

private:
    void refresh();

    QPointer<QAction> m_action;
    QLabel* m_scope;
    QPushButton* m_button;
    bool m_isRelevant = true;
};

}  // namespace swimscope::gui
