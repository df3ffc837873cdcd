#include "engine/simulator/sim/script/fault_text.h"

#include <utility>

#include "engine/common/base/format.h"

namespace swimscope::sim {

namespace {

using HostNameLookup = std::function<std::string(HostId)>;
using Faults = std::vector<Fault>;

/// Returns one fault of type T for each host. `fields` are the members that follow the host.
template <typename T, typename... Fields>
Faults makeFaults(const std::vector<HostId>& hosts, const Fields&... fields) {
    Faults faults;
    for (const HostId host : hosts) {
        faults.push_back(T{host, fields...});
    }
    return faults;
}

Faults readRestart(TokenReader& reader) {
    Restart restart;
    restart.host = reader.readHost();
    restart.newAddress = reader.tryConsume("new-address");
    if (reader.tryConsume("named")) {
        restart.nodeName = reader.readToken(base::phrase("a name"));
    }
    if (reader.tryConsume("advertising")) {
        restart.advertiseAddress =
            base::Endpoint::parse(reader.readToken(base::phrase("an address")));
        if (!restart.advertiseAddress) {
            reader.fail(base::phrase("invalid address: expected IP:PORT, such as 10.0.0.3:7946"));
        }
    }
    if (reader.tryConsume("meta")) {
        restart.meta = base::toBytes(reader.readRest());
    }
    return {restart};
}

Faults readLeave(TokenReader& reader) {
    const auto hosts = reader.readHosts();
    return makeFaults<LeaveGracefully>(hosts, reader.tryConsume("keep-running"));
}

Faults readDisable(TokenReader& reader, Disable::Subsystem part) {
    if (part != Disable::Subsystem::None && reader.tryConsume("gossip")) {
        part = Disable::Subsystem::Gossip;
    } else if (part != Disable::Subsystem::None && !reader.tryConsume("tcp")) {
        reader.fail(base::phrase("expected \"tcp\" or \"gossip\" after \"disable\""));
    }
    return makeFaults<Disable>(reader.readHosts(), part);
}

Faults readSlow(TokenReader& reader) {
    const auto hosts = reader.readHosts();
    return makeFaults<Slow>(hosts, reader.readLatency());
}

Faults readSteady(TokenReader& reader) {
    Faults faults;
    for (const HostId host : reader.readHosts()) {
        faults.emplace_back(Slow{host, {}});
        faults.emplace_back(Stutter{host, {}, {}});
    }
    return faults;
}

/// Parses a Stutter or a Stall.
template <typename T>
Faults readCycle(TokenReader& reader) {
    const auto hosts = reader.readHosts();
    const base::Duration stopped = reader.readDuration();
    const base::Duration running = reader.readDuration();
    return makeFaults<T>(hosts, stopped, running);
}

Faults readCut(TokenReader& reader) {
    Cut cut;
    cut.from = reader.readHost();
    cut.to = reader.readHost();
    cut.oneWay = reader.tryConsume("one-way");
    return {cut};
}

Faults readRestoreLink(TokenReader& reader) {
    RestoreLink restore;
    restore.from = reader.readHost();
    restore.to = reader.readHost();
    return {restore};
}

Faults readPartition(TokenReader& reader) {
    Partition partition;
    do {
        partition.groups.push_back(reader.readHosts());
    } while (reader.tryConsume("|"));
    return {partition};
}

LinkSelector readLinkSelector(TokenReader& reader) {
    LinkSelector links;
    if (reader.tryConsume("at")) {
        links.from = reader.readHost();
        links.to = reader.isNextTokenHost() ? reader.readHost() : kNoHost;
    }
    return links;
}

Faults readBlock(TokenReader& reader, bool on) {
    Block block;
    block.enabled = on;
    if (reader.tryConsume("tcp")) {
        block.transport = Transport::Stream;
    } else if (reader.tryConsume("sends")) {
        block.rejectLocally = true;
    } else if (!reader.tryConsume("udp")) {
        reader.fail(
            base::phrase("expected \"udp\", \"tcp\" or \"sends\" after \"block\" or \"unblock\""));
    }
    block.links = readLinkSelector(reader);
    if (block.rejectLocally && block.links.from == kNoHost) {
        reader.fail(base::phrase("expected \"at NODE\" after \"sends\""));
    }
    return {block};
}

Faults readReorder(TokenReader& reader) {
    SetReorder reorder;
    reorder.probability = reader.readProbability();
    if (reader.tryConsume("by")) {
        reorder.maxDelay = reader.readDuration();
    }
    reorder.links = readLinkSelector(reader);
    return {reorder};
}

Faults readAddHost(TokenReader& reader) {
    AddHost add;
    if (!reader.atEnd()) {
        add.name = reader.readToken(base::phrase("a name"));
    }
    if (reader.tryConsume("named")) {
        add.duplicateNameOf = reader.readHost();
    }
    return {std::move(add)};
}

Faults readJoin(TokenReader& reader) {
    JoinHosts join;
    join.host = reader.readHost();
    if (reader.tryConsume("through")) {
        join.seeds = reader.readHosts();
    }
    return {join};
}

Faults readSend(TokenReader& reader, bool reliable) {
    SendText send;
    send.host = reader.readHost();
    send.to = reader.readHost();
    send.reliable = reliable;
    send.bytes = base::toBytes(reader.readRest());
    return {send};
}

Faults readKey(TokenReader& reader) {
    RotateKey::Step step = RotateKey::Step::Add;
    if (reader.tryConsume("use")) {
        step = RotateKey::Step::Use;
    } else if (reader.tryConsume("remove")) {
        step = RotateKey::Step::Remove;
    } else if (!reader.tryConsume("add")) {
        reader.fail(base::phrase("expected \"add\", \"use\" or \"remove\" after \"key\""));
    }
    const auto hosts = reader.readHosts();
    return makeFaults<RotateKey>(hosts, step, reader.readHex());
}

Faults readHostFault(std::string_view keyword, TokenReader& reader) {
    if (keyword == "kill") {
        return makeFaults<Kill>(reader.readHosts());
    } else if (keyword == "pause") {
        return makeFaults<Pause>(reader.readHosts());
    } else if (keyword == "resume") {
        return makeFaults<Resume>(reader.readHosts());
    } else if (keyword == "leave") {
        return readLeave(reader);
    } else if (keyword == "restart") {
        return readRestart(reader);
    } else if (keyword == "slow") {
        return readSlow(reader);
    } else if (keyword == "stutter") {
        return readCycle<Stutter>(reader);
    } else if (keyword == "stall") {
        return readCycle<Stall>(reader);
    } else if (keyword == "steady") {
        return readSteady(reader);
    } else if (keyword == "cut") {
        return readCut(reader);
    } else if (keyword == "restore") {
        return readRestoreLink(reader);
    } else if (keyword == "partition") {
        return readPartition(reader);
    } else if (keyword == "heal") {
        return {Heal{}};
    } else if (keyword == "block" || keyword == "unblock") {
        return readBlock(reader, keyword == "block");
    } else if (keyword == "disable") {
        return readDisable(reader, Disable::Subsystem::Tcp);
    } else if (keyword == "enable") {
        return readDisable(reader, Disable::Subsystem::None);
    }
    return {};
}

Faults readOtherFault(std::string_view keyword, TokenReader& reader) {
    if (keyword == "loss") {
        const double share = reader.readProbability();
        return {SetLoss{readLinkSelector(reader), share}};
    } else if (keyword == "duplicate") {
        const double share = reader.readProbability();
        return {SetDuplicate{readLinkSelector(reader), share}};
    } else if (keyword == "latency") {
        const Latency latency = reader.readLatency();
        return {SetLatency{readLinkSelector(reader), latency}};
    } else if (keyword == "reorder") {
        return readReorder(reader);
    } else if (keyword == "mtu") {
        const std::uint64_t bytes = reader.readNumber(base::phrase("a number of bytes"));
        return {SetMtu{readLinkSelector(reader), bytes}};
    } else if (keyword == "rate-limit") {
        const std::uint64_t rate = reader.readNumber(base::phrase("a number of bytes per second"));
        return {SetRateLimit{readLinkSelector(reader), rate}};
    } else if (keyword == "drop") {
        return {DropPacket{reader.readNumber(base::phrase("a packet ID"))}};
    } else if (keyword == "add") {
        return readAddHost(reader);
    } else if (keyword == "join") {
        return readJoin(reader);
    } else if (keyword == "broadcast") {
        const HostId host = reader.readHost();
        return {BroadcastText{host, base::toBytes(reader.readRest())}};
    } else if (keyword == "send") {
        return readSend(reader, /*reliable=*/true);
    } else if (keyword == "send-udp") {
        return readSend(reader, /*reliable=*/false);
    } else if (keyword == "meta") {
        const HostId host = reader.readHost();
        return {SetMeta{host, base::toBytes(reader.readRest())}};
    } else if (keyword == "key") {
        return readKey(reader);
    }
    reader.fail(base::phrase("unknown action \"{0}\"", keyword));
    return {};
}

/// Writes the nine decimals that parseProbability() reads, in every locale and without an exponent.
std::string formatPercent(double share) {
    std::string text = base::formatFixed(share * 100, 9);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) {
        text.pop_back();
    }
    return text + "%";
}

struct FaultWriter {
    const HostNameLookup& nameOf;

