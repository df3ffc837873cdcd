#include "engine/programs/cli/terminal/packet_printer.h"

#include "engine/monitor/capture/packet_queue.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/programs/cli/output/packet_output.h"

namespace swimscope::cli {

namespace {

constexpr std::chrono::milliseconds kPacketPrintInterval{100};

}  // namespace

PacketPrinter::PacketPrinter(EventLoop& loop, bool isEnabled, bool isJson)
    : m_loop(loop), m_isJson(isJson) {
    if (isEnabled) {
        m_queue = std::make_shared<capture::PacketQueue>();
        m_queue->setEnabled(true);
        schedule();
    }
}

void PacketPrinter::handle(const events::FeedRecord& record) {
    if (const auto* update = record.as<events::StatusUpdate>()) {
        m_productId = update->status->productId;
    }
    printPackets();
}

void PacketPrinter::printPackets() {
    // While the output is backlogged, the queue drops and counts the packets.
    if (m_queue && !m_loop.isBacklogged()) {
        m_loop.print(formatPackets(m_queue->take(), m_isJson, m_productId,
                                   std::chrono::system_clock::now()));
    }
}

void PacketPrinter::schedule() {
    m_loop.after(kPacketPrintInterval, [this] {
        printPackets();
        schedule();
    });
}

}  // namespace swimscope::cli
