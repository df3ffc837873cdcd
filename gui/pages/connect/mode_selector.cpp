#include "gui/pages/connect/mode_selector.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QEvent>
#include <QFrame>
#include <QLabel>
#include <QMouseEvent>
#include <QRadioButton>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ModeSelector::ModeSelector(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("modeCards"));
    m_observe = makeCard("Observe", "observe");
    m_tcpOnly = makeWidget<QCheckBox>(m_observe.frame, QStringLiteral("tcpOnly"));
    m_tcpOnly->setText(tr("TCP only"));
    m_tcpOnly->setToolTip(
        tr("Poll over TCP and ping a node only if its poll fails. RTT is not measured."));
    m_observe.frame->layout()->addWidget(m_tcpOnly);
    connect(m_tcpOnly, &QCheckBox::toggled, this, &ModeSelector::modeChanged);
    m_join = makeCard("Join", "join");
    auto* group = new QButtonGroup(this);
    auto* row = makeRowLayout(this, {}, {.spacing = 8});
    for (const Card& card : {m_observe, m_join}) {
        row->addWidget(card.frame, 1);
        group->addButton(card.button);
        connect(card.button, &QRadioButton::toggled, this, [this](bool selected) {
            if (selected) {
                refresh();
                Q_EMIT modeChanged();
            }
        });
    }
    const auto setTexts = [](const Card& card, const QString& name, const QString& description) {
        card.button->setText(name);
        card.button->setAccessibleDescription(description);
        card.text->setText(description);
    };
    setAccessibleName(tr("Mode"));
    setTexts(m_observe, tr("Observe"),
             tr("Polls and pings the nodes without joining. Swimscope does not appear in member "
                "lists."));
    setTexts(m_join, tr("Join"),
             tr("Joins as a node that can send broadcasts. Swimscope appears in member lists and "
                "delegate calls, and uses up retransmissions."));
    // Enforce a minimum height; otherwise a cramped form shrinks the wrapped labels and cuts off
    // lines.
    onWidgetEvents(*this, {QEvent::Resize, QEvent::LayoutRequest},
                   [this, row] { setMinimumHeight(row->totalHeightForWidth(width())); });
    m_observe.button->setChecked(true);
}

ModeSelector::Card ModeSelector::makeCard(const char* name, const char* iconName) {
    const QLatin1String suffix(name);
    QFrame* frame = makePanel(this, QStringLiteral("modeCard") + suffix, "choice");
    auto* button = makeWidget<QRadioButton>(frame, QStringLiteral("mode") + suffix);
    button->setFont(fontForRole(FontRole::Heading));
    button->setIcon(icon(QLatin1String(iconName)));
    QLabel* text =
        makeParagraph(frame, QStringLiteral("modeText") + suffix, FontRole::Small, "secondary");
    makeColumnLayout(frame, {button, {text, 1, Qt::AlignTop}},
                     {.margins = {12, 10, 12, 10}, .spacing = 4});
    frame->installEventFilter(this);
    return {frame, button, text};
}

AccessMode ModeSelector::mode() const {
    if (m_join.button->isChecked()) {
        return AccessMode::Join;
    }
    return m_tcpOnly->isChecked() ? AccessMode::ObserveTcp : AccessMode::Observe;
}

void ModeSelector::setMode(AccessMode mode) {
    m_tcpOnly->setChecked(mode == AccessMode::ObserveTcp);
    if (mode == AccessMode::Join) {
        m_join.button->setChecked(true);
    } else {
        m_observe.button->setChecked(true);
    }
}

void ModeSelector::refresh() {
    for (const Card& card : {m_observe, m_join}) {
        setStyleProperty(*card.frame, "chosen", card.button->isChecked());
    }
    m_tcpOnly->setEnabled(m_observe.button->isChecked());
}

bool ModeSelector::eventFilter(QObject* watched, QEvent* event) {
    // A click anywhere on a card selects its radio button.
    if (event->type() == QEvent::MouseButtonRelease) {
        const auto* release = static_cast<QMouseEvent*>(event);
        for (const Card& card : {m_observe, m_join}) {
            const bool isOnCard =
                card.frame == watched && card.frame->rect().contains(release->pos());
            if (isOnCard && release->button() == Qt::LeftButton) {
                card.button->setFocus(Qt::MouseFocusReason);
                card.button->setChecked(true);
            }
        }
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace swimscope::gui

#include "moc_mode_selector.cpp"
