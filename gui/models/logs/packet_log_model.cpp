#include "gui/models/logs/packet_log_model.h"

#include <QMetaMethod>
#include <QThreadPool>
#include <algorithm>
#include <numeric>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/events/payload_decoder.h"
#include "engine/monitor/filter/fold_case.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_row.h"

namespace swimscope::gui {

namespace {

/// The filter fields that are no column.
enum PacketField {
    TypeField = PacketLogModel::ColumnCount,
    PeerField,
    DirectionField,
    MentionedNodeField,
    SeqNoField
};

/// Limits of the decoding for a row, which is repeated on every repaint.
constexpr std::size_t kMaxRowMessages = 8;
constexpr std::size_t kMaxRowMessageBytes = 4096;
constexpr int kRowPreviewChars = 60;
constexpr int kSearchedPayloadChars = 2000;
/// Maximum number of payload bytes of one packet that a search decodes.
constexpr std::size_t kMaxSearchDecodedBytes = 4096;
/// The costs of building the text of a packet, apart from its size, and of testing a term; see
/// SlicedSearch::charge().
constexpr std::size_t kBytesPerText = 100;
constexpr std::size_t kBytesPerTest = 5;
/// An ack follows its ping within the probe interval, so it is not searched further away.
constexpr std::size_t kMaxCounterpartDistance = 10'000;

QString directionName(const capture::Packet& packet) {
    if (packet.isBetweenPeers()) {
        return {};
    }
    return packet.isOutgoing() ? QStringLiteral("out") : QStringLiteral("in");
}

QString transportName(const capture::Packet& packet) {
    return packet.isTcp ? QStringLiteral("TCP") : QStringLiteral("UDP");
}

/// The sender or the recipient of a packet.
struct PacketEnd {
    bool isOwn() const { return address.ip.empty(); }
    QString addressText() const {
        return isOwn() ? QString() : QString::fromStdString(address.toString());
    }
    QString text() const {
        if (isOwn()) {
            return name ? name->escaped() : QStringLiteral("Swimscope");
        }
        return name ? name->escaped() : addressText();
    }
    /// Returns what a filter can call a peer, or nothing for the session's own end.
    std::vector<std::string> listPeerNames() const {
        if (isOwn()) {
            return {};
        }
        std::vector<std::string> names{address.toString(), address.ip.toString()};
        if (name) {
            names.push_back(name->escaped().toStdString());
        }
        return names;
    }
    bool matches(const FilterTerm& term) const {
        return isOwn() ? matchesAny(term, {text(), QStringLiteral("Swimscope")})
                       : matchesPeer(term);
    }
    bool matchesPeer(const FilterTerm& term) const {
        // Formatting the addresses would take most of the time, and they rarely can match.
        const bool canBeAddress =
            term.foldedValue.find_first_not_of("0123456789abcdef.:[]") == std::string::npos ||
            address.ip.scopeId() != 0;
        if (!canBeAddress) {
            return !isOwn() && name && matchesText(term, name->escaped());
        }
        return term.matchesAny(listPeerNames());
    }

