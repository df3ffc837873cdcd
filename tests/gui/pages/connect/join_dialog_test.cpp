#include "gui/pages/connect/join_dialog.h"

#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <string_view>

#include "engine/node/app_protocols/tags.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/sensor_schema.h"

namespace swimscope::gui::test {

class JoinDialogTest : public QObject {
    Q_OBJECT

    static events::JoinPlan makePlan(std::string_view peerMeta) {
        events::JoinPlan plan;
        plan.name = "scope";
        plan.app = "plain";
        plan.meta = base::toBytes("{}");
        plan.risks = {{events::JoinRisk::Kind::UnknownProgram, base::verbatim("risk")}};
        plan.peerName = "n1";
        plan.peerMeta = base::toBytes(peerMeta);
        return plan;
    }
    static QStringList readComparison(const JoinDialog& dialog) {
        const auto cells = dialog.findChildren<QLabel*>("joinFieldCell");
        QStringList rows;
        for (const QLineEdit* field : dialog.findChildren<QLineEdit*>("joinField")) {
            const qsizetype key = 3 + 2 * rows.size();
            rows << cells[key]->text() + '|' + cells[key + 1]->text() + '|' +
                        (field->text().isEmpty() ? field->placeholderText() : field->text());
        }
        return rows;
    }
    static void typeFields(const JoinDialog& dialog, QStringList values) {
        for (QLineEdit* field : dialog.findChildren<QLineEdit*>("joinField")) {
            field->setFocus();
            field->selectAll();
            QTest::keyClick(field, Qt::Key_Delete);
            QTest::keyClicks(field, values.takeFirst());
        }
    }

private Q_SLOTS:
    void startsWithEachEffectAndTheRisksThatHaveACheckBox() {
        using Kind = events::JoinRisk::Kind;
        events::JoinPlan plan = makePlan("id=1");
        plan.risks = {{Kind::UnknownProgram, base::verbatim("Dials 10.0.0.1:80. Reason.")},
                      {Kind::UnknownProgram, base::verbatim("Assigns work.")},
                      {Kind::Membership, base::verbatim("Minor.")},
                      {Kind::Merge, base::verbatim("Merges. Forever.")}};
        JoinDialog dialog(plan, "kv", false, nullptr);
        dialog.show();
        const auto readLabels = [&dialog] {
            QStringList texts{dialog.findChild<QLabel*>("joinMainRisk")->text()};
            for (const QLabel* label :
                 dialog.findChild<QWidget*>("joinPlan")->findChildren<QLabel*>()) {
                if (label->isVisible()) {
                    texts << label->text();
                }
            }
            return texts.join('|');
        };
        QVERIFY(readLabels().startsWith("Dials 10.0.0.1:80.\nAssigns work.|Merges. Forever.|"));
        QVERIFY(!readLabels().contains("Minor."));
        QVERIFY(dialog.findChild<QWidget*>("joinComparison")->isVisible());
        dialog.findChild<QPushButton*>("joinDetailsButton")->click();
        QVERIFY(readLabels().contains("Reason.") && readLabels().contains("Minor."));
        QVERIFY(dialog.findChild<QWidget*>("joinMetaText")->isVisible());
    }

    void checksAnEditedName() {
        events::JoinPlan plan = makePlan("");
        plan.risks.front().kind = events::JoinRisk::Kind::NameReuse;
        const JoinDialog dialog(plan, "kv", false, nullptr,
                                [](const std::string& name) { return name == "n1"; });
        auto& field = *dialog.findChild<QLineEdit*>("joinName");
        const auto& join = *dialog.findChild<QPushButton*>("confirmDo");
        for (const QString& name : QStringList{"n1", "", QString(256, 'x'), "scope "}) {
            field.setText(name);
            QVERIFY2(!join.isEnabled(), qPrintable(name));
        }
        field.setText("free");
        QVERIFY(join.isEnabled());
        QVERIFY(dialog.editedName() == "free");
    }

