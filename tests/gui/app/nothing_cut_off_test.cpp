#include <QComboBox>
#include <QContextMenuEvent>
#include <QDialog>
#include <QDockWidget>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>
#include <QRadioButton>
#include <QRegularExpression>
#include <QTimer>
#include <functional>

#include "gui/app/help_dialogs.h"
#include "gui/app/lab_flow.h"
#include "gui/app/main_window.h"
#include "gui/app/send_questions.h"
#include "gui/app/window_menus.h"
#include "gui/lab/lab_page.h"
#include "gui/lab/runs/new_lab_dialog.h"
#include "gui/views/connection_dialog.h"
#include "gui/views/finding_card.h"
#include "gui/views/motion.h"
#include "gui/views/theme.h"
#include "gui/views/type_scale.h"
#include "gui/views/view_rail.h"
#include "gui/views/whole_text_style.h"
#include "gui/views/zoom.h"
#include "tests/gui/support/cut_off.h"
#include "tests/gui/support/lab_comparisons.h"
#include "tests/gui/support/lab_disseminations.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/lesson_frames.h"
#include "tests/gui/support/statuses.h"
#include "tests/gui/support/tables.h"
#include "tests/gui/support/test_language.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"
#include "tests/gui/support/window_fixture.h"
#include "tests/support/contact_story.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Every page, dialog, menu and drop-down in both languages and in a longer one, on a small and on
/// a usual screen, with names as real clusters have them. QT_SCALE_FACTOR makes it a dense one.
class NothingCutOffTest : public QObject {
    Q_OBJECT

    std::unique_ptr<TestLanguage> m_language;
    std::unique_ptr<WindowFixture> m_it;
    QSize m_screen;
    QStringList m_offences;
    Tooltips m_tooltips = Tooltips::Help;

    MainWindow& window() { return *m_it->window; }

    /// Almost 70 characters, and what tells them apart stands in the middle; or an ordinary name.
    std::string nameOf(int number) const {
        return m_tooltips == Tooltips::DoNotHelp
                   ? "web-" + std::to_string(number)
                   : "mimir-store-gateway-production-" + std::to_string(number) +
                         ".mimir-headless.eu-west.cluster.local";
    }

    static void settle() {
        for (int i = 0; i < 4; ++i) {
            QCoreApplication::sendPostedEvents();
            QCoreApplication::processEvents();
        }
    }

    /// One line for each offence, after the test's name with the language.
    void complain(const QString& place, const QSize& size, const QString& what) {
        m_offences
            << QStringLiteral("%1x%2 %3: %4").arg(size.width()).arg(size.height()).arg(place, what);
    }

    void look(const QString& place, QWidget& root) {
        settle();
        const QSize room = root.isWindow() ? m_screen : root.size();
        if (root.width() > room.width() || root.height() > room.height()) {
            complain(place, root.size(), QStringLiteral("is larger than the screen"));
        }
        for (const QString& offence : cutOff(root, m_tooltips)) {
            complain(place, root.size(), offence);
        }
    }

    void judge() {
        for (const QString& offence : std::as_const(m_offences)) {
            qWarning("%s", qPrintable(offence));
        }
        QCOMPARE(m_offences.size(), 0);
    }

    /// Reports to all models, as a session gives them.
    void tell(Story& story) {
        const auto reports = story.take();
        SessionBridge& bridge = *m_it->bridge;
        bridge.nodes().apply(reports);
        bridge.events().apply(reports);
        bridge.messages().apply(reports);
        bridge.beliefs().apply(reports);
        bridge.findings().apply(reports);
        bridge.links().apply(reports);
        bridge.status().apply(reports);
    }

