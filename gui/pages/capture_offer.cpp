#include "gui/pages/capture_offer.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

CaptureOffer::CaptureOffer(QWidget* parent, const QString& name, QBoxLayout::Direction direction)
    : QWidget(parent),
      m_scope(makeParagraph(this, name + QStringLiteral("Scope"), FontRole::Small, "secondary")),
      m_button(makeButton(this, name + QStringLiteral("Button"))) {
    setObjectName(name);
    m_button->setText(tr("Capture messages"));
    m_button->setAutoDefault(false);
    makeRowLayout(this, {{m_scope, 1}, {m_button, 0, Qt::AlignLeft}}, {.spacing = 8})
        ->setDirection(direction);
    connect(m_button, &QPushButton::clicked, this, [this] {
        Q_EMIT accepted();
        m_action->trigger();
    });
    hide();
}

void CaptureOffer::setAction(QAction& action) {
    m_action = &action;
    connect(&action, &QAction::changed, this, &CaptureOffer::refresh);
    refresh();
}

void CaptureOffer::setRelevant(bool isRelevant) {
    m_isRelevant = isRelevant;
    refresh();
}

void CaptureOffer::useCompactLayout() {
    m_scope->hide();
}

QString CaptureOffer::scope() const {
    return isHidden() ? QString() : m_scope->text();
}

bool CaptureOffer::canStart() const {
    return m_action && m_action->isEnabled() && !m_action->isChecked();
}

void CaptureOffer::refresh() {
    if (m_action) {
        m_scope->setText(m_action->whatsThis());
        m_button->setToolTip(m_scope->text());
        m_button->setAccessibleDescription(m_scope->text());
    }
    setVisible(m_isRelevant && canStart());
}

}  // namespace swimscope::gui

#include "moc_capture_offer.cpp"
