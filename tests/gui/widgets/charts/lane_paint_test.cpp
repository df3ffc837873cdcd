#include "gui/widgets/charts/lane_paint.h"

#include <QImage>
#include <QPainter>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class LanePaintTest : public QObject {
    Q_OBJECT

    using Interval = swimscope::recording::StateInterval;
    using State = swimscope::diagnosis::MemberState;

    static Interval interval(State state, qint64 fromMs, qint64 untilMs) {
        return {{swimscope::base::fromUnixMilliseconds(fromMs),
                 swimscope::base::fromUnixMilliseconds(untilMs)},
                state};
    }
    /// Paints one minute.
    static QImage paint(const std::vector<Interval>& intervals) {
        QImage image(600, 20, QImage::Format_RGB32);
        image.fill(Qt::white);
        QPainter painter(&image);
        paintLane(painter,
                  {{swimscope::base::fromUnixMilliseconds(0),
                    swimscope::base::fromUnixMilliseconds(60'000)},
                   0,
                   600},
                  0, 20, intervals, {});
        painter.end();
        return image;
    }

private Q_SLOTS:
    void consecutiveSessionsShowOneFailure() {
        QCOMPARE(paint({interval(State::Dead, 0, 30'000), interval(State::Dead, 30'010, 60'000)}),
                 paint({interval(State::Dead, 0, 60'000)}));
    }

    void onlyTheWaitForTheFirstPollIsOmitted() {
        const Interval alive = interval(State::Alive, 100, 30'000);
        QCOMPARE(paint({interval(State::Unknown, 0, 100), alive}), paint({alive}));
        QVERIFY(paint({alive, interval(State::Unknown, 30'000, 30'010)}) != paint({alive}));
    }
};

SWIMSCOPE_GUI_TEST(LanePaintTest)
#include "lane_paint_test.moc"
