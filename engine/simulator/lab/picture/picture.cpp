#include "engine/simulator/lab/picture/picture.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "engine/common/base/format.h"

namespace swimscope::lab {

namespace {

struct CardLineColors {
    Color background = Color::Sunken;
    Color text = Color::Text;
};

CardLineColors findCardLineColors(const PictureLabels::Line& line) {
    if (line.isUserData) {
        return {Color::UserDataTint, Color::UserData};
    }
    if (line.state == swim::State::Alive) {
        return {Color::AliveTint, Color::Alive};
    }
    if (line.state == swim::State::Suspect) {
        return {Color::SuspectTint, Color::Suspect};
    }
    if (line.state == swim::State::Dead) {
        return {Color::DeadTint, Color::Dead};
    }
    return {};
}

Color findStatusColor(ProcessState process, bool hasStatus) {
    switch (process) {
        case ProcessState::Running:
        case ProcessState::Slow:
            return hasStatus ? Color::Error : Color::Text;
        case ProcessState::Killed:
            return Color::Dead;
        case ProcessState::Suspended:
            return Color::Suspended;
        case ProcessState::NotStarted:
        case ProcessState::Left:
            break;
    }
    return Color::Left;
}

/// Lines of text with the font in which they were measured.
struct TextCard {
    PictureLabels::Lines lines;
    Font font;
    Size size;
};

/// Builds one picture. Lengths are in the pixels of the canvas.
///
/// The order in build() has two effects. A later shape covers an earlier one, and a label that can
/// move or be omitted avoids only the text that was added before it.
class PictureBuilder {
public:
    PictureBuilder(const SceneLayout& layout, const Scene& scene, const Display& display,
                   const PictureOptions& options)
        : m_layout(layout),
          m_scene(scene),
          m_display(display),
          m_options(options),
          m_labels(scene, display, options.translate) {}

    Picture build() {
        addCuts();
        addPartition();
        addImpairedLinks();
        for (HostId host = 1; host <= m_scene.nodes.size(); ++host) {
            addProbeArrows(host);
        }
        addSources();
        for (const Packet& packet : m_scene.packets) {
            addFlight(packet);
        }
        addClusterText();
        for (HostId host = 1; host <= m_scene.nodes.size(); ++host) {
            addNode(host);
            addNodeGlyph(host);
        }
        if (isPeriodStripFree()) {
            addSettings();
            addPeriod();
        }
        for (HostId host = 1; host <= m_scene.nodes.size(); ++host) {
            if (host != m_display.inspected) {
                addStatus(host);
            }
        }
        if (!m_labels.nameOf(m_display.inspected).empty()) {
            addStatus(m_display.inspected);
        }
        addEndpointNames();
        addLinkLabels();
        addSubjectCard();
        for (const std::uint64_t id : m_scene.focus) {
            addPacketLabel(*m_scene.findPacket(id));
        }
        return std::move(m_picture);
    }

private:
    using Lines = PictureLabels::Lines;
    using Item = Display::Item;
    static constexpr int kTextSize = 17;
    static constexpr int kSmallTextSize = 14;
    static constexpr Font kLabelFont{kTextSize, Font::Medium};
    static constexpr Font kSmallLabelFont{kSmallTextSize, Font::Medium};
    static constexpr Font kNoteFont{kTextSize, Font::Normal};
    static constexpr Font kSmallNoteFont{kSmallTextSize, Font::Normal};
    static constexpr double kLineHeight = 26;
    /// The width of an outline, and of an arrow that is not the topic of the picture.
    static constexpr double kThinStroke = 1.5;
    static constexpr double kMediumStroke = 2;
    static constexpr double kThickStroke = 3;
    /// The distance of the notes from the left edge of the canvas.
    static constexpr double kNoteMargin = 10;
    static constexpr double kCardRadius = 6;
    static constexpr double kCardPadding = 20;
    /// The width of the column for the marks, as a share of the line height.
    static constexpr double kMarkColumn = 0.8;

