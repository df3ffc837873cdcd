#pragma once

#include <QFrame>

class QLabel;
class QListWidget;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class ProfileStore;

/// Profile list of the connection dialog: an entry for a new connection, followed by the saved
/// profiles with their name, color and production badge. One entry is always selected. User actions
/// are emitted as signals, and the list updates when the store changes.
class ProfileList final : public QFrame {
    Q_OBJECT

public:
    explicit ProfileList(const ProfileStore& store, QWidget* parent = nullptr);
    /// Returns the ID of the selected profile, or an empty string for the new connection.
    QString selectedId() const { return m_selectedId; }
    void setSelectedId(const QString& id);

Q_SIGNALS:
    void profileSelected(const QString& id);
    void copyRequested();
    void deleteRequested();
    void importRequested();
    void exportRequested();

private:
    QWidget* makeButtonBar();
    void rebuild();
    void updateControls();

    const ProfileStore& m_store;
    QString m_selectedId;
    QLabel* m_title;
    QListWidget* m_list;
    QLabel* m_empty;
    QLabel* m_loadErrorLabel;
    QToolButton* m_copy;
    QToolButton* m_delete;
    QPushButton* m_import;
    QPushButton* m_export;
};

}  // namespace swimscope::gui
