#pragma once

#include <QList>

#include "gui/pages/page.h"

class QComboBox;
class QLabel;
class QStackedWidget;
class QToolButton;

namespace swimscope::gui {

class ExerciseBar;
class LabModel;
class LessonView;
class MapView;
class NodePanel;

/// The Lab page. It shows the current lab view, or the steps of a lesson, with a details panel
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
    ExerciseBar& exercise() const { return *m_exercise; }
    /// Hides the map's editing tools, for use on a projector.
    void setPresentationMode(bool enabled);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeHeader();
    void makeSidePanel();
    void updateLayout();
    /// Shows the steps of a lesson instead of the lab.
    void setLessonActive(bool isActive);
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
    MapView* m_map;
    NodePanel* m_node;
    QWidget* m_lab;
    LessonView* m_lesson;
    ExerciseBar* m_exercise;
    bool m_messageOpen = false;
};

}  // namespace swimscope::gui