    double measure(const std::string& text, Font font) const {
        return m_options.measureText(text, font);
    }

    void add(Shape item) { m_picture.shapes.push_back(std::move(item)); }

    void addText(const Rect& rect, const std::string& text, Color color, Font font) {
        add(shape::Text{rect, text, color, font});
    }

    bool hasNamesInNodes() const { return m_scene.nodes.size() <= SceneLayout::kMaxNodesWithNames; }

    /// Returns true if `rect` covers none of the text that has been added so far.
    bool isFree(const Rect& rect) const {
        return std::ranges::none_of(m_picture.shapes, [&rect](const Shape& item) {
            const auto* text = std::get_if<shape::Text>(&item);
            return text && text->rect.intersects(rect);
        });
    }

    bool coversNode(const Rect& rect) const {
        for (HostId host = 1; host <= m_scene.nodes.size(); ++host) {
            const Point node = m_layout.position(host);
            const Point nearest{std::clamp(node.x, rect.left, rect.right()),
                                std::clamp(node.y, rect.top, rect.bottom())};
            if ((nearest - node).length() < m_layout.radius()) {
                return true;
            }
        }
        return false;
    }

    /// On a phone, the nodes and their values take precedence over the strip.
    bool isPeriodStripFree() const {
        const double top = m_layout.clusterArea().bottom();
        const Rect strip{0, top, m_layout.size().width, m_layout.size().height - top};
        return isFree(strip) && !coversNode(strip);
    }

    void addCuts() {
        constexpr double kMinCrossDistance = 20;
        constexpr double kArrowDistance = 16;
        // Shares of the length of a link.
        constexpr double kBeforeCenter = 0.3;
        constexpr double kAfterCenter = 0.7;
        const auto& cuts = m_scene.network.cuts();
        std::vector<Segment> paths;
        for (const auto& [from, to] : cuts) {
            if (from < to || !cuts.contains({to, from})) {
                paths.push_back(m_layout.findPath(from, to));
            }
        }
        for (const Segment& path : paths) {
            const auto hasSameCenter = [&path](const Segment& other) {
                return (other.center() - path.center()).length() < kMinCrossDistance;
            };
            // Two diagonals would share one cross.
            const bool isShared = std::ranges::count_if(paths, hasSameCenter) > 1;
            add(shape::BrokenLink{path, isShared ? kBeforeCenter : 0.5});
        }
        // An arrow beside a one-way cut shows the direction that still works.
        for (const auto& [from, to] : cuts) {
            if (!cuts.contains({to, from})) {
                const Segment open = m_layout.findPath(to, from);
                const Point shift = open.offset().normal().withLength(kArrowDistance);
                const Segment arrow{open.pointAt(kBeforeCenter) + shift,
                                    open.pointAt(kAfterCenter) + shift};
                add(shape::Arrow{arrow, Color::StrongBorder, kThinStroke});
            }
        }
    }

    /// Adds a line from the center outward between neighbors that are in different groups.
    void addPartition() {
        constexpr double kOverhang = 16;
        // The path between only two nodes passes through the center, so it gives no direction.
        constexpr double kReachOfPair = 60;
        std::vector<std::uint32_t> groups = m_scene.network.groups();
        groups.resize(m_scene.nodes.size());
        for (HostId host = 1; host <= groups.size(); ++host) {
            const auto next = static_cast<HostId>(host % groups.size() + 1);
            if (groups[host - 1] == groups[next - 1]) {
                continue;
            }
            const Segment path = m_layout.findPath(host, next);
            const Point center = m_layout.center();
            const Point outward = groups.size() == 2
                                      ? path.offset().normal().withLength(kReachOfPair)
                                      : path.center() - center;
            const Point end =
                center + outward.withLength(outward.length() + m_layout.radius() + kOverhang);
            add(shape::Line{{center, end}, Color::Error, kThickStroke, shape::Line::Dashed});
        }
    }

