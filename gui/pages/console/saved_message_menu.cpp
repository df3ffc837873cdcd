#include "gui/pages/console/saved_message_menu.h"

#include <QInputDialog>
#include <utility>

#include "engine/app_protocols/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

SavedMessageMenu::SavedMessageMenu(Composer composer, QWidget* parent)
    : QMenu(parent),
      m_composer(std::move(composer)),
      m_renameMenu(new QMenu(tr("Rename"), this)),
      m_deleteMenu(new QMenu(tr("Delete"), this)) {
    setObjectName(QStringLiteral("savedMessageMenu"));
    setAccessibleName(tr("Saved messages"));
    setToolTipsVisible(true);
    m_renameMenu->setObjectName(QStringLiteral("renameMessageMenu"));
    m_renameMenu->setAccessibleName(m_renameMenu->title());
    m_deleteMenu->setObjectName(QStringLiteral("deleteMessageMenu"));
    m_deleteMenu->setAccessibleName(m_deleteMenu->title());
    connect(this, &QMenu::aboutToShow, this, &SavedMessageMenu::fill);
}

void SavedMessageMenu::fill() {
    constexpr int kPreviewChars = 120;
    clear();
    m_renameMenu->clear();
    m_deleteMenu->clear();
    const SavedMessages::Listing listing = m_store.list();
    for (const SavedMessage& saved : listing.messages) {
        const QString text =
            RowMenu::toItemText(*this, TextFormat::escapeName(saved.name.toStdString()));
        QAction* item =
            addAction(text, this, [this, saved] { Q_EMIT messageChosen(saved.message); });
        item->setToolTip(TextFormat::toolTip(translatePhrase(
            app_protocols::previewPayloadTree(toBytesView(saved.message.payload), kPreviewChars))));
        if (!m_composer.isOffered(saved.message.delivery)) {
            setDisabledReason(*item,
                              tr("This cluster does not accept the message's delivery method"));
        }
        m_renameMenu->addAction(text, this, [this, name = saved.name] { rename(name); });
        m_deleteMenu->addAction(text, this, [this, name = saved.name] { remove(name); });
    }
    if (!listing.damagedFiles.isEmpty()) {
        addAction(tr("%n damaged file(s)…", nullptr, static_cast<int>(listing.damagedFiles.size())),
                  this, [this, paths = listing.damagedFiles] {
                      showError(tr("Cannot read saved messages"), paths.join(u'\n'));
                  });
    }
    addSeparator();
    const std::optional<OutgoingMessage> draft = m_composer.readDraft();
    QAction* saveItem = addAction(tr("Save message…"), this,
                                  [this, draft] { save(draft.value_or(OutgoingMessage())); });
    if (!draft) {
        setDisabledReason(*saveItem, tr("Enter a valid message first"));
    }
    if (!listing.messages.isEmpty()) {
        addMenu(m_renameMenu);
        addMenu(m_deleteMenu);
    }
}

std::optional<QString> SavedMessageMenu::askForName(const QString& title, const QString& name) {
    bool isAccepted = false;
    const QString text = QInputDialog::getText(parentWidget()->window(), title, tr("Name:"),
                                               QLineEdit::Normal, name, &isAccepted);
    return isAccepted ? std::optional(text.trimmed()) : std::nullopt;
}

void SavedMessageMenu::save(const OutgoingMessage& message) {
    const QString failure = tr("Cannot save the message");
    if (const QString reason = SavedMessages::checkMessage(message); !reason.isEmpty()) {
        showError(failure, reason);
        return;
    }
    const std::optional<QString> name = askForName(tr("Save message"), message.name);
    if (!name) {
        return;
    }
    const Confirmation replacement{tr("Save message"),
                                   tr("Replace the saved message “%1”?").arg(*name),
                                   {},
                                   tr("Replace"),
                                   {}};
    if (!m_store.contains(*name) || ConfirmDialog::confirm(replacement, parentWidget()->window())) {
        showError(failure, m_store.save({*name, message}));
    }
}

void SavedMessageMenu::rename(const QString& name) {
    if (const std::optional<QString> newName = askForName(tr("Rename message"), name)) {
        showError(tr("Cannot rename the message"), m_store.rename(name, *newName));
    }
}

void SavedMessageMenu::remove(const QString& name) {
    const Confirmation question{
        tr("Delete message"), tr("Delete the saved message “%1”?").arg(name), {}, tr("Delete"), {}};
    if (ConfirmDialog::confirm(question, parentWidget()->window())) {
        showError(tr("Cannot delete the message"), m_store.remove(name));
    }
}

void SavedMessageMenu::showError(const QString& title, const QString& error) {
    if (!error.isEmpty()) {
        ConfirmDialog::showError(*parentWidget()->window(), title, error);
    }
}

}  // namespace swimscope::gui

#include "moc_saved_message_menu.cpp"
