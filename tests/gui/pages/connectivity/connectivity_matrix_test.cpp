#include "gui/pages/connectivity/connectivity_matrix.h"

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ConnectivityMatrixTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void showsReachableAndUnreachableLinks() {
        ConnectivityModel model;
        EventBuilder builder;
        poller::LinkProbed probed;
        probed.from = "a";
        probed.to = "b";
        probed.verdict = poller::LinkProbed::Verdict::Reachable;
        probed.rtt = std::chrono::milliseconds(3);
        builder.add(poller::PollerEvent{probed});
        std::swap(probed.from, probed.to);
        probed.rtt.reset();
        probed.verdict = poller::LinkProbed::Verdict::Unreachable;
        model.apply(builder.add(poller::PollerEvent{probed}).take());
        ConnectivityMatrix matrix(model);
        matrix.resize(500, 300);
        matrix.rebuild();
        QVERIFY(countPixels(grabImage(matrix), theme().danger) > 50);
        QVERIFY(countPixels(grabImage(matrix), theme().heat[1]) > 50);
        QCOMPARE(matrix.cellText(1, 0), QStringLiteral("a to b: reachable (RTT 3.0 ms)"));
        QCOMPARE(matrix.cellText(0, 1), QStringLiteral("b to a: unreachable"));
        QCOMPARE(matrix.describeLink(1, 0), QStringLiteral("unreachable"));
    }

    void growsCellsAndShowsResultsIfTheyFit() {
        ConnectivityModel model;
        EventBuilder builder;
        for (int i = 1; i < 6; ++i) {
            poller::LinkProbed probed;
            probed.from = "n0";
            probed.to = "n" + std::to_string(i);
            probed.verdict = i == 1 ? poller::LinkProbed::Verdict::Unreachable
                                    : poller::LinkProbed::Verdict::Reachable;
            probed.rtt = std::chrono::milliseconds(i);
            builder.add(poller::PollerEvent{probed});
        }
        model.apply(builder.take());
        ConnectivityMatrix matrix(model);
        matrix.rebuild();
        matrix.show();
        const auto textAtSize = [&matrix](int width, int height) {
            matrix.resize(width, height);
            QString all;
            for (const PaintedText& painted : paintedTexts(*matrix.viewport())) {
                all += painted.text;
            }
            return all;
        };
        const QString large = textAtSize(900, 650);
        QVERIFY(matrix.cellRect(5, 5).right() > 850 && matrix.cellRect(5, 5).bottom() > 600);
        QVERIFY2(large.contains("3.0 ms") && large.contains("unreachable"), qPrintable(large));
        const QString small = textAtSize(220, 180);
        QVERIFY2(!small.contains("3.0 ms") && !small.contains("unreachable"), qPrintable(small));
    }
};

SWIMSCOPE_GUI_TEST(ConnectivityMatrixTest)
#include "connectivity_matrix_test.moc"