    void addLinkLabels() {
        // As a share of the distance from the center to the link.
        constexpr double kLabelDistance = 1.1;
        for (const auto& [hosts, link] : m_scene.network.pairLinks()) {
            const std::string text = m_labels.summarizeLink(link);
            if (hosts.first > hosts.second || text.empty()) {
                continue;
            }
            // The label is beside the line, because packets travel along it.
            const Segment path = m_layout.findPath(hosts.first, hosts.second);
            const Segment outward{m_layout.center(), path.center()};
            const Point shift{0, std::copysign(2 * kLineHeight, outward.offset().y)};
            const Size size{measure(text, kLabelFont), kLineHeight};
            addText(Rect::around(outward.pointAt(kLabelDistance) + shift, size), text, Color::Error,
                    kLabelFont);
        }
    }

    void addImpairedLinks() {
        for (const auto& [hosts, link] : m_scene.network.pairLinks()) {
            if (hosts.first < hosts.second && !m_labels.describeLink(link).empty()) {
                add(shape::Line{m_layout.findPath(hosts.first, hosts.second), Color::Error,
                                kMediumStroke, shape::Line::Dotted});
            }
        }
    }

    void addProbeArrows(HostId from) {
        const Node& node = m_scene.node(from);
        if (m_display.has(Item::Heartbeats)) {
            for (HostId to = 1; to <= m_scene.nodes.size(); ++to) {
                if (from != to) {
                    add(shape::Arrow{m_layout.findPath(from, to), Color::Probe, kThinStroke});
                }
            }
        }
        if (m_display.has(Item::Probes) && node.probe) {
            add(shape::Arrow{m_layout.findPath(from, node.probe->target), Color::Probe,
                             kThinStroke});
        }
        if (m_display.has(Item::Suspicions)) {
            for (const HostId to : node.failedProbes) {
                add(shape::Arrow{m_layout.findPath(from, to), Color::FailedProbe, kThickStroke});
            }
        }
    }

    /// Adds which node has delivered the subject's update to which. The deliveries of the last
    /// protocol period stand out.
    void addSources() {
        if (!m_display.has(Item::Sources) || m_display.subjects.empty()) {
            return;
        }
        const std::optional<Spread>& spread = m_scene.node(*m_display.subjects.begin()).spread;
        if (!spread) {
            return;
        }
        for (const auto& [host, receipt] : spread->receipts) {
            const bool isRecent = receipt.at > m_scene.at - m_scene.period;
            if (receipt.from != kNoHost) {
                add(shape::Arrow{m_layout.findPath(receipt.from, host),
                                 isRecent ? Color::Alive : Color::StrongBorder,
                                 isRecent ? kMediumStroke : 1.0});
            }
        }
    }

    bool isInFlight(const Packet& packet) const {
        return m_options.now >= packet.sent && m_options.now <= packet.arrival;
    }
    bool isLost(const Packet& packet) const {
        return packet.lostAt && m_options.now >= *packet.lostAt;
    }

    /// Returns a number from 0 at the sender to 1 at the receiver.
    double measureProgress(const Packet& packet) const {
        if (packet.arrival == packet.sent) {
            return 0.5;
        }
        const base::Instant now = std::min(m_options.now, packet.lostAt.value_or(packet.arrival));
        return base::toSeconds(now - packet.sent) / base::toSeconds(packet.arrival - packet.sent);
    }

    /// Adds a dot, and an arrow if the packet is in the focus.
    void addFlight(const Packet& packet) {
        constexpr Size kHitArea{20, 20};
        constexpr double kFocusDotRadius = 7;
        constexpr double kFocusCrossRadius = 9;
        constexpr double kBackgroundRadius = 4;
        constexpr double kBackgroundOpacity = 0.5;
        if (!isInFlight(packet) || packet.from == packet.to) {
            return;
        }
        const Segment path = m_layout.findPath(packet.from, packet.to);
        const Point position = path.pointAt(measureProgress(packet));
        m_picture.packets[packet.id] = {Rect::around(position, kHitArea), {path.from, position}};
        const Color color = m_labels.classifyPacket(packet);
        const bool isInFocus = std::ranges::count(m_scene.focus, packet.id) > 0;
        if (isInFocus) {
            add(shape::Arrow{
                {path.from, findArrowEnd(packet, path, position)}, color, kThickStroke});
        }
        if (isLost(packet)) {
            add(shape::Cross{position, isInFocus ? kFocusCrossRadius : kBackgroundRadius});
        } else if (isInFocus) {
            add(shape::PacketDot{position, kFocusDotRadius, color});
        } else {
            add(shape::PacketDot{position, kBackgroundRadius, color, kBackgroundOpacity});
        }
    }

