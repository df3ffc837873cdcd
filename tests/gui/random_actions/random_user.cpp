#include "tests/gui/random_actions/random_user.h"

#include <QAbstractItemView>
#include <QAccessible>
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QDesktopServices>
#include <QDirIterator>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QMimeData>
#include <QPointer>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QTest>
#include <QThread>
#include <QTimer>
#include <cstdio>

#include "gui/lab/lab_workspace.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui::test {
namespace {

/// Time between input events, in which the window paints and fetches the session's events.
constexpr int kInputIntervalMs = 4;
constexpr int kInspectedPoints = 6;
constexpr int kMaxWindows = 3;
constexpr const char* kUrlSchemes[] = {"file", "http", "https", "mailto"};

bool isInteractive(const QWidget& widget) {
    return widget.focusPolicy() != Qt::NoFocus || widget.hasMouseTracking() ||
           widget.inherits("QAbstractButton") || widget.inherits("QHeaderView");
}

QList<QAction*> listUsableActions(const QWidget& menu) {
    QList<QAction*> actions = menu.actions();
    actions.removeIf([](const QAction* action) {
        return !action->isEnabled() || !action->isVisible() || action->isSeparator();
    });
    return actions;
}

}  // namespace

RandomUser::RandomUser(std::uint64_t seed, int steps, Scope scope)
    : m_random(seed), m_steps(steps), m_scope(scope) {
    for (const char* scheme : kUrlSchemes) {
        QDesktopServices::setUrlHandler(QLatin1String(scheme), this, "ignoreUrl");
    }
    QTimer::singleShot(0, this, &RandomUser::tick);
}

RandomUser::~RandomUser() {
    for (const char* scheme : kUrlSchemes) {
        QDesktopServices::unsetUrlHandler(QLatin1String(scheme));
    }
}

void RandomUser::run(WindowList& windows) {
    log(QStringLiteral("launch"));
    m_input.clear();
    m_list = &windows;
    connect(&windows, &WindowList::windowAdded, this,
            [this](WindowList::Entry& entry) { m_windows.append({&entry.window, &entry.bridge}); });
    connect(&windows, &WindowList::restartRequested, &windows, &WindowList::closeAll);
    connect(&windows, &WindowList::lastWindowClosed, &QCoreApplication::quit);
    windows.add().window.show();
    QApplication::exec();
}

int RandomUser::draw(qsizetype bound) {
    return static_cast<int>(m_random.nextBelow(static_cast<std::uint64_t>(bound)));
}

QString RandomUser::drawText() {
    const QString node =
        draw(escapeAll(m_current.bridge->nodes().nodeNames()) + QStringList{"none"});
    if (draw(4) == 0) {
        return node;
    }
    return draw(QStringList{"all", "", " ", "0", "3", "-1", "99999999999", "127.0.0.1:1", "a=b",
                            "state:dead", "rtt>1 \"", "{\"a\":1}", "ff00", "<b>%1&amp;\n节点\u202e",
                            "MDEyMzQ1Njc4OWFiY2RlZg==", QString(700, 'w')});
}

QWidget& RandomUser::drawWidget(QWidget& window) {
    const bool acceptsAny = draw(5) == 0;
    QList<QWidget*> widgets = window.findChildren<QWidget*>();
    widgets.removeIf([&](const QWidget* widget) {
        return !widget->isVisible() || !widget->isEnabled() || widget->window() != &window ||
               !(acceptsAny || isInteractive(*widget)) || widget->rect().isEmpty();
    });
    // Tables, charts and maps have many functions, so the larger of two candidates is chosen.
    const auto area = [](const QWidget* widget) { return widget->width() * widget->height(); };
    if (widgets.isEmpty()) {
        return window;
    }
    QWidget* first = draw(widgets);
    QWidget* second = draw(3) == 0 ? draw(widgets) : first;
    return *(area(first) < area(second) ? second : first);
}

QPoint RandomUser::drawPoint(const QWidget& widget) {
    // Most of a table is empty, and its rows are at the top.
    const bool isTable = qobject_cast<const QAbstractItemView*>(&widget) != nullptr;
    const int x = draw(widget.width());
    const int y = draw(isTable ? qMin(widget.height(), 200) : widget.height());
    const QWidget& window = *widget.window();
    const QPoint point = widget.mapTo(&window, QPoint(x, y));
    return {qBound(0, point.x(), window.width() - 1), qBound(0, point.y(), window.height() - 1)};
}

