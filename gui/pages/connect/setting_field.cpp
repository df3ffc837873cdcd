#include "gui/pages/connect/setting_field.h"

#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>

#include "engine/common/base/seed.h"
#include "gui/models/common/engine_text.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

QLabel* makeFormLabel(QWidget* parent, const QString& text, QWidget& field) {
    QLabel* label =
        makeLabel(parent, field.objectName() + QLatin1String("Label"), FontRole::Body, "secondary");
    label->setText(text);
    label->setBuddy(&field);
    setScaledHeight(*label, kFormLineHeight);
    field.setAccessibleName(text);
    return label;
}

SettingField::SettingField(const Description& description, QWidget* parent)
    : QWidget(parent),
      m_setting(*session::findSetting(description.key)),
      m_syntax(description.syntax) {
    constexpr int kMinWidth = 240;
    const QString key = QLatin1String(description.key);
    setObjectName(key + QLatin1String("Field"));
    m_lineEdit = makeWidget<QLineEdit>(this, key + QLatin1String("Edit"));
    m_lineEdit->setPlaceholderText(description.placeholder);
    m_lineEdit->setMinimumWidth(kMinWidth);
    setScaledHeight(*m_lineEdit, kFormLineHeight);
    m_label = makeFormLabel(parent, description.label, *m_lineEdit);
    m_hint = makeParagraph(this, key + QLatin1String("Hint"), FontRole::Small, "hint");
    m_hint->hide();
    m_editRow = makeRowLayout(nullptr, {{m_lineEdit, 1}}, {.spacing = 4});
    makeColumnLayout(this, {m_editRow, m_hint}, {.spacing = 2});
}

void SettingField::addButton(QWidget* button) {
    m_editRow->addWidget(button);
}

void SettingField::load(const session::SettingValues& values) {
    m_loadedValue.reset();
    QStringList texts;
    if (const auto entry = values.find(m_setting.key); entry != values.end()) {
        m_loadedValue = entry->second;
        for (const std::string& text : entry->second) {
            texts << QString::fromStdString(text);
        }
    }
    m_lineEdit->setText(texts.join(QLatin1String(", ")));
    m_loadedText = m_lineEdit->text();
}

std::optional<session::SettingValue> SettingField::value() const {
    const QString typed = m_lineEdit->text();
    if (typed == m_loadedText) {
        return m_loadedValue;
    }
    const std::string text = (m_syntax == Syntax::Verbatim ? typed : typed.trimmed()).toStdString();
    if (text.empty()) {
        return std::nullopt;
    }
    if (m_syntax == Syntax::Addresses) {
        return base::splitAddresses({&text, 1});
    }
    if (m_syntax == Syntax::Words) {
        static const QRegularExpression separators(QStringLiteral("[\\s,]+"));
        session::SettingValue words;
        for (const QString& word : typed.split(separators, Qt::SkipEmptyParts)) {
            words.push_back(word.toStdString());
        }
        return words;
    }
    return session::SettingValue{text};
}

base::Status SettingField::apply(session::LiveSettings& settings) const {
    const std::optional<session::SettingValue> texts = value();
    if (!texts) {
        return {};
    }
    return m_setting.codec.parse(*texts, m_label->text().toStdString(), settings);
}

QString SettingField::findError(const session::LiveSettings& entered) const {
    if (!value()) {
        return {};
    }
    // All other settings are valid, so an error belongs to this field. Join mode needs no seeds,
    // and a server tag is confirmed later.
    session::LiveSettings trial;
    trial.mode = session::AccessMode::Join;
    trial.app = entered.app;
    trial.allowServerTags = true;
    const bool needsSource = !m_setting.appliesTo(trial.source);
    if (needsSource) {
        trial.source = entered.source;
    }
    if (const base::Status status = apply(trial); !status) {
        return translateCapitalized(status.error().phrase());
    }
    if (needsSource) {
        // The field that selects the source reports its errors.
        return {};
    }
    const base::Status status = session::checkValues(trial);
    return status ? QString() : translateCapitalized(status.error().phrase());
}

void SettingField::showStatus(const QString& error, const QString& hint) {
    setStyleProperty(*m_lineEdit, "validity", QLatin1String(error.isEmpty() ? "" : "wrong"));
    setStyleProperty(*m_hint, "tone", QLatin1String(error.isEmpty() ? "hint" : "error"));
    setTextOrHide(*m_hint, error.isEmpty() ? hint : error);
    m_lineEdit->setAccessibleDescription(firstReason({m_hint->text(), m_lineEdit->toolTip()}));
}

}  // namespace swimscope::gui