    /// An arrow ends before the cross of a lost packet or of a cut, which it would contradict.
    Point findArrowEnd(const Packet& packet, const Segment& path, Point position) const {
        constexpr double kCrossGap = 12;
        if (isLost(packet)) {
            const double length = std::max((position - path.from).length() - kCrossGap, 1.0);
            return path.from + path.offset().withLength(length);
        }
        if (packet.lostAt && m_scene.network.cuts().contains({packet.from, packet.to})) {
            return path.center() - path.offset().withLength(kCrossGap);
        }
        return path.to;
    }

    /// The main packet is the one that the caption describes.
    bool isMain(const Packet& packet) const { return packet.id == m_scene.focus.front(); }

    /// Returns the possible centers of a packet's label, starting with the best one.
    std::vector<Point> listLabelCenters(const Packet& packet, Size size) const {
        constexpr double kGap = 16;
        constexpr double kGapIncrement = 32;
        constexpr double kProgressShift = 0.2;
        constexpr double kEpsilon = 1e-9;
        const Segment path = m_layout.findPath(packet.from, packet.to);
        // The label covers a shorter distance than the packet, so that it stays clear of the nodes.
        const double progress = 0.5 + (measureProgress(packet) - 0.5) / 2;
        const Point onPath = path.pointAt(progress);
        std::vector<Point> centers;
        if (isLost(packet)) {
            const Point cross = m_picture.packets.at(packet.id).traveled.to;
            // The label is beyond the cross, where it does not cover the arrow.
            const Point offset{0, std::copysign(kGap + size.height / 2, -path.offset().y)};
            centers.push_back(cross - offset);
            centers.push_back(cross + offset);
        } else {
            centers.push_back(onPath);
            centers.push_back(path.pointAt(progress + kProgressShift));
            centers.push_back(path.pointAt(progress - kProgressShift));
        }
        // On a short path, the label moves toward the center to leave the arrowhead visible.
        const Point inward = m_layout.center() - onPath;
        if (inward.length() > kEpsilon) {
            // A distant label can be mistaken for that of another arrow, so only the main packet
            // gets one.
            const int gapCount = isMain(packet) ? 3 : 1;
            for (int i = 0; i < gapCount; ++i) {
                const double gap = kGap + i * kGapIncrement;
                centers.push_back(onPath + inward.withLength(size.width / 2 + gap));
            }
        }
        return centers;
    }

    /// Returns nullopt if there is no free place, unless the packet is the main one.
    std::optional<Rect> placePacketLabel(const Packet& packet, Size size) const {
        constexpr double kArrowheadClearance = 10;
        const Point pathEnd = m_layout.findPath(packet.from, packet.to).to;
        const std::vector<Point> centers = listLabelCenters(packet, size);
        for (const Point center : centers) {
            const Rect box = Rect::around(center, size);
            const bool coversPathEnd = box.grown(kArrowheadClearance).contains(pathEnd);
            const bool coversNothing = isFree(box) && !coversNode(box) && !coversPathEnd;
            if (coversNothing && m_layout.clusterArea().contains(box)) {
                return box;
            }
        }
        if (!isMain(packet)) {
            return std::nullopt;
        }
        // The main packet must have a label, so it may cover other text, but no node.
        for (const Point center : centers) {
            const Rect box = Rect::around(center, size);
            if (!coversNode(box)) {
                return box;
            }
        }
        return Rect::around(m_layout.center(), size);
    }

