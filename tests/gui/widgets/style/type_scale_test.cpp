#include "gui/widgets/style/type_scale.h"

#include <QApplication>
#include <QFontMetrics>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class TypeScaleTest : public QObject {
    Q_OBJECT

    QFont m_before;

private Q_SLOTS:
    void init() { m_before = QApplication::font(); }
    void cleanup() { QApplication::setFont(m_before); }

    void growsWithTheDesktopsFont() {
        QFont font = m_before;
        font.setPointSizeF(20);
        QApplication::setFont(font);
        QCOMPARE(fontForRole(FontRole::Body).pointSizeF(), 20.0);
        QVERIFY(fontForRole(FontRole::Page).pointSizeF() > 30);
        QVERIFY(fontForRole(FontRole::Small).pointSizeF() < 20);
        QVERIFY(fontForRole(FontRole::Mono).pointSizeF() > 18);
    }

    void ordersRolesBySize() {
        const auto size = [](FontRole role) { return fontForRole(role).pointSizeF(); };
        QVERIFY(size(FontRole::Tiny) < size(FontRole::Small));
        QVERIFY(size(FontRole::Small) < size(FontRole::Body));
        QVERIFY(size(FontRole::Body) < size(FontRole::Title));
        QVERIFY(size(FontRole::Title) < size(FontRole::Page));
        QVERIFY(fontForRole(FontRole::Heading).weight() > fontForRole(FontRole::Body).weight());
    }

    void raisesSmallBodyFont() {
        QFont font = m_before;
        font.setPointSizeF(7);
        QApplication::setFont(font);
        applyBodyFont();
        QCOMPARE(QApplication::font().pointSizeF(), 10.0);
        font.setPointSizeF(14);
        QApplication::setFont(font);
        applyBodyFont();
        QCOMPARE(QApplication::font().pointSizeF(), 14.0);
    }

    void elidesNamesInTheMiddle() {
        const QString name = "web-frontend-production-eu-west-0017";
        const QFont font = fontForRole(FontRole::Body);
        const QString cut = elideMiddle(name, font, 120);
        QVERIFY(QFontMetrics(font).horizontalAdvance(cut) <= 120);
        QVERIFY(cut.startsWith("we"));
        QVERIFY(cut.endsWith("17"));
        QCOMPARE(elideMiddle("web-1", font, 500), QStringLiteral("web-1"));
    }

    void keepsTrailingNumberOfDottedName() {
        const QFont font = fontForRole(FontRole::Body);
        const QString name = "prod.eu-west.a-rather-long-node-name-0001";
        for (const int width : {60, 100}) {
            QVERIFY2(elideMiddle(name, font, width).endsWith("01"), qPrintable(name));
        }
    }

    void elidesSentencesAtTheEnd() {
        const QFont font = fontForRole(FontRole::Body);
        const QString name = "ip-10-12-200-31.eu-central-1.compute.internal";
        for (const QString pattern :
             {"Suspected by %1; will be declared dead in 5 s", "节点%1未响应，将被宣告失效",
              R"({"host":"%1","price":1999})"}) {
            const QString text = pattern.arg(name);
            const QString elided =
                elideText(text, font, QFontMetrics(font).horizontalAdvance(text) - 20);
            QVERIFY2(elided.contains(name) && elided.endsWith(QChar(0x2026)), qPrintable(elided));
        }
    }

    void keepsRealNamesDistinct() {
        for (const QString pattern :
             {"ip-10-12-200-3%1.eu-central-1.compute.internal",
              "ip-10-12-200-3%1.eu-central-1.compute.internal.dc1",
              "loki-distributor-7d9f8c6b5d-x2k4%1", "01MBBVZZTW7X4C69SKC8NVVKZ%1"}) {
            for (const int width : {70, 120, 180}) {
                const QFont font = fontForRole(FontRole::Body);
                const QString elided = elideText(pattern.arg(1), font, width);
                QVERIFY2(elided != elideText(pattern.arg(2), font, width), qPrintable(elided));
            }
        }
    }

    void keepsHostsInSameDomainDistinct() {
        const QFont font = fontForRole(FontRole::Body);
        const QString domain = ".store-headless.production.svc.cluster.local";
        for (const int width : {100, 200}) {
            const QString elided = elideMiddle("store-gateway-zone-a-11" + domain, font, width);
            QVERIFY2(elided.contains("11"), qPrintable(elided));
            QVERIFY(QFontMetrics(font).horizontalAdvance(elided) <= width);
        }
    }
};

SWIMSCOPE_GUI_TEST(TypeScaleTest)
#include "type_scale_test.moc"