    std::string formatLinks(const LinkSelector& links) const {
        if (links.from == kNoHost) {
            return "";
        }
        return " at " + nameOf(links.from) + (links.to == kNoHost ? "" : " " + nameOf(links.to));
    }
    std::string formatText(const base::Bytes& bytes) const {
        return std::string(base::asText(bytes));
    }

    std::string operator()(const Kill& fault) const { return "kill " + nameOf(fault.host); }
    std::string operator()(const Pause& fault) const { return "pause " + nameOf(fault.host); }
    std::string operator()(const Resume& fault) const { return "resume " + nameOf(fault.host); }
    std::string operator()(const Restart& fault) const {
        return "restart " + nameOf(fault.host) + (fault.newAddress ? " new-address" : "") +
               (fault.nodeName.empty() ? "" : " named " + fault.nodeName) +
               (fault.advertiseAddress ? " advertising " + fault.advertiseAddress->toString()
                                       : "") +
               (fault.meta ? " meta " + formatText(*fault.meta) : "");
    }
    std::string operator()(const LeaveGracefully& fault) const {
        return "leave " + nameOf(fault.host) + (fault.keepRunning ? " keep-running" : "");
    }
    std::string operator()(const Slow& fault) const {
        return "slow " + nameOf(fault.host) + " " + formatLatency(fault.delay);
    }
    std::string operator()(const Stutter& fault) const {
        return "stutter " + nameOf(fault.host) + " " + formatScriptDuration(fault.blocked) + " " +
               formatScriptDuration(fault.open);
    }
    std::string operator()(const Stall& fault) const {
        return "stall " + nameOf(fault.host) + " " + formatScriptDuration(fault.paused) + " " +
               formatScriptDuration(fault.running);
    }
    std::string operator()(const Cut& fault) const {
        return "cut " + nameOf(fault.from) + " " + nameOf(fault.to) +
               (fault.oneWay ? " one-way" : "");
    }
    std::string operator()(const RestoreLink& fault) const {
        return "restore " + nameOf(fault.from) + " " + nameOf(fault.to);
    }
    std::string operator()(const Partition& fault) const {
        std::string line = "partition";
        for (std::size_t i = 0; i < fault.groups.size(); ++i) {
            if (i > 0) {
                line += " |";
            }
            for (const HostId host : fault.groups[i]) {
                line += " " + nameOf(host);
            }
        }
        return line;
    }
    std::string operator()(const Heal&) const { return "heal"; }
    std::string operator()(const Block& fault) const {
        const char* protocol = fault.transport == Transport::Datagram ? "udp" : "tcp";
        return std::string(fault.enabled ? "block " : "unblock ") +
               (fault.rejectLocally ? "sends" : protocol) + formatLinks(fault.links);
    }
    std::string operator()(const Disable& fault) const {
        const char* const kParts[] = {"enable ", "disable tcp ", "disable gossip "};
        return kParts[static_cast<int>(fault.subsystem)] + nameOf(fault.host);
    }
    std::string operator()(const SetLoss& fault) const {
        return "loss " + formatPercent(fault.probability) + formatLinks(fault.links);
    }
    std::string operator()(const SetLatency& fault) const {
        return "latency " + formatLatency(fault.latency) + formatLinks(fault.links);
    }
    std::string operator()(const SetDuplicate& fault) const {
        return "duplicate " + formatPercent(fault.probability) + formatLinks(fault.links);
    }
    std::string operator()(const SetReorder& fault) const {
        return "reorder " + formatPercent(fault.probability) + " by " +
               formatScriptDuration(fault.maxDelay) + formatLinks(fault.links);
    }
    std::string operator()(const SetMtu& fault) const {
        return "mtu " + std::to_string(fault.bytes) + formatLinks(fault.links);
    }
    std::string operator()(const SetRateLimit& fault) const {
        return "rate-limit " + std::to_string(fault.bytesPerSecond) + formatLinks(fault.links);
    }
    std::string operator()(const AddHost& fault) const {
        return (fault.name.empty() ? "add" : "add " + fault.name) +
               (fault.duplicateNameOf == kNoHost ? "" : " named " + nameOf(fault.duplicateNameOf));
    }
    std::string operator()(const JoinHosts& fault) const {
        std::string line = "join " + nameOf(fault.host);
        for (std::size_t i = 0; i < fault.seeds.size(); ++i) {
            line += (i == 0 ? " through " : " ") + nameOf(fault.seeds[i]);
        }
        return line;
    }
    std::string operator()(const BroadcastText& fault) const {
        return "broadcast " + nameOf(fault.host) + " " + formatText(fault.bytes);
    }
    std::string operator()(const SendText& fault) const {
        return std::string(fault.reliable ? "send " : "send-udp ") + nameOf(fault.host) + " " +
               nameOf(fault.to) + " " + formatText(fault.bytes);
    }
    std::string operator()(const DropPacket& fault) const {
        return "drop " + std::to_string(fault.serial);
    }
    std::string operator()(const SetMeta& fault) const {
        return "meta " + nameOf(fault.host) + " " + formatText(fault.meta);
    }
    std::string operator()(const RotateKey& fault) const {
        const char* const kSteps[] = {"add ", "use ", "remove "};
        return std::string("key ") + kSteps[static_cast<int>(fault.step)] + nameOf(fault.host) +
               " " + base::toHex(fault.key);
    }
};

}  // namespace

