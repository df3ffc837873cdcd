#include "gui/lab/simulation/new_lab_dialog.h"

#include <QComboBox>
#include <QFormLayout>
#include <QPushButton>
#include <QSpinBox>
#include <algorithm>
#include <chrono>
#include <cstdint>

#include "engine/lab/limits.h"
#include "engine/sim/cluster/protocol.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kFreeLabNodes = 5;
constexpr int kMaxLabSeed = 999'999;
constexpr int kMaxLabProbeIntervalMs = 30'000;
constexpr int kProbeIntervalStepMs = 100;
/// Time for the four hops of an indirect probe, between the probe timeout and the end of the
/// period.
constexpr std::chrono::milliseconds kIndirectProbeTime{300};
constexpr int kMaxLabIndirectChecks = 10;
constexpr int kMaxLabSuspicionMult = 30;
constexpr int kMaxLabGossipNodes = 10;
constexpr int kMaxLabRetransmitMult = 10;
constexpr int kGossipIntervalStepMs = 50;
constexpr int kMaxGossipIntervalMs = 5'000;

/// The free lab has the latency of the lessons.
std::string makeFreeLabScript(int nodes, sim::Protocol protocol, const std::string& timing) {
    return "nodes " + std::to_string(nodes) + "\ntiming " + timing + "\nprotocol " +
           std::string(sim::protocolKeyword(protocol)) +
           "\nshort-names\nstart converged\nlink latency 50ms\nrun 0s\n";
}

sim::Protocol readProtocolList(const QComboBox& list) {
    return sim::kProtocols[static_cast<std::size_t>(list.currentIndex())];
}

}  // namespace

NewLabDialog::NewLabDialog(QWidget* parent) : QDialog(parent), m_form(new QFormLayout) {
    setObjectName(QStringLiteral("newLabDialog"));
    setWindowTitle(tr("New free lab"));
    m_form->setSpacing(8);
    m_nodes = addNumber("newLabNodes", tr("Nodes"), 2, lab::kMaxNodes);
    m_nodes->setValue(kFreeLabNodes);
    m_seed = addNumber("newLabSeed", tr("Random seed"), 1, kMaxLabSeed);
    m_protocol = addList("newLabProtocol", tr("Protocol"));
    for (const sim::Protocol protocol : sim::kProtocols) {
        m_protocol->addItem(SceneLabels::nameProtocol(protocol));
    }
    m_timing = addList("newLabTiming", tr("Timing"));
    m_timing->addItem(QStringLiteral("lan"), static_cast<int>(swim::Timing::Lan));
    m_timing->addItem(QStringLiteral("wan"), static_cast<int>(swim::Timing::Wan));
    m_timing->addItem(QStringLiteral("local"), static_cast<int>(swim::Timing::Local));
    m_probeInterval = addNumber("newLabProbeInterval", tr("ProbeInterval (ms)"),
                                kProbeIntervalStepMs, kMaxLabProbeIntervalMs);
    m_probeInterval->setSingleStep(kProbeIntervalStepMs);
    m_indirectChecks =
        addNumber("newLabIndirectChecks", tr("IndirectChecks (helpers)"), 0, kMaxLabIndirectChecks);
    m_suspicionMult =
        addNumber("newLabSuspicionMult", tr("SuspicionMult"), 1, kMaxLabSuspicionMult);
    m_gossipNodes =
        addNumber("newLabGossipNodes", tr("GossipNodes (fan-out)"), 1, kMaxLabGossipNodes);
    m_gossipInterval = addNumber("newLabGossipInterval", tr("GossipInterval (ms)"),
                                 kGossipIntervalStepMs, kMaxGossipIntervalMs);
    m_gossipInterval->setSingleStep(kGossipIntervalStepMs);
    m_retransmitMult =
        addNumber("newLabRetransmitMult", tr("RetransmitMult"), 1, kMaxLabRetransmitMult);
    m_retransmitMult->setToolTip(
        tr("Each of N nodes sends an update RetransmitMult × ⌈log₁₀(N + 1)⌉ times"));

    QPushButton* cancel = makeButton(this, QStringLiteral("newLabCancel"));
    cancel->setText(tr("Cancel"));
    QPushButton* start = makeButton(this, QStringLiteral("newLabStart"), "primary");
    start->setText(tr("Start"));
    start->setDefault(true);
    makeColumnLayout(this,
                     {m_form, makeRowLayout(nullptr, {Stretch{}, cancel, start}, {.spacing = 8})},
                     {.margins = {20, 16, 20, 16}, .spacing = 16});

    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(start, &QPushButton::clicked, this, &QDialog::accept);
    connect(m_timing, &QComboBox::currentIndexChanged, this, &NewLabDialog::loadPreset);
    connect(m_protocol, &QComboBox::currentIndexChanged, this, &NewLabDialog::enableOptions);
    onWidgetEvents(*this, {QEvent::Show}, [this] { m_nodes->setFocus(Qt::TabFocusReason); });
    loadPreset();
    enableOptions();
}

