#include "gui/models/connection/connection_settings.h"

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

events::Capabilities ConnectionSettings::capabilities() const {
    if (!file()) {
        return session::findCapabilities(*this);
    }
    return isCapture ? events::makeCaptureCapabilities() : events::makeRecordingCapabilities();
}

std::string ConnectionSettings::remoteCommand() const {
    // A command of --via cannot contain a line break, so it never has this form.
    return kube() ? "kubectl\n" + kube()->context + "\n" + kube()->target : via();
}

QString ConnectionSettings::routeText() const {
    if (!kube()) {
        // A long run of spaces would move the rest of the command out of view.
        return TextFormat::escapeName(via()).replace(QLatin1String("  "), QLatin1String(" \\x20"));
    }
    return TextFormat::escapeName(kube()->context.empty() ? "kubectl"
                                                          : "kubectl --context " + kube()->context);
}

}  // namespace swimscope::gui
