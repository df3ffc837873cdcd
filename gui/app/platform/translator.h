#pragma once

#include <QObject>
#include <QString>
#include <QTranslator>

namespace swimscope::gui {

/// Looks up translations by unqualified class name. tr() passes a context that includes the
/// namespaces, but the string extraction tool does not recognize nested namespaces and omits them
/// from the catalog.
class BareNameTranslator final : public QTranslator {
    Q_OBJECT

public:
    using QTranslator::QTranslator;
    QString translate(const char* context, const char* sourceText, const char* disambiguation,
                      int n) const override;
};

/// Manages the UI language: "en", "zh_CN", or "system" to follow the desktop. Widgets receive
/// QEvent::LanguageChange when it changes.
class Translator final : public QObject {
    Q_OBJECT

public:
    explicit Translator(QObject* parent = nullptr);
    void setLanguage(const QString& language);
    QString language() const { return m_language; }
    /// Returns the language code that "system" currently resolves to.
    static QString systemLanguage();

private:
    QString m_language;
    BareNameTranslator m_appTranslator;
    QTranslator m_qtTranslator;
};

}  // namespace swimscope::gui
