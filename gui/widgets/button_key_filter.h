#pragma once

#include <QObject>

namespace swimscope::gui {

/// While it lives, buttons of the whole program do with keys what people expect. Enter presses the
/// one that has the focus, which Qt does in dialogs alone. Of buttons that exclude each other Tab
/// finds the chosen one, from where the arrows choose another.
class ButtonKeyFilter final : public QObject {
    Q_OBJECT

public:
    explicit ButtonKeyFilter(QObject* parent = nullptr);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

}  // namespace swimscope::gui