    void tellCluster(ContactLevel contact) {
        SessionBridge& bridge = *m_it->bridge;
        bridge.status().starting(QString::fromStdString(nameOf(1)), /*demo=*/false, contact);
        Story story;
        story.started(nameOf(1));
        for (int node = 1; node <= 12; ++node) {
            story.joined(nameOf(node), 4, "tier=frontend");
        }
        story.after(2000).suspected(nameOf(3), nameOf(4)).died(nameOf(5), nameOf(6));
        story.answered(nameOf(2), 12.5).message(nameOf(7), "a text that is longer than most");
        story.userEvent("deploy-" + nameOf(8), "v42");
        std::vector<Table> tables;
        for (int observer = 1; observer <= 6; ++observer) {
            Table table(nameOf(observer));
            for (int node = 1; node <= 12; ++node) {
                table.holds(nameOf(node),
                            node == observer % 4 + 3 ? watch::Belief::Dead : watch::Belief::Alive);
            }
            tables.push_back(table);
        }
        gui::test::answered(story, tables);
        for (int node = 2; node <= 6; ++node) {
            watch::LinkProbed probed;
            probed.from = nameOf(1);
            probed.to = nameOf(node);
            probed.rtt = std::chrono::milliseconds(node);
            probed.verdict = node % 2 == 0 ? watch::LinkProbed::Verdict::Reaches
                                           : watch::LinkProbed::Verdict::DoesNot;
            story.add(watch::Event{probed});
            std::swap(probed.from, probed.to);
            probed.verdict = watch::LinkProbed::Verdict::Reaches;
            story.add(watch::Event{probed});
        }
        watch::SweepProgress sweep;
        sweep.known = sweep.answered = 240;
        sweep.took = std::chrono::milliseconds(12400);
        sweep.done = true;
        story.add(watch::Event{sweep});
        story.add(watch::Event{watch::Unanswered{}});
        auto status = std::make_shared<diagnosis::ClusterStatus>(*story.concluded);
        const diagnosis::ClusterStatusRef findings =
            StatusBuilder().dead(nameOf(5)).lost(nameOf(6)).build();
        status->findings = findings->findings;
        status->headline.severity = diagnosis::Severity::Warning;
        status->headline.text = base::sentence("{0} is dead since a while, and {1} says otherwise",
                                               nameOf(5), nameOf(6));
        story.add(observe::Concluded{status});
        tell(story);
        bridge.console().add(ConsoleModel::Input, QStringLiteral("ping nobody"));
        bridge.console().add(ConsoleModel::Failure, QStringLiteral("nobody is not known"));
        Q_EMIT bridge.started();
        settle();
        window().selectNode(QString::fromStdString(nameOf(3)));
    }

    std::shared_ptr<sim::LabFrame> longFrame(int nodes) {
        auto frame = labFrame(nodes);
        auto identities = std::make_shared<std::vector<sim::LabIdentity>>();
        for (int node = 1; node <= nodes; ++node) {
            identities->push_back({nameOf(node), {base::IpAddress::v4(127, 0, 0, 1), 7946}});
        }
        frame->identities = identities;
        frame->now = labSecond(5.5);
        frame->end = labSecond(15);
        frame->dissemination = labDissemination();
        frame->comparison = labComparison(2, 12);
        frame->trace = doubtAndRefutation();
        frame->options = std::make_shared<const sim::LabOptions>(labOptions());
        return frame;
    }

    void tellLab() {
        SessionBridge& bridge = *m_it->bridge;
        bridge.status().starting({}, /*demo=*/false, ContactLevel::Join, LabKind::Simulation);
        Q_EMIT bridge.labBegins();
        Story story;
        for (int node = 1; node <= 6; ++node) {
            story.joined(nameOf(node));
        }
        tell(story);
        bridge.lab().show(longFrame(12));
        Q_EMIT bridge.started();
        settle();
        bridge.lab().select({2});
    }

