#include "engine/sim/studies/incident.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "engine/diagnosis/cluster_record.h"
#include "engine/dialect/dialect.h"
#include "engine/dialect/member_role.h"
#include "engine/dialect/tags.h"
#include "engine/sim/studies/incident_stage.h"
#include "engine/sim/studies/incident_truth.h"
#include "engine/sim/studies/scenario.h"
#include "engine/watch/watcher.h"

namespace swimscope::sim {

namespace {

using diagnosis::CauseCode;
using diagnosis::Finding;
using namespace std::chrono_literals;

const base::Endpoint kOurAddress{base::IpAddress::v4(192, 0, 2, 1), 7946};
constexpr base::Duration kEvery = 5s;
/// One round of looking: the pause between two, and the time after which a silent member is given
/// up.
constexpr base::Duration kRound = kEvery + 3s;
/// How long the diagnosis is watched once it has to be right.
constexpr base::Duration kScored = 30s;
constexpr base::Duration kQuietTime = 10min;

base::Duration between(base::Duration from, base::Duration to, base::Random& random) {
    return Latency::uniform(from, to).draw(random);
}

/// After which nearly every failure is known to nearly every member: some periods until somebody
/// probes the member, and the suspicion, which two others shorten.
base::Duration detectionTime(const swim::Options& node, std::size_t members) {
    return 6 * node.probeInterval +
           2 * swim::suspicionTimeout(node.suspicionMult, members, node.probeInterval);
}

std::uint64_t seedOf(const Incident& incident) {
    constexpr std::uint64_t kLesson = 1u << 16;
    const std::uint64_t cause =
        incident.cause ? static_cast<std::uint64_t>(*incident.cause) + 1 : 0;
    return incident.seed * 0x9e3779b97f4a7c15u + cause + (incident.lesson ? kLesson : 0);
}

/// Mostly small clusters, as most are.
std::size_t drawSize(const Scenario& scenario, base::Random& random) {
    const std::uint64_t kind = random.below(10);
    const std::size_t most = std::min<std::size_t>(scenario.most, kind < 6   ? 12
                                                                  : kind < 9 ? 30
                                                                             : 60);
    return scenario.fewest + random.below(most - scenario.fewest + 1);
}

/// Half of the clusters are Serf's, whose agents remember more than memberlist.
void drawApplication(ClusterOptions& options, base::Random& random) {
    options.agents = random.below(2) == 0;
    if (options.agents) {
        options.meta = [](HostId) { return dialect::encodeTagMap({{"role", "web"}}); };
    }
}

ClusterOptions drawCluster(const Scenario* scenario, base::Random& random) {
    ClusterOptions options;
    options.nodes = drawSize(scenario == nullptr ? Scenario() : *scenario, random);
    options.seed = random.next();
    options.converged = true;
    drawApplication(options, random);
    const std::uint64_t profile = random.below(10);
    options.node = ClusterOptions::simulated(profile < 6   ? swim::Timing::Lan
                                             : profile < 8 ? swim::Timing::Local
                                                           : swim::Timing::Wan);
    if (profile >= 8) {
        options.link.latency = Latency::uniform(20ms, 80ms);
    }
    if (random.below(2) == 0) {
        options.link.loss = random.unit() * 0.02;
    }
    if (scenario != nullptr && scenario->prepare != nullptr) {
        scenario->prepare(options, random);
    }
    return options;
}

/// Between the profiles, of a middle size, and without any loss.
ClusterOptions drawLesson(const Scenario& scenario, base::Random& random) {
    constexpr std::size_t kMost = 24;
    ClusterOptions options;
    options.nodes =
        scenario.fewest + random.below(std::min(scenario.most, kMost) - scenario.fewest + 1);
    options.seed = random.next();
    options.converged = true;
    drawApplication(options, random);
    options.node = ClusterOptions::simulated(swim::Timing::Lan);
    options.node.probeInterval = between(600ms, 1800ms, random);
    options.node.probeTimeout = options.node.probeInterval * 2 / 5;
    if (scenario.prepare != nullptr) {
        scenario.prepare(options, random);
    }
    return options;
}

std::string clockText(base::Instant now) {
    char text[32];
    std::snprintf(text, sizeof text, "%7.1f s  ", base::toSeconds(now.time_since_epoch()));
    return text;
}

std::string keyOf(const Finding& finding) {
    return std::string(causeName(finding.cause)) + " " + finding.subject;
}

std::string saidOf(const diagnosis::MemberStatus& member) {
    return std::string(diagnosis::verdictName(member.verdict())) +
           (member.judgement().disputed ? ", disputed" : "");
}

/// One incident from its beginning to its end. One class because the cluster, who looks at it, and
/// the score of what is said share one time line.
class Play {
public:
    Play(const Incident& incident, std::vector<std::string>* story)
        : m_story(story),
          m_scenario(incident.cause ? scenarioOf(*incident.cause) : nullptr),
          m_random(seedOf(incident)),
          m_options(incident.lesson && m_scenario != nullptr ? drawLesson(*m_scenario, m_random)
                                                             : drawCluster(m_scenario, m_random)),
          m_detection(detectionTime(m_options.node, m_options.nodes)),
          m_watcher(watcherOptions(), ourSecurity(m_options.secrets), m_random.next()),
          m_stage(m_options, m_random.next()),
          m_truth(m_stage, incident.contact, m_detection + 2 * kRound) {
        m_result.incident = incident;
        m_result.members = m_stage.cluster().size();
        m_stage.tell = [this](const std::string& what) { note("it happens: " + what); };
        m_stage.notes().setHeard([this](const observe::Report& report) { reported(report); });
    }

