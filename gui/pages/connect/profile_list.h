#pragma once

#include <QFrame>

class QLabel;
class QListWidget;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class ProfileStore;

/// What the connection dialog can edit: a new connection, and below it the saved clusters with
/// name, colour and production. One of them is always chosen. Requests are signals; the list
/// follows the store by itself.
class ProfileList final : public QFrame {
    Q_OBJECT

public:
    explicit ProfileList(const ProfileStore& store, QWidget* parent = nullptr);
    /// Empty: the new connection.
    QString selectedId() const { return m_selectedId; }
    void setSelectedId(const QString& id);

Q_SIGNALS:
    void profileSelected(const QString& id);
    void copyRequested();
    void deleteRequested();
    void importRequested();
    void exportRequested();

private:
    QWidget* makeTools();
    void rebuild();
    void retranslate();

    const ProfileStore& m_store;
    QString m_selectedId;
    QLabel* m_title;
    QListWidget* m_list;
    QLabel* m_empty;
    QLabel* m_problems;
    QToolButton* m_copy;
    QToolButton* m_delete;
    QPushButton* m_import;
    QPushButton* m_export;
};

}  // namespace swimscope::gui