    void addPacketLabel(const Packet& packet) {
        if (!m_picture.packets.contains(packet.id)) {
            return;
        }
        // The label must not reveal a loss that is still in the future.
        Packet visible = packet;
        if (!isLost(packet)) {
            visible.lostAt.reset();
        }
        const TextCard card = makeCard(m_labels.describePacket(visible), kTextSize);
        if (const std::optional<Rect> box = placePacketLabel(packet, card.size)) {
            addPacketBox(*box, card, packet);
        }
    }

    /// Adds a pill, or a card if the label has several lines.
    void addPacketBox(const Rect& box, const TextCard& card, const Packet& packet) {
        m_picture.packets[packet.id].rect = box;
        double radius = kCardRadius;
        if (card.lines.size() == 1) {
            radius = box.height / 2;
            add(shape::PacketPill{box, m_labels.classifyPacket(packet), isLost(packet)});
            addText(box, card.lines.front().text, findHeaderColors(packet).text, card.font);
        } else {
            addCard(box, card, &packet);
        }
        if (packet.id == m_options.selection.packet) {
            constexpr double kGap = 4;
            add(shape::Box{box.grown(kGap), Color::None, radius + kGap, Color::Focus,
                           kThickStroke});
        }
    }

    /// A lost packet is hollow, because red is the color of a dead message.
    CardLineColors findHeaderColors(const Packet& packet) const {
        if (isLost(packet)) {
            return {Color::Surface, m_labels.classifyPacket(packet)};
        }
        return {m_labels.classifyPacket(packet), Color::Surface};
    }

    static double measureMark(const PictureLabels::Line& line, double height) {
        return line.mark == PictureLabels::Mark::None ? 0 : kMarkColumn * height;
    }

    /// Adds the mark of a line at the left of `row`.
    void addMark(const Rect& row, const PictureLabels::Line& line) {
        constexpr double kMarkSize = 0.62;
        const double side = kMarkSize * row.height;
        const Rect rect = Rect::around({row.left + side, row.center().y}, {side, side});
        if (line.mark == PictureLabels::Mark::State && line.state) {
            add(shape::StateGlyph{rect, *line.state});
        } else if (line.mark == PictureLabels::Mark::Timer) {
            add(shape::TimerRing{rect.center(), side / 2 - 1, line.remaining});
        } else if (line.mark == PictureLabels::Mark::Receipt) {
            add(shape::CheckMark{rect});
        }
    }

    TextCard makeCard(const Lines& lines, int pixels) const {
        const Font font{pixels, Font::Medium};
        const double height = kLineHeight * pixels / kTextSize;
        double width = 0;
        for (const PictureLabels::Line& line : lines) {
            width = std::max(width, measureMark(line, height) + measure(line.text, font));
        }
        return {lines, font, {width + kCardPadding, height * static_cast<double>(lines.size())}};
    }

    /// Adds the card of a node, or of a packet, whose first line is a header.
    void addCard(const Rect& box, const TextCard& card, const Packet* packet = nullptr) {
        const Lines& lines = card.lines;
        const double height = box.height / static_cast<double>(lines.size());
        Rect row{box.left, box.top, box.width, height};
        for (std::size_t i = 0; i < lines.size(); ++i, row.top += height) {
            const CardLineColors colors =
                packet && i == 0 ? findHeaderColors(*packet) : findCardLineColors(lines[i]);
            add(shape::Box{{row.left, row.top, row.width, box.bottom() - row.top},
                           colors.background,
                           kCardRadius});
            if (i > 0) {
                // Only the first row has round corners at its top.
                add(shape::Box{{row.left, row.top, row.width, kCardRadius}, colors.background});
            }
            addMark(row, lines[i]);
            // The text leaves the center only as far as its mark requires.
            const double slack = row.width - kCardPadding - measure(lines[i].text, card.font);
            const double indent = std::max(2 * measureMark(lines[i], height) - slack, 0.0);
            addText({row.left + indent, row.top + 1, row.width - indent, height - 2}, lines[i].text,
                    colors.text, card.font);
        }
        const Color outline = packet ? m_labels.classifyPacket(*packet) : Color::StrongBorder;
        add(shape::Box{box, Color::None, kCardRadius, outline, kThinStroke});
    }

