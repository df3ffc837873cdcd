#include "gui/pages/connect/mode_selector.h"

#include <QButtonGroup>
#include <QEvent>
#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QRadioButton>
#include <QVBoxLayout>
#include <array>

#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr std::array kAccessModes{AccessMode::ObserveTcp, AccessMode::Observe, AccessMode::Join};

}  // namespace

ModeSelector::ModeSelector(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("contactCards"));
    m_cards << makeCard("Peek", "peek") << makeCard("Tap", "tap") << makeCard("Join", "join");
    auto* group = new QButtonGroup(this);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    for (const Card& card : m_cards) {
        row->addWidget(card.frame, 1);
        group->addButton(card.button);
        connect(card.button, &QRadioButton::toggled, this, [this](bool selected) {
            if (selected) {
                refresh();
                Q_EMIT modeChanged();
            }
        });
    }
    onLanguageChange(*this, [this] { retranslate(); });
    // Enforce a minimum height; otherwise a cramped form shrinks the wrapped labels and cuts off
    // lines.
    onWidgetEvents(*this, {QEvent::Resize, QEvent::LayoutRequest},
                   [this, row] { setMinimumHeight(row->totalHeightForWidth(width())); });
    m_cards[0].button->setChecked(true);
}

ModeSelector::Card ModeSelector::makeCard(const char* name, const char* iconName) {
    const QLatin1String suffix(name);
    QFrame* frame = makePanel(this, QStringLiteral("contactCard") + suffix, "choice");
    auto* button = new QRadioButton(frame);
    button->setObjectName(QStringLiteral("contact") + suffix);
    button->setFont(typeFont(TypeRole::Heading));
    button->setIcon(icon(QLatin1String(iconName)));
    QLabel* text =
        makeLabel(frame, QStringLiteral("contactText") + suffix, TypeRole::Small, "secondary");
    text->setWordWrap(true);
    auto* column = new QVBoxLayout(frame);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(4);
    column->addWidget(button);
    column->addWidget(text, 1, Qt::AlignTop);
    frame->installEventFilter(this);
    return {frame, button, text};
}

AccessMode ModeSelector::mode() const {
    for (int i = 0; i < m_cards.size(); ++i) {
        if (m_cards[i].button->isChecked()) {
            return kAccessModes.at(static_cast<std::size_t>(i));
        }
    }
    return AccessMode::ObserveTcp;
}

void ModeSelector::setMode(AccessMode mode) {
    for (int i = 0; i < m_cards.size(); ++i) {
        if (kAccessModes.at(static_cast<std::size_t>(i)) == mode) {
            m_cards[i].button->setChecked(true);
        }
    }
}

void ModeSelector::refresh() {
    for (const Card& card : m_cards) {
        setStyleProperty(*card.frame, "chosen", card.button->isChecked());
    }
}

bool ModeSelector::eventFilter(QObject* watched, QEvent* event) {
    // A click anywhere on a card selects its radio button.
    if (event->type() == QEvent::MouseButtonRelease) {
        for (const Card& card : m_cards) {
            if (card.frame == watched) {
                card.button->setFocus(Qt::MouseFocusReason);
                card.button->setChecked(true);
            }
        }
    }
    return QWidget::eventFilter(watched, event);
}

void ModeSelector::retranslate() {
    setAccessibleName(tr("Contact"));
    const std::array names{tr("Peek"), tr("Tap"), tr("Join")};
    const std::array texts{
        tr("Reads tables, pings who does not answer. They see: lines in debug logs."),
        tr("Peek, and gentle pings to all. They see: pings, each using up a little gossip."),
        tr("A full member. They see: a node that comes, is probed, and goes."),
    };
    for (std::size_t i = 0; i < kAccessModes.size(); ++i) {
        const Card& card = m_cards[static_cast<int>(i)];
        card.button->setText(names.at(i));
        card.button->setAccessibleName(names.at(i));
        card.button->setAccessibleDescription(texts.at(i));
        card.text->setText(texts.at(i));
    }
}

}  // namespace swimscope::gui

#include "moc_mode_selector.cpp"
