#include "gui/lab/runs/new_lab_dialog.h"

#include <QComboBox>
#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QToolButton>
#include <algorithm>

#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kDialogWidth = 460;
constexpr int kMaxLatencyMs = 5000;
constexpr double kMaxPercent = 90;
/// Maximum number of characters in the memberlist label. A label is limited to 255 bytes, and a
/// character may take three bytes in UTF-8.
constexpr int kMaxLabelLength = 85;

using Options = QMap<QString, QString>;

/// Returns the option overrides that disable the Lifeguard extensions.
const Options& lifeguardDisabledOptions() {
    static const Options options{{QStringLiteral("awarenessMaxMultiplier"), QStringLiteral("1")},
                                 {QStringLiteral("suspicionMaxTimeoutMult"), QStringLiteral("1")},
                                 {QStringLiteral("buddySystem"), QStringLiteral("no")}};
    return options;
}

}  // namespace

NewLabDialog::NewLabDialog(const QList<LabNetwork>& networks, QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("newLabDialog"));
    setWindowTitle(tr("New lab"));
    setAccessibleName(windowTitle());
    makeColumnLayout(this, {makeKindSelector(), makeForm(networks), makeButtonRow()},
                     {.margins = {20, 16, 20, 16}, .spacing = 12});
    setMinimumWidth(scaled(kDialogWidth));
    setRequest({});
}

QWidget* NewLabDialog::makeKindSelector() {
    auto* box = new QWidget(this);
    auto* row = makeRowLayout(nullptr);
    m_kinds = makeSegmentButtons(box, QStringLiteral("labKind"), 2);
    m_kinds[0]->setText(tr("Simulation"));
    m_kinds[1]->setText(tr("Live (on this host)"));
    for (QToolButton* kind : std::as_const(m_kinds)) {
        kind->setMinimumHeight(30);
        row->addWidget(kind);
        connect(kind, &QToolButton::clicked, this, &NewLabDialog::updateControls);
    }
    row->addStretch(1);
    m_description = makeParagraph(box, QStringLiteral("labKindText"), FontRole::Small, "secondary");
    makeColumnLayout(box, {row, m_description}, {.spacing = 8});
    return box;
}

QSpinBox* NewLabDialog::addSpinBox(QFormLayout& form, const char* name, const QString& label,
                                   int minimum, int maximum) {
    auto* box = makeWidget<QSpinBox>(this, QLatin1String(name));
    box->setRange(minimum, maximum);
    box->setAccessibleName(label);
    form.addRow(label, box);
    return box;
}

QDoubleSpinBox* NewLabDialog::addPercentBox(QFormLayout& form, const char* name,
                                            const QString& label) {
    auto* box = makeWidget<QDoubleSpinBox>(this, QLatin1String(name));
    box->setRange(0, kMaxPercent);
    box->setDecimals(1);
    box->setSuffix(QStringLiteral(" %"));
    box->setAccessibleName(label);
    form.addRow(label, box);
    return box;
}

/// Adds the settings that matter only when other programs (external nodes) join the lab, such as
/// the listen address.
void NewLabDialog::addExternalNodeRows(QFormLayout& form, const QList<LabNetwork>& networks) {
    m_bind = makeWidget<QComboBox>(this, QStringLiteral("newLabBind"));
    m_bind->addItem(tr("This host only"), LabRequest().bind);
    for (const LabNetwork& network : networks) {
        m_bind->addItem(tr("Network: %1 (%2)").arg(network.address, network.interface),
                        network.address);
    }
    m_bind->setAccessibleName(tr("Allow joins from"));
    form.addRow(tr("Allow joins from"), m_bind);
    connect(m_bind, &QComboBox::currentIndexChanged, this, &NewLabDialog::updateControls);
    m_appProtocol = makeWidget<QComboBox>(this, QStringLiteral("newLabExternalNodes"));
    m_appProtocol->addItem(tr("memberlist (e.g. a Go program)"), QStringLiteral("plain"));
    m_appProtocol->addItem(QStringLiteral("Serf"), QStringLiteral("serf"));
    m_appProtocol->setAccessibleName(tr("External node application"));
    m_appProtocol->setToolTip(
        tr("Application protocol that external nodes must use to join the lab"));
    form.addRow(tr("Application"), m_appProtocol);
    connect(m_appProtocol, &QComboBox::currentIndexChanged, this, &NewLabDialog::updateControls);
    m_label = makeWidget<QLineEdit>(this, QStringLiteral("newLabLabel"));
    m_label->setMaxLength(kMaxLabelLength);
    m_label->setPlaceholderText(tr("None"));
    m_label->setAccessibleName(tr("Label"));
    m_label->setToolTip(
        tr("The label isolates this lab from other labs on the same network. Serf agents do not "
           "use labels."));
    form.addRow(tr("Label"), m_label);
}

