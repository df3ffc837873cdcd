#pragma once

#include <QAbstractButton>

#include "gui/models/status/cluster_headline.h"

class QPushButton;

namespace swimscope::gui {

class FindingsModel;

/// The whole cluster in one sentence, below the strip on every page: a mark and a ground that say
/// how grave it is, the sentence, since when, and where it is best seen. Pressed, it asks to be
/// shown there. A button acknowledges the dead nodes that the sentence names. It takes a second
/// line for a long sentence, and no room while nothing is known.
class HeadlineBar final : public QAbstractButton {
    Q_OBJECT

public:
    explicit HeadlineBar(const FindingsModel& model, QWidget* parent = nullptr);
    QSize sizeHint() const override;
    /// The sentence as it is painted, a line each; what has no room is elided.
    QStringList lines() const;

Q_SIGNALS:
    void acknowledgeRequested(const QStringList& nodes, bool acknowledged);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void fitHeight();
    void placeAcknowledgeButton();
    /// Room for the sentence, between the mark and what stands at the right.
    QRect textRect() const;
    QString targetPageName() const;
    /// What the place takes at the right edge.
    int targetLinkWidth() const;

    const FindingsModel& m_model;
    QPushButton* m_acknowledge;
};

}  // namespace swimscope::gui
