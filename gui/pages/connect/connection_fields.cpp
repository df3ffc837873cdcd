#include "gui/pages/connect/connection_fields.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include "engine/base/key_parser.h"
#include "engine/base/seed.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {
namespace {

constexpr int kMaxLabelBytes = 255;
constexpr int kMaxNameBytes = 255;
constexpr int kMaxMetaBytes = 512;
constexpr int kMaxHours = 100'000;
/// Default port that is used only to validate addresses without a port. The session chooses the
/// actual default port.
constexpr std::uint16_t kPlaceholderPort = 1;

struct ConnectionFields {
    Q_DECLARE_TR_FUNCTIONS(ConnectionFields)
};

QStringList splitTokens(const QString& text) {
    static const QRegularExpression separators(QStringLiteral("[\\s,]+"));
    return text.split(separators, Qt::SkipEmptyParts);
}

QString validateLength(const QString& text, int maxBytes) {
    return text.toUtf8().size() > maxBytes
               ? ConnectionFields::tr("Maximum length is %1 bytes").arg(maxBytes)
               : QString();
}

}  // namespace

ParseResult<std::vector<std::string>> parseSeeds(const QString& text) {
    ParseResult<std::vector<std::string>> result;
    if (text.trimmed().isEmpty()) {
        return result;
    }
    const std::string typed = text.toStdString();
    for (const std::string& token : base::splitAddresses({&typed, 1})) {
        const auto seed = base::parseSeed(token, kPlaceholderPort);
        if (!seed && result.error.isEmpty()) {
            result.error = QStringLiteral("%1: %2").arg(QString::fromStdString(token),
                                                        translatePhrase(seed.error()));
        }
        result.value.push_back(token);
    }
    return result;
}

QString formatSeeds(const std::vector<std::string>& seeds) {
    QStringList texts;
    for (const std::string& seed : seeds) {
        texts << QString::fromStdString(seed);
    }
    return texts.join(QStringLiteral(", "));
}

QString validateBind(const QString& text) {
    const std::string typed = text.toStdString();
    for (const std::string& token : base::splitAddresses({&typed, 1})) {
        if (const auto address = base::parseIpPort(token, {}); !address) {
            return translatePhrase(address.error());
        }
    }
    return {};
}

QString validateAdvertise(const QString& text) {
    return splitTokens(text).size() > 1 ? ConnectionFields::tr("Enter only one address")
                                        : validateBind(text);
}

ParseResult<std::vector<base::Bytes>> parseKeys(const QString& text) {
    if (text.trimmed().isEmpty()) {
        return {};
    }
    const auto keys = base::parseKeys(text.toStdString());
    if (!keys) {
        return {{}, translateCapitalized(keys.error().phrase())};
    }
    return {*keys, {}};
}

ParseResult<app_protocols::Tags> parseTags(const QString& text) {
    ParseResult<app_protocols::Tags> result;
    for (const QString& piece : splitTokens(text)) {
        const auto equals = piece.indexOf(QLatin1Char('='));
        if (equals <= 0) {
            result.error = ConnectionFields::tr("Invalid tag “%1”: expected key=value").arg(piece);
            return result;
        }
        result.value[piece.left(equals).toStdString()] = piece.mid(equals + 1).toStdString();
    }
    return result;
}

QString formatKeys(const std::vector<base::Bytes>& keys) {
    QStringList texts;
    for (const base::Bytes& key : keys) {
        texts << QString::fromStdString(base::toBase64(key));
    }
    return texts.join(QLatin1Char(' '));
}

QString formatTags(const app_protocols::Tags& tags) {
    QStringList pairs;
    for (const auto& [key, value] : tags) {
        pairs << QString::fromStdString(key + "=" + value);
    }
    return pairs.join(QLatin1Char(' '));
}

ParseResult<std::optional<base::Duration>> parseHours(const QString& text) {
    if (text.trimmed().isEmpty()) {
        return {};
    }
    bool isNumber = false;
    const double hours = text.toDouble(&isNumber);
    if (!isNumber || !(hours >= 0 && hours <= kMaxHours)) {
        return {{},
                ConnectionFields::tr("Invalid history: expected 0 to %1 hours")
                    .arg(TextFormat::number(kMaxHours))};
    }
    return {std::chrono::seconds(qRound64(hours * 3600)), {}};
}

QString formatHours(base::Duration duration) {
    return QString::number(base::toSeconds(duration) / 3600);
}

QString validateLabel(const QString& text) {
    return validateLength(text, kMaxLabelBytes);
}

QString validateName(const QString& text) {
    return validateLength(text, kMaxNameBytes);
}

QString validateMeta(const QString& text) {
    return validateLength(text, kMaxMetaBytes);
}

}  // namespace swimscope::gui
