#include "gui/app/window/help_window.h"

#include <QApplication>
#include <QFile>
#include <QHash>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QScreen>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>
#include <algorithm>
#include <utility>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr QSize kInitialSize(820, 620);
constexpr int kContentsWidth = 220;
constexpr int kTextMargin = 24;
constexpr int kChapterGap = 28;
constexpr int kTopicGap = 12;
constexpr int kBlockNumberRole = Qt::UserRole;

int topicForDialog(const QWidget& dialog, int fallback) {
    static const QHash<QString, HelpWindow::Topic> topics{
        {QStringLiteral("connectionDialog"), HelpWindow::Connecting},
        {QStringLiteral("confirmDialog"), HelpWindow::Confirmations}};
    const auto found = topics.find(dialog.objectName());
    return found != topics.end() ? int(*found) : fallback;
}

}  // namespace

HelpWindow::HelpWindow(QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("helpWindow"));
    QFrame* side = makePanel(this, QStringLiteral("helpSide"), "profiles");
    side->setFixedWidth(scaled(kContentsWidth));
    m_search = makeWidget<QLineEdit>(side, QStringLiteral("helpSearch"));
    m_search->setPlaceholderText(tr("Search"));
    m_search->setAccessibleName(tr("Search help"));
    addClearButton(*m_search);
    m_search->installEventFilter(this);
    m_contents = makeWidget<QListWidget>(side, QStringLiteral("helpContents"));
    m_contents->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_contents->setAccessibleName(tr("Contents"));
    m_text = makeWidget<QTextBrowser>(this, QStringLiteral("helpText"));
    m_text->setAccessibleName(tr("Help"));
    m_text->document()->setDocumentMargin(kTextMargin);
    makeColumnLayout(side, {m_search, {m_contents, 1}},
                     {.margins = {12, 12, 12, 12}, .spacing = 8});
    makeRowLayout(this, {side, {m_text, 1}});
    connect(m_search, &QLineEdit::textChanged, this, &HelpWindow::refresh);
    connect(m_contents, &QListWidget::currentItemChanged, this, [this](QListWidgetItem* item) {
        if (item != nullptr) {
            const QTextBlock heading =
                m_text->document()->findBlockByNumber(item->data(kBlockNumberRole).toInt());
            const QTextCursor cursor(heading);
            QScrollBar* bar = m_text->verticalScrollBar();
            bar->setValue(bar->value() + m_text->cursorRect(cursor).top() - kTextMargin);
        }
    });
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this, &HelpWindow::refresh);
    connect(&Zoom::instance(), &Zoom::changed, this, &HelpWindow::refresh);
    resize(kInitialSize.boundedTo(screen()->availableGeometry().size() * 9 / 10));
    setWindowTitle(tr("Help - Swimscope"));
    setAccessibleName(tr("Help"));
    loadChapters();
    refresh();
}

HelpWindow& HelpWindow::forWindow(QWidget& window) {
    auto* help = window.findChild<HelpWindow*>(QString(), Qt::FindDirectChildrenOnly);
    return help != nullptr ? *help : *new HelpWindow(&window);
}

void HelpWindow::showPage(int page) {
    m_page = page;
    m_search->clear();
    refresh();
    m_search->setFocus();
    show();
    raise();
    activateWindow();
}

void HelpWindow::loadChapters() {
    QFile file(QStringLiteral(":/help/%1.md")
                   .arg(tr("en", "base name of the help file for this language")));
    m_chapters.clear();
    if (!file.open(QIODevice::ReadOnly)) {
        return;
    }
    for (const QString& line : QString::fromUtf8(file.readAll()).split(QLatin1Char('\n'))) {
        if (line.startsWith(QLatin1String("# "))) {
            m_chapters.append({line.mid(2), {}});
        } else if (line.startsWith(QLatin1String("## "))) {
            m_chapters.last().sections.append({line.mid(3), {}});
        } else if (!line.isEmpty()) {
            m_chapters.last().sections.last().text += line + QStringLiteral("\n\n");
        }
    }
}

