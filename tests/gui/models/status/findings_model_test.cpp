#include "gui/models/status/findings_model.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>

#include "gui/models/common/text_format.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/summary_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class FindingsModelTest : public QObject {
    Q_OBJECT

    static QJsonObject exported(const FindingsModel& model, int row) {
        return QJsonDocument::fromJson(toJson(model.exportRows({row})).toUtf8())
            .array()
            .at(0)
            .toObject();
    }

    static QString cell(const FindingsModel& model, int row, FindingsModel::Column column) {
        return model.index(row, column).data().toString();
    }

private Q_SLOTS:
    void listsAnActiveFinding() {
        FindingsModel model;
        QSignalSpy updated(&model, &FindingsModel::statusUpdated);
        EventBuilder events;
        const base::Instant since = events.instant();
        events.after(5000);
        model.apply(events.add(events::StatusEvaluated{StatusBuilder().dead("g", since)}).take());
        QCOMPARE(updated.count(), 1);
        QCOMPARE(cell(model, 0, FindingsModel::Title), QStringLiteral("Node g is down"));
        QCOMPARE(model.incidentAt(0).lead->time.from, kStart);
        QCOMPARE(cell(model, 0, FindingsModel::Ended), "Active");
        model.tick(kStart + 90s);
        QCOMPARE(cell(model, 0, FindingsModel::Duration), TextFormat::duration(90s));
        QCOMPARE(model.updatedAt().value(), events.now());
    }

    void listsResolvedAfterActive() {
        FindingsModel model;
        EventBuilder events;
        const base::Instant began = events.instant();
        events.after(60000);
        const base::Instant ended = events.instant();
        model.apply(events
                        .add(events::StatusEvaluated{
                            StatusBuilder().dead("g", ended).resolved("h", began, ended)})
                        .take());
        QCOMPARE(model.rowCount(), 2);
        QCOMPARE(model.activeCount(), 1);
        QCOMPARE(model.incidentAt(1).lead->time.from, kStart);
        QCOMPARE(exported(model, 1)["until"].toString(),
                 QStringLiteral("2026-01-02T03:05:05.000Z"));
        QVERIFY(model.toPlainText(1).contains("ended at 2026-01-02"));
    }

    void listsTheHistoryWithinTheRange() {
        HistoryModel history;
        SummaryBuilder builder;
        const auto add = [&](const char* node, int from, int until) {
            builder.finding(diagnosis::CauseCode::Dead, node, diagnosis::Severity::Warning, from,
                            until);
        };
        add("g", 5, 600);
        add("a", 30, 100);
        add("b", 400, 500);
        builder.gap(100, 200).load(history);
        FindingsModel model;
        model.apply(EventBuilder().add(events::StatusEvaluated{StatusBuilder().dead("g")}).take());
        const auto list = [&] {
            model.setHistory(history);
            return rows(model, {FindingsModel::Title}).join("").remove("Node ").remove(" is down");
        };
        QCOMPARE(list(), "gba");
        QCOMPARE(cell(model, 1, FindingsModel::Duration), TextFormat::duration(100s));
        QCOMPARE(cell(model, 2, FindingsModel::Ended), "No longer checked");
        history.seek(SummaryBuilder::at(300));
        QCOMPARE(list(), "gba");
        history.goLive();
        history.setRangeLength(std::chrono::minutes(5));
        QCOMPARE(list(), "gb");
    }

    void durationOmitsTheTimeWithoutObservation() {
        HistoryModel history;
        SummaryBuilder()
            .finding(diagnosis::CauseCode::Dead, "a", diagnosis::Severity::Warning, 30, 450)
            .gap(100, 400)
            .load(history);
        FindingsModel model;
        model.setHistory(history);
        QCOMPARE(cell(model, 0, FindingsModel::Duration), TextFormat::age(120s, true));
        QCOMPARE(model.formatDuration(0, *model.incidentAt(0).lead), TextFormat::age(120s, true));
    }

    void listsALaterFindingWithoutCountingItAsActive() {
        HistoryModel history;
        SummaryBuilder()
            .finding(diagnosis::CauseCode::Dead, "g", diagnosis::Severity::Critical, 400, 600)
            .load(history);
        history.seek(SummaryBuilder::at(300));
        FindingsModel model;
        model.apply(EventBuilder().add(events::StatusEvaluated{StatusBuilder().healthy()}).take());
        model.setHistory(history);
        QCOMPARE(model.rowCount(), 1);
        QCOMPARE(model.activeCount(), 0);
        QVERIFY(cell(model, 0, FindingsModel::Ended).startsWith("after "));
        QVERIFY(!model.acknowledgmentAt(0).findingId);
    }

    void showsTheLastPeriodOfARepeatedIncident() {
        auto status = std::make_shared<diagnosis::ClusterStatus>(
            *StatusBuilder().resolved("g", base::Instant(10s), base::Instant(20s)).build());
        diagnosis::Finding repeated = status->resolvedFindings.front();
        repeated.id = "repeated";
        repeated.since = base::Instant(70s);
        repeated.until = base::Instant(80s);
        status->resolvedFindings.emplace_back(repeated);
        FindingsModel model;
        model.apply(EventBuilder().after(90000).add(events::StatusEvaluated{status}).take());
        QCOMPARE(model.rowCount(), 1);
        const recording::TimeRange extent = model.incidentAt(0).extent;
        QCOMPARE(cell(model, 0, FindingsModel::Began), TextFormat::shortTime(extent.from));
        QCOMPARE(cell(model, 0, FindingsModel::Ended), TextFormat::shortTime(extent.from + 70s));
        QCOMPARE(cell(model, 0, FindingsModel::Duration), TextFormat::age(20s, false));
    }

    void indexesFollowFindings() {
        FindingsModel model;
        EventBuilder events;
        model.apply(events.add(events::StatusEvaluated{StatusBuilder().dead("g")}).take());
        const QPersistentModelIndex selected = model.index(0, 0);
        model.apply(events.add(events::StatusEvaluated{StatusBuilder().dead("g")}).take());
        QCOMPARE(selected.row(), 0);
        const QString key = model.keyAt(0).value();
        model.apply(events
                        .add(events::StatusEvaluated{
                            StatusBuilder().dead("f", base::Instant(20s)).dead("g")})
                        .take());
        QCOMPARE(selected.row(), 1);
        QCOMPARE(model.findRow(key), 1);
        model.apply(
            events.add(events::StatusEvaluated{StatusBuilder().resolved("g", {}, {})}).take());
        QCOMPARE(selected.row(), 0);
        model.clear();
        QCOMPARE(model.findRow(key), -1);
        QCOMPARE(model.rowCount(), 0);
        QVERIFY(!model.headline().isAvailable());
    }

    void exportsAsTextAndJson() {
        FindingsModel model;
        EventBuilder events;
        model.apply(events.add(events::StatusEvaluated{StatusBuilder().dead("g", events.instant())})
                        .take());
        QVERIFY(model.toPlainText(0).contains("- no node reports g as alive"));
        const QJsonObject json = exported(model, 0);
        QCOMPARE(json["cause"].toString(), QStringLiteral("dead"));
        QCOMPARE(json["severity"].toString(), QStringLiteral("warning"));
        QCOMPARE(json["since"].toString(), QStringLiteral("2026-01-02T03:04:05.000Z"));
        QVERIFY(!json.contains("until"));
    }
};

SWIMSCOPE_GUI_TEST(FindingsModelTest)
#include "findings_model_test.moc"
