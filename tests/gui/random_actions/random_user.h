#pragma once

#include <QKeyCombination>
#include <QList>
#include <QObject>
#include <QPoint>
#include <QPointer>
#include <QUrl>
#include <deque>
#include <functional>

#include "engine/common/base/random.h"
#include "gui/app/window/window_list.h"
#include "gui/lab/lab_window.h"

class QFileDialog;
class QWidget;

namespace swimscope::gui::test {

/// Operates the windows at random and prints each action. It finds menus, dialogs and widgets
/// at run time, and its input passes through the window system, so modality, focus and grabs apply.
/// Files are saved to and opened from the current directory only.
class RandomUser final : public QObject {
    Q_OBJECT

public:
    /// With Lab, the user opens the lab and operates no main window.
    enum class Scope { All, Lab };

    RandomUser(std::uint64_t seed, int steps, Scope scope);
    ~RandomUser() override;

    /// Opens a window in `windows`, and runs the event loop until all windows have closed. The last
    /// step closes them.
    void run(WindowList& windows);
    bool isDone() const { return m_step >= m_steps; }

private Q_SLOTS:
    void ignoreUrl(const QUrl&) {}

private:
    struct Window {
        QPointer<MainWindow> widget;
        /// Valid as long as `widget` is.
        SessionBridge* bridge = nullptr;
    };

    int draw(qsizetype bound);
    template <typename T>
    T draw(const QList<T>& items) {
        return items[draw(items.size())];
    }
    QString drawText();
    /// Returns an enabled widget of `window` that is on the screen, preferably an interactive one.
    QWidget& drawWidget(QWidget& window);
    QPoint drawPoint(const QWidget& widget);
    void log(const QString& action, const QObject* target = nullptr) const;

    void tick();
    void chooseAction();
    /// Keeps the current window or selects another one. Returns false if none is visible.
    bool selectWindow();
    void openOrCloseWindow();
    void operateLab(LabWindow& lab);
    void switchLesson(LabWindow& lab);
    void playLesson(LabWindow& lab);
    void operateWindow();
    void operateWidget(QWidget& window);
    void answerFileDialog(QFileDialog& dialog);
    void closeDialog(QWidget& dialog);
    void triggerMenuAction(QMainWindow& window);
    void startSession();
    void useMouse(QWidget& widget);
    void useKeyboard(QWidget& window);
    void enterText(QWidget& window);
    void inspect(QWidget& widget);
    void readAccessibleText(QWidget& widget);
    void queueKey(QWidget& window, QKeyCombination key, const QString& text = {});

    WindowList* m_list = nullptr;
    /// Includes the windows that are leaving their cluster, which must ignore the input.
    QList<Window> m_windows;
    Window m_current;
    base::Random m_random;
    const int m_steps;
    const Scope m_scope;
    int m_step = 0;
    /// The remaining input events of the current action. Any of them may open a nested event loop,
    /// so each one is sent by its own tick().
    std::deque<std::function<void()>> m_input;
    /// Level of the event loop in which a tick() is in progress.
    int m_busyLevel = -1;
};

}  // namespace swimscope::gui::test
