#pragma once

#include <QDialog>
#include <QList>
#include <QString>
#include <functional>

#include "gui/pages/frame/side_bar.h"

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace swimscope::gui {

/// The help beside the window: pages, contact levels and words, as resources/help has them in the
/// window's language. The page that is open comes first; typing leaves what speaks of the words.
class HelpWindow final : public QDialog {
    Q_OBJECT

public:
    /// Topics that follow those of SideBar::View.
    enum Topic { StartPage = SideBar::ViewCount, Connecting, NewLab, Classroom, Confirmations };

    explicit HelpWindow(QWidget* parent);
    /// The one beside this window, made when it is first asked for.
    static HelpWindow& forWindow(QWidget& window);
    /// A value of SideBar::View or Topic.
    void showPage(int page);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Section {
        QString title;
        QString text;
    };
    struct Chapter {
        QString title;
        QList<Section> sections;
    };

    void loadChapters();
    void refresh();
    void styleHeadings();
    void highlightMatches(const QStringList& terms);
    void retranslate();

    /// Pages first, in the order of the rail.
    QList<Chapter> m_chapters;
    int m_page = 0;
    QLineEdit* m_search;
    QListWidget* m_contents;
    QTextBrowser* m_text;
};

/// F1 while a dialog holds all other windows back: opens a help window of the dialog's own, with
/// what is about it first. `page` says what the window shows, for dialogs without a topic.
class DialogHelpFilter final : public QObject {
    Q_OBJECT

public:
    DialogHelpFilter(std::function<int()> page, QObject* parent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    std::function<int()> m_page;
};

}  // namespace swimscope::gui