std::vector<Fault> readFaults(TokenReader& reader) {
    const std::string_view keyword = reader.readToken(base::phrase("an action"));
    Faults faults = readHostFault(keyword, reader);
    if (faults.empty()) {
        faults = readOtherFault(keyword, reader);
    }
    reader.expectEnd();
    return faults;
}

std::string formatScriptDuration(base::Duration duration) {
    const std::int64_t ns = duration.count();
    constexpr std::pair<std::int64_t, const char*> kUnits[] = {
        {1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}, {1, "ns"}};
    for (const auto& [unit, name] : kUnits) {
        if (ns % unit == 0) {
            return std::to_string(ns / unit) + name;
        }
    }
    return "0";
}

std::string formatLatency(const Latency& latency) {
    switch (latency.shape()) {
        case Latency::Shape::Constant:
            break;
        case Latency::Shape::Uniform:
            return formatScriptDuration(latency.low()) + ".." +
                   formatScriptDuration(latency.high());
        case Latency::Shape::Lognormal:
            return formatScriptDuration(latency.low()) + "~" +
                   std::to_string(latency.sigmaPercent()) + "%";
    }
    return formatScriptDuration(latency.low());
}

std::string formatFault(const Fault& fault, const HostNameLookup& nameOf) {
    return std::visit(FaultWriter{nameOf}, fault);
}

}  // namespace swimscope::sim
