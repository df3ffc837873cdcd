#include "gui/widgets/banner.h"

#include <QAction>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QToolButton>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class BannerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void staysDismissedUntilTheTextChanges() {
        QWidget window;
        Banner banner("banner", &window);
        QVERIFY(banner.isHidden());
        banner.setMessage({.text = "first", .isDismissible = true});
        QVERIFY(!banner.isHidden());
        banner.findChild<QToolButton*>("bannerDismiss")->click();
        banner.setMessage({.text = "first", .details = "new evidence", .isDismissible = true});
        QVERIFY(banner.isHidden());
        banner.setMessage({.text = "second"});
        QVERIFY(!banner.isHidden());
        banner.setMessage({});
        QVERIFY(banner.isHidden());
    }

    void showsMarkupAsText() {
        Banner banner("banner", nullptr);
        banner.setMessage({.title = "<i>%1", .text = "<img src=x>"});
        QTextDocument shown;
        shown.setHtml(banner.findChild<QLabel*>("bannerText")->text());
        QCOMPARE(shown.toPlainText().simplified(), "<i>%1 <img src=x>");
    }

    void movesLongTextToTheCollapsedDetails() {
        Banner banner("banner", nullptr);
        banner.setMessage({.text = QString(4000, 'x') + "end"});
        const auto& details = *banner.findChild<QPlainTextEdit*>();
        QVERIFY(!banner.findChild<QLabel*>("bannerText")->text().contains("end"));
        QVERIFY(details.isHidden());
        banner.findChild<QPushButton*>("bannerToggle")->click();
        QVERIFY(details.isVisible() && details.toPlainText().contains("end"));
    }
};

SWIMSCOPE_GUI_TEST(BannerTest)
#include "banner_test.moc"
