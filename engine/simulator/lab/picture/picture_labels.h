#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/simulator/lab/lesson/locale.h"
#include "engine/simulator/lab/picture/shape.h"
#include "engine/simulator/lab/scene/scene.h"

namespace swimscope::lab {

/// The words of a picture. The scene and the display must outlive this object.
class PictureLabels {
public:
    /// The symbol of a line: the glyph of its state, a countdown ring or a check mark.
    enum class Mark { None, State, Timer, Receipt };
    struct Line {
        std::string text = {};
        /// Selects the color. Empty for a line that is not about a member's state.
        std::optional<swim::State> state = {};
        Mark mark = Mark::None;
        /// The remaining share of a suspicion timer, from 1 to 0.
        double remaining = 0;
        bool isUserData = false;
    };
    using Lines = std::vector<Line>;

    PictureLabels(const Scene& scene, const Display& display, TranslateFunction translate);

    /// Returns an empty string for an unknown host.
    std::string nameOf(HostId host) const;
    /// Returns the time until a suspect entry becomes dead, or an empty string for another entry.
    std::string formatTimer(const Entry& entry) const;
    /// Returns the values that are drawn beside a node.
    Lines describeNode(HostId host) const;
    /// Returns a word such as "crashed", or an empty string for a running node.
    std::string describeStatus(HostId host) const;
    /// Returns how a link differs from the default one.
    std::vector<std::string> describeLink(const sim::Link& link) const;
    /// Returns the same differences in one line.
    std::string summarizeLink(const sim::Link& link) const;
    /// Returns the kind of the packet, such as "ping (TCP)".
    std::string describeKind(const Packet& packet) const;
    /// Returns the kind of the packet, followed by what it carries.
    Lines describePacket(const Packet& packet) const;
    /// Returns the color of the most significant content. Ignores piggybacked
    /// content that the label omits, so that the label explains the color.
    Color classifyPacket(const Packet& packet) const;
    /// Returns the state of the displayed protocol period at `now`, or an empty string.
    std::string describeProbe(base::Instant now) const;
    /// Returns the time and the counts that concern the whole picture.
    Lines describeCluster() const;
    /// Returns the displayed options that apply to the protocol, under memberlist's names.
    std::vector<std::string> describeSettings() const;

    /// These return one line of text for screen readers.
    std::string summarizeNode(HostId host) const;
    std::string summarizePacket(const Packet& packet) const;
    std::string summarizePicture() const;

    /// Returns true if the nodes are too many for values beside them.
    bool isCrowded() const;
    /// Returns the first displayed subject, or kNoHost.
    HostId findSubject() const;
    /// Returns the spread whose receivers get a check mark, or null. It is the subject's broadcast
    /// or, in a crowded picture, the latest update about the subject.
    const Spread* findMarkedSpread() const;
    /// Returns the subject's worst state in any member list, such as "dead in 12 of 15 lists", with
    /// the timer that expires first. Empty unless the picture is crowded and follows no broadcast.
    std::optional<Line> describeSubject() const;

private:
    /// Returns the remaining share of the entry's suspicion timer, if the timer is displayed.
    std::optional<double> measureTimer(const Entry& entry) const;
    bool isDisplayed(const DataRecord& record) const;
    std::string nameKind(const Packet& packet) const;
    void addEntry(const Entry& entry, Lines& lines) const;
    void addTransmissions(HostId host, HostId subject, Lines& lines) const;
    void addData(const Node& node, Lines& lines) const;
    void addFilter(std::string_view callback, Filter filter, Lines& lines) const;
    Line describeRecord(const DataRecord& record) const;
    void addLegend(Lines& lines) const;

    const Scene& m_scene;
    const Display& m_display;
    TranslateFunction m_translate;
};

}  // namespace swimscope::lab
