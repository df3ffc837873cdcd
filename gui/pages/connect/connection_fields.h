#pragma once

#include <QByteArray>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVector>

namespace swimscope::gui {

/// A text read into a value, or one sentence about what is wrong with it.
template <typename Value>
struct ParseResult {
    Value value;
    QString error;
};

/// Addresses between blanks or commas, each as base::parseSeed takes it.
ParseResult<QStringList> parseSeeds(const QString& text);
/// "IP:PORT", "IP" or ":PORT", several to listen on and one to tell; empty is fine.
QString validateBind(const QString& text);
QString validateAdvertise(const QString& text);
/// As base::parseKeys takes them, primary first; empty is fine.
ParseResult<QVector<QByteArray>> parseKeys(const QString& text);
/// "key=value" between blanks or commas.
ParseResult<QMap<QString, QString>> parseTags(const QString& text);
QString formatTags(const QMap<QString, QString>& tags);
QString validateLabel(const QString& text);
QString validateName(const QString& text);
QString validateMeta(const QString& text);

}  // namespace swimscope::gui
