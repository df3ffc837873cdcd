#include "gui/pages/nodes/keys_dialog.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <optional>

#include "engine/common/base/key_fingerprint.h"
#include "engine/common/base/key_parser.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

std::optional<base::Bytes> parseSingleKey(const QString& text) {
    // A word of this length can be valid as both hex and Base64. Hex takes precedence.
    constexpr int kAmbiguousLength = 32;
    const auto keys = base::parseKeys(text.toStdString());
    if (!keys || (keys->size() > 1 && text.size() != kAmbiguousLength)) {
        return std::nullopt;
    }
    return keys->front();
}

}  // namespace

KeysDialog::KeysDialog(QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("keysDialog"));
    setWindowTitle(tr("Keys of the local node"));
    setAccessibleName(windowTitle());
    m_keyring = makeParagraph(this, QStringLiteral("keysInstalled"), FontRole::Heading);
    QLabel* hint = makeParagraph(this, QStringLiteral("keysHint"), FontRole::Body, "secondary");
    hint->setText(
        tr("The primary key encrypts, and every key decrypts. Add a key on all nodes "
           "before making it primary. Changes apply only to this session."));
    m_key = makeWidget<QLineEdit>(this, QStringLiteral("keysField"));
    m_key->setEchoMode(QLineEdit::Password);
    m_key->setPlaceholderText(tr("Key in Base64 or hex"));
    m_key->setAccessibleName(m_key->placeholderText());
    QLabel* fingerprint =
        makeLabel(this, QStringLiteral("keysFingerprint"), FontRole::Body, "secondary");
    fingerprint->setToolTip(tr("The first four digits of the key’s SHA-256"));
    connect(m_key, &QLineEdit::textChanged, fingerprint, [fingerprint](const QString& text) {
        fingerprint->clear();
        if (const std::optional<base::Bytes> key = parseSingleKey(text.trimmed())) {
            fingerprint->setText(
                tr("Fingerprint %1").arg(QString::fromStdString(base::fingerprintKey(*key))));
        }
    });
    m_result = makeParagraph(this, QStringLiteral("keysResult"));
    m_result->setAlignment(Qt::AlignTop);
    QPushButton* add =
        makeRequestButton(QStringLiteral("keysAdd"), tr("Add"), &KeysDialog::addRequested);
    QPushButton* use =
        makeRequestButton(QStringLiteral("keysUse"), tr("Make primary"), &KeysDialog::useRequested);
    QPushButton* remove =
        makeRequestButton(QStringLiteral("keysRemove"), tr("Remove"), &KeysDialog::removeRequested);
    add->setDefault(true);
    QPushButton* closeButton = makeButton(this, QStringLiteral("keysClose"));
    closeButton->setText(tr("Close"));
    auto* buttons =
        makeRowLayout(nullptr, {add, use, remove, Stretch{}, closeButton}, {.spacing = 8});
    auto* feedback =
        makeRowLayout(nullptr, {{m_result, 1}, {fingerprint, 0, Qt::AlignTop}}, {.spacing = 8});
    makeColumnLayout(this, {m_keyring, hint, m_key, {feedback, 1}, buttons},
                     {.margins = {20, 16, 20, 16}, .spacing = 10});
    resize(scaled(500), scaled(220));
    connect(closeButton, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_key, &QLineEdit::textChanged, m_result, &QLabel::clear);
}

QPushButton* KeysDialog::makeRequestButton(const QString& objectName, const QString& text,
                                           Request request) {
    QPushButton* button = makeButton(this, objectName);
    button->setText(text);
    connect(button, &QPushButton::clicked, this, [this, request] {
        const std::optional<base::Bytes> key = parseSingleKey(m_key->text().trimmed());
        if (!key) {
            showResult(tr("Invalid key: expected one key of 16, 24 or 32 bytes in Base64 or hex"),
                       /*failed=*/true);
            return;
        }
        m_result->clear();
        (this->*request)(*key);
    });
    return button;
}

void KeysDialog::showKeyring(const QString& text) {
    m_keyring->setText(text);
}

void KeysDialog::showResult(const QString& text, bool failed) {
    m_result->setText(text);
    setStyleProperty(*m_result, "tone", failed ? QStringLiteral("error") : QString());
}

}  // namespace swimscope::gui

#include "moc_keys_dialog.cpp"
