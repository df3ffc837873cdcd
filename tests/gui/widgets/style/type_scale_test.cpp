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

    void elidesNamesBeforeEndOfSentence() {
        const QFont font = fontForRole(FontRole::Body);
        const QFontMetrics metrics(font);
        const auto cut = [&](const QString& text, double share) {
            const int available = static_cast<int>(metrics.horizontalAdvance(text) * share);
            const QString elided = elideText(text, font, available);
            return metrics.horizontalAdvance(elided) <= available ? elided : QString();
        };
        const QString name = "01MAMXSVCDQ8Y2TK5W7ZQGN6";
        for (const QString& text : {"gossip from " + name, "由 " + name, "来自" + name}) {
            const QString elided = cut(text, 0.7);
            QVERIFY2(elided.endsWith("GN6") && elided.startsWith(text.left(3)), qPrintable(elided));
        }
        const QString both = cut(name + " suspects web-production-0017; it refutes", 0.7);
        QVERIFY2(both.contains("GN6 suspects we") && both.contains("17; it refutes"),
                 qPrintable(both));
        const QString prose = cut("nobody knows the configuration of the others", 0.7);
        QVERIFY2(prose.startsWith("nobody knows the conf") && prose.endsWith(QChar(0x2026)),
                 qPrintable(prose));
        QVERIFY(cut(name, 0.5).endsWith("N6"));
        QVERIFY(
            cut("user: {\"key\":\"color\",\"value\":\"red\"} · msgpack", 0.7).contains("color"));
        QCOMPARE(elideText("web-1 is alive", font, 500), QStringLiteral("web-1 is alive"));
    }

    void keepsTheNameIfTheSentenceCannotFit() {
        const QFont font = fontForRole(FontRole::Body);
        const QString start =
            "Dead since 03:49:25. Declared dead by swimscope-vm. No longer probed";
        const QString elided =
            elideText(start + " by its peers since 03:50:00. The agents list the node.", font,
                      QFontMetrics(font).horizontalAdvance(start));
        QVERIFY2(elided.contains("by swimscope-vm. No"), qPrintable(elided));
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