    void lookAtDialog(const QString& place, const std::function<void()>& open) {
        QTimer::singleShot(0, this, [this, place] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            lookAtDialog(place, *dialog);
            dialog->reject();
        });
        open();
    }

    /// A window manager leaves a dialog what the screen has.
    void lookAtDialog(const QString& place, QDialog& dialog) {
        constexpr int kTitleBar = 32;
        // Until then the display may still tell of sizes that it had before it was laid out.
        QVERIFY(QTest::qWaitForWindowExposed(&dialog, kCeiling));
        dialog.resize(dialog.size().boundedTo(m_screen - QSize(0, kTitleBar)));
        look(place, dialog);
        lookAtLists(place, dialog);
    }

    void lookAtLists(const QString& place, QWidget& root) {
        for (QComboBox* choice : root.findChildren<QComboBox*>()) {
            if (!choice->isVisible() || choice->count() == 0) {
                continue;
            }
            choice->showPopup();
            settle();
            const QAbstractItemView& list = *choice->view();
            const int last = qMin(choice->count(), choice->maxVisibleItems()) - 1;
            const auto row = [&](int number) {
                return list.visualRect(choice->model()->index(number, choice->modelColumn()));
            };
            if (row(last).bottom() - row(0).top() >= list.viewport()->height()) {
                complain(place, list.size(),
                         pathOf(*choice) + QStringLiteral(" opens without all of its rows"));
            }
            for (const QWidget* part : list.window()->findChildren<QWidget*>()) {
                if (part->inherits("QComboBoxPrivateScroller") && part->isVisible()) {
                    complain(place, list.size(), pathOf(*choice) + QStringLiteral(" hides a row"));
                }
            }
            look(place + QStringLiteral(" list"), *list.window());
            choice->hidePopup();
        }
    }

    void lookAtMenu(QMenu& menu) {
        settle();
        if (menu.sizeHint().height() > m_screen.height()) {
            complain(menu.objectName(), menu.sizeHint(), QStringLiteral("scrolls"));
        }
        look(menu.objectName(), menu);
        menu.close();
    }

    /// Where it is opened by the menu key.
    void lookAtContextMenu(QWidget& widget) {
        bool looked = false;
        QTimer::singleShot(0, this, [this, &looked] {
            if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
                lookAtMenu(*menu);
                looked = true;
            }
        });
        QContextMenuEvent event(QContextMenuEvent::Keyboard, widget.rect().center(),
                                widget.mapToGlobal(widget.rect().center()));
        QApplication::sendEvent(&widget, &event);
        settle();
        QVERIFY2(looked, qPrintable(pathOf(widget)));
    }

    void saveProfiles() {
        for (int number = 1; number <= 3; ++number) {
            ClusterProfile profile;
            profile.name = QString::fromStdString(nameOf(number));
            profile.production = number == 1;
            profile.settings.seeds << profile.name + QStringLiteral(":7946");
            QCOMPARE(m_it->profiles->save(profile), QString());
        }
    }

