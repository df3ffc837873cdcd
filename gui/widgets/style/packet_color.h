#pragma once

#include <QColor>

#include "engine/monitor/capture/packet_kind.h"

namespace swimscope::gui {

/// Returns the color of a packet kind in the current theme, for text and for shapes. Membership
/// gossip has the color of the state that it announces.
QColor packetColor(capture::PacketKind kind);

}  // namespace swimscope::gui
