#include "gui/pages/nodes/node_delegate.h"

#include "gui/models/nodes/node_table_model.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"

namespace wire = swimscope::wire;

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class NodeDelegateTest : public QObject {
    Q_OBJECT

    std::unique_ptr<NodeTableModel> m_model;

    QImage cell(int row, int column, int width = 160) {
        NodeDelegate delegate;
        delegate.updateCommonTags(*m_model);
        QStyleOptionViewItem option;
        option.rect = QRect(0, 0, width, kRowHeight);
        return renderImage({width, kRowHeight}, theme().surface, [&](QPainter& painter) {
            delegate.paint(&painter, option, m_model->index(row, column));
        });
    }
    int paintedPixels(int row, int column, int width = 160) {
        return countPaintedPixels(cell(row, column, width), theme().surface);
    }

private Q_SLOTS:
    void init() {
        m_model = std::make_unique<NodeTableModel>();
        EventBuilder builder;
        builder.joined("web-1").joined("web-2").probeAcked("web-1", 3).probeAcked("web-1", 4);
        builder.died("web-2");
        m_model->apply(builder.take());
    }

    void usesStandardRowHeight() {
        const NodeDelegate delegate;
        for (int column = 0; column < NodeTableModel::ColumnCount; ++column) {
            QCOMPARE(delegate.sizeHint({}, m_model->index(0, column)).height(), 26);
        }
    }

    void paintsEveryColumn() {
        const int row = m_model->findRow("web-1");
        for (const int column : {NodeTableModel::StateColumn, NodeTableModel::Name,
                                 NodeTableModel::Address, NodeTableModel::Rtt}) {
            QVERIFY2(paintedPixels(row, column) > 40, qPrintable(QString::number(column)));
        }
    }

    void showsABarOnlyWhereObserversDiffer() {
        namespace poller = swimscope::poller;
        EventBuilder builder;
        m_model->reset({});
        m_model->apply(addPollRound(builder, {MemberViewBuilder("a").add("x").add(
                                                  "y", wire::NodeState::Suspect),
                                              MemberViewBuilder("b").add("x").add("y")})
                           .take());
        const auto bar = [&](const char* name) {
            return countPixels(
                cell(m_model->findRow(NodeName(name)), NodeTableModel::Agreement, 78),
                theme().suspectFill);
        };
        QCOMPARE(bar("x"), 0);
        QVERIFY(bar("y") > 10);
        QVERIFY(paintedPixels(m_model->findRow("y"), NodeTableModel::SuspectedBy, 100) > 0);
    }

    void showsAsManySuspectersAsFit() {
        namespace poller = swimscope::poller;
        EventBuilder builder;
        m_model->reset({});
        for (int i = 0; i < 9; ++i) {
            addPollRound(builder, {MemberViewBuilder("observer-" + std::to_string(i))
                                       .add("y", wire::NodeState::Dead)});
        }
        m_model->apply(builder.take());
        const int wide = paintedPixels(0, NodeTableModel::SuspectedBy, 900);
        const int narrow = paintedPixels(0, NodeTableModel::SuspectedBy, 110);
        QVERIFY(narrow > 0 && narrow < wide);
    }

    void deadAndAliveDifferInGrayscale() {
        const auto gray = [&](const char* name) {
            return cell(m_model->findRow(NodeName(name)), NodeTableModel::StateColumn, 26)
                .convertToFormat(QImage::Format_Grayscale8);
        };
        QVERIFY(gray("web-1") != gray("web-2"));
    }

    void paintsWholeChipsAndCountsTheRest() {
        EventBuilder builder;
        builder.joined("tagged", 1, "role=db dc=eu rack=r17");
        m_model->apply(builder.take());
        const int row = m_model->findRow("tagged");
        QCOMPARE(m_model->record("tagged")->tags.size(), std::size_t(3));
        const int wide = paintedPixels(row, NodeTableModel::Tags, 400);
        const int narrow = paintedPixels(row, NodeTableModel::Tags, 100);
        QVERIFY(narrow > 0);
        QVERIFY(narrow < wide);
        QVERIFY(paintedPixels(row, NodeTableModel::Tags, 40) < narrow);
    }

    void showsTheTagThatDistinguishesTheNodes() {
        m_model->apply(EventBuilder()
                           .joined("x", 1, "app=shop dc=eu zone=a")
                           .joined("y", 1, "app=shop dc=eu zone=b")
                           .take());
        QVERIFY(cell(m_model->findRow("x"), NodeTableModel::Tags, 110) !=
                cell(m_model->findRow("y"), NodeTableModel::Tags, 110));
    }

    void showsTheZoneInsteadOfAnId() {
        m_model->apply(EventBuilder()
                           .joined("x", 1, "zone=eu-west-1a id=" + std::string(32, '1'))
                           .joined("y", 1, "zone=eu-west-1a id=" + std::string(32, '2'))
                           .take());
        QCOMPARE(cell(m_model->findRow("x"), NodeTableModel::Tags, 280),
                 cell(m_model->findRow("y"), NodeTableModel::Tags, 280));
    }

    void highlightsChangedMetadata() {
        EventBuilder builder;
        m_model->apply(builder.joined("x", 1, "role=web").take());
        const auto tint = [this] {
            return cell(m_model->findRow("x"), NodeTableModel::Tags).pixelColor(150, 2);
        };
        QVERIFY(tint() != theme().warningTint);
        m_model->apply(builder.joined("x", 2, "role=drained").take());
        QCOMPARE(tint(), theme().warningTint);
    }

    void shortHistoryFillsTheSparkline() {
        const QImage start = cell(m_model->findRow("web-1"), NodeTableModel::Rtt, 130)
                                 .copy(0, 0, 25, kRowHeight - 2);
        QVERIFY(countPaintedPixels(start, theme().surface) > 0);
    }

    void longTagDoesNotHideTheOtherTags() {
        EventBuilder builder;
        const std::string id = "id=" + std::string(100, 'f');
        m_model->apply(builder.joined("two", 1, id + " role=db").take());
        QVERIFY(paintedPixels(m_model->findRow("two"), NodeTableModel::Tags, 200) >
                paintedPixels(m_model->findRow("two"), NodeTableModel::Tags, 40));
    }
};

SWIMSCOPE_GUI_TEST(NodeDelegateTest)
#include "node_delegate_test.moc"