    /// Only the subject gets a state glyph. At another node, it would seem to be that node's state.
    /// A check mark takes precedence, because the legend counts the subject's receipt too.
    void addNodeGlyph(HostId host) {
        const Rect rect = m_layout.placeGlyph(host);
        const Spread* spread = m_labels.findMarkedSpread();
        if (spread && spread->receipts.contains(host)) {
            add(shape::CheckMark{rect});
        } else if (host == m_labels.findSubject() && m_subjectLine && m_subjectLine->state) {
            add(shape::StateGlyph{rect, *m_subjectLine->state});
        }
    }

    /// Returns the free place inside the ring that is closest to the subject.
    Rect placeSubjectCard(Size size) const {
        constexpr int kPlaces = 40;
        // Leaves room for the heads of the arrows that end at the nodes.
        constexpr double kClearance = 24;
        constexpr double kTextGap = 2;
        const Segment inward{m_layout.position(m_labels.findSubject()), m_layout.center()};
        for (int i = 0; i < kPlaces; ++i) {
            const Rect box = Rect::around(inward.pointAt(static_cast<double>(i) / kPlaces), size);
            if (isFree(box.grown(kTextGap)) && !coversNode(box.grown(kClearance))) {
                return box;
            }
        }
        return Rect::around(inward.to, size);
    }

    void addSubjectCard() {
        constexpr int kSubjectTextSize = 15;
        if (!m_subjectLine) {
            return;
        }
        const TextCard card = makeCard({*m_subjectLine}, kSubjectTextSize);
        const Rect box = placeSubjectCard(card.size);
        // The leader line passes under everything else.
        const Segment leader{m_layout.position(m_labels.findSubject()), box.center()};
        m_picture.shapes.insert(m_picture.shapes.begin(),
                                Shape{shape::Line{leader, Color::StrongBorder, kThinStroke}});
        addCard(box, card);
    }

    /// The ring is at the node to which the actions apply, unless a packet is selected.
    bool hasRing(HostId host) const {
        return host == m_options.selection.node && m_options.selection.packet == 0;
    }

    void addNode(HostId host) {
        const Node& node = m_scene.node(host);
        if (node.process == ProcessState::NotStarted) {
            return;
        }
        add(shape::NodeBody{m_layout.position(host), m_layout.radius(), node.process,
                            hasRing(host)});
        if (hasNamesInNodes()) {
            addNodeName(host);
        }
        if (!m_labels.isCrowded()) {
            addNodeValues(host);
        }
    }

    /// The font shrinks until the name fits into the node.
    void addNodeName(HostId host) {
        constexpr int kMinPixels = 7;
        constexpr int kMaxPixels = 20;
        // Multiples of the node's radius.
        constexpr double kFontSize = 0.75;
        constexpr double kMaxTextWidth = 1.85;
        constexpr double kRectWidth = 1.6;
        const std::string& name = m_scene.node(host).name;
        const double radius = m_layout.radius();
        const int pixels = std::min(static_cast<int>(std::lround(kFontSize * radius)), kMaxPixels);
        const double width = std::max(measure(name, {pixels, Font::DemiBold}), 1.0);
        const int fitting = static_cast<int>(pixels * kMaxTextWidth * radius / width);
        addText(Rect::around(m_layout.position(host), {kRectWidth * radius, radius}), name,
                Color::Text, {std::clamp(fitting, kMinPixels, pixels), Font::DemiBold});
    }

    /// The font shrinks until all lines fit beside the node.
    void addNodeValues(HostId host) {
        constexpr int kMinPixels = 6;
        const Lines lines = m_labels.describeNode(host);
        if (lines.empty()) {
            return;
        }
        const double scale =
            m_layout.maxValuesHeight() / (kLineHeight * static_cast<double>(lines.size()));
        const int pixels = std::clamp(static_cast<int>(kTextSize * scale), kMinPixels, kTextSize);
        const TextCard card = makeCard(lines, pixels);
        addCard(m_layout.placeValues(host, card.size), card);
    }

