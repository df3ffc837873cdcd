#include "engine/diagnosis/contact_words.h"

#include <algorithm>
#include <utility>

#include "engine/base/bytes.h"

namespace swimscope::diagnosis {

namespace {

using base::sentence;
using base::Sentence;
using watch::Chart;
using watch::Opening;
using watch::PingsReading;
using watch::Reaction;
using watch::Reply;

/// A peer's words as they may be shown: nothing in them moves a terminal's cursor.
std::string printable(std::string_view text) {
    std::string out;
    base::BytesView rest = base::asBytes(text);
    while (!rest.empty()) {
        const std::size_t length = base::utf8Length(rest);
        const bool control = rest.front() < 0x20 || rest.front() == 0x7f;
        if (length == 0) {
            out += '?';
        } else if (!control) {
            out += base::asText(rest.first(length));
        } else if (!out.empty() && out.back() != ' ') {
            out += ' ';
        }
        rest = rest.subspan(std::max<std::size_t>(length, 1));
    }
    while (!out.empty() && out.back() == ' ') {
        out.pop_back();
    }
    return out;
}

/// An empty one for what is not said.
Sentence inBrackets(const Sentence& said, const std::string& detail) {
    return detail.empty() ? said : sentence("{0} ({1})", said, detail);
}

Sentence pushPull(const Sentence& what, const Chart& chart) {
    return chart.keys > 0 ? sentence("{0}, encrypted", what) : sentence("{0}, in the clear", what);
}

Sentence openingText(const watch::Experiment& tried, const Chart& chart) {
    switch (tried.opening) {
        case Opening::AsConfigured:
            return pushPull(chart.label.empty() ? sentence("an empty push/pull")
                                                : sentence("an empty push/pull with label {0}",
                                                           inQuotes(chart.label)),
                            chart);
        case Opening::OtherKey:
            return sentence("an empty push/pull, encrypted with key {0} of {1}", tried.key + 1,
                            chart.keys);
        case Opening::Unlabelled:
            return pushPull(sentence("an empty push/pull without a label"), chart);
        case Opening::HalfLabel:
            return sentence("half a label, and later the rest");
        case Opening::Dskit:
            return sentence("the byte 02 of dskit's transport, then an empty push/pull");
        case Opening::TlsHello:
            return sentence("a TLS hello");
        case Opening::Ping:
            return sentence("a stream ping for nobody by name");
        case Opening::NamedPing:
            break;
    }
    return sentence("a stream ping for {0}", inQuotes(tried.whom));
}

Sentence cameBack(const Reaction& reaction) {
    switch (reaction.reply) {
        case Reply::NotConnected:
            return sentence("not connected: {0}", reaction.detail);
        case Reply::Unresponsive:
            return sentence("connected, and no byte came within {0}",
                            base::inMilliseconds(reaction.took));
        case Reply::Closed:
            return inBrackets(sentence("connected, and closed without a byte"), reaction.detail);
        case Reply::LabelRead:
            return sentence("connected, and closed when the label was whole");
        default:
            break;
    }
    const auto shown =
        base::BytesView(reaction.bytes).first(std::min<std::size_t>(reaction.bytes.size(), 16));
    return sentence("{0} bytes after {1}, beginning {2}", reaction.received,
                    base::inMilliseconds(reaction.took), base::toHex(shown));
}

void tellPings(const PingsReading& pings, const Sentence& whom, std::vector<Sentence>& out) {
    if (pings.sent == 0) {
        return;
    }
    Sentence came = pings.rtt ? sentence("ack after {0}", base::inMilliseconds(*pings.rtt))
                              : inBrackets(sentence("no ack to {0}", pings.sent),
                                           pings.failed ? pings.failed->why.text() : "");
    out.push_back(sentence("UDP: ping for {0}: {1}", whom, came));
}

Sentence namesOf(const std::vector<std::string>& names) {
    std::vector<Sentence> out;
    for (const std::string& name : names) {
        out.push_back(base::verbatim(inQuotes(name)));
    }
    return base::listed(std::move(out));
}

}  // namespace

std::string inQuotes(std::string_view text) {
    return '\'' + base::clipped(printable(text), 80) + '\'';
}

std::vector<Sentence> evidenceOf(const Chart& chart) {
    if (chart.unresolved) {
        return {sentence("looked up {0}: {1}", inQuotes(chart.asked), chart.resolveWhy)};
    }
    std::vector<Sentence> out;
    for (const Reaction& reaction : chart.reactions) {
        out.push_back(sentence("TCP {0}: {1}: {2}", reaction.at.toString(),
                               openingText(reaction.tried, chart), cameBack(reaction)));
    }
    tellPings(chart.unnamed, sentence("nobody by name"), out);
    tellPings(chart.named, base::verbatim(inQuotes(chart.pinged)), out);
    if (chart.back.sent > 0) {
        out.push_back(chart.back.rtt
                          ? sentence("UDP: asked to ping us at {0}: it did after {1}",
                                     chart.self.toString(), base::inMilliseconds(*chart.back.rtt))
                          : sentence("UDP: asked to ping us at {0}: no ping came to {1} requests",
                                     chart.self.toString(), chart.back.sent));
    }
    if (chart.rows > 0) {
        Sentence rows = base::counted(chart.rows, "{0} row", "{0} rows");
        out.push_back(
            chart.here.empty()
                ? sentence("its table has {0}, none of them at this address", rows)
                : sentence("its table has {0}, {1} at this address", rows, namesOf(chart.here)));
    }
    return out;
}

}  // namespace swimscope::diagnosis
