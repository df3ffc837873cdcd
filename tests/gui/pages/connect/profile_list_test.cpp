#include "gui/pages/connect/profile_list.h"

#include <QFile>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QToolButton>

#include "gui/models/connection/profile_store.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::findUnnamedWidgets;

class ProfileListTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_directory;
    std::unique_ptr<ProfileStore> m_store;

    QString add(const QString& name, bool production = false) {
        ClusterProfile profile;
        profile.name = name;
        profile.production = production;
        m_store->save(profile);
        return profile.id;
    }

private Q_SLOTS:
    void init() {
        m_directory = std::make_unique<QTemporaryDir>();
        m_store = std::make_unique<ProfileStore>(m_directory->path());
    }

    void followsTheStoreAndMarksProduction() {
        ProfileList list(*m_store);
        list.show();
        QVERIFY(list.findChild<QLabel*>("profilesEmpty")->isVisible());
        add("staging");
        add("prod-eu", true);
        const auto* rows = list.findChild<QListWidget*>("profileList");
        QCOMPARE(rows->count(), 3);
        QCOMPARE(rows->item(1)->data(Qt::AccessibleTextRole).toString(),
                 QStringLiteral("prod-eu, production"));
        QVERIFY(!list.findChild<QLabel*>("profilesEmpty")->isVisible());
        QCOMPARE(list.findChildren<QLabel*>("profileBadge").size(), 1);
        QCOMPARE(findUnnamedWidgets(list).join('\n'), QString());
    }

    void selectsByClickAndProgrammatically() {
        const QString a = add("a");
        const QString b = add("b");
        ProfileList list(*m_store);
        QSignalSpy selected(&list, &ProfileList::profileSelected);
        list.setSelectedId(a);
        QVERIFY(selected.isEmpty());
        list.findChild<QListWidget*>("profileList")->setCurrentRow(2);
        QCOMPARE(selected.count(), 1);
        QCOMPARE(selected.first().first().toString(), b);
        QCOMPARE(list.selectedId(), b);
        list.findChild<QListWidget*>("profileList")->setCurrentRow(0);
        QCOMPARE(selected.last().first().toString(), QString());
    }

    void disablesUnavailableActionsWithReason() {
        const QString a = add("a");
        ProfileList list(*m_store);
        auto* copy = list.findChild<QToolButton*>("copyProfile");
        QVERIFY(!copy->isEnabled());
        QVERIFY(!copy->toolTip().isEmpty() && !copy->accessibleDescription().isEmpty());
        list.setSelectedId(a);
        QVERIFY(copy->isEnabled());
        QSignalSpy requested(&list, &ProfileList::copyRequested);
        QSignalSpy removed(&list, &ProfileList::deleteRequested);
        QSignalSpy imported(&list, &ProfileList::importRequested);
        QSignalSpy exported(&list, &ProfileList::exportRequested);
        copy->click();
        list.findChild<QToolButton*>("deleteProfile")->click();
        list.findChild<QPushButton*>("importProfile")->click();
        list.findChild<QPushButton*>("exportProfile")->click();
        QCOMPARE(requested.count() + removed.count() + imported.count() + exported.count(), 4);
    }

    void reportsInvalidProfileFile() {
        QFile file(m_directory->filePath("bad.json"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("{");
        file.close();
        m_store->reload();
        ProfileList list(*m_store);
        list.show();
        auto* problems = list.findChild<QLabel*>("profileProblems");
        QVERIFY(problems->isVisible());
        QVERIFY(problems->text().contains("bad.json"));
    }
};

SWIMSCOPE_GUI_TEST(ProfileListTest)
#include "profile_list_test.moc"
