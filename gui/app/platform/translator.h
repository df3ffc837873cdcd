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

/// Installs the UI language: "en", "zh_CN", or "system" to follow the desktop. Widgets translate
/// their text once, so the language must be set before they are created.
class Translator final : public QObject {
    Q_OBJECT

public:
    explicit Translator(QObject* parent = nullptr);
    void setLanguage(const QString& language);
    QString language() const { return m_language; }
    /// Returns true if `language` selects the translations that are installed.
    bool isCurrent(const QString& language) const;
    /// Translates one text into `language`, which need not be the installed one.
    static QString translateInto(const QString& language, const char* context, const char* text);

private:
    QString m_language;
    BareNameTranslator m_appTranslator;
    QTranslator m_qtTranslator;
};

}  // namespace swimscope::gui