void RandomUser::log(const QString& action, const QObject* target) const {
    std::printf("%d: %s", m_step, qUtf8Printable(action.left(80).simplified()));
    if (target != nullptr) {
        std::printf(" [%s %s]", target->metaObject()->className(),
                    qUtf8Printable(target->objectName()));
    }
    std::puts("");
    std::fflush(stdout);
}

void RandomUser::tick() {
    QTimer::singleShot(kInputIntervalMs, this, &RandomUser::tick);
    // QTest processes events after each input. Only a nested event loop may continue the test.
    const int level = QThread::currentThread()->loopLevel();
    if (level == m_busyLevel || level == 0) {
        return;
    }
    const QScopedValueRollback busy(m_busyLevel, level);
    if (m_input.empty()) {
        chooseAction();
        return;
    }
    const std::function<void()> send = std::move(m_input.front());
    m_input.pop_front();
    send();
}

void RandomUser::chooseAction() {
    ++m_step;
    QWidget* popup = QApplication::activePopupWidget();
    QWidget* modal = QApplication::activeModalWidget();
    if (isDone() || !selectWindow()) {
        m_list->closeAll();
    } else if (draw(50) == 0) {
        // A termination signal or the end of a leave also closes a window that has a dialog.
        openOrCloseWindow();
    } else if (popup != nullptr) {
        if (draw(5) == 0) {
            log(QStringLiteral("close"), popup);
            popup->close();
        } else {
            operateWidget(*popup);
        }
    } else if (auto* files = qobject_cast<QFileDialog*>(modal)) {
        answerFileDialog(*files);
    } else if (modal == nullptr) {
        operateWindow();
    } else if (draw(6) == 0) {
        closeDialog(*modal);
    } else {
        operateWidget(*modal);
    }
}

bool RandomUser::selectWindow() {
    m_windows.removeIf(
        [](const Window& each) { return !each.widget || !each.widget->isVisible(); });
    if (m_windows.isEmpty()) {
        return false;
    }
    if (!m_current.widget || !m_current.widget->isVisible() || draw(10) == 0) {
        m_current = draw(m_windows);
    }
    return true;
}

void RandomUser::openOrCloseWindow() {
    if (m_windows.size() > draw(kMaxWindows - 1) + 1) {
        log(QStringLiteral("close"), m_current.widget);
        m_current.widget->close();
    } else {
        log(QStringLiteral("open a window"));
        m_list->add().window.show();
    }
}

void RandomUser::operateLab(LabWindow& lab) {
    const bool isInLesson =
        lab.workspace().isVisible() && lab.workspace().mode() != lab::Player::Mode::FreeLab;
    if (isInLesson && draw(4) != 0) {
        playLesson(lab);
        return;
    }
    const int choice = draw(20);
    if (choice < 1) {
        queueKey(lab, Qt::CTRL | Qt::Key_S);
    } else if (choice < 3) {
        triggerMenuAction(lab);
    } else if (choice < 11) {
        switchLesson(lab);
    } else {
        operateWidget(lab);
    }
}

/// Opens the free lab, the contents or a lesson.
void RandomUser::switchLesson(LabWindow& lab) {
    QComboBox& list = *lab.findChild<QComboBox*>(QStringLiteral("labLessonList"));
    list.setCurrentIndex(draw(4) == 0 ? list.findData(-1) : draw(list.count()));
    log(QStringLiteral("choose ") + list.currentText(), &list);
    Q_EMIT list.activated(list.currentIndex());
}

