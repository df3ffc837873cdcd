#pragma once

#include <QByteArray>
#include <QCoreApplication>
#include <QDateTime>
#include <QString>
#include <optional>
#include <utility>

#include "engine/payload/payload_source.h"

namespace swimscope::gui {

/// A file whose current content is a payload.
class PayloadFile {
    Q_DECLARE_TR_FUNCTIONS(PayloadFile)

public:
    struct Content {
        QByteArray bytes{};
        /// Empty if `bytes` can be sent.
        QString error{};
        /// True if the file is in the payload notation, even an invalid form of it.
        bool hasNotation = false;
        /// The format in which that notation was encoded.
        std::optional<payload::PayloadSource::Syntax> format{};
        /// True if the bytes have the time at which they were read.
        bool usesSendTime = false;
    };

    /// With `acceptsNotation`, the file is read as `send` reads its standard input. Otherwise its
    /// bytes are the payload.
    PayloadFile(QString path, bool acceptsNotation);

    /// Returns the name without the folder.
    QString name() const;
    void setSchema(payload::PayloadSchema schema) {
        m_schema = std::move(schema);
        m_stamp.reset();
    }
    /// Makes the bytes of the file the payload, as `--format text` does.
    void setLiteral(bool isLiteral);
    /// Reads the file if it has changed. The result is valid until the next call.
    const Content& read();

private:
    struct Stamp {
        qint64 size = 0;
        QDateTime modified{};
        /// Also changes with the permissions, and if another file replaces this one.
        QDateTime metadataChanged{};

        bool operator==(const Stamp&) const = default;
    };

    Content readBytes() const;

    QString m_path;
    bool m_acceptsNotation;
    payload::PayloadSchema m_schema;
    bool m_isLiteral = false;
    /// Unset until the file has been read with the current options.
    std::optional<Stamp> m_stamp;
    Content m_content;
};

}  // namespace swimscope::gui