    const base::Endpoint& address;
    const std::optional<NodeName>& name;
};

/// `column` is From or To.
PacketEnd packetEnd(const LoggedPacket& logged, int column) {
    const bool isSender = column == PacketLogModel::From;
    const base::Endpoint& address = isSender ? logged.packet.from : logged.packet.to;
    if (address.ip.empty()) {
        return {address, logged.localName};
    }
    return {address, isSender ? logged.fromName : logged.toName};
}

bool matchesEitherPeer(const LoggedPacket& logged, const FilterTerm& term) {
    return packetEnd(logged, PacketLogModel::From).matchesPeer(term) ||
           packetEnd(logged, PacketLogModel::To).matchesPeer(term);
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
    const payload::DecodedPayload decoded = events::decodeMessage(payload, productId);
    if (decoded.productFormat.empty() || !decoded.isStructured()) {
        return {};
    }
    const std::string fields = json::write(decoded.value);
    return translatePhrase(decoded.describeFormat()) + u' ' +
           TextFormat::preview(base::asBytes(fields), kRowPreviewChars);
}

QString formatPacketSummary(const LoggedPacket& logged, std::string_view productId,
                            const payload::SchemaRef& schema) {
    std::vector<base::BytesView> payloads = capture::listUserPayloads(logged.packet);
    payloads.resize(std::min(payloads.size(), kMaxRowMessages));
    QStringList parts;
    for (const base::BytesView payload : payloads) {
        parts << previewProductMessage(payload, productId);
    }
    parts.removeAll(QString());
    if (parts.isEmpty()) {
        return translatePhrase(
            capture::summarize(logged.packet, /*previewsPayloads=*/true, schema).text);
    }
    parts.prepend(translatePhrase(logged.summary.text));
    return parts.join(QStringLiteral(" · "));
}

QString formatPacketCell(const LoggedPacket& logged, int column, std::string_view productId = {},
                         const payload::SchemaRef& schema = {}) {
    const capture::Packet& packet = logged.packet;
    switch (column) {
        case PacketLogModel::Time:
            return TextFormat::timeOfDay(packet.time,
                                         /*withMilliseconds=*/true);
        case PacketLogModel::From:
        case PacketLogModel::To:
            return packetEnd(logged, column).text();
        case PacketLogModel::Transport:
            return transportName(packet);
        case PacketLogModel::Bytes:
            return TextFormat::number(static_cast<qint64>(packet.size()));
        default:
            return formatPacketSummary(logged, productId, schema);
    }
}

QString makePacketTerm(const LoggedPacket& logged, int column) {
    const auto term = [](const char* field, const QString& value) {
        return makeFilterTerm(QLatin1String(field), QStringLiteral(":"), value);
    };
    switch (column) {
        case PacketLogModel::From:
            return term("from", formatPacketCell(logged, column));
        case PacketLogModel::To:
            return term("to", formatPacketCell(logged, column));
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

/// Has the raw bytes, which contain all strings, and the decoded user messages. Decoding every ack
/// and member list too would take too long.
std::string makeSearchText(const LoggedPacket& logged, const payload::SchemaRef& schema) {
    std::string text = translatePhrase(logged.summary.text).toStdString();
    const auto add = [&text](std::string_view part) { text.append(1, '\n').append(part); };
    for (const int column : {PacketLogModel::From, PacketLogModel::To}) {
        std::ranges::for_each(packetEnd(logged, column).listPeerNames(), add);
    }
    capture::hasContent(logged.packet, [&add](base::BytesView bytes) {
        add(base::asText(bytes));
        return false;
    });
    std::size_t total = 0;
    for (const base::BytesView payload : capture::listUserPayloads(logged.packet)) {
        total += payload.size();
        if (total > kMaxSearchDecodedBytes) {
            break;
        }
        const base::Phrase preview =
            payload::previewPayloadTree(payload, kSearchedPayloadChars, {schema});
        if (preview != base::verbatim(std::string(base::asText(payload)))) {
            add(translatePhrase(preview).toStdString());
        }
    }
    return filter::foldCase(text);
}

bool matchesPacketField(const LoggedPacket& logged, const FilterTerm& term) {
    const capture::Packet& packet = logged.packet;
    switch (*term.field) {
        case PacketLogModel::From:
        case PacketLogModel::To:
            return packetEnd(logged, *term.field).matches(term);
        case PeerField:
            return matchesEitherPeer(logged, term);
        case DirectionField:
            return matchesText(term, directionName(packet));
        case PacketLogModel::Transport:
            return matchesText(term, transportName(packet));
        case PacketLogModel::Bytes:
            return term.matchesNumber(static_cast<double>(packet.size()));
        case TypeField:
            return std::ranges::any_of(logged.summary.types, [&term](std::string_view type) {
                return term.matchesText(type);
            });
        case MentionedNodeField:
            return matchesAny(term, TextFormat::escapeNames(logged.summary.nodes));
        default:
            return logged.summary.probe && term.matchesNumber(logged.summary.probe->seqNo);
    }
}

}  // namespace

const LoggedPacket& PacketLogModel::Row::summarized() const {
    if (!hasSummary) {
        logged.summary = capture::summarize(logged.packet);
        hasSummary = true;
    }
    return logged;
}

std::size_t PacketLogModel::Row::memoryUsage() const {
    constexpr std::size_t kSummaryBytesPerPart = 256;
    return sizeof(Row) + logged.packet.memoryUsage() +
           logged.packet.parts.size() * kSummaryBytesPerPart;
}

bool PacketLogModel::MessageScope::contains(const LoggedPacket& logged) const {
    if (responder && logged.fromName != responder) {
        return false;
    }
    return std::ranges::count(logged.packet.messageIds, tag) > 0;
}

PacketLogModel::PacketLogModel(QObject* parent)
    : KeyedModel(parent),
      m_log(kMaxRows, kMaxBytes,
            {[this](int first, int last) { beginInsertRows({}, first, last); },
             [this] { endInsertRows(); },
             [this](int first, int last) { beginRemoveRows({}, first, last); },
             [this] { endRemoveRows(); }}),
      m_search([this] { return searchSlice(); }, [this] { Q_EMIT stateChanged(); }) {}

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
    const LoggedPacket& logged = packet(index.row());
    const std::string productId(m_status ? m_status->productId : "");
    switch (role) {
        case Qt::DisplayRole:
            return formatPacketCell(logged, index.column(), productId, m_schema);
        case Qt::ToolTipRole:
            if (index.column() == From || index.column() == To) {
                const PacketEnd end = packetEnd(logged, index.column());
                return TextFormat::toolTip(end.isOwn() ? end.text() : end.addressText());
            }
            return TextFormat::toolTip(
                formatPacketCell(logged, index.column(), productId, m_schema));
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
    return QStringList{tr("Time"),      tr("From"),  tr("To"),
                       tr("Transport"), tr("Bytes"), tr("Summary")}
        .value(section);
}

capture::Field PacketLogModel::describe(int row) const {
    return capture::describe(packet(row).packet, m_status ? m_status->productId : "", m_schema);
}

const LoggedPacket* PacketLogModel::findCounterpart(int row) const {
    const LoggedPacket& logged = packet(row);
    if (!logged.summary.probe) {
        return nullptr;
    }
    const bool isPing = !logged.summary.isReply;
    const auto isCounterpart = [&](const Row& candidate) {
        const LoggedPacket& other = candidate.summarized();
        // The poller and the local node have the same empty address, but number their own pings.
        const bool isSameProber = logged.packet.isBetweenPeers() ||
                                  other.packet.isMeasurement == logged.packet.isMeasurement;
        const bool isSameSocket = isSameProber && other.packet.isTcp == logged.packet.isTcp;
        return isSameSocket && other.summary.probe == logged.summary.probe &&
               other.summary.isReply == isPing;
    };
    const Row* found =
        m_log.findNearest(row, /*isForward=*/isPing, kMaxCounterpartDistance, isCounterpart);
    return found ? &found->logged : nullptr;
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
    setStatus(status);
    if (batch.packets.empty() && batch.dropped == 0) {
        return;
    }
    m_droppedCount += batch.dropped;
    std::vector<Row> rows = makeRows(std::move(batch.packets));
    makeRoomFor(rows);
    m_log.append(std::move(rows));
    Q_EMIT stateChanged();
}

void PacketLogModel::makeRoomFor(const std::vector<Row>& rows) {
    std::size_t count = m_log.size() + rows.size();
    std::size_t bytes = m_log.memoryUsage();
    for (const Row& row : rows) {
        bytes += row.memoryUsage();
    }
    if (count <= kMaxRows && bytes <= kMaxBytes) {
        return;
    }
    // Selects the oldest candidates until a quarter is free, and returns the last one's number.
    const auto selectOldest = [&](const auto& isCandidate) {
        std::uint64_t last = 0;
        m_log.forEachLine([&](const Row& row) {
            const bool needsRoom = count > kMaxRows * 3 / 4 || bytes > kMaxBytes * 3 / 4;
            if (needsRoom && isCandidate(row)) {
                last = row.logged.packet.number;
                --count;
                bytes -= row.memoryUsage();
            }
        });
        return last;
    };
    // The newest packets stay complete, however many others there are.
    const std::uint64_t lastRoutine = selectOldest([this](const Row& row) {
        return row.isRoutine && row.logged.packet.number + m_log.size() / 4 < m_lastAnnounced;
    });
    const auto isOldRoutine = [lastRoutine](const Row& row) {
        return row.isRoutine && row.logged.packet.number <= lastRoutine;
    };
    const std::uint64_t lastOther = selectOldest(std::not_fn(isOldRoutine));
    changeLog([&] {
        auto dropped = m_log.dropIf([&](const Row& row) {
            return isOldRoutine(row) || row.logged.packet.number <= lastOther;
        });
        // Freeing a quarter of the table would be the longest pause of a capture.
        QThreadPool::globalInstance()->start(
            [rows = std::make_shared<decltype(dropped)>(std::move(dropped))] { rows->clear(); });
    });
}

std::uint64_t PacketLogModel::discardedCount() const {
    return m_lastAnnounced -
           std::min<std::uint64_t>(m_lastAnnounced, m_log.size() + m_droppedCount);
}

bool PacketLogModel::isPreviewWanted() const {
    return isSignalConnected(QMetaMethod::fromSignal(&PacketLogModel::packetCaptured));
}

void PacketLogModel::preview(std::vector<capture::Packet> packets,
                             const diagnosis::ClusterStatusRef& status) {
    setStatus(status);
    makeRows(std::move(packets));
}

void PacketLogModel::setStatus(const diagnosis::ClusterStatusRef& status) {
    if (m_status == status) {
        return;
    }
    m_status = status;
    m_peerNames.setStatus(status);
    bool hasNewNames = false;
    m_log.forEachLine([&](Row& row) {
        if (addNames(row.logged)) {
            hasNewNames = true;
            row.searchText.clear();
        }
    });
    if (hasNewNames) {
        applyFilters();
    }
}

bool PacketLogModel::addNames(LoggedPacket& logged) {
    const auto addName = [this](const base::Endpoint& address, std::optional<NodeName>& name) {
        if (name || address.ip.empty()) {
            return false;
        }
        name = m_peerNames.find(address);
        return name.has_value();
    };
    const bool hasNewSender = addName(logged.packet.from, logged.fromName);
    const bool hasNewRecipient = addName(logged.packet.to, logged.toName);
    return hasNewSender || hasNewRecipient;
}

std::vector<PacketLogModel::Row> PacketLogModel::makeRows(std::vector<capture::Packet> packets) {
    const bool isAnnounced = isPreviewWanted();
    std::vector<Row> rows;
    rows.reserve(packets.size());
    for (capture::Packet& captured : packets) {
        m_lastAnnounced = captured.number;
        Row& row = rows.emplace_back();
        row.isRoutine = capture::isRoutine(captured);
        row.logged.packet = std::move(captured);
        if (m_isJoinMode) {
            row.logged.localName = m_localName;
        }
        addNames(row.logged);
        if (isAnnounced) {
            Q_EMIT packetCaptured(row.summarized());
        }
    }
    return rows;
}

void PacketLogModel::reset(Availability availability) {
    beginResetModel();
    m_log.clear();
    m_capture = availability == Availability::Inherent ? Capture::Running : Capture::NotRequested;
    m_availability = availability;
    m_isLive = availability != Availability::None;
    m_droppedCount = 0;
    m_lastAnnounced = 0;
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

void PacketLogModel::setMessage(const events::MessageRecord& message) {
    const bool isResponse = message.delivery == events::Delivery::Response;
    m_message = MessageScope{message.time, message.packetTag(),
                             isResponse ? findSenderNode(message) : std::nullopt};
    applyFilters();
}

void PacketLogModel::clearMessage() {
    m_message.reset();
    applyFilters();
}

std::optional<base::WallTime> PacketLogModel::messageTime() const {
    return m_message ? std::optional(m_message->time) : std::nullopt;
}

FilterFields PacketLogModel::filterFields() {
    const std::vector<std::string_view> types = capture::listMessageTypes();
    return {{TypeField, "type", FilterField::Keyword, {types.begin(), types.end()}},
            {From, "from"},
            {To, "to"},
            {PeerField, "peer"},
            {MentionedNodeField, "node"},
            {DirectionField, "dir", FilterField::Keyword, {"in", "out"}},
            {Transport, "transport", FilterField::Keyword, {"udp", "tcp"}},
            {Bytes, "bytes", FilterField::Number},
            {SeqNoField, "seq", FilterField::Number}};
}

void PacketLogModel::setSchema(payload::SchemaRef schema) {
    if (schema == m_schema) {
        return;
    }
    m_schema = std::move(schema);
    m_log.forEachLine([](Row& row) { row.searchText.clear(); });
    applyFilters();
}

FilterError PacketLogModel::setFilter(const QString& text) {
    m_filter = Filter(text, filterFields());
    applyFilters();
    return m_filter.error();
}

bool PacketLogModel::matchesFreeText(const Row& row, const FilterTerm& term) {
    if (!row.searchText.empty()) {
        return term.matchesFolded(row.searchText);
    }
    std::string text = makeSearchText(row.summarized(), m_schema);
    m_search.charge(kBytesPerText + text.size() / 2);
    const bool isMatch = term.matchesFolded(text);
    if (text.size() < row.logged.packet.memoryUsage()) {
        row.searchText = std::move(text);
    }
    return isMatch;
}

bool PacketLogModel::isShown(const Row& row) {
    if (row.logged.packet.isMeasurement && !areMeasurementsShown()) {
        return false;
    }
    if (m_message && !m_message->contains(row.logged)) {
        return false;
    }
    return m_filter.matches([&](const FilterTerm& term) {
        m_search.charge(row.hasSummary ? kBytesPerTest : kBytesPerText / 2);
        return term.field ? matchesPacketField(row.summarized(), term) : matchesFreeText(row, term);
    });
}

void PacketLogModel::changeLog(const std::function<void()>& change) {
    changeRows(
        change, [this](int row) { return m_log.lineNumberAt(row); },
        [this](std::uint64_t number) { return m_log.findRow(number); });
}

void PacketLogModel::applyFilters() {
    m_log.setFilter([this](const Row& row) { return isShown(row); });
    m_search.start();
}

bool PacketLogModel::searchSlice() {
    changeLog([this] { m_log.search([this] { return m_search.hasBudget(); }); });
    return m_log.isSearching();
}

ExportTable PacketLogModel::exportRows(const QList<int>& rows) const {
    // A packet never changes, so the exporting thread can read it. The rest of its row can change.
    struct Exported {
        std::shared_ptr<const Row> row;
        LoggedPacket names;
    };
    auto exported = std::make_shared<std::vector<Exported>>();
    exported->reserve(static_cast<std::size_t>(rows.size()));
    for (const int row : rows) {
        const LoggedPacket& logged = m_log.at(row).logged;
        exported->push_back(
            {m_log.share(row), {{}, {}, logged.fromName, logged.toName, logged.localName}});
    }
    const auto makeCells = [exported](qsizetype index) -> QVariantList {
        const auto& [row, names] = (*exported)[static_cast<std::size_t>(index)];
        LoggedPacket logged = names;
        logged.packet = row->logged.packet;
        const capture::Packet& captured = logged.packet;
        const PacketEnd from = packetEnd(logged, From);
        const PacketEnd to = packetEnd(logged, To);
        return {makeTimeCell(captured.time),
                from.text(),
                from.addressText(),
                to.text(),
                to.addressText(),
                transportName(captured).toLower(),
                static_cast<qint64>(captured.size()),
                captured.isMeasurement,
                translatePhrase(capture::summarize(captured).text)};
    };
    return {QStringLiteral("packets"),
            {"at", "from", "fromAddress", "to", "toAddress", "transport", "bytes", "measurement",
             "text"},
            rows.size(),
            makeCells};
}

}  // namespace swimscope::gui

#include "moc_packet_log_model.cpp"