/// Skips ahead or clicks a button below the picture, where most answers are wrong.
void RandomUser::playLesson(LabWindow& lab) {
    LabWorkspace& workspace = lab.workspace();
    const bool isExercise = workspace.mode() == lab::Player::Mode::Exercise;
    const int choice = draw(4);
    if (isExercise && choice == 0) {
        const int seconds = draw(30);
        log(QStringLiteral("run for %1 s").arg(seconds));
        workspace.playback().seek(workspace.playback().run().now() + std::chrono::seconds(seconds));
    } else if (choice == 0) {
        const int step = draw(std::ssize(workspace.lesson().steps));
        log(QStringLiteral("go to step %1").arg(step + 1));
        workspace.player().showStep(static_cast<std::size_t>(step));
    } else if (!isExercise && choice == 1) {
        log(QStringLiteral("go to the exercise"));
        workspace.player().showExercise();
    } else {
        QList<QPushButton*> buttons =
            lab.findChild<QWidget*>("lessonBar")->findChildren<QPushButton*>();
        buttons.removeIf(
            [](const QPushButton* button) { return !button->isVisible() || !button->isEnabled(); });
        if (!buttons.isEmpty()) {
            QPushButton* button = draw(buttons);
            log(QStringLiteral("click ") + button->text(), button);
            button->click();
        }
    }
}

void RandomUser::operateWindow() {
    MainWindow& window = *m_current.widget;
    LabWindow* lab = window.lab().window();
    const bool isLabOpen = lab && lab->isVisible();
    if (isLabOpen && (m_scope == Scope::Lab || draw(2) == 0)) {
        operateLab(*lab);
        return;
    }
    if (m_scope == Scope::Lab || (window.isEnabled() && draw(100) == 0)) {
        log(QStringLiteral("open the lab"));
        window.lab().open({});
        return;
    }
    const int choice = draw(100);
    if (!window.isEnabled()) {
        // Only this input passes through the window system.
        queueKey(window, Qt::CTRL | Qt::Key_K);
    } else if (choice < (m_current.bridge->isRunning() ? 1 : 8)) {
        startSession();
    } else if (choice < 22) {
        triggerMenuAction(window);
    } else if (choice < 30) {
        // The pages, and the panes of the Cluster page.
        const QByteArray keys("12345678TM");
        queueKey(window,
                 Qt::CTRL | static_cast<Qt::Key>(keys.at(draw(static_cast<int>(keys.size())))));
    } else if (choice < 32) {
        const int width = 300 + draw(1400);
        const int height = 200 + draw(900);
        log(QStringLiteral("resize to %1x%2").arg(width).arg(height));
        window.resize(width, height);
    } else if (choice < 33) {
        const int steps = (Zoom::kMaxPercent - Zoom::kMinPercent) / Zoom::kStep + 1;
        const int percent = Zoom::kMinPercent + Zoom::kStep * draw(draw(2) == 0 ? 3 : steps);
        log(QStringLiteral("zoom to %1").arg(percent));
        Zoom::instance().setPercent(percent);
    } else {
        // Modeless dialogs are windows too.
        QList<QWidget*> others = window.findChildren<QWidget*>();
        others.removeIf([](const QWidget* widget) {
            return !widget->isWindow() || !widget->isVisible() ||
                   widget->windowType() == Qt::ToolTip;
        });
        operateWidget(others.isEmpty() || draw(5) != 0 ? window : *draw(others));
    }
}

void RandomUser::operateWidget(QWidget& window) {
    if (window.windowType() != Qt::Popup && !window.isActiveWindow()) {
        window.activateWindow();
    }
    const int choice = draw(10);
    if (choice < 6) {
        useMouse(drawWidget(window));
    } else if (choice < 8) {
        useKeyboard(window);
    } else if (choice < 9) {
        enterText(window);
    } else {
        inspect(drawWidget(window));
    }
}

/// Never sends random input, with which the dialog could change files in any folder.
void RandomUser::answerFileDialog(QFileDialog& dialog) {
    QString path = QDir::current().filePath(QStringLiteral("file%1").arg(m_step));
    if (dialog.fileMode() == QFileDialog::Directory) {
        path.clear();
    } else if (dialog.acceptMode() == QFileDialog::AcceptOpen) {
        // Usually opens a file of the expected type. A filter has the form "Name (*.a *.b)".
        const QString filter = draw(4) == 0 ? QStringLiteral("(*)") : dialog.selectedNameFilter();
        const QStringList patterns = filter.section('(', -1).chopped(1).split(' ');
        QStringList files;
        for (QDirIterator file(QDir::currentPath(), patterns, QDir::Files,
                               QDirIterator::Subdirectories);
             file.hasNext();) {
            files << file.next();
        }
        files.sort();
        path = files.value(draw(files.size()));
    }
    auto* name = dialog.findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
    if (path.isEmpty() || name == nullptr || draw(6) == 0) {
        log(QStringLiteral("cancel"), &dialog);
        dialog.reject();
        return;
    }
    log(QStringLiteral("choose ") + QDir::current().relativeFilePath(path), &dialog);
    name->setText(path);
    static_cast<QDialog&>(dialog).accept();
}

