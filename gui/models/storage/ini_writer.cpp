#include "gui/models/storage/ini_writer.h"

#include <QByteArrayList>
#include <QDataStream>
#include <QIODevice>

namespace swimscope::gui {
namespace {

QByteArray escapeIniKey(const QString& key) {
    QByteArray escaped;
    for (const QChar c : key) {
        const QByteArray hex = QByteArray::number(c.unicode(), 16).toUpper();
        const bool isPlain = c.isLetterOrNumber() || QStringView(u"_-.").contains(c);
        if (c == u'/') {
            escaped += '\\';
        } else if (c.unicode() > 0xff) {
            escaped += "%U" + hex.rightJustified(4, '0');
        } else if (c.unicode() < 0x80 && isPlain) {
            escaped += c.toLatin1();
        } else {
            escaped += '%' + hex.rightJustified(2, '0');
        }
    }
    return escaped;
}

QByteArray quoteIniText(const QString& text) {
    QByteArray quoted;
    bool followsEscape = false;
    for (const QChar c : text) {
        const bool isPrintable = c.unicode() >= 0x20 && c.unicode() < 0x7f;
        // A hex escape has no fixed length, so it would absorb a hex digit that follows.
        const bool extendsEscape =
            followsEscape && QStringView(u"0123456789abcdefABCDEF").contains(c);
        followsEscape = !isPrintable || extendsEscape;
        if (followsEscape) {
            quoted += "\\x" + QByteArray::number(c.unicode(), 16);
            continue;
        }
        if (c == u'"' || c == u'\\') {
            quoted += '\\';
        }
        quoted += c.toLatin1();
    }
    return '"' + quoted + '"';
}

/// A leading "@" marks a type, so a string doubles it.
QByteArray formatIniString(const QString& text) {
    return quoteIniText(text.startsWith(u'@') ? QString(u'@' + text) : text);
}

QByteArray formatIniBytes(const char* type, const QByteArray& bytes) {
    return quoteIniText(u'@' + QString::fromLatin1(type) + u'(' + QString::fromLatin1(bytes) +
                        u')');
}

QByteArray formatIniValue(const QVariant& value) {
    switch (value.typeId()) {
        case QMetaType::UnknownType:
            return "@Invalid()";
        case QMetaType::Bool:
        case QMetaType::Int:
        case QMetaType::LongLong:
        case QMetaType::QString:
            return formatIniString(value.toString());
        case QMetaType::QByteArray:
            return formatIniBytes("ByteArray", value.toByteArray());
        case QMetaType::QStringList: {
            QByteArrayList items;
            for (const QString& item : value.toStringList()) {
                items << formatIniString(item);
            }
            return items.isEmpty() ? formatIniValue({}) : items.join(", ");
        }
        default: {
            QByteArray bytes;
            QDataStream stream(&bytes, QIODevice::WriteOnly);
            stream.setVersion(QDataStream::Qt_4_0);
            stream << value;
            return formatIniBytes("Variant", bytes);
        }
    }
}

}  // namespace

QByteArray formatIni(const QVariantMap& values) {
    QMap<QByteArray, QByteArray> sections;
    for (auto entry = values.begin(); entry != values.end(); ++entry) {
        const qsizetype slash = entry.key().indexOf(u'/');
        const QByteArray section = slash < 0 ? "General" : escapeIniKey(entry.key().left(slash));
        sections[section] +=
            escapeIniKey(entry.key().mid(slash + 1)) + '=' + formatIniValue(entry.value()) + '\n';
    }
    QByteArrayList texts;
    for (auto section = sections.cbegin(); section != sections.cend(); ++section) {
        texts << '[' + section.key() + "]\n" + section.value();
    }
    return texts.join('\n');
}

}  // namespace swimscope::gui
