#include "gui/pages/frame/headline_bar.h"

#include <QPushButton>
#include <QSignalSpy>

#include "gui/models/status/findings_model.h"
#include "gui/widgets/style/style_sheet.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;
using diagnosis::Severity;

class HeadlineBarTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QWidget> m_page;
    FindingsModel m_model;
    EventBuilder m_builder;
    HeadlineBar* m_bar = nullptr;

    void applyStatus(const StatusBuilder& status) {
        m_model.apply(m_builder.add(events::StatusEvaluated{status}).take());
    }
    QColor background() const { return grabImage(*m_bar).pixelColor(4, 4); }

private Q_SLOTS:
    void init() {
        m_model.clear();
        m_page = std::make_unique<QWidget>();
        m_bar = new HeadlineBar(m_model, m_page.get());
        m_page->resize(700, 100);
        m_bar->resize(700, 32);
        m_page->show();
    }

    void tintsStaleData() {
        applyStatus(StatusBuilder().healthy());
        QCOMPARE(background(), theme().okTint);
        applyStatus(StatusBuilder().connectionLost({}).headline(diagnosis::Health::Incomplete,
                                                                base::phrase("sample headline")));
        QCOMPARE(background(), theme().infoTint);
    }

    void severitiesDifferInGrayscale() {
        const auto gray = [this] {
            return grabImage(*m_bar).convertToFormat(QImage::Format_Grayscale8);
        };
        applyStatus(
            StatusBuilder().headline(diagnosis::Health::Critical, base::phrase("sample headline")));
        const QImage critical = gray();
        applyStatus(
            StatusBuilder().headline(diagnosis::Health::Warning, base::phrase("sample headline")));
        const QImage warning = gray();
        applyStatus(StatusBuilder().headline(diagnosis::Health::Converging,
                                             base::phrase("sample headline")));
        QVERIFY(critical != warning);
        QVERIFY(warning != gray());
    }

    void onlyACriticalHeadlineIsSaturated() {
        applyStatus(
            StatusBuilder().headline(diagnosis::Health::Warning, base::phrase("sample headline")));
        QCOMPARE(background(), theme().warningTint);
        applyStatus(
            StatusBuilder().headline(diagnosis::Health::Critical, base::phrase("sample headline")));
        QCOMPARE(background(), theme().danger);
    }

    void offersToAcknowledgeItsFinding() {
        using Place = diagnosis::Headline::Page;
        const auto& button = *m_bar->findChild<QPushButton*>("headlineAcknowledge");
        const auto message = base::phrase("2 nodes down");
        applyStatus(StatusBuilder()
                        .recovered("g", {})
                        .headline(diagnosis::Health::Critical, message)
                        .headlineTarget(Place::Nodes, {"g"}));
        QVERIFY(!button.isVisible());
        applyStatus(StatusBuilder()
                        .reaped({"g", "h"})
                        .headline(diagnosis::Health::Critical, message)
                        .headlineTarget(Place::Nodes, {"g", "h", "a"}));
        m_bar->setCanAcknowledge(false);
        QVERIFY(!button.isVisible());
        m_bar->setCanAcknowledge(true);
        QVERIFY(button.isVisible());
        QVERIFY(m_bar->rect().contains(button.geometry()));
        QSignalSpy pressed(m_bar, &QAbstractButton::clicked);
        QSignalSpy requested(m_bar, &HeadlineBar::acknowledgeRequested);
        QTest::mouseClick(m_bar->findChild<QPushButton*>("headlineAcknowledge"), Qt::LeftButton);
        QCOMPARE(requested.at(0).at(0).value<std::string>(),
                 m_model.keyAt(0).value().toStdString());
        QCOMPARE(pressed.count(), 0);
    }

    void offersToForgetANodeFromTheHistory() {
        applyStatus(StatusBuilder()
                        .onlyInHistory("g")
                        .headline(diagnosis::Health::Warning, base::phrase("Node down"))
                        .headlineTarget(diagnosis::Headline::Page::Nodes, {"g"}));
        QCOMPARE(m_bar->findChild<QPushButton*>("headlineAcknowledge")->text(), QString("Forget"));
    }

    void elidesLongHeadline() {
        std::string names = "db-1";
        for (int i = 2; i < 60; ++i) {
            names += ", db-" + std::to_string(i);
        }
        applyStatus(StatusBuilder().headline(diagnosis::Health::Critical,
                                             base::phrase("network partition: {0}", names)));
        const auto texts = paintedTexts(*m_bar);
        QCOMPARE(texts.size(), 1);
        QVERIFY(texts.front().text.endsWith(QStringLiteral("…")));
        QVERIFY(m_bar->accessibleName().contains("db-59"));
    }

    void activatesFromKeyboard() {
        applyStatus(StatusBuilder().healthy());
        QSignalSpy pressed(m_bar, &QAbstractButton::clicked);
        QTest::keyClick(m_bar, Qt::Key_Space);
        QCOMPARE(pressed.count(), 1);
    }
};

SWIMSCOPE_GUI_TEST(HeadlineBarTest)
#include "headline_bar_test.moc"
