#include "gui/app/window/help_dialogs.h"

#include <QApplication>
#include <QDialog>
#include <QLabel>
#include <QMainWindow>
#include <QTimer>

#include "gui/app/window/window_menus.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class HelpDialogsTest : public QObject {
    Q_OBJECT

    QMainWindow m_window;

    /// Returns all label text of the dialog that `open` shows, and closes the dialog with Escape.
    QStringList collectDialogText(const std::function<void()>& open) {
        QStringList texts;
        QTimer::singleShot(0, &m_window, [&] {
            QWidget* dialog = QApplication::activeModalWidget();
            for (const QLabel* label : dialog->findChildren<QLabel*>()) {
                texts << label->text();
            }
            texts << dialog->accessibleName();
            QTest::keyClick(dialog, Qt::Key_Escape);
        });
        open();
        return texts;
    }

private Q_SLOTS:
    void listsEveryShortcut() {
        auto* menus = new WindowMenus(m_window);
        menus->add(WindowMenus::Section::ExportPage, {"export", "E&xport", "Ctrl+E"}, {});
        const QStringList texts = collectDialogText([&] { showShortcuts(*menus, &m_window); });
        QVERIFY(texts.contains("Ctrl+E") && texts.contains("Export"));
        QVERIFY(texts.contains("Shift+Enter"));
    }

    void aboutShowsNameLicenseAndQtVersion() {
        const QString texts = collectDialogText([&] { showAbout(&m_window); }).join('\n');
        QVERIFY(texts.contains("Swimscope"));
        QVERIFY(texts.contains("Apache-2.0"));
        QVERIFY(texts.contains(QString::fromLatin1(qVersion())));
    }
};

SWIMSCOPE_GUI_TEST(HelpDialogsTest)
#include "help_dialogs_test.moc"
