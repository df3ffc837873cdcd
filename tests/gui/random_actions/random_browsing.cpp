#include "tests/gui/random_actions/random_browsing.h"

#include <QAbstractButton>
#include <QLineEdit>
#include <QTableView>
#include <algorithm>
#include <cstdio>

#include "engine/common/base/random.h"
#include "tests/gui/support/slow_click.h"
#include "tests/gui/support/window_fixture.h"

namespace swimscope::gui::test {
namespace {

constexpr int kSentMessages = 24;

template <typename... Commands>
bool isAnyOf(const session::SessionCommand& command) {
    return (std::holds_alternative<Commands>(command) || ...);
}

/// Counts the commands that send a user message.
class CountingSession final : public session::Session {
public:
    CountingSession(std::unique_ptr<Session> inner, int& count)
        : m_inner(std::move(inner)), m_count(count) {}

    swim::CommandId submit(session::SessionCommand command) override {
        using namespace session;
        if (isAnyOf<SendCommand, BroadcastCommand, UserEventCommand, QueryCommand>(command)) {
            ++m_count;
        }
        return m_inner->submit(std::move(command));
    }
    bool takeFeed(events::FeedBatch& batch) override { return m_inner->takeFeed(batch); }

private:
    const std::unique_ptr<Session> m_inner;
    int& m_count;
};

/// Returns true if a press on `widget` selects, scrolls or resizes.
bool isBrowsable(const QWidget* widget) {
    if (widget == nullptr || !widget->isVisible() || widget->rect().isEmpty()) {
        return false;
    }
    const auto* view = qobject_cast<const QAbstractItemView*>(widget->parent());
    constexpr const char* kClasses[] = {"QScrollBar", "QSplitterHandle", "QTabBar",
                                        "swimscope::gui::MapView"};
    return (view != nullptr && view->viewport() == widget) ||
           std::ranges::any_of(kClasses,
                               [widget](const char* name) { return widget->inherits(name); });
}

class RandomBrowser {
public:
    explicit RandomBrowser(std::uint64_t seed) : m_random(seed) {}

    void run(int steps) {
        join();
        sendMessages();
        checkThatAResendIsCounted();
        for (int step = 1; step <= steps; ++step) {
            m_sendCount = 0;
            std::printf("%d: %s\n", step, qUtf8Printable(browse()));
            std::fflush(stdout);
            m_fixture.advance(std::chrono::milliseconds(50));
            if (m_sendCount > 0) {
                qFatal("Step %d has sent a user message", step);
            }
        }
    }

private:
    MainWindow& window() const { return *m_fixture.window; }
    QTableView& console() const { return m_fixture.find<QTableView>("messageTable"); }
    int draw(qsizetype bound) {
        return static_cast<int>(m_random.nextBelow(static_cast<std::uint64_t>(bound)));
    }
    QPoint drawPoint(const QWidget& widget) {
        const int x = draw(widget.width());
        return widget.mapTo(&window(), QPoint(x, draw(widget.height())));
    }

    void join() {
        m_fixture.bridge->setSessionFactory([this](const ConnectionSettings& settings) {
            return std::unique_ptr<session::Session>(std::make_unique<CountingSession>(
                *m_fixture.cluster.startSession(settings), m_sendCount));
        });
        // The simulated nodes do not relay, so each broadcast misses some of them.
        m_fixture.joinDemo();
        window().resize(1440, 900);
        m_fixture.action("actionShowMessages").trigger();
    }

    void sendMessages() {
        for (int i = 0; i < kSentMessages; ++i) {
            OutgoingMessage message{.payload = "flush " + QByteArray(2 * i, 'x')};
            if (i % 4 == 0) {
                message.nodes = {m_fixture.peer()};
            } else {
                message.delivery = events::Delivery::Broadcast;
            }
            m_fixture.bridge->send(message);
            m_fixture.advance();
        }
    }

    /// The test could not fail if sending were locked.
    void checkThatAResendIsCounted() {
        m_sendCount = 0;
        console().selectRow(console().model()->rowCount() - 1);
        m_fixture.cluster.drain();
        const auto& button = m_fixture.find<QAbstractButton>("resendToUnknownButton");
        clickSlowly(*window().windowHandle(), button.mapTo(&window(), button.rect().center()), 1);
        m_fixture.advance();
        if (m_sendCount == 0) {
            qFatal("Cannot send a broadcast to its remaining nodes");
        }
    }

    /// Performs one action, and returns its description.
    QString browse() {
        if (!console().isVisible()) {
            m_fixture.action("actionShowMessages").trigger();
        }
        if (draw(2) == 0) {
            // The next selection opens the details again, which changes the layout.
            console().clearSelection();
        }
        m_fixture.cluster.drain();
        const int choice = draw(20);
        if (choice == 0) {
            const int width = 700 + draw(1000);
            window().resize(width, 600 + draw(500));
            return QStringLiteral("resize to %1x%2").arg(window().width()).arg(window().height());
        }
        if (choice == 1) {
            const QStringList filters{"", "flush", "xxxx", "!node:db-1"};
            auto* field = m_fixture.find<QWidget>("messageFilterBar").findChild<QLineEdit*>();
            field->setText(filters[draw(filters.size())]);
            QTest::keyClick(field, Qt::Key_Return);
            return "filter by " + field->text();
        }
        if (choice == 2) {
            const QList keys{Qt::Key_Up, Qt::Key_Down, Qt::Key_PageUp, Qt::Key_Space,
                             Qt::Key_Return};
            const Qt::Key key = keys[draw(keys.size())];
            QTest::keyClick(&console(), key);
            return "press " + QKeySequence(key).toString();
        }
        QList<QWidget*> widgets = window().findChildren<QWidget*>();
        widgets.removeIf([this](const QWidget* widget) {
            return !isBrowsable(widget) || widget->window() != &window();
        });
        const QPoint point =
            drawPoint(choice < 8 ? *widgets[draw(widgets.size())] : *console().viewport());
        return QStringLiteral("%1 at %2,%3").arg(useMouse(point)).arg(point.x()).arg(point.y());
    }

    QString useMouse(QPoint point) {
        QWidget* const target = window().childAt(point);
        if (!isBrowsable(target)) {
            return "nothing";
        }
        QWindow* const handle = window().windowHandle();
        const int choice = draw(8);
        if (choice == 0) {
            QWheelEvent wheel(target->mapFrom(&window(), point), window().mapToGlobal(point), {},
                              {0, 120 * (draw(7) - 3)}, Qt::NoButton, Qt::NoModifier,
                              Qt::NoScrollPhase, /*inverted=*/false);
            QApplication::sendEvent(target, &wheel);
            return "scroll";
        }
        if (choice == 1) {
            const QPoint end = drawPoint(window());
            QTest::mousePress(handle, Qt::LeftButton, {}, point);
            QTest::mouseMove(handle, end);
            QTest::mouseRelease(handle, Qt::LeftButton, {}, end);
            return "drag";
        }
        const int count = 1 + draw(2);
        clickSlowly(*handle, point, count);
        return count == 1 ? "click" : "double-click";
    }

    base::Random m_random;
    int m_sendCount = 0;
    WindowFixture m_fixture;
};

}  // namespace

void browseAtRandom(std::uint64_t seed, int steps) {
    RandomBrowser(seed).run(steps);
}

}  // namespace swimscope::gui::test
