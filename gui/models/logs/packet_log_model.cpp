#include "gui/models/logs/packet_log_model.h"

#include <QMetaMethod>
#include <algorithm>
#include <numeric>
#include <utility>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/member_status.h"
#include "engine/events/payload_decoder.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

/// The filter fields that are no column.
enum PacketField { TypeField = PacketLogModel::ColumnCount, MentionedNodeField, SeqNoField };

/// Limits of the decoding for a row, which is repeated on every repaint.
constexpr std::size_t kMaxRowMessages = 8;
constexpr std::size_t kMaxRowMessageBytes = 4096;
constexpr int kRowPreviewChars = 60;
constexpr int kSearchedPayloadChars = 2000;
/// Maximum number of payload bytes of one packet that a search decodes.
constexpr std::size_t kMaxSearchDecodedBytes = 4096;
/// An ack follows its ping within the probe interval, so it is not searched further away.
constexpr std::size_t kMaxCounterpartDistance = 10'000;

QString directionName(const capture::Packet& packet) {
    return packet.isOutgoing() ? QStringLiteral("out") : QStringLiteral("in");
}

QString transportName(const capture::Packet& packet) {
    return packet.isTcp ? QStringLiteral("TCP") : QStringLiteral("UDP");
}

QString peerAddress(const capture::Packet& packet) {
    return QString::fromStdString(packet.peer().toString());
}

QStringList toStringList(const std::vector<std::string_view>& names) {
    QStringList list;
    for (const std::string_view name : names) {
        list << QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size()));
    }
    return list;
}

/// Returns the name and the first fields of a message, or "" unless the product defines it.
QString previewProductMessage(base::BytesView payload, std::string_view productId) {
    if (payload.size() > kMaxRowMessageBytes) {
        return {};
    }
    const app_protocols::DecodedPayload decoded = events::decodeMessage(payload, productId);
    if (decoded.productFormat.empty() || !decoded.isStructured()) {
        return {};
    }
    const std::string fields = json::write(decoded.value);
    return translatePhrase(decoded.describeFormat()) + u' ' +
           TextFormat::preview(base::asBytes(fields), kRowPreviewChars);
}

QString formatPacketSummary(const LoggedPacket& logged, std::string_view productId) {
    std::vector<base::BytesView> payloads = capture::listUserPayloads(logged.packet);
    payloads.resize(std::min(payloads.size(), kMaxRowMessages));
    QStringList parts;
    for (const base::BytesView payload : payloads) {
        parts << previewProductMessage(payload, productId);
    }
    parts.removeAll(QString());
    if (parts.isEmpty()) {
        return translatePhrase(capture::summarize(logged.packet, /*previewsPayloads=*/true).text);
    }
    parts.prepend(translatePhrase(logged.summary.text));
    return parts.join(QStringLiteral(" · "));
}

QString formatPacketCell(const LoggedPacket& logged, int column, std::string_view productId = {}) {
    const capture::Packet& packet = logged.packet;
    switch (column) {
        case PacketLogModel::Time:
            return TextFormat::timeOfDay(packet.time,
                                         /*withMilliseconds=*/true);
        case PacketLogModel::Direction:
            return packet.isOutgoing() ? PacketLogModel::tr("Sent")
                                       : PacketLogModel::tr("Received");
        case PacketLogModel::Peer:
            return logged.peerName ? logged.peerName->escaped() : peerAddress(packet);
        case PacketLogModel::Transport:
            return transportName(packet);
        case PacketLogModel::Bytes:
            return TextFormat::number(static_cast<qint64>(packet.size()));
        default:
            return formatPacketSummary(logged, productId);
    }
}

QString makePacketTerm(const LoggedPacket& logged, int column) {
    const auto term = [](const char* field, const QString& value) {
        return makeFilterTerm(QLatin1String(field), QStringLiteral(":"), value);
    };
    switch (column) {
        case PacketLogModel::Direction:
            return term("dir", directionName(logged.packet));
        case PacketLogModel::Peer:
            return term("peer", formatPacketCell(logged, column));
        case PacketLogModel::Transport:
            return term("transport", transportName(logged.packet).toLower());
        case PacketLogModel::Summary:
            return logged.summary.types.empty()
                       ? QString()
                       : term("type", toStringList(logged.summary.types).last());
        default:
            return {};
    }
}

/// Searches the raw bytes, which contain all strings, and then the decoded user messages. Decoding
/// every ack and member list too would delay each keystroke.
bool matchesPayloads(const capture::Packet& packet, const FilterTerm& term) {
    const auto matchesBytes = [&term](base::BytesView bytes) {
        return term.matchesText(QString::fromUtf8(toByteArray(bytes)));
    };
    if (capture::hasContent(packet, matchesBytes)) {
        return true;
    }
    std::size_t total = 0;
    for (const base::BytesView payload : capture::listUserPayloads(packet)) {
        total += payload.size();
        if (total <= kMaxSearchDecodedBytes &&
            term.matchesText(TextFormat::preview(payload, kSearchedPayloadChars))) {
            return true;
        }
    }
    return false;
}