QSpinBox* NewLabDialog::addNumber(const char* name, const QString& label, int minimum,
                                  int maximum) {
    auto* field = makeWidget<QSpinBox>(this, QLatin1String(name));
    field->setRange(minimum, maximum);
    m_form->addRow(label, field);
    return field;
}

QComboBox* NewLabDialog::addList(const char* name, const QString& label) {
    auto* list = makeWidget<QComboBox>(this, QLatin1String(name));
    m_form->addRow(label, list);
    return list;
}

swim::Options NewLabDialog::presetAt(int row) const {
    return swim::Options::preset(static_cast<swim::Timing>(m_timing->itemData(row).toInt()));
}

void NewLabDialog::loadPreset() {
    loadOptions(presetAt(m_timing->currentIndex()));
}

void NewLabDialog::loadOptions(const swim::Options& options) {
    const base::Duration shortest =
        presetAt(m_timing->currentIndex()).probeTimeout + kIndirectProbeTime;
    m_probeInterval->setMinimum(static_cast<int>(shortest / std::chrono::milliseconds(1)));
    m_probeInterval->setValue(
        static_cast<int>(options.probeInterval / std::chrono::milliseconds(1)));
    m_indirectChecks->setValue(static_cast<int>(options.indirectChecks));
    m_suspicionMult->setValue(static_cast<int>(options.suspicionMult));
    m_gossipNodes->setValue(static_cast<int>(options.gossipNodes));
    m_gossipInterval->setValue(
        static_cast<int>(options.gossipInterval / std::chrono::milliseconds(1)));
    m_retransmitMult->setValue(static_cast<int>(options.retransmitMult));
}

void NewLabDialog::loadCluster(const sim::ClusterOptions& cluster) {
    m_nodes->setValue(static_cast<int>(cluster.nodes));
    m_seed->setValue(static_cast<int>(std::min<std::uint64_t>(cluster.seed, kMaxLabSeed)));
    m_protocol->setCurrentIndex(static_cast<int>(cluster.protocol));
    // A cluster does not store its preset, but each preset has a different probe timeout.
    for (int row = 0; row < m_timing->count(); ++row) {
        if (presetAt(row).probeTimeout == cluster.node.probeTimeout) {
            m_timing->setCurrentIndex(row);
        }
    }
    loadOptions(cluster.node);
}

void NewLabDialog::enableOptions() {
    const swim::Options options = sim::restrictToProtocol({}, readProtocolList(*m_protocol));
    const QString reason =
        reasonIf(options.gossipInterval == base::Duration(),
                 tr("This protocol only piggybacks updates, and sends no gossip packets"));
    for (QSpinBox* field : {m_gossipNodes, m_gossipInterval}) {
        setDisabledReason(*field, reason);
        setDisabledReason(*m_form->labelForField(field), reason);
    }
}

std::string NewLabDialog::defaultScript() {
    return makeFreeLabScript(kFreeLabNodes, sim::Protocol::Swim, "lan");
}

/// The script also has the disabled options, which apply if the run is repeated with another
/// protocol.
std::string NewLabDialog::script() const {
    return makeFreeLabScript(m_nodes->value(), readProtocolList(*m_protocol),
                             m_timing->currentText().toStdString()) +
           "seed " + std::to_string(m_seed->value()) + "\noption probeInterval " +
           std::to_string(m_probeInterval->value()) + "ms\noption indirectChecks " +
           std::to_string(m_indirectChecks->value()) + "\noption suspicionMult " +
           std::to_string(m_suspicionMult->value()) + "\noption gossipNodes " +
           std::to_string(m_gossipNodes->value()) + "\noption gossipInterval " +
           std::to_string(m_gossipInterval->value()) + "ms\noption retransmitMult " +
           std::to_string(m_retransmitMult->value()) + "\n";
}

}  // namespace swimscope::gui

#include "moc_new_lab_dialog.cpp"
