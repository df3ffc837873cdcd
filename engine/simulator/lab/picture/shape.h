#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "engine/common/base/variant.h"
#include "engine/simulator/lab/picture/geometry.h"
#include "engine/simulator/lab/scene/scene.h"

/// The elements of a picture. All lengths are in the pixels of the canvas.
namespace swimscope::lab {

/// A role that the front end maps to a color of its theme. A tint is a background for text.
enum class Color : std::uint8_t {
    None,
    Surface,
    Sunken,
    Border,
    StrongBorder,
    Text,
    SecondaryText,
    Accent,
    Focus,
    Error,
    Suspended,
    FailedProbe,
    AliveTint,
    SuspectTint,
    DeadTint,
    UserDataTint,
    // The contents of a packet, from the least to the most significant.
    OtherPacket,
    Probe,
    IndirectProbe,
    PushPull,
    Alive,
    UserData,
    Left,
    Suspect,
    Dead,
};

struct Font {
    /// The values are those of CSS.
    enum Weight { Normal = 400, Medium = 500, DemiBold = 600 };

    int pixelSize = 0;
    Weight weight = Normal;
};

namespace shape {

/// One line of translated UTF-8 text, which is centered in `rect` and not clipped.
struct Text {
    Rect rect = {};
    std::string text = {};
    Color color = Color::Text;
    Font font = {};
};

struct Line {
    enum Style { Solid, Dashed, Dotted };

    Segment path = {};
    Color color = Color::Text;
    double width = 1;
    Style style = Solid;
};

struct Arrow {
    Segment path = {};
    Color color = Color::Text;
    double width = 1;
};

struct Box {
    Rect rect = {};
    Color fill = Color::None;
    double cornerRadius = 0;
    Color outline = Color::None;
    double outlineWidth = 0;
    /// From 0 to 1.
    double fillOpacity = 1;
};

struct BrokenLink {
    Segment path = {};
    /// From 0 at the start of the link to 1 at its end.
    double crossPosition = 0.5;
};

/// The place at which a packet was lost.
struct Cross {
    Point center = {};
    double radius = 0;
};

struct PacketDot {
    Point center = {};
    double radius = 0;
    Color color = Color::OtherPacket;
    /// From 0 to 1.
    double opacity = 1;
};

/// The background of a packet's label.
struct PacketPill {
    Rect rect = {};
    Color color = Color::OtherPacket;
    bool isHollow = false;
};

/// The body shows the process, and never depends on a member list.
struct NodeBody {
    Point center = {};
    double radius = 0;
    ProcessState process = ProcessState::Running;
    bool isSelected = false;
};

struct TimerRing {
    Point center = {};
    double radius = 0;
    /// Runs from 1 to 0.
    double remaining = 0;
};

struct StateGlyph {
    Rect rect = {};
    swim::State state = swim::State::Alive;
};

/// The mark of a node at which a broadcast has arrived.
struct CheckMark {
    Rect rect = {};
};

}  // namespace shape

struct Shape : std::variant<shape::Text, shape::Line, shape::Arrow, shape::Box, shape::BrokenLink,
                            shape::Cross, shape::PacketDot, shape::PacketPill, shape::NodeBody,
                            shape::TimerRing, shape::StateGlyph, shape::CheckMark> {
    SWIMSCOPE_DECLARE_VARIANT(Shape);
};

}  // namespace swimscope::lab
