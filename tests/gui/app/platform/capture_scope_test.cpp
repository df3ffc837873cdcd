#include "gui/app/platform/capture_scope.h"

#include "tests/gui/support/test_program.h"

namespace swimscope::gui::test {

class CaptureScopeTest : public QObject {
    Q_OBJECT

    static std::vector<base::Endpoint> parseNodes(const QString& text) {
        std::vector<base::Endpoint> nodes;
        for (const QString& node : text.split(u' ')) {
            nodes.push_back(base::Endpoint::parse(node.toStdString()).value());
        }
        return nodes;
    }

private Q_SLOTS:
    void countsOnlyNodesWhoseWholeTrafficPassesThisHost_data() {
        QTest::addColumn<QString>("nodes");
        QTest::addColumn<int>("count");
        QTest::newRow("loopback") << "127.0.0.2:1 127.0.0.2:2 [::1]:1" << 3;
        QTest::newRow("own address and LAN") << "10.0.0.1:1 10.0.0.1:2 10.0.0.2:1" << 2;
        QTest::newRow("containers") << "172.17.0.2:1 172.17.9.3:1 172.18.0.2:1" << 2;
        QTest::newRow("IPv6 containers") << "[fd00::2]:1 [fd01::2]:1 [fe80::2]:1" << 1;
        QTest::newRow("mapped") << "[::ffff:172.17.0.2]:1" << 1;
        QTest::newRow("one host behind a veth") << "10.9.0.2:1 10.9.0.2:2" << 2;
        QTest::newRow("sibling containers") << "10.9.0.1:1 10.9.0.2:1 10.9.0.3:1" << 1;
    }
    void countsOnlyNodesWhoseWholeTrafficPassesThisHost() {
        using enum platform::LocalNetwork::Kind;
        const auto ip = [](const char* text) { return platform::parseAddress(text).value(); };
        const std::vector<platform::LocalNetwork> networks{
            {ip("10.0.0.1"), ip("255.255.255.0"), Other},
            {ip("172.17.0.1"), ip("255.255.0.0"), ContainerBridge},
            {ip("fd00::1"), ip("ffff:ffff::"), ContainerBridge},
            {ip("fe80::1"), ip("ffff:ffff::"), ContainerBridge},
            {ip("10.9.0.1"), ip("255.255.255.0"), Veth}};
        QFETCH(QString, nodes);
        QTEST(countCapturableNodes(parseNodes(nodes), networks), "count");
    }

    void theCommandAdmitsThePortsOfAllNodes() {
        QCOMPARE(formatTcpdumpCommand(parseNodes("10.0.0.1:8301 10.0.0.2:7946 10.0.0.3:7946")),
                 "sudo tcpdump -i any -w gossip.pcap port 7946 or port 8301");
        QVERIFY(formatTcpdumpCommand(parseNodes("[::2]:1 [::2]:2 [::2]:3 [::2]:4 [::2]:9"))
                    .endsWith(" portrange 1-9"));
    }
};

}  // namespace swimscope::gui::test

using swimscope::gui::test::CaptureScopeTest;
SWIMSCOPE_GUI_TEST(CaptureScopeTest)
#include "capture_scope_test.moc"
