#include "gui/app/window/help_window.h"

#include <QLineEdit>
#include <QListWidget>
#include <QScrollBar>
#include <QTabBar>
#include <QTextBrowser>

#include "gui/app/platform/translator.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using swimscope::gui::test::findUnnamedWidgets;

class HelpWindowTest : public QObject {
    Q_OBJECT

    Translator m_translator;
    std::unique_ptr<HelpWindow> m_help;

    QStringList contents() const { return tableOfContents(*m_help); }
    static QStringList tableOfContents(const HelpWindow& help) {
        QStringList titles;
        const auto* list = help.findChild<QListWidget*>("helpContents");
        for (int row = 0; row < list->count(); ++row) {
            titles << list->item(row)->text();
        }
        return titles;
    }
    QString text() const { return m_help->findChild<QTextBrowser*>("helpText")->toPlainText(); }
    void search(const QString& query) {
        auto* field = m_help->findChild<QLineEdit*>("helpSearch");
        field->clear();
        QTest::keyClicks(field, query);
    }

private Q_SLOTS:
    void init() {
        m_translator.setLanguage("en");
        m_help = std::make_unique<HelpWindow>(nullptr);
    }
    void cleanup() { m_translator.setLanguage("en"); }

    void listsCurrentPageFirst_data() {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << "en";
        QTest::newRow("Chinese") << "zh_CN";
    }
    void listsCurrentPageFirst() {
        QFETCH(QString, language);
        m_translator.setLanguage(language);
        m_help = std::make_unique<HelpWindow>(nullptr);
        swimscope::gui::test::WindowFixture fixture(swimscope::gui::test::WindowFixture::Closed{});
        fixture.restartIn(language);
        const auto& tabs = fixture.find<QTabBar>("pageTabs");
        for (int view = 0; view < tabs.count(); ++view) {
            m_help->showPage(view);
            QCOMPARE(contents().value(1), tabs.tabText(view));
        }
        QCOMPARE(findUnnamedWidgets(*m_help).join('\n'), QString());
    }

    void opensAtTopicOfModalDialog() {
        QWidget window;
        DialogHelpFilter keys([] { return int(Tab::Packets); }, &window);
        const auto firstTopic = [&](const char* name) {
            QDialog dialog;
            dialog.setObjectName(QLatin1String(name));
            QLineEdit field(&dialog);
            QString first;
            QTimer::singleShot(0, &dialog, [&] {
                QTest::keyClick(&field, Qt::Key_F1);
                QTest::keyClick(&field, Qt::Key_F1);
                const auto windows = dialog.findChildren<HelpWindow*>();
                if (windows.size() == 1 && windows[0]->isVisible()) {
                    first = tableOfContents(*windows[0]).value(1);
                }
                dialog.reject();
            });
            dialog.exec();
            return first;
        };
        QCOMPARE(firstTopic("connectionDialog"), QStringLiteral("Connecting to a cluster"));
        QCOMPARE(firstTopic("confirmDialog"), QStringLiteral("Confirmations"));
        QCOMPARE(firstTopic("anyOther"), QStringLiteral("Packets"));
    }

    void hasSameSectionsInBothLanguages() {
        m_help->showPage(0);
        const QString english = text();
        const auto count = contents().size();
        m_translator.setLanguage("zh_CN");
        m_help = std::make_unique<HelpWindow>(nullptr);
        m_help->showPage(0);
        QVERIFY(text() != english);
        QCOMPARE(contents().size(), count);
        QVERIFY(text().contains(QStringLiteral("分区")));
    }

    void searchFiltersSections() {
        m_help->showPage(int(Tab::Compare));
        search("partition");
        QVERIFY(contents().contains("Partition"));
        QVERIFY(!contents().contains("Key"));
        search("partition no-such-word");
        QCOMPARE(contents(), QStringList());
        QVERIFY(!text().isEmpty());
        m_help->showPage(int(Tab::Cluster));
        QVERIFY(contents().contains("Key"));
    }

    void scrollsFromContentsAndSearchField() {
        m_help->showPage(0);
        auto* list = m_help->findChild<QListWidget*>("helpContents");
        const auto* bar = m_help->findChild<QTextBrowser*>("helpText")->verticalScrollBar();
        QCOMPARE(bar->value(), 0);
        QTest::keyClick(m_help->findChild<QLineEdit*>("helpSearch"), Qt::Key_PageDown);
        const int below = bar->value();
        QVERIFY(below > 0);
        list->setCurrentRow(list->count() - 1);
        QVERIFY(bar->value() > below);
        list->setCurrentRow(0);
        QCOMPARE(bar->value(), 0);
    }
};

SWIMSCOPE_GUI_TEST(HelpWindowTest)
#include "help_window_test.moc"