bool matchesFreeText(const LoggedPacket& logged, const FilterTerm& term) {
    return term.matchesAny({escapeOrEmpty(logged.peerName), peerAddress(logged.packet),
                            translatePhrase(logged.summary.text)}) ||
           matchesPayloads(logged.packet, term);
}

bool matchesPacket(const LoggedPacket& logged, const FilterTerm& term) {
    const capture::Packet& packet = logged.packet;
    if (!term.field) {
        return matchesFreeText(logged, term);
    }
    switch (*term.field) {
        case PacketLogModel::Direction:
            return term.matchesText(directionName(packet));
        case PacketLogModel::Peer:
            return term.matchesAny({escapeOrEmpty(logged.peerName), peerAddress(packet),
                                    QString::fromStdString(packet.peer().ip.toString())});
        case PacketLogModel::Transport:
            return term.matchesText(transportName(packet));
        case PacketLogModel::Bytes:
            return term.matchesNumber(static_cast<double>(packet.size()));
        case TypeField:
            return term.matchesAny(toStringList(logged.summary.types));
        case MentionedNodeField:
            return term.matchesAny(TextFormat::escapeNames(logged.summary.nodes));
        case SeqNoField:
            return logged.summary.probe && term.matchesNumber(logged.summary.probe->seqNo);
        default:
            return matchesFreeText(logged, term);
    }
}

}  // namespace

std::size_t LoggedPacket::memoryUsage() const {
    constexpr std::size_t kSummaryBytesPerPart = 256;
    return sizeof(LoggedPacket) + packet.memoryUsage() + packet.parts.size() * kSummaryBytesPerPart;
}

PacketLogModel::PacketLogModel(QObject* parent)
    : KeyedModel(parent),
      m_log(kMaxRows, kMaxBytes,
            {[this](int first, int last) { beginInsertRows({}, first, last); },
             [this] { endInsertRows(); },
             [this](int first, int last) { beginRemoveRows({}, first, last); },
             [this] { endRemoveRows(); }}) {}

int PacketLogModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : m_log.rowCount();
}

int PacketLogModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant PacketLogModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const LoggedPacket& logged = m_log.at(index.row());
    const std::string productId(m_status ? m_status->productId : "");
    switch (role) {
        case Qt::DisplayRole:
            return formatPacketCell(logged, index.column(), productId);
        case Qt::ToolTipRole:
            return TextFormat::toolTip(index.column() == Peer
                                           ? peerAddress(logged.packet)
                                           : formatPacketCell(logged, index.column(), productId));
        case Qt::AccessibleDescriptionRole:
            return logged.packet.isMeasurement ? tr("measurement") : QString();
        case FilterRole:
            return makePacketTerm(logged, index.column());
        default:
            return {};
    }
}

QVariant PacketLogModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Time"),      tr("Direction"), tr("Peer"),
                       tr("Transport"), tr("Bytes"),     tr("Summary")}
        .value(section);
}

capture::Field PacketLogModel::describe(int row) const {
    return capture::describe(packet(row).packet, m_status ? m_status->productId : "");
}

const LoggedPacket* PacketLogModel::findCounterpart(int row) const {
    const LoggedPacket& logged = packet(row);
    if (!logged.summary.probe) {
        return nullptr;
    }
    const bool isPing = !logged.summary.isReply;
    return m_log.findNearest(
        row, /*isForward=*/isPing, kMaxCounterpartDistance, [&](const LoggedPacket& other) {
            const bool isSameSocket = other.packet.isTcp == logged.packet.isTcp &&
                                      other.packet.isMeasurement == logged.packet.isMeasurement;
            return isSameSocket && other.summary.probe == logged.summary.probe &&
                   other.summary.isReply == isPing;
        });
}

