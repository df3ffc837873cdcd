#pragma once

#include <QColor>
#include <QFrame>
#include <QString>

class QLabel;
class QToolButton;

namespace swimscope::gui {

class SessionStatus;

/// Banner that shows how Swimscope is attached to the cluster: the mode, what the cluster can see
/// of Swimscope, and whether sending is allowed. It is visible whenever a session's data is on
/// screen.
class ConnectionBanner final : public QFrame {
    Q_OBJECT

public:
    explicit ConnectionBanner(const SessionStatus& status, QWidget* parent = nullptr);
    bool isSendingAllowed() const;
    void setSendingAllowed(bool allowed);
    /// Sets the cluster's accent color, as stored in ClusterProfile::color, and whether it is a
    /// production cluster.
    void setClusterStyle(const QString& color, bool production);
    /// Sets a short description of the running lab.
    void setLabDescription(const QString& note);
    /// Refreshes the ages shown in the banner.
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
    /// Returns the description of the connection, using `localName` for the local node.
    QString description(const QString& localName) const;
    /// Fits the description to the available width by first eliding the local node's name and then
    /// dropping whole words.
    void fitDescription();
    QString modeLabel() const;
    QString pollResponseSummary() const;
    QString joinStateLabel() const;
    /// Returns whether peers list the local node as a member.
    bool isJoined() const;
    QString membershipText(const QString& name) const;
    /// Returns the metrics text at the right end of the banner.
    QString metricsText() const;
    QString metricsTooltip() const;
    Mode mode() const;
    BannerStyle bannerStyle() const;
    QColor clusterStripeColor(const BannerStyle& current) const;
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
    QString m_labDescription;
};

}  // namespace swimscope::gui
