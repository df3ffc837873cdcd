#pragma once

#include <QColor>
#include <QFrame>
#include <QString>

class QLabel;
class QToolButton;

namespace swimscope::gui {

class SessionStatus;

/// The strip that never lies about contact: what we are to the cluster, what it sees of us, whether
/// this window may send. Always there while a session's data is on screen.
class ConnectionBanner final : public QFrame {
    Q_OBJECT

public:
    explicit ConnectionBanner(const SessionStatus& status, QWidget* parent = nullptr);
    bool isSendingAllowed() const;
    void setSendingAllowed(bool allowed);
    /// The profile's colour, as it stores it, and whether it is marked production.
    void setCluster(const QString& color, bool production);
    /// What a lab is made of, in a few words.
    void setNote(const QString& note);
    /// The ages in it have grown.
    void tick();
    QSize sizeHint() const override;

Q_SIGNALS:
    void sendingAllowedChanged(bool allowed);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    enum class Mode { Inactive, ObserveTcp, Observe, Member, Simulation, LiveLab };
    struct BannerStyle {
        QColor background;
        QColor edge;
        QColor foreground;
        const char* icon;
        const char* tone;
    };

    void refresh();
    /// With our own name as it is to be shown.
    QString description(const QString& localName) const;
    /// A narrow window shortens our name first, and then leaves out whole words.
    void fitDescription();
    QString modeLabel() const;
    QString responseSummary() const;
    QString joinStateLabel() const;
    /// Others list us.
    bool isJoined() const;
    QString membershipText(const QString& name) const;
    /// Figures at the end of the strip.
    QString metricsText() const;
    QString metricsTooltip() const;
    Mode mode() const;
    BannerStyle bannerStyle() const;
    QColor clusterMarkColor(const BannerStyle& current) const;
    void paintHatch(QPainter& painter, QColor stripe) const;

    const SessionStatus& m_status;
    QLabel* m_icon;
    QLabel* m_modeLabel;
    QLabel* m_production;
    QLabel* m_description;
    QLabel* m_health;
    QToolButton* m_sendToggle;
    QString m_color;
    bool m_isProduction = false;
    QString m_note;
};

}  // namespace swimscope::gui
