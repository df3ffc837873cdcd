#pragma once

#include <QCoreApplication>
#include <QWidget>

namespace swimscope::gui {

class ConsoleModel;

/// The last few messages with their senders, for an audience. Unlike the Console's list, it has no
/// filter, and events do not displace a message.
class LatestMessages final : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(LatestMessages)

public:
    LatestMessages(const ConsoleModel& model, QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const ConsoleModel& m_model;
};

}  // namespace swimscope::gui
