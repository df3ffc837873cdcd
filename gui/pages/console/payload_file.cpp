#include "gui/pages/console/payload_file.h"

#include <QFile>
#include <QFileInfo>
#include <chrono>
#include <string>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

/// memberlist's limit for a TCP message.
constexpr qint64 kMaxPayloadFileBytes = 20 << 20;

PayloadFile::Content encodeFileNotation(const QByteArray& bytes,
                                        const payload::PayloadSchema& schema) {
    const std::string text = bytes.toStdString();
    const auto source = payload::readPayloadSource(text);
    if (!source) {
        return {.error = translatePhrase(source.error().text), .hasNotation = true};
    }
    if (source->syntax == payload::PayloadSource::Syntax::Text && source->text == text) {
        return {.bytes = bytes};
    }
    const auto encoded = payload::encodePayload(*source, schema, std::chrono::system_clock::now());
    if (!encoded) {
        return {.error = translatePhrase(encoded.error().text), .hasNotation = true};
    }
    return {.bytes = toByteArray(encoded->bytes),
            .hasNotation = true,
            .format = source->syntax,
            .usesSendTime = encoded->usesSendTime};
}

}  // namespace

PayloadFile::PayloadFile(QString path, bool acceptsNotation)
    : m_path(std::move(path)), m_acceptsNotation(acceptsNotation) {}

QString PayloadFile::name() const {
    return QFileInfo(m_path).fileName();
}

void PayloadFile::setLiteral(bool isLiteral) {
    m_isLiteral = isLiteral;
    m_stamp.reset();
}

const PayloadFile::Content& PayloadFile::read() {
    const QFileInfo info(m_path);
    const Stamp stamp{.size = info.size(),
                      .modified = info.lastModified(),
                      .metadataChanged = info.metadataChangeTime()};
    if (m_stamp == stamp && !m_content.usesSendTime) {
        return m_content;
    }
    m_stamp = stamp;
    m_content = readBytes();
    if (m_acceptsNotation && !m_isLiteral && m_content.error.isEmpty()) {
        m_content = encodeFileNotation(m_content.bytes, m_schema);
    }
    return m_content;
}

PayloadFile::Content PayloadFile::readBytes() const {
    const auto fail = [this](const QString& reason) {
        return Content{.error = tr("Cannot read %1: %2").arg(name(), reason)};
    };
    // Opening a FIFO would block the GUI.
    if (const QFileInfo info(m_path); info.exists() && !info.isFile()) {
        return fail(tr("not a regular file"));
    }
    QFile file(m_path);
    if (!file.open(QIODevice::ReadOnly)) {
        return fail(file.errorString());
    }
    const QByteArray bytes = file.read(kMaxPayloadFileBytes + 1);
    if (file.error() != QFile::NoError) {
        return fail(file.errorString());
    }
    if (bytes.size() > kMaxPayloadFileBytes) {
        return fail(tr("the file is too large"));
    }
    return {.bytes = bytes};
}

}  // namespace swimscope::gui
