#include "engine/simulator/course/shape_json.h"

#include "engine/simulator/course/json_fields.h"

namespace swimscope::course {

namespace {

const char* nameColor(lab::Color color) {
    switch (color) {
        case lab::Color::Surface:
            return "surface";
        case lab::Color::Sunken:
            return "sunken";
        case lab::Color::Border:
            return "border";
        case lab::Color::StrongBorder:
            return "strong-border";
        case lab::Color::Text:
            return "text";
        case lab::Color::SecondaryText:
            return "secondary-text";
        case lab::Color::Accent:
            return "accent";
        case lab::Color::Focus:
            return "focus";
        case lab::Color::Error:
            return "error";
        case lab::Color::Suspended:
            return "suspended";
        case lab::Color::FailedProbe:
            return "failed-probe";
        case lab::Color::AliveTint:
            return "alive-tint";
        case lab::Color::SuspectTint:
            return "suspect-tint";
        case lab::Color::DeadTint:
            return "dead-tint";
        case lab::Color::UserDataTint:
            return "user-data-tint";
        case lab::Color::OtherPacket:
            return "other-packet";
        case lab::Color::Probe:
            return "probe";
        case lab::Color::IndirectProbe:
            return "indirect-probe";
        case lab::Color::PushPull:
            return "push-pull";
        case lab::Color::Alive:
            return "alive";
        case lab::Color::UserData:
            return "user-data";
        case lab::Color::Left:
            return "left";
        case lab::Color::Suspect:
            return "suspect";
        case lab::Color::Dead:
            return "dead";
        case lab::Color::None:
            break;
    }
    return "none";
}

const char* nameProcess(lab::ProcessState process) {
    switch (process) {
        case lab::ProcessState::Running:
        case lab::ProcessState::Slow:
            return "running";
        case lab::ProcessState::Killed:
            return "killed";
        case lab::ProcessState::Suspended:
            return "suspended";
        case lab::ProcessState::NotStarted:
        case lab::ProcessState::Left:
            break;
    }
    return "stopped";
}

const char* nameStyle(lab::shape::Line::Style style) {
    constexpr const char* kNames[] = {"solid", "dashed", "dotted"};
    return kNames[style];
}

std::vector<double> flatten(lab::Point point) {
    return {point.x, point.y};
}

std::vector<double> flatten(const lab::Segment& path) {
    return {path.from.x, path.from.y, path.to.x, path.to.y};
}

std::vector<double> flatten(const lab::Rect& rect) {
    return {rect.left, rect.top, rect.width, rect.height};
}

json::Value writeFigure(const lab::shape::Text& text) {
    return makeObject({{"type", "text"},
                       {"rect", flatten(text.rect)},
                       {"text", text.text},
                       {"color", nameColor(text.color)},
                       {"pixelSize", text.font.pixelSize},
                       {"weight", static_cast<int>(text.font.weight)}});
}

json::Value writeFigure(const lab::shape::Line& line) {
    return makeObject({{"type", "line"},
                       {"path", flatten(line.path)},
                       {"color", nameColor(line.color)},
                       {"width", line.width},
                       {"style", nameStyle(line.style)}});
}

json::Value writeFigure(const lab::shape::Arrow& arrow) {
    return makeObject({{"type", "arrow"},
                       {"path", flatten(arrow.path)},
                       {"color", nameColor(arrow.color)},
                       {"width", arrow.width}});
}

json::Value writeFigure(const lab::shape::Box& box) {
    return makeObject({{"type", "box"},
                       {"rect", flatten(box.rect)},
                       {"fill", nameColor(box.fill)},
                       {"cornerRadius", box.cornerRadius},
                       {"outline", nameColor(box.outline)},
                       {"outlineWidth", box.outlineWidth},
                       {"fillOpacity", box.fillOpacity}});
}

json::Value writeFigure(const lab::shape::BrokenLink& link) {
    return makeObject({{"type", "brokenLink"},
                       {"path", flatten(link.path)},
                       {"crossPosition", link.crossPosition}});
}

json::Value writeFigure(const lab::shape::Cross& cross) {
    return makeObject(
        {{"type", "cross"}, {"center", flatten(cross.center)}, {"radius", cross.radius}});
}

json::Value writeFigure(const lab::shape::PacketDot& dot) {
    return makeObject({{"type", "packetDot"},
                       {"center", flatten(dot.center)},
                       {"radius", dot.radius},
                       {"color", nameColor(dot.color)},
                       {"opacity", dot.opacity}});
}

json::Value writeFigure(const lab::shape::PacketPill& pill) {
    return makeObject({{"type", "packetPill"},
                       {"rect", flatten(pill.rect)},
                       {"color", nameColor(pill.color)},
                       {"isHollow", pill.isHollow}});
}

json::Value writeFigure(const lab::shape::NodeBody& node) {
    return makeObject({{"type", "nodeBody"},
                       {"center", flatten(node.center)},
                       {"radius", node.radius},
                       {"process", nameProcess(node.process)},
                       {"isSelected", node.isSelected}});
}

json::Value writeFigure(const lab::shape::TimerRing& ring) {
    return makeObject({{"type", "timerRing"},
                       {"center", flatten(ring.center)},
                       {"radius", ring.radius},
                       {"remaining", ring.remaining}});
}

json::Value writeFigure(const lab::shape::StateGlyph& glyph) {
    return makeObject({{"type", "stateGlyph"},
                       {"rect", flatten(glyph.rect)},
                       {"state", wire::stateName(glyph.state)}});
}

json::Value writeFigure(const lab::shape::CheckMark& mark) {
    return makeObject({{"type", "checkMark"}, {"rect", flatten(mark.rect)}});
}

}  // namespace

json::Value writePicture(lab::Size size, const std::vector<lab::Shape>& shapes) {
    json::Value list{json::Type::Array};
    for (const lab::Shape& shape : shapes) {
        list.children.push_back(
            std::visit([](const auto& figure) { return writeFigure(figure); }, shape));
    }
    json::Value picture = makeObject({{"width", size.width}, {"height", size.height}});
    picture.add("shapes", std::move(list));
    return picture;
}

}  // namespace swimscope::course
