#include "gui/pages/map/caption_bar.h"

#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

#include "gui/models/common/text_format.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/playback_buttons.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kCaptionLines = 2;
/// Half of the longest caption, with room for the line break.
constexpr int kCaptionLineChars = 60;
constexpr int kCaptionSpacing = 12;

}  // namespace

CaptionBar::CaptionBar(QWidget* parent)
    : QWidget(parent),
      m_buttons(new PlaybackButtons(
          QStringLiteral("demo"), {1},
          {tr("Play or pause the demo, including the timers of its nodes (F5)"),
           tr("Advance to the next caption, or else by one protocol period (F6)"),
           tr("Slow motion slows down the nodes and their packets")},
          this)),
      m_caption(makeParagraph(this, QStringLiteral("demoCaption"))),
      m_lesson(makeButton(this, QStringLiteral("demoLesson"), "link")),
      m_grid(new QGridLayout) {
    setObjectName(QStringLiteral("captionBar"));
    m_caption->setTextFormat(Qt::PlainText);
    m_caption->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_caption->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_grid->setContentsMargins(kCaptionSpacing, 4, kCaptionSpacing, 4);
    m_grid->setHorizontalSpacing(kCaptionSpacing);
    m_grid->setVerticalSpacing(0);
    m_grid->setColumnStretch(1, 1);
    m_grid->addWidget(m_buttons, 1, 0);
    m_grid->addWidget(m_caption, 1, 1);
    m_grid->addWidget(m_lesson, 1, 2);
    makeColumnLayout(this, {makeHairline(this), m_grid});
    connect(m_lesson, &QPushButton::clicked, this, &CaptionBar::lessonRequested);
    onWidgetEvents(*this, {QEvent::Resize}, [this] { arrange(); });
    onWidgetEvents(*m_caption, {QEvent::FontChange}, [this] { arrange(); });
    arrange();
}

void CaptionBar::arrange() {
    const QFontMetrics metrics = m_caption->fontMetrics();
    m_caption->setFixedHeight(kCaptionLines * metrics.lineSpacing() + 2);
    // The current link has no influence, because its width changes with the caption.
    const int lessonWidth = metrics.horizontalAdvance(tr("Lesson %1").arg(99));
    const int neededWidth = m_buttons->sizeHint().width() + lessonWidth + 5 * kCaptionSpacing +
                            kCaptionLineChars * metrics.horizontalAdvance(u'x');
    const bool isInline = width() >= neededWidth;
    if (isInline == (m_grid->itemAtPosition(1, 1) != nullptr)) {
        return;
    }
    m_grid->removeWidget(m_caption);
    if (isInline) {
        m_grid->addWidget(m_caption, 1, 1);
    } else {
        m_grid->addWidget(m_caption, 0, 0, 1, 3);
    }
}

void CaptionBar::setCaptions(const QStringList& captions) {
    m_caption->setText(captions.last());
    m_caption->setToolTip(TextFormat::toolTip(captions.join(u'\n')));
}

void CaptionBar::setLesson(int number, const QString& title) {
    m_lesson->setText(tr("Lesson %1").arg(number));
    m_lesson->setToolTip(TextFormat::toolTip(title));
    m_lesson->setAccessibleDescription(title);
}

}  // namespace swimscope::gui

#include "moc_caption_bar.cpp"