    void marksTheMissingFieldsWhileTheUserEdits() {
        JoinDialog dialog(makePlan("\x82\xa2id\x07\xa4role\xa2"
                                   "db"),
                          "kv", false, nullptr);
        QCOMPARE(readComparison(dialog), (QStringList{"id|7|Optional", "role|db|Optional"}));
        dialog.findChild<QPlainTextEdit*>("joinMetaText")->setPlainText(R"({"role": "monitor"})");
        QCOMPARE(readComparison(dialog), (QStringList{"id|7|Optional", "role|db|monitor"}));
        QVERIFY(dialog.findChild<QLabel*>("joinFieldNote")->text().contains("uses msgpack"));
        QVERIFY(dialog.findChild<QLabel*>("joinOtherRisks")->text().contains("Damage"));
    }

    void marksNoAddressOrPortAsOptional() {
        const JoinDialog dialog(
            makePlan("grpcPort=9090 http=10.4.1.2:8080 image=redis:7 transport=tcp weight=100"),
            "kv", false, nullptr);
        QCOMPARE(readComparison(dialog),
                 (QStringList{"grpcPort|9090|Needed if nodes connect to it",
                              "http|10.4.1.2:8080|Needed if nodes connect to it",
                              "image|redis:7|Optional", "transport|tcp|Optional",
                              "weight|100|Optional"}));
    }

    void leadsWithMissingFieldsOnlyIfTheyAreTheNewRisk() {
        using Kind = events::JoinRisk::Kind;
        events::JoinPlan plan = makePlan(R"({"id":1})");
        plan.risks = {{Kind::MissingFields, base::verbatim("Missing.")},
                      {Kind::UnknownProgram, base::verbatim("Loses broadcasts.")}};
        const JoinDialog first(plan, "kv", false, nullptr);
        QCOMPARE(first.findChild<QLabel*>("joinMainRisk")->text(), "Loses broadcasts.");
        QVERIFY(first.findChild<QLabel*>("joinFieldNote")->text().contains("zero or empty"));
        plan.risks.back().needsConsent = false;
        const JoinDialog again(plan, "kv", false, nullptr);
        QVERIFY(again.findChild<QLabel*>("joinMainRisk")->text().contains("missing metadata"));
    }

    void fieldsTakeTheTypesAndNestingOfThePeer() {
        events::JoinPlan plan =
            makePlan("{\"a.b\":\"1\",\"http\":{\"port\":80,\"tls\":true},\"role\":\"db\"}");
        plan.meta = base::toBytes("{       }");
        const JoinDialog dialog(plan, "kv", false, nullptr);
        typeFields(dialog, {"2", "8080", "false", "on call"});
        QVERIFY(dialog.edits().meta ==
                base::toBytes(
                    "{       \"a.b\":\"2\",\"http\":{\"port\":8080,\"tls\":false},\"role\":\"on "
                    "call\"}"));
        typeFields(dialog, {"", "", "", ""});
        QVERIFY(dialog.edits() == JoinConsent());
    }

    void encodesMetadataWithFieldNames() {
        events::JoinPlan plan = makePlan("\x0a\x01z\x10\x02");
        plan.meta.clear();
        JoinDialog dialog(plan, "kv", false, nullptr);
        dialog.useSchema(swimscope::test::loadSensorSchema({"meta=Reading"}));
        QVERIFY(dialog.findChildren<QLabel*>("joinFieldCell").last()->text().contains("room"));
        dialog.findChild<QPlainTextEdit*>("joinMetaText")
            ->insertPlainText(R"(protobuf({"temp": -1}))");
        QVERIFY(dialog.edits().meta == base::toBytes("\x10\x01"));
    }

    void fieldsTakeTheFormatOfThePeer() {
        const auto enterId = [](const events::JoinPlan& plan) {
            const JoinDialog dialog(plan, "kv", false, nullptr);
            typeFields(dialog, {"8"});
            return dialog.edits().meta;
        };
        QVERIFY(enterId(makePlan("\x81\xa2id\x07")) == base::toBytes("\x81\xa2id\x08"));
        QVERIFY(enterId(makePlan("id=7")) == base::toBytes("id=8"));
        events::JoinPlan serf = makePlan("");
        serf.app = "serf";
        serf.meta = app_protocols::encodeTagMap({{"swimscope", "1"}});
        serf.peerMeta = app_protocols::encodeTagMap({{"id", "7"}});
        QVERIFY(enterId(serf) == app_protocols::encodeTagMap({{"id", "8"}, {"swimscope", "1"}}));
    }

