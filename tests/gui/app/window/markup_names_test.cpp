#include <QAbstractItemView>
#include <QLineEdit>
#include <QTableView>
#include <QTextDocument>

#include "engine/node/app_protocols/tags.h"
#include "engine/simulator/sim/cluster/cluster.h"
#include "gui/pages/console/recipient_field.h"
#include "gui/widgets/style/eliding_proxy_style.h"
#include "tests/gui/support/context_menu.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/truncated_text.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Checks that every page, menu and tool tip displays the names, tags and messages of peers
/// literally.
class MarkupNamesTest : public QObject {
    Q_OBJECT

    /// Starts every text that a peer supplies. Rich text, mnemonics, QString::arg(), phrase
    /// templates and Latin-1 each change it. Its first two letters occur in no other text.
    const QString m_markup = QStringLiteral("zq&lt;<b>%1{0}é");
    std::unique_ptr<WindowFixture> m_app;
    /// The distorted texts, with the place of each.
    QSet<QString> m_distorted;
    /// The kinds of places that have displayed the markup.
    QSet<QString> m_coveredKinds;

    std::string withMarkup(const char* suffix) const { return m_markup.toStdString() + suffix; }

    /// Accepts a markup that ends early, because the text may be wrapped or elided.
    void checkText(const char* kind, const QWidget& widget, const QString& text) {
        const QString marker = m_markup.first(2);
        for (qsizetype at = text.indexOf(marker); at >= 0; at = text.indexOf(marker, at + 1)) {
            const QString shown = text.mid(at, m_markup.size()).section(u'…', 0, 0);
            if (m_markup.startsWith(shown)) {
                m_coveredKinds << kind;
            } else {
                m_distorted << widgetPath(widget) + ' ' + kind + ": " + text;
            }
        }
    }
    void checkToolTip(const char* kind, const QWidget& widget, const QString& tip) {
        const bool isRich = Qt::mightBeRichText(tip);
        checkText(kind, widget, isRich ? QTextDocumentFragment::fromHtml(tip).toPlainText() : tip);
    }
    void checkPaintedText(const char* kind, QWidget& widget) {
        for (const PaintedText& painted : paintedTexts(widget)) {
            checkText(kind, widget, painted.text);
        }
    }
    /// Covers the tool tips that depend on the position, such as those of cells and charts.
    void checkHoverTips(QWidget& widget) {
        constexpr int kStep = 18;
        for (int y = kStep / 2; y < widget.height(); y += kStep) {
            for (int x = kStep / 2; x < widget.width(); x += 3 * kStep) {
                if (!widget.childAt(x, y)) {
                    QHelpEvent event(QEvent::ToolTip, {x, y}, widget.mapToGlobal(QPoint(x, y)));
                    QApplication::sendEvent(&widget, &event);
                    checkToolTip("hover tip", *m_app->window, QToolTip::text());
                }
            }
        }
    }
    void checkWindow() {
        m_app->cluster.drain();
        const QList<QWidget*> children = m_app->window->findChildren<QWidget*>();
        for (QWidget* widget : QList<QPointer<QWidget>>(children.begin(), children.end())) {
            if (widget && widget->isVisible() && widget->window() == m_app->window.get()) {
                checkPaintedText("text", *widget);
                checkToolTip("tool tip", *widget, widget->toolTip());
                checkHoverTips(*widget);
            }
        }
    }
    void checkMenu(QMenu& menu) {
        checkPaintedText("menu", menu);
        for (const QAction* action : menu.actions()) {
            // Qt derives a default tool tip from the text, but a menu does not display that one.
            if (action->toolTip() != QAction(action->text()).toolTip()) {
                checkToolTip("menu tip", menu, action->toolTip());
            }
        }
    }
    void checkCellMenus(QTableView& table, int row) {
        for (int column = 0; column < table.model()->columnCount(); ++column) {
            if (!table.isColumnHidden(column)) {
                table.setCurrentIndex(table.model()->index(row, column));
                withMenu(rightClick(table), [this](QMenu& menu) { checkMenu(menu); });
            }
        }
    }
    /// Selects each of the first rows of the visible tables, for the details and the row menu.
    void checkRows() {
        constexpr int kMaxRows = 4;
        for (QTableView* table : m_app->window->findChildren<QTableView*>()) {
            for (int row = 0;
                 table->isVisible() && row < std::min(kMaxRows, table->model()->rowCount());
                 ++row) {
                table->setCurrentIndex(table->model()->index(row, 0));
                checkWindow();
                checkCellMenus(*table, row);
            }
        }
    }

