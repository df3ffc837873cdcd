#include "gui/lab/picture/scene_labels.h"

#include <QLocale>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

std::string translateToUtf8(const base::Phrase& phrase) {
    return translatePhrase(phrase).toStdString();
}

QString SceneLabels::nameProtocol(sim::Protocol protocol) {
    switch (protocol) {
        case sim::Protocol::Swim:
            return tr("SWIM paper");
        case sim::Protocol::Memberlist:
            return tr("memberlist");
        case sim::Protocol::Lifeguard:
            break;
    }
    return tr("memberlist with Lifeguard");
}

QString SceneLabels::formatSeconds(base::Duration time, int decimals) {
    return TextFormat::duration(time, base::DurationStyle::Seconds, decimals);
}

QString SceneLabels::formatPercent(double share) {
    return QLocale().toString(100 * share) + QLatin1Char('%');
}

QString SceneLabels::formatLatency(const sim::Latency& latency) {
    return TextFormat::duration(latency.low(), base::DurationStyle::Rounded);
}

}  // namespace swimscope::gui
