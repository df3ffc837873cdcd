#pragma once

#include <QDialog>
#include <QList>
#include <QString>
#include <functional>

#include "gui/pages/frame/tab.h"

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace swimscope::gui {

/// Searchable help window that shows the text from resources/help in the UI language. The section
/// for the current page comes first, and typing hides sections that do not match.
class HelpWindow final : public QDialog {
    Q_OBJECT

public:
    /// Additional topics, numbered after the values of Tab.
    enum Topic { StartPage = kTabs.size(), Connecting, Confirmations, Demo, Lab, Broadcasts };

    explicit HelpWindow(QWidget* parent);
    /// Returns the help window of `window`, creating it on first use.
    static HelpWindow& forWindow(QWidget& window);
    /// Shows the help for `page`, a Tab or Topic value.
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

    /// The first chapter describes the pages, in the order of the tabs.
    QList<Chapter> m_chapters;
    int m_page = 0;
    QLineEdit* m_search;
    QListWidget* m_contents;
    QTextBrowser* m_text;
};

/// Handles F1 in modal dialogs, which block the main help window, by opening a separate help window
/// at the dialog's topic. `page` returns the current page, which is used for dialogs without a
/// topic.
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
