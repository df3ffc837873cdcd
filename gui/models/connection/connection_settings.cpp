#include "gui/models/connection/connection_settings.h"

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

QString ConnectionSettings::routeText() const {
    if (!kube) {
        return via.displayText();
    }
    return TextFormat::nodeName(kube->context.empty() ? "kubectl"
                                                      : "kubectl --context " + kube->context);
}

}  // namespace swimscope::gui
