#include "gui/widgets/style/motion_settings.h"

#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::isMotionReduced;
using swimscope::gui::MotionSettings;

class MotionSettingsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() {
        MotionSettings::instance().setPreference(MotionSettings::Preference::System);
        MotionSettings::instance().setSystemReducedMotion(false);
    }

    void preferenceOverridesSystemSetting() {
        QVERIFY(!isMotionReduced());
        MotionSettings::instance().setSystemReducedMotion(true);
        QVERIFY(isMotionReduced());
        MotionSettings::instance().setPreference(MotionSettings::Preference::Full);
        QVERIFY(!isMotionReduced());
        MotionSettings::instance().setSystemReducedMotion(false);
        MotionSettings::instance().setPreference(MotionSettings::Preference::Reduced);
        QVERIFY(isMotionReduced());
    }

    void emitsOnlyOnChange() {
        QSignalSpy changed(&MotionSettings::instance(), &MotionSettings::changed);
        MotionSettings::instance().setPreference(MotionSettings::Preference::Full);
        QCOMPARE(changed.size(), 0);
        MotionSettings::instance().setPreference(MotionSettings::Preference::Reduced);
        QCOMPARE(changed.size(), 1);
    }

    void preferenceNamesRoundTrip() {
        for (const auto choice :
             {MotionSettings::Preference::System, MotionSettings::Preference::Full,
              MotionSettings::Preference::Reduced}) {
            QCOMPARE(MotionSettings::parsePreference(MotionSettings::preferenceName(choice)),
                     choice);
        }
        QCOMPARE(MotionSettings::parsePreference(QStringLiteral("?")),
                 MotionSettings::Preference::System);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MotionSettingsTest)
#include "motion_settings_test.moc"