private Q_SLOTS:
    void initTestCase() {
        WholeTextStyle::install(QStringLiteral("Fusion"));
        applyBodyFont();
        Motion::instance().choose(Motion::Choice::Reduced);
        ThemeNotifier::instance().apply(ThemeChoice::Light);
    }

    void init() {
        QFETCH_GLOBAL(QString, language);
        QFETCH_GLOBAL(bool, longer);
        QFETCH_GLOBAL(QSize, screen);
        m_offences.clear();
        m_tooltips = Tooltips::Help;
        m_screen = screen;
        m_it = std::make_unique<WindowFixture>();
        m_it->translator.setLanguage(language);
        m_language = std::make_unique<TestLanguage>(
            language, longer ? TestLanguage::Longer : TestLanguage::AsTranslated);
        QCoreApplication::installTranslator(m_language.get());
        window().resize(screen);
        settle();
        QCOMPARE(window().size(), screen);
    }
    void cleanup() {
        m_it.reset();
        m_language.reset();
    }

    void initTestCase_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("longer");
        QTest::addColumn<QSize>("screen");
        for (const QSize screen : {QSize(1024, 600), QSize(1280, 800)}) {
            const auto add = [&screen](const char* name, const char* language, bool longer) {
                QTest::addRow("%s %d", name, screen.width())
                    << QString::fromLatin1(language) << longer << screen;
            };
            add("English", "en", false);
            add("Chinese", "zh_CN", false);
            add("longer", "en", true);
        }
    }

    void theFirstScreen() {
        look(QStringLiteral("first screen"), window());
        saveProfiles();
        look(QStringLiteral("first screen with recent clusters"), window());
        judge();
    }

    void thePagesOfACluster() {
        tellCluster(ContactLevel::Join);
        for (int view = ViewRail::Nodes; view <= ViewRail::Messages; ++view) {
            window().showView(view);
            look(QStringLiteral("page %1").arg(view), window());
            lookAtLists(QStringLiteral("page %1").arg(view), window());
        }
        window().showView(ViewRail::Nodes);
        window().findChild<QDockWidget*>("detailsDock")->show();
        look(QStringLiteral("details"), window());
        window().setConsoleShown(true);
        for (int view = ViewRail::Nodes; view <= ViewRail::Messages; ++view) {
            window().showView(view);
            look(QStringLiteral("page %1 over the console").arg(view), window());
        }
        judge();
    }

    void thePagesOfAWatchedCluster() {
        tellCluster(ContactLevel::Peek);
        for (int view = ViewRail::Nodes; view <= ViewRail::Messages; ++view) {
            window().showView(view);
            look(QStringLiteral("watched page %1").arg(view), window());
        }
        judge();
    }

    void aFailedContactWithItsEvidence() {
        m_tooltips = Tooltips::DoNotHelp;
        tellCluster(ContactLevel::Peek);
        auto failure = swimscope::test::foundAt(
            "10.0.0.1:7946", diagnosis::CauseCode::NothingListens,
            "The cluster at 10.0.0.1:7946 is encrypted with another key than ours.");
        failure.advice = base::verbatim(
            "Enter the key in use; 'serf keys -list' or 'consul keyring -list' on a member counts "
            "them. A wrong label spoils decryption too.");
        failure.bytes.assign(111, 0xA5);
        m_it->bridge->status().setFailure(failure);
        const auto& evidence = m_it->find<QLabel>("verdictEvidence");
        if (!evidence.isVisible()) {
            m_it->find<QPushButton>("verdictToggle").click();
        }
        QVERIFY(evidence.isVisible());
        const QRegularExpression words(
            QStringLiteral("verdict(Sentence|Fix|Evidence|Bytes) .* is cut"));
        const auto lookAtStrip = [this, &words](const char* place) {
            settle();
            const QStringList found = cutOff(m_it->find<QWidget>("failureStrip"), m_tooltips);
            for (const QString& offence : found.filter(words)) {
                complain(QLatin1String(place), window().size(), offence);
            }
        };
        lookAtStrip("failed contact");
        Zoom::instance().set(150);
        lookAtStrip("failed contact, zoomed");
        Zoom::instance().set(100);
        judge();
    }

    /// As most see it: a name that everybody can read at once, and what runs for a year already.
    void ordinaryPagesAreReadWithoutTooltips() {
        QFETCH_GLOBAL(bool, longer);
        if (longer) {
            return;
        }
        m_tooltips = Tooltips::DoNotHelp;
        for (const ContactLevel contact :
             {ContactLevel::Peek, ContactLevel::Tap, ContactLevel::Join}) {
            tellCluster(contact);
            window().tick();
            for (int view = ViewRail::Nodes; view <= ViewRail::Messages; ++view) {
                window().showView(view);
                look(QStringLiteral("ordinary page %1, contact %2").arg(view).arg(int(contact)),
                     window());
            }
            window().showView(ViewRail::Findings);
            auto& card = m_it->find<FindingCard>("findingDetails");
            card.setAsksBefore(true);
            auto& list = m_it->find<QListView>("findingsList");
            for (int row = 0; row < list.model()->rowCount(); ++row) {
                list.setCurrentIndex(list.model()->index(row, 0));
                card.setMute(/*offered=*/true, /*muted=*/true);
                look(QStringLiteral("finding %1").arg(row), window());
            }
        }
        judge();
    }

    void theLab() {
        tellLab();
        for (int view = 0; view < LabPage::ViewCount; ++view) {
            window().showLabView(view);
            look(QStringLiteral("lab %1").arg(view), window());
            lookAtLists(QStringLiteral("lab %1").arg(view), window());
        }
        window().showLabView(LabPage::Map);
        lookAtContextMenu(m_it->find<QWidget>("labMap"));
        judge();
    }

    void theLessonsAndAMessageOfTheLab() {
        tellLab();
        window().showLabView(LabPage::Map);
        const auto script = lessonScript();
        const auto show = [&](int second, bool running, const char* place) {
            const auto frame = lessonFrame(script, second, running);
            frame->identities = longFrame(3)->identities;
            m_it->bridge->lab().show(frame);
            look(QLatin1String(place), window());
        };
        show(3, true, "lesson, told");
        show(5, true, "lesson, before the question");
        show(5, false, "lesson, question");
        m_it->find<QRadioButton>("lessonChoice0").click();
        look(QStringLiteral("lesson, predicted"), window());
        show(13, true, "lesson, judged");
        const auto frame = longFrame(12);
        auto inspection = std::make_shared<sim::LabInspection>();
        inspection->serial = 88;
        inspection->message = {88,  sim::MessageKind::Ping, 1, 2, labSecond(5.4), labSecond(5.9),
                               1234};
        inspection->parts = {{base::verbatim("ping"),
                              {{base::verbatim("seqNo"), base::verbatim("88")},
                               {base::verbatim("node"), base::verbatim(nameOf(2))}}}};
        frame->inspection = inspection;
        frame->messages.push_back(inspection->message);
        m_it->bridge->lab().show(frame);
        QVERIFY(m_it->find<QWidget>("messagePanel").isVisible());
        look(QStringLiteral("message of the lab"), window());
        judge();
    }

    void theCompletions() {
        tellCluster(ContactLevel::Join);
        window().showView(ViewRail::Nodes);
        m_it->action("actionFind").trigger();
        for (const char* begun : {"s", "state:", "name:"}) {
            auto* field = qobject_cast<QLineEdit*>(window().focusWidget());
            QVERIFY(field != nullptr);
            field->clear();
            QTest::keyClicks(field, QLatin1String(begun));
            settle();
            QWidget* words = QApplication::activePopupWidget();
            QVERIFY2(words != nullptr, begun);
            look(QStringLiteral("completions of %1").arg(QLatin1String(begun)), *words);
            words->hide();
        }
        judge();
    }

    void theMessageBoxes() {
        const QString path = QStringLiteral("/nowhere/") + QString::fromStdString(nameOf(1));
        lookAtDialog(QStringLiteral("not opened"),
                     [&] { window().findChild<LabFlow*>()->open(path); });
        judge();
    }

    void theDialogs() {
        saveProfiles();
        ConnectionDialog connection(*m_it->profiles, *m_it->vault, &window());
        connection.show();
        lookAtDialog(QStringLiteral("connection"), connection);
        connection.findChild<QPushButton*>("advancedButton")->click();
        lookAtDialog(QStringLiteral("connection, advanced"), connection);
        connection.hide();
        NewLabDialog lab({}, &window());
        lab.show();
        lookAtDialog(QStringLiteral("new lab"), lab);
        lab.hide();
        lookAtDialog(QStringLiteral("shortcuts"),
                     [this] { m_it->action("actionShortcuts").trigger(); });
        lookAtDialog(QStringLiteral("about"), [this] { m_it->action("actionAbout").trigger(); });
        ClusterProfile cluster;
        cluster.name = QString::fromStdString(nameOf(1));
        cluster.production = true;
        const AskedCluster asked(cluster, 240);
        lookAtDialog(QStringLiteral("allow sending"), [&] { mayAllowSending(asked, &window()); });
        lookAtDialog(QStringLiteral("join"), [&] { mayJoin(asked, &window()); });
        lookAtDialog(QStringLiteral("broadcast"), [&] { mayBroadcast(asked, &window()); });
        judge();
    }

    void theMenus() {
        tellCluster(ContactLevel::Join);
        look(QStringLiteral("menu bar"), *window().menuBar());
        for (QMenu* menu : window().menuBar()->findChildren<QMenu*>()) {
            menu->popup({0, 0});
            lookAtMenu(*menu);
        }
        lookAtContextMenu(m_it->find<QWidget>("nodeTable"));
        judge();
    }
};

SWIMSCOPE_GUI_TEST(NothingCutOffTest)
#include "nothing_cut_off_test.moc"
