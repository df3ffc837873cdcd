#include "gui/widgets/style/motion_settings.h"

#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::MotionSettings;

class MotionSettingsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void preferenceOverridesSystemSetting() {
        for (const bool isSystemReduced : {false, true}) {
            qputenv("SWIMSCOPE_REDUCED_MOTION", isSystemReduced ? "1" : "0");
            MotionSettings motion;
            QCOMPARE(motion.isReduced(), isSystemReduced);
            motion.setPreference(MotionSettings::Preference::Full);
            QVERIFY(!motion.isReduced());
            motion.setPreference(MotionSettings::Preference::Reduced);
            QVERIFY(motion.isReduced());
        }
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
