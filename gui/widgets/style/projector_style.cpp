#include "gui/widgets/style/projector_style.h"

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kProjectorZoom = 150;

int projectorCount = 0;
int zoomBeforeProjector = 100;

}  // namespace

void setProjectorStyle(bool isOn) {
    zoomBeforeProjector = zoomWithoutProjector();
    projectorCount += isOn ? 1 : -1;
    Zoom::instance().setPercent(projectorCount > 0 ? kProjectorZoom : zoomBeforeProjector);
    ThemeNotifier::instance().setHighContrast(projectorCount > 0);
}

int zoomWithoutProjector() {
    return projectorCount > 0 ? zoomBeforeProjector : Zoom::instance().percent();
}

}  // namespace swimscope::gui
