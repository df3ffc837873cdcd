#include "gui/pages/console/saved_message_menu.h"

#include <QBoxLayout>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <utility>

#include "engine/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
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
        // A menu shows the text after a tab in a second column.
        QAction* item = addAction(text + u'\t' + summarize(saved.message), this,
                                  [this, saved] { Q_EMIT messageChosen(saved); });
        item->setToolTip(TextFormat::toolTip(translatePhrase(
            payload::previewPayloadTree(toBytesView(saved.message.payload), kPreviewChars))));
        if (!m_composer.isOffered(saved.message.delivery)) {
            setDisabledReason(*item,
                              tr("This cluster does not accept the message's delivery method"));
        }
        m_renameMenu->addAction(text, this, [this, name = saved.name] { rename(name); });
        m_deleteMenu->addAction(text, this, [this, name = saved.name] { remove(name); });
    }
    if (!listing.damagedFiles.isEmpty()) {
        addAction(
            tr("%n unreadable file(s)…", nullptr, static_cast<int>(listing.damagedFiles.size())),
            this, [this, paths = listing.damagedFiles] {
                showError(tr("Cannot read saved messages"),
                          tr("These files are damaged or from a newer Swimscope:") + u'\n' +
                              paths.join(u'\n'));
            });
    }
    addSeparator();
    const std::optional<SavedMessage> draft = m_composer.readDraft();
    QAction* saveItem = addAction(tr("Save message…"), this,
                                  [this, draft] { save(draft.value_or(SavedMessage())); });
    if (!draft) {
        setDisabledReason(*saveItem, tr("Enter a valid message first"));
    }
    if (!listing.messages.isEmpty()) {
        addMenu(m_renameMenu);
        addMenu(m_deleteMenu);
    }
}

QString SavedMessageMenu::summarize(const OutgoingMessage& message) const {
    constexpr int kSummaryChars = 32;
    QStringList parts{
        m_composer.deliveryName(message.delivery),
        RowMenu::toItemText(*this, TextFormat::escapeName(message.name.toStdString())),
        RowMenu::toItemText(*this, translatePhrase(payload::previewPayloadTree(
                                       toBytesView(message.payload), kSummaryChars)))};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

std::optional<QString> SavedMessageMenu::askForName(const QString& title, const QString& action,
                                                    const QString& name, const QString& note) {
    constexpr int kNameFieldWidth = 380;
    QDialog dialog(parentWidget()->window());
    dialog.setObjectName(QStringLiteral("messageNameDialog"));
    dialog.setWindowTitle(title);
    dialog.setAccessibleName(title);
    QLabel* heading = makeLabel(&dialog, QStringLiteral("messageNameTitle"), FontRole::Title);
    heading->setText(title);
    auto* field = makeWidget<QLineEdit>(&dialog, QStringLiteral("messageName"));
    field->setAccessibleName(tr("Name"));
    field->setPlaceholderText(field->accessibleName());
    field->setMaxLength(SavedMessages::kMaxNameLength);
    field->setMinimumWidth(scaled(kNameFieldWidth));
    field->setText(name);
    field->selectAll();
    QLabel* hint =
        makeParagraph(&dialog, QStringLiteral("messageNameNote"), FontRole::Small, "secondary");
    setTextOrHide(*hint, note);
    QPushButton* cancel = makeButton(&dialog, QStringLiteral("confirmCancel"));
    cancel->setText(tr("Cancel"));
    QPushButton* accept = makeButton(&dialog, QStringLiteral("confirmDo"), "primary");
    accept->setText(action);
    accept->setDefault(true);
    const auto validate = [field, accept] {
        setDisabledReason(*accept, reasonIf(field->text().trimmed().isEmpty(), tr("Enter a name")));
    };
    validate();
    connect(field, &QLineEdit::textChanged, &dialog, validate);
    connect(cancel, &QPushButton::clicked, &dialog, &QDialog::reject);
    connect(accept, &QPushButton::clicked, &dialog, &QDialog::accept);
    QLayout* footer = makeRowLayout(nullptr, {Stretch{}, cancel, accept}, {.spacing = 8});
    makeColumnLayout(&dialog, {heading, field, hint, Spacing{8}, footer},
                     {.margins = {20, 16, 20, 16}, .spacing = 8});
    if (dialog.exec() != QDialog::Accepted) {
        return std::nullopt;
    }
    return field->text().trimmed();
}

void SavedMessageMenu::save(SavedMessage saved) {
    const QString failure = tr("Cannot save the message");
    if (const QString reason = SavedMessages::checkMessage(saved.message); !reason.isEmpty()) {
        showError(failure, reason);
        return;
    }
    const QString note = reasonIf(!saved.recipients.isEmpty(),
                                  tr("The recipients are restored only in this cluster."));
    const std::optional<QString> name =
        askForName(tr("Save message"), tr("Save"), saved.message.name, note);
    if (!name) {
        return;
    }
    const Confirmation replacement{tr("Save message"),
                                   tr("Replace the saved message “%1”?").arg(*name),
                                   {},
                                   tr("Replace"),
                                   {}};
    if (!m_store.contains(*name) || ConfirmDialog::confirm(replacement, parentWidget()->window())) {
        saved.name = *name;
        showError(failure, m_store.save(saved));
    }
}

void SavedMessageMenu::rename(const QString& name) {
    if (const std::optional<QString> newName =
            askForName(tr("Rename message"), tr("Rename"), name, {})) {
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
