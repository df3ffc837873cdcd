#include "gui/models/map/short_names.h"

#include <QRandomGenerator>

#include "tests/gui/support/test_program.h"

class ShortNamesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void keepsWhatDiffers_data() {
        QTest::addColumn<QString>("names");
        QTest::addColumn<QString>("labels");
        QTest::newRow("prefix") << "production-payments-worker-1 production-payments-worker-12"
                                << "…worker-1 …worker-12";
        QTest::newRow("suffix") << "web1-production-eu-central web2-production-eu-central"
                                << "web1… web2…";
        QTest::newRow("roles and zones")
            << "prod-ingester-7f9c6d5b8-03.cn-hangzhou-b prod-ingester-7f9c6d5b8-12.cn-hangzhou-c "
               "prod-querier-7f9c6d5b8-01.cn-hangzhou-a"
            << "ingester…03 ingester…12 querier…01";
        QTest::newRow("two deployments")
            << "loki-distributor-7d9f8c6b5d-x2k4p loki-distributor-7d9f8c6b5d-m9qzt "
               "loki-querier-5c6d7f8b9-hw7rn loki-querier-5c6d7f8b9-b4lsd"
            << "distributor…x2k4p distributor…m9qzt querier…hw7rn querier…b4lsd";
        QTest::newRow("only the domain differs")
            << "gateway.eu-central.example.com gateway.us-east.example.com"
            << "…eu …us";
        QTest::newRow("addresses as names")
            << "ip-10-12-200-31.ec2.internal ip-10-12-201-10.us.compute.internal"
            << "…12-200-31 …12-201-10";
        QTest::newRow("a short family")
            << "consul-server-1 consul-server-2 production-payments-worker-1 "
               "production-payments-worker-2"
            << "consul-server-1 consul-server-2 production…1 production…2";
        for (const char* whole : {"eu-web-1 eu-web-2", "server.datacenter1 server.datacenter2",
                                  "the-only-node-of-the-cluster"}) {
            QTest::newRow(whole) << whole << whole;
        }
    }

    void keepsWhatDiffers() {
        QFETCH(QString, names);
        QFETCH(QString, labels);
        QCOMPARE(swimscope::gui::shortenNodeNames(names.split(' ')).join(' '), labels);
    }

    void givesEachNameItsOwnLabel() {
        const QStringList parts{
            "production-payments-worker", "-", ".", "1", "-1", ".eu", "…", "节点"};
        QRandomGenerator random(1);
        for (int round = 0; round < 2000; ++round) {
            QStringList names(5);
            for (QString& name : names) {
                for (int count = random.bounded(1, 6); count > 0; --count) {
                    name += parts[random.bounded(parts.size())];
                }
            }
            names.removeDuplicates();
            QStringList labels = swimscope::gui::shortenNodeNames(names);
            labels.removeDuplicates();
            labels.removeAll(QString());
            QVERIFY2(labels.size() == names.size(), qPrintable(names.join(' ')));
        }
    }
};

SWIMSCOPE_GUI_TEST(ShortNamesTest)
#include "short_names_test.moc"