    IncidentResult run();

private:
    static watch::Options watcherOptions() {
        watch::Options options;
        options.self = kOurAddress;
        return options;
    }

    static wire::Security ourSecurity(Secrets secrets) {
        if (!secrets.keys.empty()) {
            secrets.keys.push_back(rotatedKey());
        }
        return secrets.security();
    }

    base::Instant now() const { return m_stage.cluster().now(); }
    void note(const std::string& what) {
        if (m_story != nullptr) {
            std::string line = clockText(now()) + what;
            // Metadata need not be text.
            std::replace_if(
                line.begin(), line.end(), [](char c) { return c < ' ' || c > '~'; }, '.');
            m_story->push_back(std::move(line));
        }
    }
    void plan();
    void drawSeeds();
    void ordinaryLife();
    void live(std::uint64_t kind);
    void addSwimscope(const std::string& name);
    base::Bytes tags(const dialect::Tags& tags) const;
    void come();
    void listen();
    void reported(const observe::Report& report);
    void join();
    void readOurTable();
    void look();
    void scoreFindings(const std::vector<Finding>& findings);
    void scoreCause(const std::vector<Finding>& findings);
    void scoreVerdicts(const diagnosis::ClusterStatus& status);
    void countSymptoms();
    bool right(const Finding& finding) const;
    void conclude();

    std::vector<std::string>* m_story;
    const Scenario* m_scenario;
    base::Random m_random;
    ClusterOptions m_options;
    base::Duration m_detection;
    diagnosis::ClusterRecord m_record;
    watch::Watcher m_watcher;
    IncidentStage m_stage;
    IncidentTruth m_truth;
    IncidentResult m_result;

