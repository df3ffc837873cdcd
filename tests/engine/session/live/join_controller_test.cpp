#include "engine/session/live/join_controller.h"

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <gtest/gtest.h>

#include "engine/apps/serf/serf_state_codec.h"
#include "tests/engine/session/live/session_harness.h"
#include "tests/support/loopback_address.h"
#include "tests/support/view_builder.h"

namespace swimscope::session {
namespace {

/// A local port on which other sockets can listen until makeExclusive() is called.
class SharedPort {
public:
    SharedPort() {
        m_socket.open(asio::ip::tcp::v4());
        m_socket.set_option(asio::socket_base::reuse_address(true));
        m_socket.bind({asio::ip::make_address(test::loopbackHost(2)), 0});
    }
    std::string address() const {
        return test::loopbackHost(2) + ":" + std::to_string(m_socket.local_endpoint().port());
    }
    /// Prevents new listeners. Existing ones are unaffected.
    void makeExclusive() { m_socket.set_option(asio::socket_base::reuse_address(false)); }

private:
    asio::io_context m_context;
    asio::ip::tcp::socket m_socket{m_context};
};

struct JoinControllerTest : testing::Test {
    std::unique_ptr<JoinController> makeController(const std::string& bind,
                                                   const std::string& name = "solo",
                                                   const std::string& seed = "127.0.0.1:1") {
        LiveSettings settings = memberSettings(name);
        settings.bind = bind;
        settings.app = "auto";
        settings.seeds = {seed};
        auto controller = std::make_unique<JoinController>(
            loop, *checkSettings(settings),
            JoinController::Hooks{[](base::Instant, const apps::AppNode::AnyEvent&) {},
                                  [this](events::SessionEvent event) { handle(event); },
                                  [this](const std::string&) { onDiagnose(); },
                                  [this](base::Duration) { loop.stop(); },
                                  [this](const base::LocalizedText& reason) {
                                      lost = reason.text();
                                      node.reset();
                                      loop.stop();
                                  },
                                  [](const std::string&) {}, [](const base::Endpoint&) {}});
        const base::Status bound = controller->bind();
        EXPECT_TRUE(bound) << bound.error();
        controller->start(settings.seeds);
        return controller;
    }

    /// Passes the member view of a Serf agent to the controller.
    void feedSerfView() {
        poller::MemberView view;
        view.observer = "agent";
        view.userState = apps::encode(apps::SerfPushPull{});
        node->handleView(view);
    }

    void handle(const events::SessionEvent& event) {
        starts += std::holds_alternative<events::SessionStarted>(event) ? 1 : 0;
        diagnoses += std::holds_alternative<events::EndpointDiagnosed>(event) ? 1 : 0;
        const auto* state = std::get_if<events::ConnectionState>(&event);
        connection = state == nullptr ? connection : *state;
        const auto* notice = std::get_if<events::SessionNotice>(&event);
        if (notice && notice->text.find("Joined through") != std::string::npos) {
            loop.stop();
        }
    }

    net::Loop loop;
    std::unique_ptr<JoinController> node;
    int starts = 0;
    int diagnoses = 0;
    events::ConnectionState connection;
    std::function<void()> onDiagnose = [] {};
    std::string lost;
};

TEST_F(JoinControllerTest, RestartsOnSamePortWhenSerfIsDetected) {
    node = makeController(test::anyPort());
    const base::Endpoint before = node->boundAddress();
    feedSerfView();
    loop.run();
    EXPECT_EQ(starts, 2);
    EXPECT_EQ(node->boundAddress(), before);
    EXPECT_EQ(lost, "");
}

TEST_F(JoinControllerTest, JoinsServerOnlyClusterOnlyWhenForced) {
    node = makeController(test::anyPort());
    const apps::Tags server{{"role", "nomad"}, {"region", "global"}};
    const auto view = test::ViewBuilder("n1.global").alive("n1.global").tags(server).build();
    node->handleView(*view);
    node->tick(diagnosis::ClusterStatus());
    EXPECT_EQ(connection.kind, events::ConnectionState::Kind::Refused);
    EXPECT_NE(connection.text.english().find("only Nomad servers can join"), std::string::npos);
    EXPECT_FALSE(node->host().isJoining());
    node->forceJoin();
    EXPECT_TRUE(node->host().isJoining());
}

TEST_F(JoinControllerTest, ReportsLossWhenPortIsTakenDuringRestart) {
    SharedPort second;
    node = makeController(test::anyPort() + "," + second.address());
    second.makeExclusive();
    feedSerfView();
    loop.run();
    EXPECT_FALSE(node);
    EXPECT_EQ(starts, 1);
    EXPECT_EQ(lost, "Cannot listen on " + second.address() + ": address already in use");
}

TEST_F(JoinControllerTest, SuppressesSeedDiagnosisOncePeerHasJoined) {
    diagnosis::EndpointDiagnosis silent;
    silent.cause = diagnosis::CauseCode::GossipStalled;
    node = makeController(test::anyPort());
    std::unique_ptr<JoinController> other;
    onDiagnose = [&] {
        loop.post([&] {
            if (!other) {
                other = makeController(test::anyPort(), "other", node->boundAddress().toString());
                other->forceJoin();
            }
        });
    };
    node->forceJoin();
    loop.run();
    node->handleDiagnosis(silent);
    EXPECT_EQ(diagnoses, 0);
}

}  // namespace
}  // namespace swimscope::session
