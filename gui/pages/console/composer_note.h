#pragma once

#include <QList>
#include <QWidget>

#include "gui/models/connection/message_draft.h"
#include "gui/pages/console/recipient_field.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

/// The line above the form of a MessageComposer, with the size of the payload. It shows the first
/// of these that applies: a lock, withheld recipients, an error, a warning, a description.
class ComposerNote final : public QWidget {
    Q_OBJECT

public:
    struct Facts {
        /// Why the draft cannot be sent.
        QString error;
        bool isLocked = false;
        /// True if the draft is a saved message whose recipients the user has yet to choose.
        bool awaitsRecipients = false;
        /// The recipients of that message, if it may have been saved in another cluster.
        QList<RecipientEntry> withheldRecipients;
        QString warning;
        bool isFormatGuessed = false;
        bool offersBestEffort = false;
        bool isFormShown = false;
        /// A description appears only with the options.
        bool areOptionsShown = false;
    };

    explicit ComposerNote(QWidget* parent);
    void refresh(const MessageDraft& draft, const Facts& facts);

Q_SIGNALS:
    void bestEffortChosen();
    void withheldRecipientsChosen();

private:
    static QString describeWithheldRecipients(const QList<RecipientEntry>& recipients);
    static QString describeDraft(const MessageDraft& draft);

    QLabel* m_text;
    QLabel* m_size;
    QPushButton* m_useBestEffort;
    QPushButton* m_useWithheldRecipients;
};

}  // namespace swimscope::gui
