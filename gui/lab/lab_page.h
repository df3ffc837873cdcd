#pragma once

#include <QList>

#include "gui/pages/page.h"

class QComboBox;
class QLabel;
class QScrollArea;
class QStackedWidget;
class QToolButton;
class QVBoxLayout;

namespace swimscope::gui {

class LabModel;
class LessonCard;
class MapView;
class NodePanel;

/// The Lab page. It shows the current lab view, with the lesson card below it, a details panel
/// beside it and the playback bar at the bottom. Each child widget reads the model directly.
class LabPage final : public Page {
    Q_OBJECT

public:
    enum View { Map, SpaceTime, Compare, DisseminationRun, ViewCount };

    explicit LabPage(LabModel& model, QWidget* parent = nullptr);
    void setView(View view);
    View view() const;
    /// Returns the widget of the visible view.
    QWidget& currentView() override;
    LessonCard& lesson() const { return *m_lesson; }
    /// Hides the map's editing tools, for use on a projector.
    void setPresentationMode(bool enabled);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeHeader();
    void makeSidePanel();
    /// Adapts the layout to the page size. On a narrow page, a button toggles the side panel. On a
    /// short page, the lesson card moves into the side panel, where it shares its space with the
    /// details of the selected node.
    void updateLayout();
    void setLessonAtSide(bool toSide);
    void onSelectionChanged();
    void populateViewpoints();
    void chooseViewpoint(int row);
    void onFrame();
    void showError(const QString& message);

    LabModel& m_model;
    QList<QToolButton*> m_tabs;
    QComboBox* m_viewpoint;
    QLabel* m_errorLabel;
    /// Notice that the lab has ended and the page shows its final state.
    QLabel* m_endedLabel;
    QStackedWidget* m_stack;
    /// Side panel with details of the selected node or message.
    QWidget* m_side;
    QToolButton* m_sideButton;
    QVBoxLayout* m_middle;
    MapView* m_map;
    NodePanel* m_node;
    LessonCard* m_lesson;
    QScrollArea* m_lessonSide;
    bool m_nodePanelReplacesLesson = false;
    bool m_messageOpen = false;
};

}  // namespace swimscope::gui
