#include "gui/lab/map/painting/message_glyph.h"

#include <QSet>
#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::MessageStyle;
using swimscope::gui::theme;
using swimscope::gui::test::countPaintedPixels;
using swimscope::gui::test::renderImage;
namespace sim = swimscope::sim;

class MessageGlyphTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyStyleHasDistinctShape() {
        QSet<QByteArray> seen;
        for (int style = 0; style < static_cast<int>(MessageStyle::Count); ++style) {
            const QImage image = renderImage({20, 20}, theme().surface, [&](QPainter& painter) {
                                     swimscope::gui::paintMessage(
                                         painter, {10, 10}, static_cast<MessageStyle>(style), 0);
                                 }).convertToFormat(QImage::Format_Grayscale8);
            seen.insert(QByteArray(reinterpret_cast<const char*>(image.constBits()),
                                   static_cast<qsizetype>(image.sizeInBytes())));
        }
        QCOMPARE(seen.size(), static_cast<int>(MessageStyle::Count));
    }

    void everyKindHasName() {
        QSet<QString> texts;
        for (int kind = 0; kind <= static_cast<int>(sim::MessageKind::Opaque); ++kind) {
            const auto messageKind = static_cast<sim::MessageKind>(kind);
            texts.insert(swimscope::gui::messageKindLabel(messageKind));
            QVERIFY(!swimscope::gui::messageStyleName(swimscope::gui::messageStyle(messageKind))
                         .isEmpty());
        }
        QCOMPARE(texts.size(), static_cast<int>(sim::MessageKind::Opaque) + 1);
    }

    void stateUpdatesUseGossipStyle() {
        for (const auto kind : {sim::MessageKind::Suspect, sim::MessageKind::Dead,
                                sim::MessageKind::Alive, sim::MessageKind::Gossip}) {
            QCOMPARE(swimscope::gui::messageStyle(kind), MessageStyle::Gossip);
        }
        QCOMPARE(swimscope::gui::messageStyle(sim::MessageKind::Stream), MessageStyle::PushPull);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MessageGlyphTest)
#include "message_glyph_test.moc"
