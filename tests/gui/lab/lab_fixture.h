#pragma once

#include <QAction>
#include <QComboBox>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QTextDocumentFragment>
#include <QtTest>

#include "gui/lab/lab_window.h"
#include "gui/lab/lab_workspace.h"
#include "gui/lab/lessons/lesson_library.h"
#include "gui/lab/picture/scene_view.h"

namespace swimscope::gui::test {

/// The lab's window with the built-in lessons, and the operations of a user.
class LabFixture {
public:
    static constexpr QSize kScreen{1280, 720};

    LabFixture() {
        window.openFreeLab();
        window.resize(kScreen);
        window.show();
    }
    ~LabFixture() { window.close(); }

    LabWorkspace& workspace() const { return window.workspace(); }
    lab::Playback& playback() const { return workspace().playback(); }
    SceneView& view() const { return workspace().view(); }
    int lessonCount() const { return static_cast<int>(library.lessons().size()); }

    template <typename Widget>
    Widget& find(const QString& name) const {
        return *window.findChild<Widget*>(name);
    }
    QString text(const QString& label) const {
        const QLabel& found = find<QLabel>(label);
        if (!found.isVisible()) {
            return {};
        }
        const bool isRich = found.textFormat() == Qt::RichText;
        return isRich ? QTextDocumentFragment::fromHtml(found.text()).toPlainText() : found.text();
    }
    void click(const QString& button) const {
        QTest::mouseClick(&find<QPushButton>(button), Qt::LeftButton);
    }
    void choose(const QString& list, int index) const {
        QComboBox& box = find<QComboBox>(list);
        box.setCurrentIndex(index);
        Q_EMIT box.activated(index);
    }
    /// Clicks an item of the picture. Node n1 is item 0.
    void clickItem(int index) const {
        view().grab();
        QTest::mouseClick(&view(), Qt::LeftButton, {}, view().itemRect(index).center());
    }
    /// Triggers an action on the selection. Returns false if the menu has no such action.
    bool act(const QString& text) const {
        QMenu& menu = find<QMenu>(QStringLiteral("labActionMenu"));
        Q_EMIT menu.aboutToShow();
        for (QAction* action : menu.findChildren<QAction*>()) {
            if (action->text() == text) {
                action->trigger();
                return true;
            }
        }
        return false;
    }
    /// Pauses and advances the run by `duration` of virtual time.
    [[nodiscard]] bool runFor(base::Duration duration) const {
        playback().setPlaying(false);
        if (!waitForSeek()) {
            return false;
        }
        playback().seek(playback().run().now() + duration);
        return waitForSeek();
    }
    [[nodiscard]] bool waitForSeek() const {
        return QTest::qWaitFor([this] { return !playback().isSeeking(); }, 60'000);
    }
    /// Paints the picture and returns its labels.
    QStringList labels() const {
        view().grab();
        QStringList texts;
        for (const lab::shape::Text& label : view().paintedLabels()) {
            texts << QString::fromStdString(label.text);
        }
        return texts;
    }

    LessonLibrary library{QString()};
    LabWindow window{library};
};

}  // namespace swimscope::gui::test