    base::Instant m_strikes{};
    base::Instant m_comes{};
    /// From here to the end the diagnosis has to be right.
    base::Instant m_counts{};
    base::Instant m_ends{};
    HostId m_outside = kNoHost;
    HostId m_ours = kNoHost;
    std::set<std::string> m_standing;
    std::set<std::string> m_blamed;
    std::set<std::string> m_wrong;
    std::map<std::string, std::size_t> m_first;
    std::size_t m_looks = 0;
    std::size_t m_firstRight = 0;
};

void Play::plan() {
    if (m_scenario != nullptr && m_scenario->arrange != nullptr) {
        m_scenario->arrange(m_stage);
    }
    if (m_scenario != nullptr && m_scenario->prepare != nullptr) {
        m_stage.reserve(kPrepared);
        m_stage.reserve(kPrepared + 1);
    }
    const bool late = m_scenario != nullptr && !m_scenario->needsWitness && m_random.below(3) == 0;
    m_strikes = base::Instant{} + between(20s, 40s, m_random);
    m_comes = late ? m_strikes + between(5s, 60s, m_random)
                   : base::Instant{} + between(1s, 10s, m_random);
    if (m_stage.seeds.empty()) {
        drawSeeds();
    }
    if (m_scenario == nullptr) {
        m_ends = m_comes + kQuietTime;
        m_counts = m_ends;
        return;
    }
    const base::Duration slower = m_scenario->slower * (m_options.node.probeInterval / 1s);
    m_counts = std::max(m_strikes + m_detection, m_comes) + slower + 2 * kRound;
    m_ends = m_counts + kScored;
    m_stage.lasts = m_ends - m_strikes;
    m_stage.after(m_scenario->always ? base::Duration() : m_strikes - now(),
                  [this] { m_scenario->strike(m_stage); });
}

/// The first one stays as it is; nothing is promised of the others.
void Play::drawSeeds() {
    std::vector<HostId> seeds{m_stage.pick()};
    for (std::uint64_t more = m_random.below(3); more > 0; --more) {
        seeds.push_back(static_cast<HostId>(1 + m_random.below(m_stage.cluster().size())));
    }
    for (const HostId seed : seeds) {
        m_stage.seeds.push_back(m_stage.cluster().host(seed).address().toString());
    }
}

/// What goes on in any cluster, and is no incident.
void Play::ordinaryLife() {
    std::uint64_t events = m_random.below(m_scenario == nullptr ? 7 : 3);
    for (; events > 0; --events) {
        const std::uint64_t kind = m_random.below(5);
        m_stage.after(between(5s, m_ends - base::Instant{}, m_random),
                      [this, kind] { live(kind); });
    }
    if (m_scenario == nullptr && m_random.below(4) == 0) {
        m_stage.lasts = m_ends - m_strikes;
        m_stage.after(m_strikes - now(), [this] { restartInTurn(m_stage); });
    }
}

void Play::live(std::uint64_t kind) {
    constexpr std::size_t kFewest = 6;
    if (m_stage.running().size() < kFewest || m_stage.free().empty()) {
        return;
    }
    if (kind == 0) {
        m_stage.act(Leave{m_stage.pick()});
    } else if (kind == 1) {
        m_stage.act(AddHost{});
    } else if (kind == 2) {
        addSwimscope("colleague");
    } else if (kind == 3) {
        m_stage.act(Restart{m_stage.pick()});
    } else {
        const HostId host = m_stage.pick();
        const auto known = m_stage.cluster().host(host).node().find(m_stage.name(host));
        dialect::Tags more = known ? dialect::readTags(known->identity->meta()) : dialect::Tags();
        more["rack"] = "1";
        m_stage.act(SetMeta{host, tags(more)});
    }
}

void Play::come() {
    note("we come, and begin at " + std::to_string(m_stage.seeds.size()) + " seeds");
    m_outside = m_stage.cluster().attach(m_watcher, kOurAddress, [this] { listen(); });
    std::vector<std::string> seeds = m_stage.seeds;
    if (m_result.incident.contact == ContactLevel::Join) {
        join();
        seeds.push_back(m_stage.cluster().host(m_ours).address().toString());
    }
    watch::CommandId id = 0;
    m_watcher.command(now(), ++id, watch::Sweep{std::move(seeds), kEvery});
    if (m_result.incident.contact >= ContactLevel::Tap) {
        m_watcher.command(now(), ++id, watch::Tap{});
        m_watcher.command(now(), ++id, watch::MeasureLinks{20s});
        m_watcher.command(now(), ++id, watch::TakePulses{});
    }
    m_stage.cluster().attend(m_outside);
}

void Play::join() {
    m_ours = static_cast<HostId>(m_stage.cluster().size() + 1);
    m_record.joinedAs(std::string(kOurNode));
    addSwimscope(std::string(kOurNode));
}

/// A node that says in its tags what it is, as all of ours do.
void Play::addSwimscope(const std::string& name) {
    if (m_stage.cluster().find(name) != kNoHost) {
        return;
    }
    m_stage.act(AddHost{name, kNoHost});
    const auto added = static_cast<HostId>(m_stage.cluster().size());
    m_stage.reserve(added);
    m_stage.act(SetMeta{added, tags({{std::string(dialect::kSwimscopeTag), "1.0"}})});
}

base::Bytes Play::tags(const dialect::Tags& tags) const {
    return m_options.agents ? dialect::encodeTagMap(tags) : *dialect::encodeTagText(tags);
}

void Play::listen() {
    std::vector<watch::Event> events;
    m_watcher.takeEvents(events);
    for (const watch::Event& event : events) {
        if (const auto* answer = std::get_if<watch::Answered>(&event)) {
            for (const watch::Row& row : answer->view->rows) {
                m_truth.heardOf(std::string(row.name()));
            }
        }
        m_record.hear(now(), event);
    }
}

void Play::reported(const observe::Report& report) {
    m_truth.reported(report);
    const auto* event = std::get_if<swim::Event>(&report.event);
    if (event != nullptr && m_ours != kNoHost && report.observer == m_ours) {
        m_record.hear(report.instant, *event);
    }
}

bool Play::right(const Finding& finding) const {
    const auto names = rightNames(m_scenario->cause, m_result.incident.contact);
    return std::find(names.begin(), names.end(), finding.cause) != names.end() &&
           m_truth.isSo(finding);
}

void Play::scoreFindings(const std::vector<Finding>& findings) {
    std::set<std::string> standing;
    for (const Finding& finding : findings) {
        const std::string key = keyOf(finding);
        standing.insert(key);
        const bool so = m_truth.isSo(finding);
        const bool begins = !m_standing.contains(key);
        if (begins) {
            note(std::string("we say:     ") + (so ? "" : "UNTRUE ") +
                 severityName(finding.severity) + " " + std::string(causeName(finding.cause)) +
                 ": " + finding.text.english());
            for (const auto& evidence : finding.evidence) {
                note("              " + evidence.english());
            }
        }
        if (!so && finding.severity != diagnosis::Severity::Info && m_blamed.insert(key).second) {
            if (!begins) {
                note("UNTRUE now: " + key);
            }
            ++m_result.untrue;
        }
        const bool harms =
            finding.removes &&
            std::any_of(finding.nodes.begin(),
                        finding.nodes.begin() + static_cast<std::ptrdiff_t>(finding.culprits),
                        [this](const std::string& name) { return m_truth.lives(name); });
        if (harms && m_blamed.insert("harmful " + key).second) {
            note("HARMFUL:    " + finding.advice.english());
            ++m_result.harmful;
        }
    }
    for (const std::string& key : m_standing) {
        if (!standing.contains(key)) {
            note("no more:    " + key);
        }
    }
    m_standing = std::move(standing);
}

void Play::scoreCause(const std::vector<Finding>& findings) {
    if (m_scenario == nullptr || now() < m_strikes) {
        return;
    }
    m_result.named =
        m_result.named || std::any_of(findings.begin(), findings.end(),
                                      [this](const Finding& one) { return right(one); });
    // What no byte has told yet can not be known.
    if (m_truth.unseen()) {
        m_counts = std::max(m_counts, now() + 2 * kRound);
    }
    if (now() < m_counts) {
        return;
    }
    ++m_looks;
    if (findings.empty()) {
        if (!m_result.silent) {
            note("SILENT:     nothing is said, as if all were well");
        }
        m_result.silent = true;
        ++m_first["nothing"];
    } else if (right(findings.front())) {
        ++m_firstRight;
    } else {
        ++m_first[std::string(causeName(findings.front().cause))];
    }
}

void Play::scoreVerdicts(const diagnosis::ClusterStatus& status) {
    std::map<std::string_view, const diagnosis::MemberStatus*> rows;
    for (const auto& member : status.members) {
        rows[member.name()] = &member;
    }
    for (HostId host = 1; host <= m_stage.cluster().size(); ++host) {
        const std::string name = m_stage.name(host);
        const auto found = rows.find(name);
        const diagnosis::MemberStatus* said = found == rows.end() ? nullptr : found->second;
        const auto judgement = m_truth.judge(host, said);
        if (judgement == IncidentTruth::Judgement::NotCounted) {
            continue;
        }
        const bool right = judgement == IncidentTruth::Judgement::Right;
        m_result.seconds += 1;
        m_result.right += right ? 1 : 0;
        if (m_stage.touched(host)) {
            m_result.touchedSeconds += 1;
            m_result.touchedRight += right ? 1 : 0;
        }
        if (!right && m_wrong.insert(name).second) {
            note("WRONG:      " + name + " is " + m_truth.really(host) + ", and we say " +
                 (said == nullptr ? "nothing" : saidOf(*said)));
        } else if (right) {
            m_wrong.erase(name);
        }
    }
}

void Play::countSymptoms() {
    if (now() >= m_strikes) {
        for (const diagnosis::Symptom& symptom : m_record.symptoms()) {
            m_result.symptoms.set(static_cast<std::size_t>(symptom.kind));
        }
    }
}

/// Our own node's table is read as everybody else's.
void Play::readOurTable() {
    const Host& host = m_stage.cluster().host(m_ours);
    if (!host.running()) {
        return;
    }
    auto view = std::make_shared<watch::View>();
    view->observer = host.name();
    view->asked = host.address();
    view->askedAt = view->answeredAt = now();
    view->encrypted = !m_options.secrets.keys.empty();
    for (const swim::Member& member : host.node().members()) {
        m_truth.heardOf(std::string(member.name()));
        view->rows.edit().push_back(
            {member.identity, member.incarnation, static_cast<watch::Belief>(member.state)});
    }
    std::ranges::sort(view->rows.edit(),
                      [](const watch::Row& a, const watch::Row& b) { return a.name() < b.name(); });
    m_record.hear(now(), watch::Answered{std::move(view)});
}

void Play::look() {
    m_truth.look();
    if (m_ours != kNoHost) {
        readOurTable();
    }
    const diagnosis::ClusterStatusRef status = m_record.conclude(now());
    scoreFindings(status->findings);
    scoreCause(status->findings);
    scoreVerdicts(*status);
    countSymptoms();
}

void Play::conclude() {
    m_result.namedFirst = 2 * m_firstRight > m_looks;
    m_result.unseen = m_scenario != nullptr && m_looks == 0;
    std::size_t most = 0;
    for (const auto& [name, times] : m_first) {
        if (times > most) {
            most = times;
            m_result.insteadFirst = name;
        }
    }
    m_result.memberHours = static_cast<double>(m_result.members) *
                           base::toSeconds(m_ends - m_comes) / base::toSeconds(1h);
}

IncidentResult Play::run() {
    plan();
    if (!m_result.incident.lesson) {
        ordinaryLife();
    }
    m_stage.cluster().runUntil(m_comes);
    m_truth.look();
    come();
    while (now() < m_ends) {
        m_stage.cluster().runFor(1s);
        if (m_scenario != nullptr && now() - 1s < m_counts && now() >= m_counts) {
            note("from now on the diagnosis has to be right");
        }
        look();
    }
    conclude();
    return m_result;
}

}  // namespace

std::string Incident::name() const {
    return cause ? std::string(causeName(*cause)) : "quiet";
}

std::string Incident::repeat() const {
    return "swimscope-node study diagnosis --explain --contact " +
           std::string(observe::levelName(contact)) + " --cause " + name() + " --seed " +
           std::to_string(seed) + " --incidents 1";
}

IncidentResult playIncident(const Incident& incident, std::vector<std::string>* story) {
    return Play(incident, story).run();
}

}  // namespace swimscope::sim