void RandomUser::closeDialog(QWidget& dialog) {
    QList<QPushButton*> buttons = dialog.findChildren<QPushButton*>();
    buttons.removeIf([](const QPushButton* button) {
        return !button->isVisible() || button->property("kind").isNull();
    });
    if (buttons.isEmpty() || draw(3) == 0) {
        log(QStringLiteral("close"), &dialog);
        dialog.close();
        return;
    }
    log(QStringLiteral("confirm"), buttons.last());
    buttons.last()->click();
}

void RandomUser::triggerMenuAction(QMainWindow& window) {
    for (QWidget* menu = window.menuBar();;) {
        const QList<QAction*> actions = listUsableActions(*menu);
        if (actions.isEmpty()) {
            return;
        }
        QAction* action = draw(actions);
        if (action->menu() == nullptr) {
            log(QStringLiteral("trigger ") + action->text(), action);
            action->trigger();
            return;
        }
        menu = action->menu();
        Q_EMIT action->menu()->aboutToShow();
    }
}

void RandomUser::startSession() {
    ConnectionSettings settings;
    settings.mode = draw(QList{AccessMode::ObserveTcp, AccessMode::Observe, AccessMode::Join});
    QString kind = QLatin1String(events::accessModeName(settings.mode));
    if (draw(4) == 0) {
        settings.source = swimscope::session::DemoSource{};
        kind = QStringLiteral("demo");
    } else {
        settings.seeds = {"10.0.0.1"};
    }
    log(QStringLiteral("start ") + kind);
    m_current.widget->startSession(settings);
}

void RandomUser::useMouse(QWidget& widget) {
    const Qt::MouseButton button =
        draw(4) != 0 ? Qt::LeftButton
                     : draw(QList{Qt::RightButton, Qt::RightButton, Qt::MiddleButton});
    const Qt::KeyboardModifier modifier =
        draw(5) != 0 ? Qt::NoModifier : draw(QList{Qt::ControlModifier, Qt::ShiftModifier});
    const auto queue = [&](QTest::MouseAction action, QPoint point) {
        m_input.push_back([=, window = QPointer(widget.window()->windowHandle())] {
            if (window && window->isVisible() && QRect({}, window->size()).contains(point)) {
                const bool isMove = action == QTest::MouseMove;
                QTest::mouseEvent(action, window, isMove ? Qt::NoButton : button, modifier, point);
            }
        });
    };
    const QPoint from = drawPoint(widget);
    const QString gesture =
        draw(QStringList{"click", "click", "click", "click", "double-click", "drag", "hover"});
    const QPoint to = gesture == "drag" ? drawPoint(widget) : from;
    log(QStringLiteral("%1 at %2,%3 (button %4, modifier %5)")
            .arg(gesture)
            .arg(from.x())
            .arg(from.y())
            .arg(button)
            .arg(modifier, 0, 16),
        &widget);
    queue(QTest::MouseMove, from);
    if (gesture == "double-click") {
        queue(QTest::MouseDClick, from);
    } else if (gesture != "hover") {
        queue(QTest::MousePress, from);
        queue(QTest::MouseMove, to);
        queue(QTest::MouseRelease, to);
    }
}

void RandomUser::queueKey(QWidget& window, QKeyCombination key, const QString& text) {
    log(QStringLiteral("press %1 %2").arg(QKeySequence(key).toString(), text),
        window.focusWidget());
    if (window.windowType() != Qt::Popup) {
        window.activateWindow();
    }
    m_input.push_back([=, handle = QPointer(window.windowHandle())] {
        // QTest::sendKeyEvent() processes events between a modifier and its key, and then uses the
        // window even if that has been deleted.
        for (const bool isPress : {true, false}) {
            if (handle && handle->isVisible()) {
                QTest::simulateEvent(handle, isPress, key.key(), key.keyboardModifiers(), text,
                                     /*repeat=*/false);
            }
        }
    });
}