    void anEditCopiesNoOtherValueOfAGobPeer() {
        // struct{ ID, Port int }{3, 7}, as encoding/gob writes it.
        events::JoinPlan plan = makePlan(std::string_view(
            "\x21\x7f\x03\x01\x01\x04Meta\x01\xff\x80\x00\x01\x02\x01\x02ID\x01\x04"
            "\x00\x01\x04Port\x01\x04\x00\x00\x00\x07\xff\x80\x01\x06\x01\x0e\x00",
            42));
        plan.meta.clear();
        const JoinDialog dialog(plan, "kv", false, nullptr);
        QCOMPARE(readComparison(dialog), (QStringList{"ID|3|Optional", "Port|7|Optional"}));
        typeFields(dialog, {"9", ""});
        QCOMPARE(readComparison(dialog), (QStringList{"ID|3|9", "Port|7|Empty"}));
    }

    void typingMovesNothing() {
        events::JoinPlan plan = makePlan("{\"role\":\"db\"}");
        plan.risks.front().kind = events::JoinRisk::Kind::MissingFields;
        JoinDialog dialog(plan, "kv", false, nullptr);
        dialog.show();
        const auto measure = [&dialog] {
            QCoreApplication::processEvents();
            return QRect(dialog.findChild<QWidget*>("joinField")->mapTo(&dialog, QPoint()),
                         dialog.size());
        };
        const QRect before = measure();
        typeFields(dialog, {QString(520, 'x')});
        QVERIFY(dialog.findChild<QLabel*>("joinFieldNote")->text().startsWith("Invalid size"));
        QVERIFY(!dialog.findChild<QPushButton*>("confirmDo")->isEnabled());
        dialog.findChild<QLineEdit*>("joinName")->clear();
        QCOMPARE(measure(), before);
    }

    void detailsScrollToTheEditor() {
        std::string tags;
        for (int i = 0; i < 60; ++i) {
            tags += "k" + std::to_string(i) + "=1 ";
        }
        JoinDialog dialog(makePlan(tags), "kv", false, nullptr);
        dialog.show();
        dialog.findChild<QPushButton*>("joinDetailsButton")->click();
        const QWidget& editor = *dialog.findChild<QWidget*>("joinMetaText");
        QTRY_COMPARE(editor.visibleRegion().boundingRect(), editor.rect());
        const QWidget& risk = *dialog.findChild<QWidget*>("joinMainRisk");
        QCOMPARE(risk.visibleRegion().boundingRect(), risk.rect());
    }

    void prefillOpensTheDetailsOnlyForWhatTheFieldsOmit() {
        const auto opensDetails = [](std::string_view meta) {
            JoinDialog dialog(makePlan(R"({"id":1,"rack":"r1"})"), "kv", false, nullptr);
            dialog.prefillMetadata(base::toBytes(meta));
            return dialog.findChild<QPushButton*>("joinDetailsButton")->isChecked();
        };
        QVERIFY(!opensDetails(R"({"rack":"r9"})"));
        QVERIFY(!opensDetails(R"({"rack":"r9","id":2})"));
        QVERIFY(opensDetails(R"({"rack":"r9","leader":true})"));
        QVERIFY(opensDetails(R"({"id":"2"})"));
        QVERIFY(opensDetails("rack=r9"));
    }

    void updatesTheRiskOfMissingFields() {
        events::JoinPlan plan = makePlan("{\"id\":1,\"role\":2}");
        plan.risks.front().kind = events::JoinRisk::Kind::MissingFields;
        plan.risks.front().text = base::phrase(
            "The program may read missing metadata fields as zero or empty. Swimscope has no value "
            "for "
            "{0}.",
            base::verbatim("id and role"));
        const JoinDialog dialog(plan, "kv", false, nullptr);
        const auto& risk = *dialog.findChild<QLabel*>("joinOtherRisks");
        auto& meta = *dialog.findChild<QPlainTextEdit*>("joinMetaText");
        meta.setPlainText("{\"id\":3}");
        QVERIFY(risk.text().contains("no value for role"));
        meta.setPlainText("{\"id\":3,\"role\":4}");
        QVERIFY(!risk.text().contains("no value"));
        QVERIFY(dialog.findChild<QLabel*>("joinMainRisk")->text().isEmpty());
        QCOMPARE(readComparison(dialog), (QStringList{"id|1|3", "role|2|4"}));
    }

