#pragma once

#include <QObject>

#include "gui/widgets/banner.h"

class QLineEdit;

namespace swimscope::gui {

class CaptureBridge;
class MainToolBar;
class SessionBridge;
class WindowWidgets;

/// Shows the progress and the notice of a capture, and asks for a missing key or label.
class CaptureController final : public QObject {
    Q_OBJECT

public:
    CaptureController(SessionBridge& bridge, const WindowWidgets& widgets, QWidget& window);

private:
    enum class Prompt { None, Key, Label };

    Prompt findPrompt() const;
    QString describeProgress() const;
    Banner::Message describeCapture() const;
    void refresh();
    void showPrompt(Prompt prompt);
    void applyEditor();
    void chooseKeyFile();
    /// Adds `value` to the session::Setting `key`. Then reads a file again, or continues a pipe.
    void applySetting(const char* key, const std::string& value);

    SessionBridge& m_bridge;
    CaptureBridge& m_capture;
    MainToolBar& m_toolBar;
    QWidget& m_window;
    Banner* m_banner;
    QLineEdit* m_editor;
    QAction* m_apply;
    QAction* m_chooseKeyFile;
    QAction* m_copyCommand;
    Prompt m_prompt = Prompt::None;
    /// Why the last input was rejected, or empty.
    QString m_inputError;
};

}  // namespace swimscope::gui