void RandomUser::useKeyboard(QWidget& window) {
    static const QList<Qt::Key> keys{
        Qt::Key_Up,     Qt::Key_Down,     Qt::Key_Left,   Qt::Key_Right,     Qt::Key_Home,
        Qt::Key_End,    Qt::Key_PageUp,   Qt::Key_Tab,    Qt::Key_Return,    Qt::Key_Space,
        Qt::Key_Escape, Qt::Key_PageDown, Qt::Key_Delete, Qt::Key_Backspace, Qt::Key_Plus,
        Qt::Key_Minus,  Qt::Key_Period,   Qt::Key_Comma,  Qt::Key_F1};
    for (int count = 1 + draw(3); count > 0; --count) {
        const Qt::Key key = draw(3) != 0 ? draw(keys) : static_cast<Qt::Key>(Qt::Key_A + draw(26));
        const Qt::KeyboardModifier modifier =
            draw(3) != 0 ? Qt::NoModifier : draw(QList{Qt::ControlModifier, Qt::ShiftModifier});
        const bool isPrintable = key <= Qt::Key_Z && modifier != Qt::ControlModifier;
        queueKey(window, modifier | key,
                 isPrintable ? QString(QChar(static_cast<char16_t>(key))).toLower() : QString());
    }
}

void RandomUser::enterText(QWidget& window) {
    QList<QWidget*> fields = window.findChildren<QWidget*>();
    fields.removeIf([&window](const QWidget* widget) {
        return !widget->isVisible() || widget->window() != &window ||
               !widget->testAttribute(Qt::WA_InputMethodEnabled);
    });
    if (!fields.isEmpty()) {
        draw(fields)->setFocus();
    }
    auto* data = new QMimeData;
    if (draw(4) != 0) {
        data->setText(drawText());
    }
    log(QStringLiteral("copy ") + data->text());
    QApplication::clipboard()->setMimeData(data);
    if (draw(3) != 0) {
        queueKey(window, Qt::CTRL | Qt::Key_A);
    }
    queueKey(window, Qt::CTRL | Qt::Key_V);
    if (draw(2) == 0) {
        queueKey(window, (draw(3) == 0 ? Qt::ControlModifier : Qt::NoModifier) | Qt::Key_Return);
    }
}

/// Reads the widget like a screen reader, requests tool tips and turns the wheel over it.
void RandomUser::inspect(QWidget& widget) {
    log(QStringLiteral("inspect"), &widget);
    for (int i = 0; i < kInspectedPoints; ++i) {
        readAccessibleText(widget);
        const QPoint global = widget.window()->mapToGlobal(drawPoint(widget));
        QWidget* target = widget.window()->childAt(widget.window()->mapFromGlobal(global));
        if (target == nullptr) {
            continue;
        }
        QHelpEvent help(QEvent::ToolTip, target->mapFromGlobal(global), global);
        QApplication::sendEvent(target, &help);
        if (i == kInspectedPoints - 1) {
            const QPoint angle(0, 120 * (draw(7) - 3));
            QWheelEvent wheel(help.pos(), global, {}, angle, Qt::NoButton,
                              draw(2) == 0 ? Qt::NoModifier : Qt::ControlModifier,
                              Qt::NoScrollPhase, /*inverted=*/false);
            QApplication::sendEvent(target, &wheel);
        }
    }
}

void RandomUser::readAccessibleText(QWidget& widget) {
    const QAccessibleInterface* parent = QAccessible::queryAccessibleInterface(&widget);
    if (parent == nullptr) {
        return;
    }
    const int count = parent->childCount();
    const QAccessibleInterface* child = count > 0 ? parent->child(draw(count)) : nullptr;
    for (const auto part : {QAccessible::Name, QAccessible::Value, QAccessible::Description}) {
        parent->text(part);
        if (child != nullptr) {
            child->text(part);
        }
    }
}

}  // namespace swimscope::gui::test

#include "moc_random_user.cpp"
