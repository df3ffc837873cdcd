#pragma once

#include <QStringList>
#include <QWidget>

class QGridLayout;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class PlaybackButtons;

/// The demo's playback buttons, its caption and the link to the caption's lesson. The height does
/// not depend on the text, so that a new caption does not move the nodes of the map above.
class CaptionBar final : public QWidget {
    Q_OBJECT

public:
    explicit CaptionBar(QWidget* parent);

    PlaybackButtons& buttons() const { return *m_buttons; }
    /// Shows the last of `captions`, and all of them in its tooltip. They are plain text.
    void setCaptions(const QStringList& captions);
    void setLesson(int number, const QString& title);

Q_SIGNALS:
    void lessonRequested();

private:
    /// Gives the caption a row of its own if the bar is narrow.
    void arrange();

    PlaybackButtons* m_buttons;
    QLabel* m_caption;
    QPushButton* m_lesson;
    QGridLayout* m_grid;
};

}  // namespace swimscope::gui
