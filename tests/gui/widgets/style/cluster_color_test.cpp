#include "gui/widgets/style/cluster_color.h"

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class ClusterColorTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { ThemeNotifier::instance().apply(ThemeChoice::Light); }

    void usesShadeOfCurrentTheme() {
        QCOMPARE(clusterColors().size(), 7);
        ThemeNotifier::instance().apply(ThemeChoice::Dark);
        QCOMPARE(clusterColor(clusterColors()[3]), Theme::dark().series1);
        ThemeNotifier::instance().apply(ThemeChoice::Light);
        QCOMPARE(clusterColor(clusterColors()[3]), Theme::light().series1);
    }

    void acceptsCustomColorAndDefaultsInvalid() {
        QCOMPARE(clusterColor("#010203").name(), QStringLiteral("#010203"));
        QCOMPARE(clusterColor({}), theme().series6);
        QCOMPARE(clusterColor("no color"), theme().series6);
        QCOMPARE(clusterSwatch(theme().series1, 10).deviceIndependentSize(), QSizeF(10, 10));
    }
};

SWIMSCOPE_GUI_TEST(ClusterColorTest)
#include "cluster_color_test.moc"