void HelpWindow::refresh() {
    const QStringList terms = m_search->text().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    const auto matchesSearch = [&terms](const Section& section) {
        return std::all_of(terms.begin(), terms.end(), [&section](const QString& term) {
            return section.title.contains(term, Qt::CaseInsensitive) ||
                   section.text.contains(term, Qt::CaseInsensitive);
        });
    };
    QString text;
    for (int number = 0; number < m_chapters.size(); ++number) {
        QList<Section> sections = m_chapters[number].sections;
        if (number == 0 && m_page < sections.size()) {
            sections.move(m_page, 0);
        }
        QString found;
        for (const Section& section : std::as_const(sections)) {
            if (matchesSearch(section)) {
                found += QStringLiteral("## %1\n\n%2").arg(section.title, section.text);
            }
        }
        if (!found.isEmpty()) {
            text += QStringLiteral("# %1\n\n%2").arg(m_chapters[number].title, found);
        }
    }
    m_text->setMarkdown(text.isEmpty() ? tr("No matching help topics.") : text);
    styleHeadings();
    highlightMatches(terms);
}

/// Applies the application's fonts to the headings and fills the table of contents.
void HelpWindow::styleHeadings() {
    const QSignalBlocker quiet(m_contents);
    m_contents->clear();
    for (QTextBlock block = m_text->document()->begin(); block.isValid(); block = block.next()) {
        const int level = block.blockFormat().headingLevel();
        if (level == 0) {
            continue;
        }
        QTextCursor heading(block);
        QTextBlockFormat format = block.blockFormat();
        const bool first = block.blockNumber() == 0;
        const int gap = level == 1 ? kChapterGap : kTopicGap;
        format.setTopMargin(first ? 0 : scaled(gap));
        format.setBottomMargin(scaled(4));
        heading.setBlockFormat(format);
        heading.select(QTextCursor::BlockUnderCursor);
        QTextCharFormat type;
        type.setFont(fontForRole(level == 1 ? FontRole::Page : FontRole::Heading));
        heading.setCharFormat(type);
        auto* item = new QListWidgetItem(block.text(), m_contents);
        item->setData(kBlockNumberRole, block.blockNumber());
        if (level == 1) {
            item->setFont(fontForRole(FontRole::SmallStrong));
        }
    }
}

void HelpWindow::highlightMatches(const QStringList& terms) {
    QList<QTextEdit::ExtraSelection> hits;
    for (const QString& term : terms) {
        QTextCursor cursor(m_text->document());
        while (!(cursor = m_text->document()->find(term, cursor)).isNull()) {
            QTextEdit::ExtraSelection hit;
            hit.cursor = cursor;
            hit.format.setBackground(theme().selection);
            hit.format.setForeground(theme().selectionText);
            hits << hit;
        }
    }
    m_text->setExtraSelections(hits);
}

/// Forwards scroll keys from the search field to the text, so that the user can read without moving
/// the focus.
bool HelpWindow::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_search && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        const bool scrollsLine = key == Qt::Key_Up || key == Qt::Key_Down;
        const bool scrollsPage = key == Qt::Key_PageUp || key == Qt::Key_PageDown;
        if (scrollsLine || scrollsPage) {
            return QCoreApplication::sendEvent(m_text, event);
        }
    }
    return QDialog::eventFilter(watched, event);
}

DialogHelpFilter::DialogHelpFilter(std::function<int()> page, QObject* parent)
    : QObject(parent), m_page(std::move(page)) {
    qApp->installEventFilter(this);
}

bool DialogHelpFilter::eventFilter(QObject* watched, QEvent* event) {
    QWidget* dialog = QApplication::activeModalWidget();
    const bool isHelpKey = event->type() == QEvent::KeyPress &&
                           static_cast<QKeyEvent*>(event)->matches(QKeySequence::HelpContents);
    if (dialog == nullptr || !isHelpKey || !watched->isWidgetType()) {
        return QObject::eventFilter(watched, event);
    }
    HelpWindow::forWindow(*dialog).showPage(topicForDialog(*dialog, m_page()));
    return true;
}

}  // namespace swimscope::gui

#include "moc_help_window.cpp"
