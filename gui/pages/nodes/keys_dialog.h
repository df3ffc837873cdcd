#pragma once

#include <QDialog>

#include "engine/common/base/bytes.h"

class QLabel;
class QLineEdit;

namespace swimscope::gui {

/// Changes the local node's keyring, one key at a time. Displays fingerprints, never a key.
class KeysDialog final : public QDialog {
    Q_OBJECT

public:
    explicit KeysDialog(QWidget* parent = nullptr);
    /// Shows the result of the command that lists the keys.
    void showKeyring(const QString& text);
    void showResult(const QString& text, bool failed);

Q_SIGNALS:
    void addRequested(const base::Bytes& key);
    void useRequested(const base::Bytes& key);
    void removeRequested(const base::Bytes& key);

private:
    using Request = void (KeysDialog::*)(const base::Bytes&);

    QPushButton* makeRequestButton(const QString& objectName, const QString& text, Request request);

    QLabel* m_keyring;
    QLineEdit* m_key;
    QLabel* m_result;
};

}  // namespace swimscope::gui
