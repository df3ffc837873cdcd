#include "engine/events/recipients.h"

namespace swimscope::events {

namespace {

base::Phrase formatEvidenceKind(DeliveryEvidence evidence) {
    switch (evidence) {
        case DeliveryEvidence::None:
            break;
        case DeliveryEvidence::SendFailed:
            return base::phrase("Not sent");
        case DeliveryEvidence::PacketSent:
            return base::phrase("UDP packet sent");
        case DeliveryEvidence::TcpWritten:
            return base::phrase("Not closed normally by the TCP peer");
        case DeliveryEvidence::TcpClosed:
            return base::phrase("Sent over TCP without error");
        case DeliveryEvidence::CopyReceived:
            return base::phrase("Relayed a copy");
        case DeliveryEvidence::InPolledState:
            return base::phrase("In the polled state");
        case DeliveryEvidence::Acknowledged:
            return base::phrase("Ack received");
        case DeliveryEvidence::Responded:
            return base::phrase("Response received");
    }
    return base::phrase("No evidence; the node may still have the message");
}

}  // namespace

RecipientStatus RecipientResult::status() const {
    if (evidence >= DeliveryEvidence::CopyReceived) {
        return RecipientStatus::Confirmed;
    }
    if (evidence >= DeliveryEvidence::PacketSent) {
        return RecipientStatus::Sent;
    }
    return evidence == DeliveryEvidence::SendFailed ? RecipientStatus::Failed
                                                    : RecipientStatus::Unknown;
}

DeliveryEvidence findSendEvidence(const swim::CommandResult& result, bool isTcp) {
    if (result.ok) {
        return isTcp ? DeliveryEvidence::TcpClosed : DeliveryEvidence::PacketSent;
    }
    return result.isCloseTimeout ? DeliveryEvidence::TcpWritten : DeliveryEvidence::SendFailed;
}

base::Phrase formatRecipientCounts(const RecipientCounts& counts) {
    if (counts.total() == 0) {
        return base::phrase("No recipients");
    }
    const bool isSampleConfirmed = counts.checked > 0 && counts.checkedConfirmed == counts.checked;
    if (isSampleConfirmed && counts.failed == 0 && counts.confirmed < counts.total()) {
        return base::phrase("Confirmed on all {0} checked, of {1}", counts.checked, counts.total());
    }
    base::Phrase text;
    const auto append = [&text](std::size_t count, const base::Phrase& part) {
        if (count > 0) {
            text = text.empty() ? part : base::phrase("{0}, {1}", text, part);
        }
    };
    append(counts.confirmed, base::phrase("{0} confirmed", counts.confirmed));
    append(counts.sent, base::phrase("{0} sent", counts.sent));
    append(counts.failed, base::phrase("{0} failed", counts.failed));
    append(counts.unknown, base::phrase("{0} unknown", counts.unknown));
    return text;
}

base::Phrase formatRecipientStatus(RecipientStatus status) {
    switch (status) {
        case RecipientStatus::Unknown:
            break;
        case RecipientStatus::Failed:
            return base::phrase("Failed");
        case RecipientStatus::Sent:
            return base::phrase("Sent");
        case RecipientStatus::Confirmed:
            return base::phrase("Confirmed");
    }
    return base::phrase("Unknown");
}

base::Phrase formatDeliveryEvidence(const RecipientResult& result) {
    if (result.reason.empty()) {
        return formatEvidenceKind(result.evidence);
    }
    if (result.evidence <= DeliveryEvidence::SendFailed) {
        return result.reason;
    }
    // A narrow column shows only the first words, so the problem comes first.
    if (result.evidence == DeliveryEvidence::TcpWritten) {
        return base::phrase("{0}. {1}", formatEvidenceKind(result.evidence), result.reason);
    }
    return base::phrase("{0}. {1}", result.reason, formatEvidenceKind(result.evidence));
}

}  // namespace swimscope::events
