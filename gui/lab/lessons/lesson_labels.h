#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>
#include <optional>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// The texts in the picture of one lesson step. The step must outlive this object.
class LessonLabels {
    Q_DECLARE_TR_FUNCTIONS(LessonLabels)

public:
    struct Line {
        QString text;
        /// Selects the color. Empty for a line that is not about a member's state.
        std::optional<swim::State> state = {};
    };

    explicit LessonLabels(const sim::LessonStep& step)
        : m_scene(step.scene), m_display(step.display) {}

    /// Returns the values that are drawn beside a node.
    QList<Line> describeNode(const sim::LessonNode& node) const;
    /// Returns the kind of the packet, followed by what it carries.
    QList<Line> describePacket(const sim::LessonPacket& packet) const;
    /// Returns a word such as "crashed", or an empty string for a running node.
    static QString describeStatus(const sim::LessonNode& node);
    /// Returns the time and the counts that concern the whole picture.
    QStringList describeCluster() const;
    /// Returns the whole picture as text, for screen readers.
    QString describePicture() const;

    /// Returns true if the nodes are too many for values beside them, so that color marks the nodes
    /// for which isInformed() is true.
    bool isCrowded() const { return m_scene.nodes.size() > 6; }
    bool isInformed(const sim::LessonNode& node) const;

private:
    QString nameOf(sim::HostId host) const;
    QString describeKind(const sim::LessonPacket& packet) const;
    void addEntry(const sim::LessonEntry& entry, QList<Line>& lines) const;

    const sim::LessonScene& m_scene;
    const sim::LessonDisplay& m_display;
};

}  // namespace swimscope::gui
