#include <QHeaderView>
#include <QTableView>

#include "engine/monitor/diagnosis/findings/node_label.h"
#include "gui/widgets/wrapping_label.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// The Cluster tab with the names, addresses and metadata of real deployments.
class RealDataTest : public QObject {
    Q_OBJECT

    static constexpr int kNodeCount = 7;
    static constexpr int kMessageCount = 6;

    Script m_script;
    std::unique_ptr<WindowFixture> m_app;

    QTableView& table(const char* name) const { return m_app->find<QTableView>(name); }

    /// Shows seven nodes, an active finding and six messages. The patterns take a node's number.
    void showCluster(QSize size, const QString& name, const QString& ip) {
        m_app->window->resize(size);
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(m_app->window->startSession(settings), QString());

        const std::string first = name.arg(1).toStdString();
        auto status = std::make_shared<diagnosis::ClusterStatus>(
            *StatusBuilder(kNodeCount)
                 .finding(diagnosis::CauseCode::Dead, first, diagnosis::Severity::Warning)
                 .headline(diagnosis::Health::Warning, base::verbatim("Node down: " + first))
                 .build());
        for (int i = 1; i <= kNodeCount; ++i) {
            const QString pattern =
                R"({"http":808%1,"role":"payment","version":"1.4.%2","zone":"eu-central-%3"})";
            const std::string meta = pattern.arg(i).arg(i / kNodeCount).arg(i % 3).toStdString();
            diagnosis::NodeEvaluation node;
            node.nodeVerdict = {diagnosis::Verdict::Alive};
            node.wasEverListed = true;
            status->members.append(
                {wire::Identity::create({name.arg(i).toStdString(),
                                         {*base::IpAddress::parse(ip.arg(i).toStdString()), 7946},
                                         base::asBytes(meta)}),
                 node});
        }
        EventBuilder builder;
        builder.add(events::StatusEvaluated{status});
        for (int i = 1; i <= kNodeCount; ++i) {
            builder.probeAcked(name.arg(i).toStdString(), 10.5 + i);
        }
        for (int i = 1; i <= kMessageCount; ++i) {
            builder.after(1000).message(name.arg(i).toStdString(), payload(i).toStdString());
        }
        m_script.records = builder.take();
        m_app->cluster.drain();
    }

    static QString payload(int number) {
        return QString(R"({"sku":"A-104%1","price":1999})").arg(number);
    }

    /// Returns those of `texts` that are not painted whole in a fully visible row.
    static QString findMissing(const QTableView& view, int row, QStringList texts) {
        const QRect area(0, view.rowViewportPosition(row), view.viewport()->width(),
                         view.rowHeight(row));
        if (!view.isVisible() || !view.viewport()->rect().contains(area)) {
            return QString("row %1").arg(row);
        }
        QString painted;
        for (const PaintedText& line : paintedTexts(*view.viewport())) {
            if (QRectF(area).contains(line.bounds)) {
                painted += line.text;
            }
        }
        texts.removeIf([&](const QString& text) { return painted.contains(text); });
        return texts.join(", ");
    }

    QList<int> measureLayout() const {
        m_app->cluster.drain();
        QList<int> sizes;
        for (const char* name : {"nodeTable", "messageTable"}) {
            sizes << table(name).width() << table(name).height();
            for (int column = 0; column < table(name).model()->columnCount(); ++column) {
                sizes << table(name).columnWidth(column);
            }
        }
        return sizes;
    }

private Q_SLOTS:
    void init() {
        m_script = {};
        m_app = std::make_unique<WindowFixture>([this](const ConnectionSettings&) {
            return std::unique_ptr<session::Session>(std::make_unique<ScriptedSession>(m_script));
        });
    }
    void cleanup() { m_app.reset(); }

    void showsSevenNodesAndSixMessagesBesideTheInspector() {
        const QString name = "payment-service-0%1";
        showCluster({1280, 720}, name, "192.168.180.13%1");
        QVERIFY(m_app->bridge->liveHeadline().isAlarm());
        const QList<int> layout = measureLayout();
        m_app->window->selectNode("payment-service-03");
        QVERIFY(m_app->find<QWidget>("nodeDetails").isVisible());
        QCOMPARE(measureLayout(), layout);
        QCOMPARE(m_app->window->size(), QSize(1280, 720));
        for (int i = 1; i <= kNodeCount; ++i) {
            const QStringList facts{"alive",
                                    name.arg(i),
                                    QString("192.168.180.13%1:7946").arg(i),
                                    QString("1%1.5 ms").arg(i),
                                    QString("1.4.%1").arg(i / kNodeCount),
                                    QString("eu-central-%1").arg(i % 3)};
            QCOMPARE(findMissing(table("nodeTable"), i - 1, facts), QString());
        }
        const QTableView& console = table("messageTable");
        for (int i = 1; i <= kMessageCount; ++i) {
            const int row = console.model()->rowCount() - kMessageCount + i - 1;
            const QString time = console.model()->index(row, ConsoleRow::Time).data().toString();
            QCOMPARE(findMissing(console, row, {time, name.arg(i), payload(i)}), QString());
        }
    }

    void keepsNameAddressAndRttWhole_data() {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("ip");
        const char* host = "ip-10-12-200-3%1.eu-central-1.compute.internal";
        QTest::newRow("EC2") << QSize(1280, 720) << host << "10.12.200.3%1";
        QTest::newRow("EC2, large") << QSize(1920, 1080) << host << "10.12.200.3%1";
        QTest::newRow("pod, IPv6") << QSize(1280, 720) << "loki-distributor-7d9f8c6b5d-x2k4%1"
                                   << "2001:db8:85a3:8d3:1319:8a2e:370:734%1";
        QTest::newRow("ULID, small")
            << QSize(760, 480) << "01MBBVZZTW7X4C69SKC8NVVKZ%1" << "192.168.180.13%1";
    }

    void keepsNameAddressAndRttWhole() {
        QFETCH(QSize, size);
        QFETCH(QString, name);
        QFETCH(QString, ip);
        showCluster(size, name, ip);
        const QString host = name.arg(1).section('.', 0, 0);
        const QString shown = diagnosis::isGeneratedName(host.toStdString()) ? host.right(6) : host;
        QTRY_COMPARE(findMissing(table("nodeTable"), 0, {shown, ip.arg(1), "11.5 ms"}), QString());
    }

    void labelsAGeneratedNameByItsAddress() {
        const QString name = "01MBBVZZTW7X4C69SKC8NVVKZ%1";
        showCluster({1280, 720}, name, "10.0.0.%1");
        m_app->window->selectNode(NodeName(name.arg(3).toStdString()));
        const QString label = "10.0.0.3:7946";
        const auto paints = [](QWidget& view, const QString& text) {
            return std::ranges::any_of(paintedTexts(view), [&](const PaintedText& line) {
                return line.text.contains(text);
            });
        };
        for (const char* view : {"nodeTable", "messageTable"}) {
            QVERIFY2(paints(*table(view).viewport(), label), view);
            QVERIFY2(!paints(*table(view).viewport(), "01MBB"), view);
        }
        QCOMPARE(m_app->find<WrappingLabel>("nodeName").text(), label);
    }
};

SWIMSCOPE_GUI_TEST(RealDataTest)
#include "real_data_test.moc"
