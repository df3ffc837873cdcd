#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/lab/picture/picture_labels.h"

namespace swimscope::gui {

/// The lab::TranslateFunction of the GUI.
std::string translateToUtf8(const base::Phrase& phrase);

/// Formats the values of a scene for the controls around the picture.
class SceneLabels {
    Q_DECLARE_TR_FUNCTIONS(SceneLabels)

public:
    /// Returns "SWIM paper", "memberlist" or "memberlist with Lifeguard".
    static QString nameProtocol(sim::Protocol protocol);
    /// Returns a time or a duration, such as "2.5 s".
    static QString formatSeconds(base::Duration time, int decimals = 1);
    static QString formatPercent(double share);
    static QString formatLatency(const sim::Latency& latency);
};

}  // namespace swimscope::gui