    /// Starts web-1 and the nodes that end in "-a" to "-d".
    void startCluster(bool isSerf) {
        SimulatedCluster& cluster = m_app->cluster;
        cluster.reset({.nodes = 1, .isSerf = isSerf});
        for (const char* suffix : {"-a", "-b", "-c", "-d"}) {
            QVERIFY(cluster.apply(sim::AddHost{withMarkup(suffix)}));
            const app_protocols::Tags tags{{withMarkup("-key"), withMarkup(suffix)}};
            QVERIFY(
                cluster.apply(sim::SetMeta{findHost(suffix), app_protocols::encodeTagMap(tags)}));
            cluster.advance();
        }
    }
    sim::HostId findHost(const char* suffix) const {
        return m_app->cluster.simulator().find(withMarkup(suffix));
    }

private Q_SLOTS:
    void initTestCase() { ElidingProxyStyle::install(QStringLiteral("Fusion")); }
    void cleanup() { m_app.reset(); }

    void displaysPeerTextLiterally_data() {
        QTest::addColumn<bool>("joins");
        QTest::newRow("observe Serf") << false;
        QTest::newRow("join") << true;
    }
    void displaysPeerTextLiterally() {
        QFETCH(bool, joins);
        m_distorted.clear();
        m_coveredKinds.clear();
        m_app = std::make_unique<WindowFixture>();
        m_app->window->resize(1280, 900);
        startCluster(/*isSerf=*/!joins);
        ConnectionSettings settings;
        settings.mode = joins ? AccessMode::Join : AccessMode::Observe;
        settings.name = withMarkup("-local");
        settings.seeds = {m_app->cluster.seed()};
        settings.acceptedRisks = events::listProgramRisks();
        QCOMPARE(m_app->window->startSession(settings), QString());
        m_app->advance(std::chrono::seconds(20));
        QCOMPARE(m_app->aliveCount(), joins ? 6 : 5);

        if (joins) {
            m_app->cluster.send(m_markup + "-a", m_markup + "-local", withMarkup("-text"));
        }
        m_app->cluster.kill(m_markup + "-b");
        QVERIFY(m_app->cluster.apply(sim::Cut{findHost("-c"), findHost("-d"), /*oneWay=*/true}));
        m_app->advance(std::chrono::seconds(90));
        const QString headline = m_app->bridge->findings().headline().text();
        QVERIFY2(headline.contains(m_markup), qPrintable(headline));

        m_app->visitPages([this](const QString&) { checkWindow(); });
        m_app->window->selectNode(NodeName(withMarkup("-b")));
        m_app->visitPages([this](const QString&) { checkWindow(); });
        m_app->action("actionShowMap").trigger();
        checkWindow();
        m_app->action("actionShowNodes").trigger();
        m_app->action("actionShowMessages").trigger();
        m_app->find<RecipientField>("recipientField")
            .setEntries({{RecipientField::Entry::Kind::Node, m_markup + "-a"}});
        checkRows();

        for (const QString& text : std::as_const(m_distorted)) {
            qWarning("%s", qPrintable(text));
        }
        QCOMPARE(m_distorted.size(), 0);
        for (const char* kind : {"text", "tool tip", "hover tip", "menu"}) {
            QVERIFY2(m_coveredKinds.contains(kind), kind);
        }
    }
};

SWIMSCOPE_GUI_TEST(MarkupNamesTest)
#include "markup_names_test.moc"
