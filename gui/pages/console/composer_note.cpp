#include "gui/pages/console/composer_note.h"

#include <QLabel>
#include <QPushButton>
#include <cstdint>

#include "gui/models/common/text_format.h"
#include "gui/pages/console/delivery_box.h"
#include "gui/pages/console/delivery_policy.h"
#include "gui/pages/console/serf_fields.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

enum class ComposerNoteKind : std::uint8_t {
    Lock,
    WithheldRecipients,
    InputError,
    Warning,
    Description
};

ComposerNoteKind chooseNoteKind(const MessageDraft& draft, const ComposerNote::Facts& facts) {
    // A draft that is only locked or empty is not an error of the user.
    if (facts.isLocked) {
        return ComposerNoteKind::Lock;
    }
    if (facts.awaitsRecipients && !facts.withheldRecipients.isEmpty()) {
        return ComposerNoteKind::WithheldRecipients;
    }
    if (!facts.error.isEmpty() &&
        (draft.hasInput() || draft.failsWith(base::ErrorCode::Rejected))) {
        return ComposerNoteKind::InputError;
    }
    return facts.warning.isEmpty() ? ComposerNoteKind::Description : ComposerNoteKind::Warning;
}

}  // namespace

ComposerNote::ComposerNote(QWidget* parent)
    : QWidget(parent),
      m_text(makeParagraph(this, QStringLiteral("composerNote"), FontRole::Small, "secondary")),
      m_size(makeLabel(this, QStringLiteral("sizeMeter"), FontRole::Small, "secondary")),
      m_useBestEffort(makeButton(this, QStringLiteral("useBestEffortButton"), "link")),
      m_useWithheldRecipients(
          makeButton(this, QStringLiteral("useSavedRecipientsButton"), "link")) {
    setObjectName(QStringLiteral("composerNoteRow"));
    // Accents on capital letters extend above the line.
    m_text->setContentsMargins(0, 1, 0, 1);
    m_useBestEffort->setFont(fontForRole(FontRole::Small));
    m_useBestEffort->setText(tr("Use best effort to all nodes"));
    m_useBestEffort->setToolTip(
        tr("Needs no join. NotifyMsg cannot tell such a message from a broadcast."));
    connect(m_useBestEffort, &QPushButton::clicked, this, &ComposerNote::bestEffortChosen);
    m_useWithheldRecipients->setFont(fontForRole(FontRole::Small));
    m_useWithheldRecipients->setText(tr("Use them here"));
    connect(m_useWithheldRecipients, &QPushButton::clicked, this,
            &ComposerNote::withheldRecipientsChosen);
    makeRowLayout(this, {{m_text, 1}, m_useBestEffort, m_useWithheldRecipients, m_size},
                  {.spacing = 12});
}

void ComposerNote::refresh(const MessageDraft& draft, const Facts& facts) {
    using enum ComposerNoteKind;
    const ComposerNoteKind kind = chooseNoteKind(draft, facts);
    QString text = facts.error;
    const char* tone = "secondary";
    if (kind == WithheldRecipients) {
        text = describeWithheldRecipients(facts.withheldRecipients);
    } else if (kind == InputError && !facts.awaitsRecipients) {
        // A saved message may have no recipients, which is not the user's error.
        tone = "error";
    } else if (kind == Warning) {
        text = facts.warning;
        tone = "warning";
    } else if (kind == Description) {
        text = facts.isFormatGuessed
                   ? tr("The format is a guess. Right-click to decode it in another way.")
                   : describeDraft(draft);
    }
    setVisible(facts.isFormShown && (kind != Description || facts.areOptionsShown));
    m_text->setText(text);
    setStyleProperty(*m_text, "tone", QLatin1String(tone));
    m_useBestEffort->setVisible(facts.offersBestEffort);
    m_useWithheldRecipients->setVisible(kind == WithheldRecipients);
    m_size->setText(draft.sizeText());
    m_size->setVisible(draft.hasInput() && !draft.payloadError);
    const bool isTooLarge = kind == InputError && draft.failsWith(base::ErrorCode::TooLarge);
    setStyleProperty(*m_size, "tone", QLatin1String(isTooLarge ? "error" : "secondary"));
}

QString ComposerNote::describeWithheldRecipients(const QList<RecipientEntry>& recipients) {
    constexpr qsizetype kMaxNamed = 3;
    QStringList names;
    for (const RecipientEntry& entry : recipients.mid(0, kMaxNamed)) {
        names << entry.text;
    }
    if (recipients.size() > kMaxNamed) {
        names << QStringLiteral("…");
    }
    return tr("The saved recipients (%1) were not restored, because this may be another cluster.")
        .arg(TextFormat::joinList(names));
}

QString ComposerNote::describeDraft(const MessageDraft& draft) {
    const events::Delivery method = draft.message.delivery;
    if (hasSerfName(method)) {
        return SerfFields::describe(draft);
    }
    if (method != events::Delivery::Broadcast) {
        return DeliveryBox::describeDelivery(method);
    }
    if (draft.message.envelope) {
        return tr("Swimscope nodes relay a broadcast that has the envelope.");
    }
    return tr(
        "A broadcast is sent to a few nodes. It reaches the others only if the program "
        "relays it, and can arrive several times.");
}

}  // namespace swimscope::gui

#include "moc_composer_note.cpp"