int PacketLogModel::findRow(std::uint64_t number) const {
    int low = 0;
    for (int high = rowCount(); low < high;) {
        const int middle = std::midpoint(low, high);
        if (packet(middle).packet.number < number) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < rowCount() && packet(low).packet.number == number ? low : -1;
}

void PacketLogModel::setCapture(Capture capture) {
    if (m_capture != capture) {
        m_capture = capture;
        Q_EMIT captureChanged();
        Q_EMIT stateChanged();
    }
}

void PacketLogModel::markEnded() {
    m_isLive = false;
    Q_EMIT stateChanged();
}

void PacketLogModel::append(capture::PacketBatch batch, const diagnosis::ClusterStatusRef& status) {
    if (batch.packets.empty() && batch.dropped == 0) {
        return;
    }
    m_status = status;
    m_peerNames.setStatus(status);
    m_droppedCount += batch.dropped;
    if (m_log.size() == 0 && !batch.packets.empty()) {
        m_startsLate = batch.packets.front().number > 1;
    }
    std::vector<LoggedPacket> rows;
    for (capture::Packet& packet : batch.packets) {
        rows.push_back(makeRow(std::move(packet)));
        announce(rows.back());
    }
    m_log.append(std::move(rows));
    Q_EMIT stateChanged();
}

bool PacketLogModel::isPreviewWanted() const {
    return isSignalConnected(QMetaMethod::fromSignal(&PacketLogModel::packetCaptured));
}

void PacketLogModel::preview(std::vector<capture::Packet> packets,
                             const diagnosis::ClusterStatusRef& status) {
    m_peerNames.setStatus(status);
    for (capture::Packet& packet : packets) {
        announce(makeRow(std::move(packet)));
    }
}

LoggedPacket PacketLogModel::makeRow(capture::Packet packet) {
    std::optional<NodeName> name = m_peerNames.find(packet.peer());
    capture::PacketSummary summary = capture::summarize(packet);
    return {std::move(packet), std::move(summary), std::move(name)};
}

void PacketLogModel::announce(const LoggedPacket& logged) {
    m_lastAnnounced = logged.packet.number;
    Q_EMIT packetCaptured(logged);
}

void PacketLogModel::reset(Source source) {
    beginResetModel();
    m_log.clear();
    m_capture = Capture::NotRequested;
    m_source = source;
    m_isLive = source != Source::None;
    m_droppedCount = 0;
    m_lastAnnounced = 0;
    m_startsLate = false;
    m_message.reset();
    m_measurementChoice.reset();
    m_status = nullptr;
    m_peerNames = {};
    endResetModel();
    Q_EMIT stateChanged();
}

bool PacketLogModel::areMeasurementsShown() const {
    return m_message.has_value() || m_measurementChoice.value_or(!m_isJoinMode);
}

void PacketLogModel::setMeasurementsShown(bool areShown) {
    m_measurementChoice = areShown;
    applyFilters();
}

void PacketLogModel::setJoinMode(bool isJoinMode) {
    if (m_isJoinMode != isJoinMode) {
        m_isJoinMode = isJoinMode;
        applyFilters();
    }
}

void PacketLogModel::setMessage(const LoggedMessage& message) {
    m_message.emplace(message, m_status ? m_status->productId : "");
    m_log.forEachLine([this](const LoggedPacket& logged) { m_message->scan(logged.packet); });
    applyFilters();
}

void PacketLogModel::clearMessage() {
    m_message.reset();
    applyFilters();
}

std::optional<base::WallTime> PacketLogModel::messageTime() const {
    return m_message ? std::optional(m_message->time()) : std::nullopt;
}

FilterFields PacketLogModel::filterFields() {
    return {{TypeField, QStringLiteral("type"), FilterField::Keyword,
             toStringList(capture::listMessageTypes())},
            {Peer, QStringLiteral("peer")},
            {MentionedNodeField, QStringLiteral("node")},
            {Direction,
             QStringLiteral("dir"),
             FilterField::Keyword,
             {QStringLiteral("in"), QStringLiteral("out")}},
            {Transport,
             QStringLiteral("transport"),
             FilterField::Keyword,
             {QStringLiteral("udp"), QStringLiteral("tcp")}},
            {Bytes, QStringLiteral("bytes"), FilterField::Number},
            {SeqNoField, QStringLiteral("seq"), FilterField::Number}};
}

FilterError PacketLogModel::setFilter(const QString& text) {
    m_filter = Filter(text, filterFields());
    applyFilters();
    return m_filter.error();
}

bool PacketLogModel::isShown(const LoggedPacket& logged) const {
    if (logged.packet.isMeasurement && !areMeasurementsShown()) {
        return false;
    }
    if (m_message && !m_message->matches(logged.packet, logged.peerName)) {
        return false;
    }
    return m_filter.matches([&](const FilterTerm& term) { return matchesPacket(logged, term); });
}

void PacketLogModel::applyFilters() {
    const auto predicate = [this](const LoggedPacket& logged) { return isShown(logged); };
    changeRows([&] { m_log.setFilter(predicate); },
               [this](int row) { return m_log.lineNumberAt(row); },
               [this](std::uint64_t number) { return m_log.findRow(number); });
    Q_EMIT stateChanged();
}

ExportTable PacketLogModel::exportRows(const QList<int>& rows) const {
    std::vector<QVariantList> cells;
    for (const int row : rows) {
        const capture::Packet& captured = packet(row).packet;
        cells.push_back({makeTimeCell(captured.time), directionName(captured),
                         peerAddress(captured), transportName(captured).toLower(),
                         static_cast<qint64>(captured.size()), captured.isMeasurement,
                         translatePhrase(packet(row).summary.text)});
    }
    return {
        QStringLiteral("packets"),
        {"at", "direction", "peer", "transport", "bytes", "measurement", "text"},
        rows.size(),
        [cells = std::move(cells)](qsizetype row) { return cells[static_cast<std::size_t>(row)]; }};
}

}  // namespace swimscope::gui

#include "moc_packet_log_model.cpp"
