#include "engine/session/live/membership.h"

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <gtest/gtest.h>

#include "engine/dialect/serf_state_codec.h"
#include "tests/engine/session/live/watching.h"
#include "tests/support/own_host.h"
#include "tests/support/view_builder.h"

namespace swimscope::session {
namespace {

/// A port of this computer on which others can listen until it is taken.
class SharedPort {
public:
    SharedPort() {
        m_socket.open(asio::ip::tcp::v4());
        m_socket.set_option(asio::socket_base::reuse_address(true));
        m_socket.bind({asio::ip::make_address(test::ownHost(2)), 0});
    }
    std::string address() const {
        return test::ownHost(2) + ":" + std::to_string(m_socket.local_endpoint().port());
    }
    /// Whoever listens goes on; nobody can listen anew.
    void take() { m_socket.set_option(asio::socket_base::reuse_address(false)); }

private:
    asio::io_context m_context;
    asio::ip::tcp::socket m_socket{m_context};
};

struct MembershipTest : testing::Test {
    std::unique_ptr<Membership> make(const std::string& bind, const std::string& name = "solo",
                                     const std::string& seed = "127.0.0.1:1") {
        LiveSettings settings = member(name);
        settings.bind = bind;
        settings.dialect = "auto";
        settings.seeds = {seed};
        auto made = std::make_unique<Membership>(
            loop, *checkSettings(settings),
            Membership::Hooks{[](base::Instant, const dialect::DialectNode::AnyEvent&) {},
                              [this](observe::Event event) { hear(event); },
                              [this](const std::string&) { onExamine(); },
                              [this](base::Duration) { loop.stop(); },
                              [this](const base::Words& why) {
                                  lost = why.text();
                                  node.reset();
                                  loop.stop();
                              },
                              [](const std::string&) {}, [](const base::Endpoint&) {}});
        const base::Status bound = made->bind();
        EXPECT_TRUE(bound) << bound.error();
        made->start(settings.seeds);
        return made;
    }

    /// A member of a Serf cluster was read.
    void readSerf() {
        watch::View view;
        view.observer = "agent";
        view.userState = dialect::encode(dialect::SerfPushPull{});
        node->read(view);
    }

    void hear(const observe::Event& event) {
        starts += std::holds_alternative<observe::Started>(event) ? 1 : 0;
        diagnoses += std::holds_alternative<observe::Diagnosed>(event) ? 1 : 0;
        const auto* state = std::get_if<observe::ContactState>(&event);
        contact = state == nullptr ? contact : *state;
        const auto* notice = std::get_if<observe::Notice>(&event);
        if (notice && notice->text.find("joined through") != std::string::npos) {
            loop.stop();
        }
    }

    net::Loop loop;
    std::unique_ptr<Membership> node;
    int starts = 0;
    int diagnoses = 0;
    observe::ContactState contact;
    std::function<void()> onExamine = [] {};
    std::string lost;
};

TEST_F(MembershipTest, StartsAnewUnderItsPortWhenTheClusterSpeaksSerf) {
    node = make(test::anyPort());
    const base::Endpoint before = node->bound();
    readSerf();
    loop.run();
    EXPECT_EQ(starts, 2);
    EXPECT_EQ(node->bound(), before);
    EXPECT_EQ(lost, "");
}

TEST_F(MembershipTest, DoesNotAskWhoAdmitsOnlyServersBeforeAPersonWantsIt) {
    node = make(test::anyPort());
    const dialect::Tags server{{"role", "nomad"}, {"region", "global"}};
    const auto view = test::ViewBuilder("n1.global").alive("n1.global").tags(server).build();
    node->read(*view);
    node->look(diagnosis::ClusterStatus());
    EXPECT_EQ(contact.kind, observe::ContactState::Kind::Refused);
    EXPECT_NE(contact.text.english().find("admit only servers"), std::string::npos);
    EXPECT_FALSE(node->host().joining());
    node->joinNow();
    EXPECT_TRUE(node->host().joining());
}

TEST_F(MembershipTest, SaysThatItsNodeIsGoneWhenItsPortWasTakenMeanwhile) {
    SharedPort second;
    node = make(test::anyPort() + "," + second.address());
    second.take();
    readSerf();
    loop.run();
    EXPECT_FALSE(node);
    EXPECT_EQ(starts, 1);
    EXPECT_EQ(lost, second.address() + " is in use by another program");
}

TEST_F(MembershipTest, SaysNothingOfASilentSeedOnceOthersHaveFoundIt) {
    diagnosis::ContactFinding silent;
    silent.cause = diagnosis::CauseCode::StuckCallback;
    node = make(test::anyPort());
    std::unique_ptr<Membership> other;
    onExamine = [&] {
        loop.post([&] {
            if (!other) {
                other = make(test::anyPort(), "other", node->bound().toString());
                other->joinNow();
            }
        });
    };
    node->joinNow();
    loop.run();
    node->examined(silent);
    EXPECT_EQ(diagnoses, 0);
}

}  // namespace
}  // namespace swimscope::session
