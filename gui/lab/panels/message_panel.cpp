#include "gui/lab/panels/message_panel.h"

#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QScrollArea>
#include <QStringList>
#include <QToolButton>
#include <algorithm>

#include "gui/lab/map/painting/message_glyph.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kMessageHeaderHeight = 32;
using std::chrono::milliseconds;

/// Finds the message in the lab snapshot, or returns null if it is no longer in flight. Comparing
/// serial numbers is not enough. After the user rewinds and changes the simulation, a different
/// message may get the same number.
const sim::LabMessage* findInFlight(const sim::LabFrame& frame, const sim::LabMessage& target) {
    const auto found =
        std::find_if(frame.messages.begin(), frame.messages.end(), [&target](const auto& message) {
            return message.serial == target.serial && message.from == target.from &&
                   message.to == target.to && message.sent == target.sent;
        });
    return found == frame.messages.end() ? nullptr : &*found;
}

}  // namespace

MessagePanel::MessagePanel(LabModel& model, QWidget* parent) : QFrame(parent), m_model(model) {
    setObjectName(QStringLiteral("messagePanel"));
    setProperty("panel", QStringLiteral("surface"));
    makeColumnLayout(this, {makeHeader(), {makeContent(), 1}, makeButtons()});
    connect(&model, &LabModel::frameChanged, this, &MessagePanel::onFrame);
    connect(&model, &LabModel::selectionChanged, this, [this] {
        if (m_inspection != nullptr && m_model.currentHost() != sim::kNoHost) {
            m_model.requestCommand(sim::InspectPacket{0});
        }
    });
    setAccessibleName(tr("Message"));
    showContent();
    onFrame();
}

QWidget* MessagePanel::makeHeader() {
    QFrame* head = makePanel(this, QStringLiteral("messageHead"), "dockTitle");
    setScaledHeight(*head, kMessageHeaderHeight);
    m_title = makeLabel(head, QStringLiteral("messageTitle"), FontRole::Heading);
    m_close = makeIconButton(head, QStringLiteral("messageClose"), QStringLiteral("close"));
    m_close->setToolTip(tr("Close"));
    m_close->setAccessibleName(tr("Close message details"));
    makeRowLayout(head, {{m_title, 1}, m_close},
                  {.margins = {12, 0, 8, 0}, .spacing = kInheritedSpacing});
    connect(m_close, &QToolButton::clicked, this,
            [this] { m_model.requestCommand(sim::InspectPacket{0}); });
    return head;
}

QWidget* MessagePanel::makeContent() {
    auto* body = new QWidget(this);
    m_route = makeLabel(body, QStringLiteral("messageRoute"), FontRole::Heading);
    m_status = makeParagraph(body, QStringLiteral("messageFlight"), FontRole::Small, "secondary");
    QScrollArea* area = makeScrollArea(body, QStringLiteral("messageScroll"));
    enableKeyboardScrolling(*area);
    m_scroll = area;
    m_scroll->setAccessibleName(tr("Message contents"));
    auto* background = makePanel(area, QStringLiteral("messageGround"), "surface");
    m_content = makeParagraph(background, QStringLiteral("messageContent"), FontRole::Mono);
    m_content->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_content->setTextInteractionFlags(Qt::TextSelectableByMouse);
    makeColumnLayout(background, {m_content}, {.spacing = kInheritedSpacing});
    area->setWidget(background);
    makeColumnLayout(body, {m_route, m_status, {area, 1}},
                     {.margins = {12, 8, 12, 4}, .spacing = 4});
    return body;
}

QWidget* MessagePanel::makeButtons() {
    auto* buttons = new QWidget(this);
    m_drop = makeButton(buttons, QStringLiteral("messageDrop"));
    m_drop->setText(tr("Drop"));
    m_delay = makeButton(buttons, QStringLiteral("messageDelay"));
    m_delay->setText(tr("Delay 100 ms"));
    m_delayLong = makeButton(buttons, QStringLiteral("messageDelayLong"));
    m_delayLong->setText(tr("Delay 1 s"));
    makeRowLayout(buttons, {{m_drop, 1}, {m_delay, 1}, {m_delayLong, 1}},
                  {.margins = {12, 4, 12, 12}, .spacing = 6});
    const auto delay = [this](milliseconds by) {
        m_model.requestCommand(sim::ApplyAction{sim::DelayMessage{m_inspection->serial, by}});
    };
    connect(m_drop, &QPushButton::clicked, this, [this] {
        m_model.requestCommand(sim::ApplyAction{sim::DropMessage{m_inspection->serial}});
    });
    connect(m_delay, &QPushButton::clicked, this, [delay] { delay(milliseconds(100)); });
    connect(m_delayLong, &QPushButton::clicked, this, [delay] { delay(milliseconds(1000)); });
    return buttons;
}

void MessagePanel::onFrame() {
    if (m_model.frame().inspection != m_inspection) {
        showContent();
    }
    if (m_inspection != nullptr) {
        showDeliveryStatus();
    }
}

void MessagePanel::showContent() {
    m_inspection = m_model.frame().inspection;
    setVisible(m_inspection != nullptr);
    Q_EMIT openChanged(m_inspection != nullptr);
    if (m_inspection == nullptr) {
        return;
    }
    const sim::LabMessage& message = m_inspection->message;
    m_title->setText(m_inspection->parts.empty() ? tr("Message") : messageKindLabel(message.kind));
    m_route->setText(
        m_inspection->notInFlight && message.from == sim::kNoHost
            ? QString()
            : tr("%1 → %2").arg(m_model.nodeName(message.from), m_model.nodeName(message.to)));
    m_content->setText(contentText());
}

QString MessagePanel::contentText() const {
    QStringList lines;
    for (const sim::DecodedMessage& part : m_inspection->parts) {
        lines << translatePhrase(part.kind);
        for (const auto& [name, value] : part.fields) {
            lines << QStringLiteral("  %1  %2").arg(translatePhrase(name), translatePhrase(value));
        }
    }
    return lines.join(QLatin1Char('\n'));
}

void MessagePanel::showDeliveryStatus() {
    const sim::LabFrame& frame = m_model.frame();
    const sim::LabMessage* message =
        m_inspection->notInFlight ? nullptr : findInFlight(frame, m_inspection->message);
    const bool inFlight = message != nullptr;
    const QString notInFlightText = tr("The message is no longer in flight.");
    if (!inFlight) {
        m_status->setText(notInFlightText);
    } else {
        m_status->setText(
            tr("Sent at %1, arrives in %2 ms (%3)")
                .arg(TimeText::formatTime(message->sent),
                     QLocale().toString(base::toMilliseconds(message->arrival - frame.now), 'f', 1),
                     TextFormat::byteSize(message->size)));
    }
    const QString live = tr("You can drop or delay individual messages only in a simulation.");
    for (QPushButton* button : {m_drop, m_delay, m_delayLong}) {
        button->setEnabled(inFlight && !frame.live && !m_model.hasEnded());
        if (frame.live) {
            button->setToolTip(live);
        } else if (inFlight) {
            button->setToolTip(QString());
        } else {
            button->setToolTip(notInFlightText);
        }
    }
}

}  // namespace swimscope::gui

#include "moc_message_panel.cpp"
