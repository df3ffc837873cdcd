#pragma once

#include <QFrame>
#include <QString>

class QLabel;

namespace swimscope::gui {

class SessionStatus;

/// Banner that marks every state other than observing or being a member of a cluster: a lab, an
/// incomplete or rejected join, a missing connection to a remote engine, and an ended session. It
/// is hidden otherwise.
class ConnectionBanner final : public QFrame {
    Q_OBJECT

public:
    explicit ConnectionBanner(const SessionStatus& status, QWidget* parent = nullptr);
    /// Sets a short description of the running lab.
    void setLabDescription(const QString& note);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Content {
        /// Name of the state in uppercase. Empty if the banner is not needed.
        QString label;
        QString description;
        const char* icon = "join";
        bool isError = false;
    };

    Content content() const;
    Content joinContent() const;
    Content remoteContent() const;
    bool isLabRunning() const;
    void refresh();
    /// Makes the banner as tall as the wrapped description.
    void fitHeight();
    void paintHatch(QPainter& painter) const;

    const SessionStatus& m_status;
    QLabel* m_icon;
    QLabel* m_modeLabel;
    QLabel* m_description;
    QLabel* m_labDescription;
};

}  // namespace swimscope::gui
