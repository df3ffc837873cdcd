#include "engine/monitor/capture/file/capture_reader.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "engine/monitor/capture/file/common_hosts.h"
#include "engine/monitor/capture/file/gossip_decoder.h"
#include "engine/monitor/capture/file/limits.h"
#include "engine/monitor/capture/file/overheard_members.h"
#include "engine/monitor/capture/limits.h"
#include "engine/monitor/capture/message_tracker.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/events/journal_writer.h"

namespace swimscope::capture {

namespace {

/// The first packets of any capture can have one host in common, such as a seed.
constexpr std::uint64_t kMinPacketsForOneHost = 40;
/// Maximum number of records that wait for an older message.
constexpr std::ptrdiff_t kMaxHeldRecords = 1000;
/// Time between the progress reports of an idle pipe.
constexpr base::Duration kIdleStep = std::chrono::milliseconds(100);

/// Converts the times of packets to instants that never decrease. TCP messages are complete
/// slightly out of order, and the clock of the capturing host can jump.
class CaptureClock {
public:
    base::Instant advance(base::WallTime time) {
        constexpr base::Duration kJump = std::chrono::minutes(1);
        const base::Duration distance = std::chrono::abs(time - m_latest);
        if (time > m_latest || distance > kJump) {
            m_now += std::min(distance, kJump);
            m_latest = time;
        }
        return m_now;
    }
    base::Instant now() const { return m_now; }

private:
    base::WallTime m_latest{};
    base::Instant m_now{};
};

}  // namespace

class CaptureReader::Impl {
public:
    Impl(StepHandler handleStep, AbortCheck isAborted)
        : m_handleStep(std::move(handleStep)), m_isAborted(std::move(isAborted)) {
        m_messages.setCluster({std::bind_front(&OverheardMembers::findNodeName, &m_members),
                               std::bind_front(&OverheardMembers::listLiveNodes, &m_members),
                               [this] { return findCaveat(); }});
    }

    void setSecurity(wire::Security security);
    void setApplication(std::string_view application) { m_members.setApplication(application); }
    void handlePayload(const TransportPayload& payload);
    bool handleProgress(const ReadProgress& progress);
    void finish(const base::Status& result);

private:
    bool isAborted() const { return m_isAborted && m_isAborted(); }
    void recordCutPayload(const TransportPayload& payload);
    void addGossip(Packet& packet, TransportPayload::Kind kind);
    void updateProduct() {
        m_messages.setProduct(diagnosis::knownProducts().find(m_members.productId()));
    }
    /// While input is available, capture time passes too fast to need periodic updates.
    void addDueMessages(base::Instant now, base::Duration maxInterval = base::Duration::max());
    base::Phrase findCaveat() const;
    /// Sorts the step's records, and removes and returns those that follow an unreported message.
    std::vector<events::FeedRecord> takeLaterRecords();
    void addEvent(base::WallTime time, events::FeedValue event);
    void deliverStep();
    std::optional<CaptureNotice> makeNotice() const;

    const StepHandler m_handleStep;
    const AbortCheck m_isAborted;
    GossipDecoder m_decoder;
    OverheardMembers m_members;
    MessageTracker m_messages{kMaxCapturedMessageBytes};
    CaptureClock m_clock;
    events::JournalSequence m_journal;
    /// Time for which a pipe has had no frame.
    base::Duration m_idleTime{};

    CaptureStep m_step;
    std::size_t m_stepBytes = 0;
    CaptureSummary m_summary;
    std::uint64_t m_lastNumber = 0;
    bool m_isStopped = false;

