#include "gui/lab/space_time/trace_text.h"

#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::LaneFilter;
using swimscope::gui::layoutTrace;
using swimscope::gui::TraceAnnotation;
using swimscope::gui::TraceText;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::suspicionAndRefutation;

namespace swim = swimscope::swim;

class TraceTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void formatsNotes() {
        LabModel model;
        model.setFrame(labFrame(6));
        const auto trace = suspicionAndRefutation();
        const auto digest = layoutTrace(*trace, LaneFilter::Participants);
        QStringList texts;
        for (const TraceAnnotation& note : digest.annotations) {
            texts << TraceText::formatAnnotation(model, *trace, note);
        }
        QCOMPARE(texts, QStringList({"isolated", "ping 88 (lost)", "suspects n-03",
                                     "refutes (incarnation 2)"}));
    }

    void toolTipShowsPayload() {
        LabModel model;
        model.setFrame(labFrame(6));
        const auto trace = suspicionAndRefutation();
        const QString lost = TraceText::formatToolTip(model, 3, trace->messages[0]);
        QVERIFY(lost.startsWith(QStringLiteral("n-02 \u2192 n-03, ping 88 (lost)")));
        QVERIFY(lost.contains(QStringLiteral("Lost in transit")));
        const QString suspicion = TraceText::formatToolTip(model, 3, trace->messages[3]);
        QVERIFY(suspicion.contains(QStringLiteral("Update: n-03 is suspect (incarnation 1)")));
        QVERIFY(suspicion.contains(QStringLiteral("60.0 ms")));
    }

    void summarizesWindow() {
        LabModel model;
        model.setFrame(labFrame(6));
        auto trace = *suspicionAndRefutation();
        const auto summary = [&] {
            return TraceText::formatSummary(model, trace,
                                            layoutTrace(trace, LaneFilter::Participants));
        };
        QCOMPARE(
            summary(),
            QStringLiteral("n-03 was suspected and refuted the suspicion with incarnation 2."));
        trace.stateChanges.resize(6);
        QCOMPARE(summary(), QStringLiteral("No node suspects n-03 in this time range."));
        for (auto& entry : trace.stateChanges) {
            entry.state = entry.observer == 3 ? entry.state : swim::State::Dead;
        }
        QCOMPARE(summary(), QStringLiteral("5 node(s) report n-03 as dead in this time range."));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(TraceTextTest)
#include "trace_text_test.moc"
