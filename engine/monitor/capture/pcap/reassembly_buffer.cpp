#include "engine/monitor/capture/pcap/reassembly_buffer.h"

namespace swimscope::capture {

void ReassemblyBuffer::insert(std::size_t offset, base::BytesView piece) {
    if (offset > m_contiguous.size()) {
        base::Bytes& stored = m_pending[offset];
        if (piece.size() > stored.size()) {
            m_pendingBytes += piece.size() - stored.size();
            stored = base::toBytes(piece);
        }
        return;
    }
    extend(offset, piece);
    while (!m_pending.empty() && m_pending.begin()->first <= m_contiguous.size()) {
        const auto next = m_pending.extract(m_pending.begin());
        m_pendingBytes -= next.mapped().size();
        extend(next.key(), next.mapped());
    }
}

std::size_t ReassemblyBuffer::memory() const {
    constexpr std::size_t kPieceOverhead = 112;
    return m_contiguous.capacity() + m_pendingBytes + m_pending.size() * kPieceOverhead;
}

void ReassemblyBuffer::extend(std::size_t offset, base::BytesView piece) {
    const std::size_t overlap = m_contiguous.size() - offset;
    if (overlap < piece.size()) {
        const base::BytesView added = piece.subspan(overlap);
        m_contiguous.insert(m_contiguous.end(), added.begin(), added.end());
    }
}

}  // namespace swimscope::capture
