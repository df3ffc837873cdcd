#include "gui/app/platform/translator.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>

namespace swimscope::gui {
namespace {

/// Returns the code of the translations for a language setting.
QString resolveLanguage(const QString& language) {
    if (language != QLatin1String("system")) {
        return language;
    }
    return QLocale::system().language() == QLocale::Chinese ? QStringLiteral("zh_CN")
                                                            : QStringLiteral("en");
}

bool loadCatalog(QTranslator& translator, const QString& code) {
    return translator.load(QStringLiteral(":/i18n/swimscope_%1.qm").arg(code));
}

}  // namespace

QString BareNameTranslator::translate(const char* context, const char* sourceText,
                                      const char* disambiguation, int n) const {
    const QByteArray full(context);
    const QByteArray bare = full.mid(full.lastIndexOf(':') + 1);
    return QTranslator::translate(bare.constData(), sourceText, disambiguation, n);
}

Translator::Translator(QObject* parent) : QObject(parent) {}

bool Translator::isCurrent(const QString& language) const {
    return resolveLanguage(language) == resolveLanguage(m_language);
}

QString Translator::translateInto(const QString& language, const char* context, const char* text) {
    BareNameTranslator catalog;
    QString translated;
    if (loadCatalog(catalog, resolveLanguage(language))) {
        translated = catalog.translate(context, text, /*disambiguation=*/nullptr, /*n=*/-1);
    }
    return translated.isEmpty() ? QString::fromUtf8(text) : translated;
}

void Translator::setLanguage(const QString& language) {
    m_language = language.isEmpty() ? QStringLiteral("system") : language;
    const QString code = resolveLanguage(m_language);
    QCoreApplication::removeTranslator(&m_appTranslator);
    QCoreApplication::removeTranslator(&m_qtTranslator);
    const QLocale locale(code == QLatin1String("en") ? QStringLiteral("en_US") : code);
    QLocale::setDefault(m_language == QLatin1String("system") ? QLocale::system() : locale);
    // English also has a catalog, which provides the plural forms.
    if (loadCatalog(m_appTranslator, code)) {
        QCoreApplication::installTranslator(&m_appTranslator);
    }
    // Qt's own catalog translates standard buttons and text field menus. If it is missing, they
    // stay in English.
    const QString path = QLibraryInfo::path(QLibraryInfo::TranslationsPath);
    if (m_qtTranslator.load(QStringLiteral("qtbase_%1").arg(code), path)) {
        QCoreApplication::installTranslator(&m_qtTranslator);
    }
}

}  // namespace swimscope::gui

#include "moc_translator.cpp"
