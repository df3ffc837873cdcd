#pragma once

#include <QList>
#include <QWidget>
#include <cstddef>
#include <optional>

class QGridLayout;
class QLabel;
class QPushButton;
class QScrollArea;

namespace swimscope::gui {

class LessonLibrary;

/// Lists the lessons with one card per part, marks those that are done, and offers the next one.
class ContentsPage final : public QWidget {
    Q_OBJECT

public:
    /// `library` must outlive the page.
    ContentsPage(const LessonLibrary& library, QWidget* parent);

Q_SIGNALS:
    /// The argument is an index into the library.
    void lessonRequested(int index);
    void freeLabRequested();

private:
    void createCards();
    void addCard(const QString& title);
    void addLessonButton(std::size_t index);
    void arrangeCards();
    void showProgress();
    /// Returns the first lesson that is not done.
    std::optional<int> findNextLesson() const;

    const LessonLibrary& m_library;
    QList<QWidget*> m_cards;
    /// In the order of the library.
    QList<QPushButton*> m_lessonButtons;
    QScrollArea* m_scroll;
    QGridLayout* m_grid;
    QLabel* m_summary;
    QPushButton* m_start;
};

}  // namespace swimscope::gui