    // The facts for the notice.
    base::Status m_result;
    std::optional<std::uint32_t> m_cutAt;
    bool m_lacksFragments = false;
    std::optional<base::Endpoint> m_undecryptedSender;
    std::optional<std::string> m_otherLabel;
    CommonHosts m_commonHosts;
};

void CaptureReader::Impl::setSecurity(wire::Security security) {
    m_decoder.setSecurity(std::move(security));
    m_undecryptedSender.reset();
    m_otherLabel.reset();
}

void CaptureReader::Impl::handlePayload(const TransportPayload& payload) {
    // A stop reaches readPcap() only with the next progress, and then flushes the TCP connections.
    if (isAborted() || (m_isStopped && payload.kind == TransportPayload::Kind::Udp)) {
        return;
    }
    if (payload.cutAt) {
        recordCutPayload(payload);
        return;
    }
    GossipDecoder::Result result = m_decoder.decode(payload);
    switch (result.verdict) {
        case GossipDecoder::Verdict::Foreign:
            return;
        case GossipDecoder::Verdict::OtherLabel:
            m_otherLabel = m_otherLabel.value_or(result.label);
            return;
        case GossipDecoder::Verdict::Undecryptable:
            m_undecryptedSender = m_undecryptedSender.value_or(payload.from);
            break;
        case GossipDecoder::Verdict::Rejected:
            break;
        case GossipDecoder::Verdict::Gossip:
            if (result.isDskit) {
                m_members.setProductId("dskit");
            }
            addGossip(result.packet, payload.kind);
            break;
    }
    m_messages.countIfRejected(result.packet);
    truncateTcpMessage(result.packet);
    result.packet.number = ++m_lastNumber;
    m_stepBytes += result.packet.memoryUsage();
    m_step.packets.push_back(std::move(result.packet));
    if (m_stepBytes >= kMaxStepBytes) {
        deliverStep();
    }
}

void CaptureReader::Impl::recordCutPayload(const TransportPayload& payload) {
    // The snapshot length can be so short that no gossip address ever becomes known.
    if (m_summary.packetCount == 0 || m_decoder.isGossipAddress(payload.to) ||
        m_decoder.isGossipAddress(payload.from)) {
        m_cutAt = payload.cutAt;
    }
    const bool isTcp = payload.kind != TransportPayload::Kind::Udp;
    const bool isResponse = payload.kind == TransportPayload::Kind::TcpResponse;
    if (!m_decoder.isGossipAddress(isResponse ? payload.from : payload.to)) {
        return;
    }
    m_messages.meter().countCutPacket(isTcp);
    if (!isTcp) {
        m_members.discardStates();
    }
}

void CaptureReader::Impl::addGossip(Packet& packet, TransportPayload::Kind kind) {
    const base::Instant now = m_clock.advance(packet.time);
    m_messages.expire(now);
    addDueMessages(now - kCopyWindow);
    if (m_summary.packetCount == 0) {
        m_summary.from = packet.time;
    }
    ++m_summary.packetCount;
    m_summary.until = std::max(m_summary.until, packet.time);
    m_commonHosts.add(packet.from.ip, packet.to.ip);
    for (events::FeedValue& event : m_members.add(packet, kind)) {
        if (auto* entry = std::get_if<events::JournalEntry>(&event)) {
            m_journal.stamp(*entry, packet.time);
        }
        addEvent(packet.time, std::move(event));
    }
    updateProduct();
    packet.messageIds = m_messages.addPacket(now, packet);
}

void CaptureReader::Impl::addDueMessages(base::Instant now, base::Duration maxInterval) {
    while (m_messages.deadline().value_or(base::Instant::max()) <= now && !isAborted()) {
        updateProduct();
        events::MessageRef message = m_messages.takeRecord(now, maxInterval);
        if (!message) {
            return;
        }
        const base::WallTime time = message->isUpdate ? m_summary.until : message->time;
        m_stepBytes += message->memoryUsage();
        m_step.records.push_back({toCaptureInstant(time), time, std::move(message)});
        if (m_stepBytes >= kMaxStepBytes) {
            deliverStep();
        }
    }
}

base::Phrase CaptureReader::Impl::findCaveat() const {
    if (const std::optional<std::string> host = m_commonHosts.findOnlyHost()) {
        return base::phrase("The capture has only the traffic of {0}", *host);
    }
    if (m_cutAt || m_lacksFragments || m_undecryptedSender) {
        return base::phrase("Some packets of the capture could not be decoded");
    }
    return {};
}

std::vector<events::FeedRecord> CaptureReader::Impl::takeLaterRecords() {
    std::vector<events::FeedRecord>& records = m_step.records;
    std::ranges::stable_sort(records, {}, &events::FeedRecord::wallTime);
    if (!m_step.openSince) {
        return {};
    }
    const auto earliest = records.end() - std::min(std::ssize(records), kMaxHeldRecords);
    const auto first = std::ranges::upper_bound(earliest, records.end(), *m_step.openSince, {},
                                                &events::FeedRecord::wallTime);
    std::vector<events::FeedRecord> later(std::make_move_iterator(first),
                                          std::make_move_iterator(records.end()));
    records.erase(first, records.end());
    return later;
}

void CaptureReader::Impl::addEvent(base::WallTime time, events::FeedValue event) {
    m_stepBytes += sizeof(events::FeedRecord);
    m_step.records.push_back({toCaptureInstant(time), time, std::move(event)});
    m_stepBytes += events::estimateSize(m_step.records.back());
}

bool CaptureReader::Impl::handleProgress(const ReadProgress& progress) {
    const bool isIdle = progress.isWaiting && progress.frameCount == m_summary.frameCount;
    m_idleTime = isIdle ? m_idleTime + kIdleStep : base::Duration();
    m_summary.frameCount = progress.frameCount;
    m_summary.fraction = progress.fraction;
    m_lacksFragments = progress.lacksFragments;
    if (m_lacksFragments) {
        m_messages.meter().addGap();
    }
    if (progress.isWaiting) {
        addDueMessages(m_clock.now() + m_idleTime, kMaxMessageUpdateInterval);
    }
    deliverStep();
    return !m_isStopped;
}

void CaptureReader::Impl::finish(const base::Status& result) {
    m_messages.expire(base::Instant::max());
    addDueMessages(m_clock.now());
    m_result = result;
    m_summary.isFinished = true;
    deliverStep();
}

void CaptureReader::Impl::deliverStep() {
    if (isAborted()) {
        m_isStopped = true;
        return;
    }
    m_step.openSince = m_messages.findUnpublishedTime();
    CaptureStep next{.records = takeLaterRecords()};
    if (diagnosis::ClusterStatusRef status = m_members.takeStatus(m_summary.until)) {
        m_step.records.insert(m_step.records.begin(),
                              events::FeedRecord{toCaptureInstant(m_summary.until), m_summary.until,
                                                 events::StatusUpdate{status}});
    }
    m_step.summary = m_summary;
    m_step.summary.traffic = m_messages.meter().summary();
    m_step.summary.notice = makeNotice();
    m_stepBytes = 0;
    const bool continues = m_handleStep(std::exchange(m_step, std::move(next)));
    if (!continues) {
        m_isStopped = true;
    }
}

std::optional<CaptureNotice> CaptureReader::Impl::makeNotice() const {
    using base::phrase;
    using Notice = CaptureNotice;
    // A filter for the port would drop IP fragments, and the nodes can have different ports.
    const std::string command = "tcpdump -i any -s 0 -w gossip.pcap";
    const bool hasGossip = m_summary.packetCount > 0;
    if (!m_result) {
        return Notice{Notice::Kind::Unreadable,
                      m_summary.frameCount == 0
                          ? phrase("Cannot read the capture: {0}. Record one with: {1}",
                                   m_result.error().phrase(), command)
                          : phrase("Cannot read the capture after frame {0}: {1}. Record it again, "
                                   "and stop it with Ctrl+C: {2}",
                                   m_summary.frameCount, m_result.error().phrase(), command)};
    }
    if (m_cutAt) {
        return Notice{Notice::Kind::Truncated,
                      phrase("The snapshot length has cut packets at {0} bytes, so states and "
                             "messages are missing. Record whole packets with: {1}",
                             *m_cutAt, command)};
    }
    if (m_undecryptedSender && hasGossip) {
        return Notice{Notice::Kind::KeyNeeded,
                      phrase("Cannot decrypt some packets, the first from {0}. Add the gossip key "
                             "of that node.",
                             m_undecryptedSender->toString())};
    }
    if (m_undecryptedSender) {
        return Notice{Notice::Kind::KeyNeeded,
                      m_decoder.hasKeys()
                          ? phrase("No given key decrypts the capture. Check the gossip key.")
                          : phrase("The capture is encrypted. Set the gossip key.")};
    }
    if (!hasGossip && m_otherLabel) {
        return Notice{
            Notice::Kind::OtherLabel,
            m_otherLabel->empty()
                ? phrase("The gossip in the capture has no label. Remove the label.")
                : phrase("The gossip in the capture has the label \"{0}\". Set that label "
                         "or none.",
                         *m_otherLabel)};
    }
    if (m_lacksFragments) {
        return Notice{Notice::Kind::Truncated,
                      phrase("Large packets are missing, because the capture has only their first "
                             "IP fragments. Record without a port filter: {0}",
                             command)};
    }
    if (!hasGossip && m_summary.isFinished) {
        return Notice{Notice::Kind::NoGossip,
                      phrase("No gossip was found in the capture. Run this on a host of the "
                             "cluster: {0}",
                             command)};
    }
    const std::optional<std::string> host = m_commonHosts.findOnlyHost();
    if (host && m_summary.packetCount >= kMinPacketsForOneHost) {
        return Notice{Notice::Kind::OneHost,
                      phrase("The capture has only the traffic of {0}. Packets between the other "
                             "hosts are not visible.",
                             *host)};
    }
    return std::nullopt;
}

CaptureReader::CaptureReader(wire::Security security, StepHandler handleStep, AbortCheck isAborted)
    : m_impl(std::make_unique<Impl>(std::move(handleStep), std::move(isAborted))) {
    setSecurity(std::move(security));
}

CaptureReader::~CaptureReader() = default;

void CaptureReader::read(const std::string& path) {
    finish(readPcap(path, *this));
}

void CaptureReader::setSecurity(wire::Security security) {
    m_impl->setSecurity(std::move(security));
}

void CaptureReader::setApplication(std::string_view application) {
    m_impl->setApplication(application);
}

void CaptureReader::handlePayload(const TransportPayload& payload) {
    m_impl->handlePayload(payload);
}

bool CaptureReader::handleProgress(const ReadProgress& progress) {
    return m_impl->handleProgress(progress);
}

void CaptureReader::finish(const base::Status& result) {
    m_impl->finish(result);
}

}  // namespace swimscope::capture
