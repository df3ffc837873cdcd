#include "gui/lab/panels/fault_formatter.h"

#include <QLocale>
#include <QtTest>
#include <string>
#include <vector>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::FaultFormatter;
using swimscope::gui::LabModel;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;
using std::chrono::seconds;

class FaultFormatterTest : public QObject {
    Q_OBJECT

    static QString formatLine(const char* line) {
        LabModel model;
        model.setFrame(labFrame(5));
        const auto action = sim::readAction(line);
        return action ? FaultFormatter::formatAction(model, *action)
                      : QStringLiteral("parse error");
    }
    static std::shared_ptr<sim::LabFrame> frameWithLinks(const sim::LabLinks& links) {
        auto frame = labFrame(5);
        frame->links = std::make_shared<const sim::LabLinks>(links);
        return frame;
    }

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale(QStringLiteral("en_US"))); }
    void cleanup() { QLocale::setDefault(QLocale::c()); }

    void formatsEveryAction_data() {
        QTest::addColumn<QString>("expected");
        const std::vector<std::pair<const char*, const char*>> rows{
            {"kill n-0003", "n-03 killed"},
            {"pause n-0003", "n-03 suspended"},
            {"resume n-0003", "n-03 resumed"},
            {"restart n-0003", "n-03 restarted"},
            {"leave n-0003", "n-03 left gracefully"},
            {"slow n-0003 500ms", "n-03 slowed down"},
            {"cut n-0003 n-0004", "link cut between n-03 and n-04"},
            {"restore n-0003 n-0004", "link restored between n-03 and n-04"},
            {"partition n-0001 | n-0002", "partition created"},
            {"heal", "network and nodes healed"},
            {"loss 20%", "all links: 20% packet loss"},
            {"loss 0%", "all links: no packet loss"},
            {"kill n-0009", "node 9 killed"},
            {"broadcast n-0004 hello", "broadcast from n-04: hello"},
            {"drop 17", "message dropped"},
            {"delay 17 100ms", "message delayed by 100 ms"},
        };
        for (const auto& [line, expected] : rows) {
            QTest::newRow(line) << QString::fromLatin1(expected);
        }
    }
    void formatsEveryAction() {
        QFETCH(QString, expected);
        QCOMPARE(formatLine(QTest::currentDataTag()), expected);
    }

    void listsActionsAtGivenTime() {
        LabModel model;
        auto frame = labFrame(5);
        sim::LabBranch branch;
        branch.id = 1;
        branch.actions = {{{9, base::Instant(seconds(3))}, *sim::readAction("pause n-0002")}};
        frame->branches = std::make_shared<const std::vector<sim::LabBranch>>(1, branch);
        sim::Script script;
        for (sim::HostId host = 1; host <= 5; ++host) {
            script.entries.push_back({base::Instant(seconds(4)), 1, sim::Fault(sim::Kill{host})});
        }
        frame->script = std::make_shared<const sim::Script>(script);
        model.setFrame(frame);
        QCOMPARE(FaultFormatter::formatActionsAt(model, base::Instant(seconds(3))),
                 QStringLiteral("n-02 suspended"));
        QCOMPARE(FaultFormatter::formatActionsAt(model, base::Instant(seconds(5))), QString());
        const QString many = FaultFormatter::formatActionsAt(model, base::Instant(seconds(4)));
        QVERIFY(many.startsWith(QLatin1String("n-01 killed; n-02 killed; n-03 killed; ")));
        QVERIFY(many.contains(QLatin1Char('2')));
    }

    void describesActiveFaults() {
        LabModel model;
        model.setFrame(labFrame(5));
        QCOMPARE(FaultFormatter::formatActiveFaults(model), QStringList());
        QCOMPARE(FaultFormatter::formatNodeLinkFaults(model, 2), QString());
        sim::LabLinks links;
        links.groups = {1, 1, 0, 0, 0};
        links.defaultLink = sim::Link{};
        links.defaultLink->loss = 0.2;
        links.cuts = {{1, 2, false}, {2, 3, true}, {4, 2, true}};
        links.cutCount = 3;
        sim::Link late = *links.defaultLink;
        late.latency = sim::Latency::constant(std::chrono::milliseconds(50));
        links.hostLinks = {{2, late}};
        model.setFrame(frameWithLinks(links));
        const QStringList lines = FaultFormatter::formatActiveFaults(model);
        QVERIFY(lines.contains(QLatin1String("partition: 3 | 2")));
        QVERIFY(lines.contains(QLatin1String("all links: 20% packet loss")));
        QCOMPARE(FaultFormatter::formatNodeLinkFaults(model, 2),
                 QStringLiteral("cut off from n-01; traffic to n-03 blocked; traffic from n-04 "
                                "blocked; latency 50 ms"));
        QCOMPARE(FaultFormatter::formatNodeLinkFaults(model, 1),
                 QStringLiteral("cut off from n-02"));
        QCOMPARE(FaultFormatter::formatNodeLinkFaults(model, 5), QString());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(FaultFormatterTest)
#include "fault_formatter_test.moc"
