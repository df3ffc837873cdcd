#include "gui/lab/picture/scene_labels.h"

#include <QLocale>

#include "engine/simulator/lab/play/action_text.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

std::string translateToUtf8(const base::Phrase& phrase) {
    return translatePhrase(phrase).toStdString();
}

lab::Locale makeLabLocale() {
    return {QLocale().name().toStdString(), translateToUtf8};
}

QString SceneLabels::nameProtocol(sim::Protocol protocol) {
    return translatePhrase(lab::nameProtocol(protocol));
}

QString SceneLabels::formatSeconds(base::Duration time, int decimals) {
    return TextFormat::duration(time, base::DurationStyle::Seconds, decimals);
}

QString SceneLabels::nameAction(const sim::Fault& fault, const lab::Scene& scene) {
    return QString::fromStdString(lab::nameAction(fault, scene, translateToUtf8));
}

QString SceneLabels::localize(const lab::Translations& texts) {
    return QString::fromStdString(makeLabLocale().localize(texts));
}

QString SceneLabels::formatTitle(const lab::Lesson& lesson) {
    const QString title = localize(lesson.title);
    const int minutes = lab::estimateMinutes(lesson);
    return minutes == 0 ? title : tr("%1 (%2 min)").arg(title, QString::number(minutes));
}

}  // namespace swimscope::gui