    void showsTheLikelyCauseOfACrashUntilItIsEdited() {
        events::JoinPlan plan = makePlan("{\"port\":1}");
        plan.risks = {{events::JoinRisk::Kind::Crash, base::verbatim("Crash.")},
                      {events::JoinRisk::Kind::FieldTypes, base::verbatim("Type.")}};
        const JoinDialog dialog(plan, "kv", false, nullptr);
        QCOMPARE(dialog.findChild<QLabel*>("joinMainRisk")->text(), "Crash.\nType.");
        dialog.findChild<QPlainTextEdit*>("joinMetaText")->setPlainText("{\"port\":2}");
        QCOMPARE(dialog.findChild<QLabel*>("joinMainRisk")->text(), "Crash.");
    }

    void editsMsgpackAsJsonAndExplainsTheMarker() {
        events::JoinPlan plan = makePlan("");
        plan.meta = base::toBytes("\x81\xa2id\x07");
        plan.ackPayload = base::toBytes("{       }");
        const JoinDialog dialog(plan, "kv", false, nullptr);
        QVERIFY(dialog.findChild<QLabel*>("joinAckVerdict")->text().startsWith("The spaces mark"));
        auto& meta = *dialog.findChild<QPlainTextEdit*>("joinMetaText");
        QCOMPARE(meta.toPlainText(), "{\"id\":7}");
        QVERIFY(dialog.edits() == JoinConsent());
        meta.setPlainText("{\"id\":8}");
        QVERIFY(dialog.edits().meta == base::toBytes("\x81\xa2id\x08"));
    }

    void comparesMetadataWithoutFieldsAsAWhole() {
        QCOMPARE(readComparison(JoinDialog(makePlan("primary"), "kv", false, nullptr)),
                 QStringList{"Whole value|primary|{}"});
        QCOMPARE(readComparison(JoinDialog(makePlan(""), "kv", false, nullptr)), QStringList());
    }

    void editsSerfTagsAsLines() {
        events::JoinPlan plan = makePlan("");
        plan.app = "serf";
        plan.meta = app_protocols::encodeTagMap({{"swimscope", "1"}, {"zone", "b"}});
        plan.peerMeta = app_protocols::encodeTagMap({{"rpc_addr", ":8400"}, {"zone", "a"}});
        const JoinDialog dialog(plan, "log", false, nullptr);
        QCOMPARE(readComparison(dialog),
                 (QStringList{"rpc_addr|:8400|Needed if nodes connect to it", "zone|a|b"}));
        auto& meta = *dialog.findChild<QPlainTextEdit*>("joinMetaText");
        QCOMPARE(meta.toPlainText(), "zone=b\n");
        QVERIFY(dialog.edits() == JoinConsent());
        for (const char* lines : {"zone", "=a", "a=1\na=2"}) {
            meta.setPlainText(lines);
            QVERIFY2(!dialog.findChild<QPushButton*>("confirmDo")->isEnabled(), lines);
        }
        meta.setPlainText("rpc_addr = :1\nsegment=");
        QVERIFY(
            dialog.edits().meta ==
            app_protocols::encodeTagMap({{"rpc_addr", ":1"}, {"segment", ""}, {"swimscope", "1"}}));
    }

    void mentionsNoDamageForAKnownProduct() {
        events::JoinPlan plan = makePlan("zone=a");
        plan.risks.front().kind = events::JoinRisk::Kind::Membership;
        const JoinDialog dialog(plan, "kv", false, nullptr);
        QVERIFY(dialog.findChild<QLabel*>("joinOtherRisks")->text().isEmpty());
        QCOMPARE(readComparison(dialog), QStringList());
    }

    void hasARedButtonOnlyForProduction() {
        for (const bool isProduction : {false, true}) {
            const JoinDialog dialog(makePlan(""), "kv", isProduction, nullptr);
            QCOMPARE(dialog.findChild<QPushButton*>("confirmDo")->property("kind").toString(),
                     QString(isProduction ? "danger" : "primary"));
        }
    }
};

}  // namespace swimscope::gui::test

using swimscope::gui::test::JoinDialogTest;
SWIMSCOPE_GUI_TEST(JoinDialogTest)
#include "join_dialog_test.moc"
