#include "gui/bridge/session_models.h"

#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class SessionModelsTest : public QObject {
    Q_OBJECT

    events::MessageId m_lastId = 0;

    /// A `lamport` of 0 makes an event that the session has sent. Any other is replayed by a join.
    events::FeedRecord makeDeployEvent(std::uint64_t lamport) {
        auto message = std::make_shared<events::MessageRecord>();
        message->id = ++m_lastId;
        message->delivery = events::Delivery::UserEvent;
        message->header = events::MessageHeader{.name = "deploy", .lamport = lamport};
        message->payload = base::toBytes(std::string_view("v42"));
        message->isHistorical = lamport != 0;
        if (lamport == 0) {
            message->direction = events::MessageDirection::Outgoing;
        }
        return {{}, {}, events::MessageRef(std::move(message))};
    }

private Q_SLOTS:
    void listsASerfEventOnceAcrossReconnections() {
        const events::Capabilities capabilities{.hasHistory = true};
        SessionModels models;
        models.reset(capabilities);
        models.receive({makeDeployEvent(7), makeDeployEvent(0)});
        QCOMPARE(listMessages(models.console).size(), 2);

        for (int reconnection = 0; reconnection < 2; ++reconnection) {
            models.reset(capabilities, /*keepsMessages=*/true);
            models.receive({makeDeployEvent(7), makeDeployEvent(8)});
            QCOMPARE(listMessages(models.console).size(), 2);
        }

        // An equal event from the time without a connection is new.
        models.receive({makeDeployEvent(9)});
        QCOMPARE(listMessages(models.console).size(), 3);

        models.reset(capabilities);
        models.receive({makeDeployEvent(7)});
        QCOMPARE(listMessages(models.console).size(), 1);
    }
};

SWIMSCOPE_GUI_TEST(SessionModelsTest)
#include "session_models_test.moc"