QWidget* NewLabDialog::makeForm(const QList<LabNetwork>& networks) {
    auto* box = new QWidget(this);
    auto* form = new QFormLayout(box);
    form->setContentsMargins(0, 0, 0, 0);
    form->setHorizontalSpacing(12);
    form->setVerticalSpacing(8);
    m_nodes = addSpinBox(*form, "newLabNodes", tr("Nodes"), 1, kMaxNodes);
    m_seed = addSpinBox(*form, "newLabSeed", tr("Random seed"), 1, 999999999);
    m_seed->setToolTip(tr("Use the same seed to reproduce a run"));
    m_timing = makeWidget<QComboBox>(box, QStringLiteral("newLabTiming"));
    m_timing->addItem(tr("LAN (1 s probe interval)"), QStringLiteral("lan"));
    m_timing->addItem(tr("WAN (5 s probe interval)"), QStringLiteral("wan"));
    m_timing->addItem(tr("Local (1 s probe interval, short timeouts)"), QStringLiteral("local"));
    m_timing->setAccessibleName(tr("Timing"));
    form->addRow(tr("Timing"), m_timing);
    m_variant = makeWidget<QComboBox>(box, QStringLiteral("newLabVariant"));
    m_variant->addItem(tr("SWIM with Lifeguard (memberlist default)"));
    m_variant->addItem(tr("SWIM with suspicion, without Lifeguard"));
    m_variant->setAccessibleName(tr("Protocol"));
    form->addRow(tr("Protocol"), m_variant);
    addExternalNodeRows(*form, networks);
    m_latency = addSpinBox(*form, "newLabLatency", tr("Latency"), 0, kMaxLatencyMs);
    m_latency->setSuffix(tr(" ms"));
    m_latency->setToolTip(tr("One-way latency, with jitter of up to one third of this value"));
    m_loss = addPercentBox(*form, "newLabLoss", tr("Packet loss"));
    m_duplicate = addPercentBox(*form, "newLabDuplicate", tr("Duplication"));
    m_reorder = addPercentBox(*form, "newLabReorder", tr("Reordering"));
    return box;
}

QWidget* NewLabDialog::makeButtonRow() {
    auto* box = new QWidget(this);
    auto* cancel = makeButton(box, QStringLiteral("newLabCancel"));
    cancel->setText(tr("Cancel"));
    m_open = makeButton(box, QStringLiteral("newLabOpen"), "primary");
    m_open->setText(tr("Open lab"));
    m_open->setDefault(true);
    makeRowLayout(box, {Stretch{}, cancel, m_open}, {.margins = {0, 4, 0, 0}, .spacing = 8});
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_open, &QPushButton::clicked, this, &QDialog::accept);
    return box;
}

bool NewLabDialog::isLive() const {
    return m_kinds[1]->isChecked();
}

bool NewLabDialog::isOpenToNetwork() const {
    return isLive() && m_bind->currentIndex() > 0;
}

void NewLabDialog::updateControls() {
    if (isOpenToNetwork()) {
        m_description->setText(
            tr("Runs real nodes in real time. Anyone on this network can join without a password "
               "and send messages. Nodes that join are visible to all other nodes."));
    } else if (isLive()) {
        m_description->setText(
            tr("Runs real nodes in real time on the loopback interface. Other programs on "
               "this host can join. Undo is not available."));
    } else {
        m_description->setText(
            tr("Runs in virtual time with no network traffic. You can stop, step, rewind "
               "and undo."));
    }
    m_nodes->setMaximum(isLive() ? kMaxLiveNodes : kMaxNodes);
    m_seed->setEnabled(!isLive());
    m_bind->setEnabled(isLive());
    m_appProtocol->setEnabled(isLive());
    m_label->setEnabled(isLive() && m_appProtocol->currentData() == QStringLiteral("plain"));
}

void NewLabDialog::setRequest(const LabRequest& request) {
    m_kinds[request.live ? 1 : 0]->setChecked(true);
    updateControls();
    m_nodes->setValue(request.nodes > 0 ? request.nodes : 20);
    m_seed->setValue(static_cast<int>(std::clamp<quint64>(request.seed, 1, 999999999)));
    m_timing->setCurrentIndex(std::max(0, m_timing->findData(request.timing)));
    m_variant->setCurrentIndex(request.options == lifeguardDisabledOptions() ? 1 : 0);
    m_bind->setCurrentIndex(std::max(0, m_bind->findData(request.bind)));
    m_appProtocol->setCurrentIndex(std::max(0, m_appProtocol->findData(request.app)));
    m_label->setText(request.label);
    m_latency->setValue(request.latencyMs);
    m_loss->setValue(request.lossPercent);
    m_duplicate->setValue(request.duplicatePercent);
    m_reorder->setValue(request.reorderPercent);
}

LabRequest NewLabDialog::request() const {
    LabRequest request;
    request.live = isLive();
    request.nodes = m_nodes->value();
    request.seed = static_cast<quint64>(m_seed->value());
    request.timing = m_timing->currentData().toString();
    if (m_variant->currentIndex() == 1) {
        request.options = lifeguardDisabledOptions();
    }
    request.bind = m_bind->currentData().toString();
    request.app = m_appProtocol->currentData().toString();
    request.label = m_label->isEnabled() ? m_label->text() : QString();
    request.latencyMs = m_latency->value();
    request.lossPercent = m_loss->value();
    request.duplicatePercent = m_duplicate->value();
    request.reorderPercent = m_reorder->value();
    return request;
}

}  // namespace swimscope::gui

#include "moc_new_lab_dialog.cpp"
