#pragma once

#include <QMenu>
#include <functional>
#include <optional>

#include "gui/models/connection/saved_messages.h"

namespace swimscope::gui {

/// Lists the saved messages, with the items that save, rename and delete one. It reads the files
/// whenever it opens.
class SavedMessageMenu final : public QMenu {
    Q_OBJECT

public:
    struct Composer {
        /// Returns nullopt if the draft is empty or invalid.
        std::function<std::optional<SavedMessage>()> readDraft;
        std::function<bool(events::Delivery)> isOffered;
        std::function<QString(events::Delivery)> deliveryName;
    };

    SavedMessageMenu(Composer composer, QWidget* parent);
    /// Asks for a name and saves `saved` under it. Errors are shown in a dialog.
    void save(SavedMessage saved);

Q_SIGNALS:
    void messageChosen(const SavedMessage& saved);

private:
    void fill();
    /// Returns the delivery method and the start of the payload.
    QString summarize(const OutgoingMessage& message) const;
    std::optional<QString> askForName(const QString& title, const QString& action,
                                      const QString& name, const QString& note);
    void rename(const QString& name);
    void remove(const QString& name);
    void showError(const QString& title, const QString& error);

    const Composer m_composer;
    const SavedMessages m_store{SavedMessages::defaultDirectory()};
    QMenu* m_renameMenu;
    QMenu* m_deleteMenu;
};

}  // namespace swimscope::gui
