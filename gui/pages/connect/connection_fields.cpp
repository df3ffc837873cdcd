#include "gui/pages/connect/connection_fields.h"

#include <QCoreApplication>

#include "engine/common/base/key_parser.h"
#include "engine/common/base/seed.h"
#include "gui/models/common/engine_text.h"

namespace swimscope::gui {
namespace {

constexpr int kMaxLabelBytes = 255;
/// Default port that is used only to validate addresses without a port. The session chooses the
/// actual default port.
constexpr std::uint16_t kPlaceholderPort = 1;

struct ConnectionFields {
    Q_DECLARE_TR_FUNCTIONS(ConnectionFields)
};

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
                                                        translatePhrase(seed.error().text));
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

QString formatKeys(const std::vector<base::Bytes>& keys) {
    QStringList texts;
    for (const base::Bytes& key : keys) {
        texts << QString::fromStdString(base::toBase64(key));
    }
    return texts.join(QLatin1Char(' '));
}

QString validateLabel(const QString& text) {
    return text.toUtf8().size() > kMaxLabelBytes
               ? ConnectionFields::tr("Maximum length is %1 bytes").arg(kMaxLabelBytes)
               : QString();
}

}  // namespace swimscope::gui
