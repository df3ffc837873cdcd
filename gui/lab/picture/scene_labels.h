#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/simulator/lab/lesson/lesson.h"
#include "engine/simulator/lab/picture/picture_labels.h"

namespace swimscope::gui {

/// The lab::TranslateFunction of the GUI.
std::string translateToUtf8(const base::Phrase& phrase);
/// Returns the current language of the GUI.
lab::Locale makeLabLocale();

/// Formats the values of a lesson or a scene for the controls around the picture.
class SceneLabels {
    Q_DECLARE_TR_FUNCTIONS(SceneLabels)

public:
    /// Returns "SWIM subset", "memberlist" or "memberlist with Lifeguard".
    static QString nameProtocol(sim::Protocol protocol);
    /// Returns a time or a duration, such as "2.5 s".
    static QString formatSeconds(base::Duration time, int decimals = 1);
    /// Returns a command such as "Kill n3".
    static QString nameAction(const sim::Fault& fault, const lab::Scene& scene);
    static QString localize(const lab::Translations& texts);
    /// Returns the title with the estimated duration, such as "The probe (3 min)".
    static QString formatTitle(const lab::Lesson& lesson);
};

}  // namespace swimscope::gui
