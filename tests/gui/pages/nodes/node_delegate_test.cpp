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

    void highlightsOnlyTheChangedTag() {
        EventBuilder builder;
        m_model->reset({});
        m_model->apply(builder.joined("x", 1, "role=web zone=a").take());
        m_model->apply(builder.joined("x", 2, "role=drained zone=a").take());
        QCOMPARE(cell(0, NodeTableModel::ColumnCount).pixelColor(150, 2), theme().warningTint);
        QCOMPARE(cell(0, NodeTableModel::ColumnCount + 1).pixelColor(150, 2), theme().surface);
    }

    void emphasizesOnlyExceptionsToACommonValue() {
        EventBuilder builder;
        builder.joined("a", 1, "version=1.4.2 zone=a").joined("b", 1, "version=1.4.2 zone=a");
        builder.joined("c", 1, "version=1.4.2 zone=b").joined("d", 1, "version=1.5.0 zone=c");
        m_model->apply(builder.take());
        QStringList emphasized;
        for (int row = 0; row < m_model->rowCount(); ++row) {
            for (int column = NodeTableModel::ColumnCount; column < m_model->columnCount();
                 ++column) {
                if (countPixels(cell(row, column), theme().warningTint) > 100) {
                    emphasized << m_model->index(row, column).data().toString();
                }
            }
        }
        QCOMPARE(emphasized, QStringList{"1.5.0"});
    }

    void shortHistoryFillsTheSparkline() {
        const QImage start = cell(m_model->findRow("web-1"), NodeTableModel::RttTrend, 130)
                                 .copy(0, 0, 25, kRowHeight - 2);
        QVERIFY(countPaintedPixels(start, theme().surface) > 0);
    }
};

SWIMSCOPE_GUI_TEST(NodeDelegateTest)
#include "node_delegate_test.moc"
