#pragma once

#include <QWidget>

#include "gui/models/connection/connection_settings.h"

class QCheckBox;
class QFrame;
class QLabel;
class QRadioButton;

namespace swimscope::gui {

/// Cards for selecting Observe mode or Join mode. Each card explains how
/// the mode affects the cluster. The Observe card has the "TCP only" option.
class ModeSelector final : public QWidget {
    Q_OBJECT

public:
    explicit ModeSelector(QWidget* parent = nullptr);
    AccessMode mode() const;
    void setMode(AccessMode mode);

Q_SIGNALS:
    void modeChanged();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Card {
        QFrame* frame = nullptr;
        QRadioButton* button = nullptr;
        QLabel* text = nullptr;
    };

    Card makeCard(const char* name, const char* iconName);
    void refresh();

    Card m_observe;
    Card m_join;
    QCheckBox* m_tcpOnly = nullptr;
};

}  // namespace swimscope::gui
