#pragma once

#include <QList>
#include <QWidget>

#include "gui/models/connection/connection_settings.h"

class QFrame;
class QLabel;
class QRadioButton;

namespace swimscope::gui {

/// Row of cards for selecting the access mode. Each card explains what the cluster sees in that
/// mode.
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
        QFrame* frame;
        QRadioButton* button;
        QLabel* text;
    };

    Card makeCard(const char* name, const char* iconName);
    void refresh();
    void retranslate();

    QList<Card> m_cards;
};

}  // namespace swimscope::gui