    void addStatus(HostId host) {
        std::string text = m_labels.describeStatus(host);
        const Color color = findStatusColor(m_scene.node(host).process, !text.empty());
        const bool isInspected = host == m_options.selection.node || host == m_display.prober ||
                                 host == m_display.inspected;
        if (!hasNamesInNodes() && (!text.empty() || isInspected)) {
            text = m_labels.nameOf(host) + (text.empty() ? "" : " ") + text;
        }
        if (!text.empty()) {
            addBesideNode(host, text, color);
        }
    }

    /// Names the ends of the arrows if the nodes are too small to contain their names.
    void addEndpointNames() {
        if (hasNamesInNodes()) {
            return;
        }
        for (const std::uint64_t id : m_scene.focus) {
            const Packet& packet = *m_scene.findPacket(id);
            for (const HostId host : {packet.from, packet.to}) {
                if (host != m_display.inspected) {
                    addBesideNode(host, m_labels.nameOf(host), Color::Text);
                }
            }
        }
    }

    /// In a crowded picture, adds nothing if the place already has a label.
    void addBesideNode(HostId host, const std::string& text, Color color) {
        constexpr double kHeight = 20;
        constexpr double kBackdropOpacity = 0.8;
        const bool isCrowded = m_labels.isCrowded();
        const Font font = isCrowded ? kSmallLabelFont : kLabelFont;
        const Size size{measure(text, font), kHeight};
        // In a crowded picture the neighbors are close, so only the inside of the ring has room.
        const Rect rect =
            isCrowded ? placeInsideRing(host, size) : m_layout.placeStatus(host, size);
        if (!isCrowded || isFree(rect)) {
            // Keeps the text legible where an arrow crosses it.
            add(shape::Box{.rect = rect, .fill = Color::Surface, .fillOpacity = kBackdropOpacity});
            addText(rect, text, color, font);
        }
    }

    Rect placeInsideRing(HostId host, Size size) const {
        constexpr double kGap = 8;
        constexpr int kMaxShifts = 4;
        const Point node = m_layout.position(host);
        const Point inward = (m_layout.center() - node).withLength(1);
        const double distance = m_layout.radius() + kGap;
        const Point offset{inward.x * (distance + size.width / 2),
                           inward.y * (distance + size.height / 2)};
        Rect rect = Rect::around(node + offset, size);
        // The caption refers to the inspected node, so its name moves past a neighbor's label.
        if (host == m_display.inspected) {
            for (int i = 0; i < kMaxShifts && !isFree(rect); ++i) {
                rect = rect.translated(inward * rect.height);
            }
        }
        return rect;
    }

    /// Adds the notes in the top left corner.
    void addClusterText() {
        constexpr double kTopMargin = 4;
        constexpr double kRowHeight = 24;
        // Aligns a mark with the text of the rows that have none.
        constexpr Point kMarkShift{-7, 0};
        constexpr double kIndentAfterMark = 24;
        double top = kTopMargin;
        for (const PictureLabels::Line& line : m_labels.describeCluster()) {
            Rect rect{kNoteMargin, top, measure(line.text, kNoteFont), kRowHeight};
            if (line.mark != PictureLabels::Mark::None) {
                addMark(rect.translated(kMarkShift), line);
                rect.left += kIndentAfterMark;
            }
            addText(rect, line.text, Color::SecondaryText, kNoteFont);
            top += kRowHeight;
        }
    }

    /// Adds the notes in the bottom left corner.
    void addSettings() {
        constexpr double kBottomMargin = 2;
        constexpr double kRowHeight = 19;
        const std::vector<std::string> lines = m_labels.describeSettings();
        double top =
            m_layout.size().height - kRowHeight * static_cast<double>(lines.size()) - kBottomMargin;
        for (const std::string& line : lines) {
            addText({kNoteMargin, top, measure(line, kSmallNoteFont), kRowHeight}, line,
                    Color::SecondaryText, kSmallNoteFont);
            top += kRowHeight;
        }
    }

