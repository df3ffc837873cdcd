#pragma once

#include <QFrame>
#include <memory>

#include "engine/sim/frame/lab_frame.h"

class QLabel;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class LabModel;

/// Shows the inspected message: its sender, receiver, arrival time and content, with buttons to
/// drop or delay it. Hidden if no message is being inspected. Selecting a node closes it.
class MessagePanel final : public QFrame {
    Q_OBJECT

public:
    explicit MessagePanel(LabModel& model, QWidget* parent = nullptr);

Q_SIGNALS:
    /// Emitted when the panel opens or closes, so that the page can hide or restore the other side
    /// panels.
    void openChanged(bool open);

private:
    QWidget* makeHeader();
    QWidget* makeContent();
    QWidget* makeButtons();
    void onFrame();
    void showContent();
    void showDeliveryStatus();
    QString contentText() const;

    LabModel& m_model;
    std::shared_ptr<const sim::LabInspection> m_inspection;
    QLabel* m_title;
    QToolButton* m_close;
    QLabel* m_route;
    QLabel* m_status;
    QLabel* m_content;
    QWidget* m_scroll;
    QPushButton* m_drop;
    QPushButton* m_delay;
    QPushButton* m_delayLong;
};

}  // namespace swimscope::gui
