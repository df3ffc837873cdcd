#pragma once

#include <QObject>

namespace swimscope::gui {

class LabMap;
class LabModel;

/// Keyboard handler for the map: arrow keys move the selection, other keys zoom, and letter keys
/// inject faults.
class MapKeys final : public QObject {
public:
    /// Installs the handler as an event filter on `map`.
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
