#pragma once

#include <QObject>

namespace swimscope::gui {

/// Application-wide event filter that improves keyboard handling for buttons. Enter clicks the
/// focused button, which Qt does only in dialogs. Tabbing into an exclusive group focuses the
/// checked button, and the arrow keys then select another.
class ButtonKeyFilter final : public QObject {
    Q_OBJECT

public:
    explicit ButtonKeyFilter(QObject* parent = nullptr);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

}  // namespace swimscope::gui
