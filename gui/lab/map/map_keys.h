#pragma once

#include <QObject>

namespace swimscope::gui {

class LabMap;
class LabModel;

/// What the keyboard does to a map: walks from node to node, zooms, and has a letter for each thing
/// that can happen to a node.
class MapKeys final : public QObject {
public:
    /// Listens to `map` from now on.
    MapKeys(LabMap& map, LabModel& model);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool handleArrowKey(int key);
    bool handleShortcut(int key);

    LabMap& m_map;
    LabModel& m_model;
};

}  // namespace swimscope::gui
