#pragma once

#include <QList>
#include <QWidget>
#include <cstdint>

class QComboBox;
class QPushButton;

namespace swimscope::gui {

/// Play or Pause, Step and the speed, for the lab and the demo. The owner binds the keys.
class PlaybackButtons : public QWidget {
    Q_OBJECT

public:
    static constexpr Qt::Key kPlayKey = Qt::Key_F5;
    static constexpr Qt::Key kStepKey = Qt::Key_F6;
    /// Any other speed is a multiple of real time.
    static constexpr std::uint32_t kSlowMotion = 0;

    struct ToolTips {
        QString play;
        QString step;
        QString speed;
    };

    /// The object names are `prefix` followed by "Play", "Step" and "Speed". `speeds` are offered
    /// after slow motion.
    PlaybackButtons(const QString& prefix, const QList<std::uint32_t>& speeds, ToolTips toolTips,
                    QWidget* parent);

    void setState(bool isPlaying, std::uint32_t speed);
    /// An empty `reason` enables the controls.
    void setBlockReason(const QString& reason);

Q_SIGNALS:
    void playToggled();
    void stepRequested();
    void speedSelected(std::uint32_t speed);

private:
    const ToolTips m_toolTips;
    QPushButton* m_play;
    QPushButton* m_step;
    QComboBox* m_speed;
};

}  // namespace swimscope::gui
