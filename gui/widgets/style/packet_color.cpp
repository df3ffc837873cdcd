#include "gui/widgets/style/packet_color.h"

#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

QColor packetColor(capture::PacketKind kind) {
    switch (kind) {
        case capture::PacketKind::Probe:
        case capture::PacketKind::IndirectProbe:
            return theme().series1;
        case capture::PacketKind::PushPull:
            return theme().series2;
        case capture::PacketKind::Alive:
            return theme().aliveText;
        case capture::PacketKind::User:
            return theme().series3;
        case capture::PacketKind::Leave:
            return theme().leftText;
        case capture::PacketKind::Suspect:
            return theme().suspectText;
        case capture::PacketKind::Dead:
            return theme().deadText;
        case capture::PacketKind::Error:
            return theme().series5;
        case capture::PacketKind::Unknown:
            break;
    }
    return theme().text3;
}

}  // namespace swimscope::gui