    Color findProbeColor(const Probe& probe) const {
        if (probe.ackedAt && m_options.now >= *probe.ackedAt) {
            return Color::Alive;
        }
        return m_options.now < probe.timeout ? Color::Accent : Color::Error;
    }

    /// Adds a bar from the ping to the end of the protocol period, filled up to the current time.
    void addPeriod() {
        constexpr double kWidth = 440;
        // A shorter bar leaves room for its labels, and for the settings beside it.
        constexpr double kCompactWidth = 360;
        constexpr double kTitleHeight = 24;
        constexpr double kTitleGap = 4;
        constexpr double kBarHeight = 10;
        // The share of a tick's label that is to the left of the tick.
        constexpr double kCentered = 0.5;
        constexpr double kMostlyLeft = 0.7;
        const std::string text = m_labels.describeProbe(m_options.now);
        if (text.empty()) {
            return;
        }
        const Probe& probe = *m_scene.node(m_display.prober).probe;
        const double width = m_layout.size().width < 2 * kWidth ? kCompactWidth : kWidth;
        const Rect title{(m_layout.size().width - width) / 2, m_layout.clusterArea().bottom(),
                         width, kTitleHeight};
        const Rect bar{title.left, title.bottom() + kTitleGap, width, kBarHeight};
        const auto findX = [&](base::Instant time) {
            const double share =
                base::toSeconds(time - probe.start) / base::toSeconds(probe.end - probe.start);
            return bar.left + bar.width * std::clamp(share, 0.0, 1.0);
        };
        const auto formatOffset = [&probe](base::Instant time) {
            return base::formatDuration(time - probe.start, base::DurationStyle::Seconds);
        };
        const Color color = findProbeColor(probe);
        addText(title, text, color, kLabelFont);
        add(shape::Box{bar, Color::Border});
        add(shape::Box{{bar.left, bar.top, findX(m_options.now) - bar.left, bar.height}, color});
        // The most important label is first, because a later one is omitted if it overlaps.
        addTick(bar, findX(probe.end), base::phrase("period: {0}", formatOffset(probe.end)),
                kMostlyLeft);
        addTick(bar, findX(probe.timeout),
                base::phrase("timeout: {0}", formatOffset(probe.timeout)), kCentered);
        addTick(bar, findX(probe.start), base::phrase("ping"), kCentered);
    }

    void addTick(const Rect& bar, double x, const base::Phrase& name, double shareAtLeft) {
        constexpr double kLengthAbove = 2;
        constexpr double kLengthBelow = 4;
        constexpr double kLabelHeight = 18;
        const Segment tick{{x, bar.top - kLengthAbove}, {x, bar.bottom() + kLengthBelow}};
        add(shape::Line{tick, Color::SecondaryText, kMediumStroke});
        const std::string label = m_options.translate(name);
        const double width = measure(label, kSmallNoteFont);
        const Rect rect{x - shareAtLeft * width, tick.to.y + 1, width, kLabelHeight};
        if (isFree(rect)) {
            addText(rect, label, Color::SecondaryText, kSmallNoteFont);
        }
    }

    const SceneLayout& m_layout;
    const Scene& m_scene;
    const Display& m_display;
    const PictureOptions& m_options;
    const PictureLabels m_labels;
    const std::optional<PictureLabels::Line> m_subjectLine = m_labels.describeSubject();
    Picture m_picture;
};

}  // namespace

std::vector<shape::Text> Picture::texts() const {
    std::vector<shape::Text> found;
    for (const Shape& item : shapes) {
        if (const auto* text = std::get_if<shape::Text>(&item)) {
            found.push_back(*text);
        }
    }
    return found;
}

Picture buildPicture(const SceneLayout& layout, const Scene& scene, const Display& display,
                     const PictureOptions& options) {
    return PictureBuilder(layout, scene, display, options).build();
}

}  // namespace swimscope::lab
