#include "gui/pages/connect/connection_form.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QFileDialog>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalBlocker>
#include <QToolButton>
#include <algorithm>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/session/agent/agent_description.h"
#include "engine/monitor/session/settings/setting_values.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/connection/key_store.h"
#include "gui/pages/connect/connection_fields.h"
#include "gui/pages/connect/expander_button.h"
#include "gui/pages/connect/mode_selector.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

QGridLayout* makeFormGrid(QWidget* parent) {
    // In Qt 6.4, QFormLayout can collapse visible rows after other rows have been hidden.
    auto* grid = new QGridLayout(parent);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(8);
    grid->setColumnStretch(1, 1);
    return grid;
}

void addFormRow(QGridLayout& form, QLabel* label, QWidget* field) {
    const int row = form.rowCount();
    form.addWidget(label, row, 0, Qt::AlignTop);
    form.addWidget(field, row, 1);
}

/// Returns true if the form uses `setting` with `source`.
bool isSettingUsed(const session::Setting& setting, const session::Source& source) {
    // On a command line, this setting selects its source. The form has a check box for that.
    if (setting.key == "attach") {
        return std::holds_alternative<session::AttachSource>(source);
    }
    return setting.appliesTo(source);
}

/// Returns why the form disables the control of `setting`, or an empty string.
QString describeUnusedSetting(const session::Setting& setting, const ConnectionSettings& entered) {
    if (isSettingUsed(setting, entered.source)) {
        return reasonIf(
            setting.use == session::Setting::Use::LocalNode && entered.mode != AccessMode::Join,
            ConnectionForm::tr("Available only in Join mode"));
    }
    if (entered.attach()) {
        return ConnectionForm::tr("Not used when attaching to a service");
    }
    return entered.kube() ? ConnectionForm::tr("Not used with a Kubernetes target")
                          : ConnectionForm::tr("Not used when connecting through a command");
}

QString describeSeedsField(const ConnectionSettings& entered) {
    if (entered.attach()) {
        return ConnectionForm::tr("The service has its own seeds.");
    }
    if (entered.kube()) {
        return ConnectionForm::tr("The pods of the Kubernetes target are the seeds.");
    }
    if (entered.mode == AccessMode::Join && entered.seeds.empty()) {
        return ConnectionForm::tr("Leave empty to start a new cluster that other nodes can join");
    }
    return ConnectionForm::tr("Enter the address of any node in the cluster");
}

/// Describes the number and size of the keys. Whether they match the cluster is known only after
/// decrypting a response.
QString describeKeys(const QString& typed, const std::vector<base::Bytes>& keys) {
    static const QRegularExpression separators(QStringLiteral("[\\s,]+"));
    if (keys.size() == 2 && typed.split(separators, Qt::SkipEmptyParts).size() == 1) {
        return ConnectionForm::tr("1 key (will be tried as both hex and base64)");
    }
    QStringList sizes;
    for (const base::Bytes& key : keys) {
        sizes << QString::number(key.size());
    }
    sizes.removeDuplicates();
    const auto count = static_cast<int>(keys.size());
    const QString remark = ConnectionForm::tr("%n key(s), %1 bytes", nullptr, count)
                               .arg(sizes.join(QStringLiteral(" / ")));
    return count < 2 ? remark : ConnectionForm::tr("%1 (the first is the primary key)").arg(remark);
}

QString describeCommand(const ConnectionSettings& settings) {
    if (settings.via().empty()) {
        return {};
    }
    if (settings.needsApproval()) {
        return ConnectionForm::tr("This command is from a file. Swimscope asks before running it.");
    }
    return ConnectionForm::tr("Addresses and paths refer to the remote host.");
}

QString describeKeysField(const QString& typed, const ConnectionSettings& entered) {
    if (entered.isMissingKeys()) {
        return ConnectionForm::tr(
            "The cluster is encrypted, but its key is not stored on this host. Enter the key.");
    }
    if (!entered.keys.empty()) {
        return describeKeys(typed, entered.keys);
    }
    if (!entered.remoteKeyFile.empty()) {
        return ConnectionForm::tr("Base64-encoded. Leave empty to use only the remote key file.");
    }
    return ConnectionForm::tr("Base64-encoded. Leave empty if the cluster is not encrypted.");
}

}  // namespace

ConnectionForm::ConnectionForm(KeyStore& keyStore, QWidget* parent)
    : QWidget(parent), m_keyStore(keyStore) {
    setObjectName(QStringLiteral("connectionForm"));
    QGridLayout* grid = makeFormGrid(this);
    addMainRows(*grid);
    m_moreButton = makeExpanderButton(this, QStringLiteral("moreButton"), tr("More"));
    m_moreButton->setToolTip(tr("Kubernetes, ssh, a Swimscope service and further settings"));
    grid->addWidget(m_moreButton, grid->rowCount(), 1, Qt::AlignLeft);
    m_more = makeWidget<QWidget>(this, QStringLiteral("moreSettings"));
    addMoreRows(*makeFormGrid(m_more));
    grid->addWidget(m_more, grid->rowCount(), 0, 1, 2);
    m_more->hide();
    alignLabels();
    connect(m_moreButton, &QPushButton::toggled, this, [this](bool isExpanded) {
        m_more->setVisible(isExpanded);
        Q_EMIT moreToggled();
    });
    connect(m_modeSelector, &ModeSelector::modeChanged, this, &ConnectionForm::settingsEdited);
    connect(m_attach, &QCheckBox::toggled, this, &ConnectionForm::settingsEdited);
    connect(m_timing, &QComboBox::currentIndexChanged, this, &ConnectionForm::settingsEdited);
    connect(m_app, &QComboBox::currentIndexChanged, this, [this] {
        m_requestedApp = m_app->currentData().toString();
        Q_EMIT settingsEdited();
    });
    connect(&keyStore, &KeyStore::warningChanged, this, &ConnectionForm::validate);
    validate();
}

void ConnectionForm::addMainRows(QGridLayout& grid) {
    using enum SettingField::Syntax;
    addField(grid, {"seeds", tr("Address"), tr("host:port (comma-separated)"), Addresses});
    addAgentConfigControls();
    m_modeSelector = new ModeSelector(this);
    addFormRow(grid, makeFormLabel(this, tr("Mode"), *m_modeSelector), m_modeSelector);
    addField(grid, {"keys", tr("Key")});
    addKeyControls();
    addField(grid, {"label", tr("Label"), tr("None"), Verbatim});
}

void ConnectionForm::addMoreRows(QGridLayout& grid) {
    using enum SettingField::Syntax;
    addProfileInfoFields(grid);
    addField(grid, {"kube", tr("Kubernetes"),
                    tr("Instead of an address, e.g. loki/svc/loki-memberlist")});
    addField(grid, {"kube_context", tr("Context"), tr("Current context of kubectl")});
    addField(grid, {"kube_image", tr("Debug image"), QLatin1String(session::kDefaultDebugImage)});
    addField(grid, {"via", tr("Connect through"), tr("e.g. ssh bastion")});
    addField(grid,
             {"remote_key_file", tr("Remote key file"), tr("Path on the remote host (optional)")});

    m_attach = makeWidget<QCheckBox>(m_more, QStringLiteral("attachBox"));
    m_attach->setText(tr("Show a cluster that a Swimscope service monitors"));
    addFormRow(grid, makeFormLabel(m_more, tr("Attach"), *m_attach), m_attach);
    addField(grid,
             {"attach", tr("Cluster"), tr("Name in the service (optional if there is only one)")});
    addField(grid, {"socket", tr("Socket"), QLatin1String(session::kDefaultServiceSocket)});
    addField(grid, {"history", tr("History"), tr("Length to download (default: 24h)")});

    m_app = addChoice(grid, QStringLiteral("appChoice"), tr("Application"));
    addField(grid, {"expect", tr("Expected nodes"), tr("Warn if fewer are alive (optional)")});
    addField(grid, {"rate_limit", tr("Rate limit"),
                    tr("Bytes per second for polls and probes (default: 256k)")});
    addField(grid,
             {"raft_api", tr("Raft API"), tr("URL of Consul or Nomad, or off (default: auto)")});
    addField(grid, {"bind", tr("Bind")});
    addField(grid, {"advertise", tr("Advertise"), tr("Derived from the bind address")});

    addField(grid, {"name", tr("Node name")});
    m_timing = addChoice(grid, QStringLiteral("timingChoice"), tr("Timing"));
    m_timing->addItem(tr("Automatic (as measured, otherwise LAN)"), QStringLiteral("auto"));
    m_timing->addItem(tr("LAN"), QStringLiteral("lan"));
    m_timing->addItem(tr("WAN (longer intervals and timeouts)"), QStringLiteral("wan"));
    m_timing->addItem(tr("Local (short timeouts, single host)"), QStringLiteral("local"));
    addField(grid, {"tags", tr("Tags"), tr("key=value (space-separated)"), Words});
    addField(grid, {"meta", tr("Metadata"), tr("Raw metadata (replaces tags)"), Verbatim});
}

void ConnectionForm::addField(QGridLayout& grid, const SettingField::Description& description) {
    auto* field = new SettingField(description, grid.parentWidget());
    addFormRow(grid, &field->label(), field);
    connect(&field->lineEdit(), &QLineEdit::textChanged, this, &ConnectionForm::settingsEdited);
    m_fields.push_back(field);
}

QComboBox* ConnectionForm::addChoice(QGridLayout& grid, const QString& objectName,
                                     const QString& label) {
    auto* choice = makeWidget<QComboBox>(m_more, objectName);
    choice->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setScaledHeight(*choice, kFormLineHeight);
    addFormRow(grid, makeFormLabel(m_more, label, *choice), choice);
    return choice;
}

void ConnectionForm::addProfileInfoFields(QGridLayout& grid) {
    m_profileInfo.name = makeWidget<QLineEdit>(m_more, QStringLiteral("titleEdit"));
    setScaledHeight(*m_profileInfo.name, kFormLineHeight);
    m_profileInfo.color = makeWidget<QComboBox>(m_more, QStringLiteral("colorChoice"));
    for (const QString& color : clusterColors()) {
        m_profileInfo.color->addItem(QIcon(clusterSwatch(clusterColor(color), 14)), QString(),
                                     color);
    }
    m_profileInfo.color->setFixedWidth(64);
    setScaledHeight(*m_profileInfo.color, kFormLineHeight);
    m_profileInfo.production = makeWidget<QCheckBox>(m_more, QStringLiteral("productionBox"));
    auto* line = makeRowLayout(
        nullptr, {{m_profileInfo.name, 1}, m_profileInfo.color, m_profileInfo.production},
        {.spacing = 12});
    const int row = grid.rowCount();
    grid.addWidget(makeFormLabel(m_more, tr("Profile"), *m_profileInfo.name), row, 0);
    grid.addLayout(line, row, 1);
    m_profileInfo.name->setAccessibleName(tr("Profile name"));
    m_profileInfo.name->setPlaceholderText(tr("Profile name (optional)"));
    m_profileInfo.color->setAccessibleName(tr("Profile color"));
    m_profileInfo.color->setToolTip(m_profileInfo.color->accessibleName());
    const QStringList names{tr("Gray"), tr("Amber"),  tr("Green"),  tr("Blue"),
                            tr("Teal"), tr("Violet"), tr("Crimson")};
    for (int i = 0; i < names.size(); ++i) {
        m_profileInfo.color->setItemData(i, names[i], Qt::AccessibleTextRole);
        m_profileInfo.color->setItemData(i, names[i], Qt::ToolTipRole);
    }
    m_profileInfo.production->setText(tr("Production"));
    m_profileInfo.production->setToolTip(
        tr("Require additional confirmation before sending messages to this cluster"));
    connect(m_profileInfo.name, &QLineEdit::textChanged, this, &ConnectionForm::profileInfoEdited);
    connect(m_profileInfo.color, &QComboBox::currentIndexChanged, this,
            &ConnectionForm::profileInfoEdited);
    connect(m_profileInfo.production, &QCheckBox::toggled, this,
            &ConnectionForm::profileInfoEdited);
}

void ConnectionForm::addAgentConfigControls() {
    SettingField* box = findField("seeds");
    QPushButton* button = makeButton(box, QStringLiteral("agentConfigButton"));
    button->setText(tr("Read configuration"));
    button->setToolTip(
        tr("Read the configuration of a Consul, Nomad, Serf, Loki, Mimir or Tempo agent"));
    auto* menu = new QMenu(button);
    menu->addAction(tr("Open file…"), this, [this, button] {
        loadAgentConfig(chooseFileToOpen(
            *this, button->text(),
            {tr("Agent configurations (*.hcl *.json *.yaml *.yml)"), tr("All files (*)")}));
    });
    menu->addAction(tr("Open folder…"), this, [this, button] {
        loadAgentConfig(QFileDialog::getExistingDirectory(this, button->text()));
    });
    button->setMenu(menu);
    box->addButton(button);
    m_agentSummary =
        makeParagraph(box, QStringLiteral("agentSummary"), FontRole::Small, "secondary");
    m_agentError = makeParagraph(box, QStringLiteral("agentError"), FontRole::Small, "error");
    for (QLabel* label : {m_agentSummary, m_agentError}) {
        box->layout()->addWidget(label);
        label->hide();
    }
    // Other addresses may belong to another cluster.
    connect(&box->lineEdit(), &QLineEdit::textEdited, this, [this] {
        m_agent = {};
        m_agentSummary->hide();
    });
}

void ConnectionForm::loadAgentConfig(const QString& path) {
    if (path.isEmpty()) {
        return;
    }
    const bool isDirect = std::holds_alternative<session::DirectSource>(enteredSource());
    const auto config =
        session::readAgentConfig(QFile::encodeName(path).toStdString(),
                                 isDirect ? session::describeThisHost() : session::AgentHost{});
    if (!config) {
        m_agentSummary->hide();
        setTextOrHide(*m_agentError, translatePhrase(config.error().phrase()));
        return;
    }
    SettingField& seeds = *findField("seeds");
    m_agent = config->agent;
    if (const std::vector<std::string> addresses = config->listSeeds(); !addresses.empty()) {
        seeds.load({{"seeds", addresses}});
    } else if (const auto entered = seeds.value()) {
        seeds.load({{"seeds", config->addPort(*entered)}});
    }
    if (!config->keys.empty()) {
        setKeys(config->keys);
        m_keys.edited = true;
    }
    if (config->agent.suppliesLabel && config->label) {
        findField("label")->load({{"label", {*config->label}}});
    }
    if (!config->app.empty()) {
        m_requestedApp = QString::fromStdString(config->app);
        fillAppChoices();
    }
    if (SettingField* expected = findField("expect"); !expected->value()) {
        expected->load({{"expect", {std::to_string(config->expectedNodes)}}});
    }
    if (config->isEncrypted) {
        m_keys.required = true;
    }
    QStringList lines;
    for (const base::Phrase& line : config->describe()) {
        lines << translatePhrase(line);
    }
    m_agentError->hide();
    setTextOrHide(*m_agentSummary, lines.join(QLatin1Char('\n')));
    Q_EMIT settingsEdited();
}

void ConnectionForm::addKeyControls() {
    QLineEdit& keys = lineEdit(Field::Keys);
    keys.setEchoMode(QLineEdit::Password);
    keys.setInputMethodHints(Qt::ImhSensitiveData | Qt::ImhNoPredictiveText);
    auto* show = makeIconButton(this, QStringLiteral("showKeysButton"), QStringLiteral("observe"));
    show->setCheckable(true);
    SettingField* box = findField("keys");
    box->addButton(show);
    m_keyringWarning = makeParagraph(box, QStringLiteral("keyringNotice"), FontRole::Small, "hint");
    box->layout()->addWidget(m_keyringWarning);
    connect(&keys, &QLineEdit::textEdited, this, [this] {
        m_keys = {/*edited=*/true, /*required=*/false};
        m_agent.suppliesKeys = false;
    });
    connect(show, &QToolButton::toggled, this, [&keys, show](bool visible) {
        keys.setEchoMode(visible ? QLineEdit::Normal : QLineEdit::Password);
        show->setIcon(icon(visible ? QStringLiteral("eye-off") : QStringLiteral("observe"),
                           IconTone::Secondary));
    });
    show->setToolTip(tr("Show or hide encryption keys"));
    show->setAccessibleName(show->toolTip());
}

/// Reserves the width of the hidden labels too, so that the fields do not move when rows appear.
void ConnectionForm::alignLabels() {
    int labelWidth = 0;
    for (const SettingField* field : m_fields) {
        labelWidth = std::max(labelWidth, field->label().sizeHint().width());
    }
    for (const SettingField* field : m_fields) {
        field->label().setMinimumWidth(labelWidth);
    }
}

SettingField* ConnectionForm::findField(std::string_view key) const {
    for (SettingField* field : m_fields) {
        if (field->setting().key == key) {
            return field;
        }
    }
    return nullptr;
}

QLineEdit& ConnectionForm::lineEdit(Field which) const {
    static const std::map<Field, std::string_view> kKeys{
        {Field::Seeds, "seeds"}, {Field::Label, "label"}, {Field::Keys, "keys"},
        {Field::Via, "via"},     {Field::Kube, "kube"},   {Field::KubeContext, "kube_context"}};
    return findField(kKeys.at(which))->lineEdit();
}

void ConnectionForm::loadProfile(const ClusterProfile& profile) {
    const ConnectionSettings& settings = profile.settings;
    QSignalBlocker blocker(this);
    m_agent = settings.agent;
    m_agentSummary->hide();
    m_agentError->hide();
    m_profileInfo.name->setText(profile.name);
    selectColor(profile.color);
    m_profileInfo.production->setChecked(profile.production);
    m_modeSelector->setMode(settings.mode);
    m_attach->setChecked(settings.attach() != nullptr);
    m_isCommandApproved = !settings.needsApproval();
    m_loaded = session::listSettings(settings, session::SettingRoute::Profile);
    for (SettingField* field : m_fields) {
        field->load(m_loaded);
    }
    m_requestedApp = QString::fromStdString(settings.app);
    fillAppChoices();
    const std::string timing = session::findSetting("timing")->codec.format(settings).front();
    m_timing->setCurrentIndex(m_timing->findData(QString::fromStdString(timing)));
    setKeys(settings.keys);
    m_keys = {/*edited=*/false, settings.encrypted};
    blocker.unblock();

    const auto isSetUnderMore = [this](const SettingField* field) {
        return m_more->isAncestorOf(field) && field->value();
    };
    const bool hasChoice = m_app->currentIndex() > 0 || settings.timing || profile.production;
    m_moreButton->setChecked(hasChoice || std::ranges::any_of(m_fields, isSetUnderMore));
}

/// Selects `color`, adding it to the list if the profile file uses a custom color.
void ConnectionForm::selectColor(const QString& color) {
    QComboBox& colors = *m_profileInfo.color;
    int index = color.isEmpty() ? 0 : colors.findData(color);
    if (index < 0) {
        colors.addItem(QIcon(clusterSwatch(clusterColor(color), 14)), QString(), color);
        index = colors.count() - 1;
    }
    colors.setCurrentIndex(index);
}

void ConnectionForm::setKeys(const std::vector<base::Bytes>& keys) {
    const QSignalBlocker blocker(lineEdit(Field::Keys));
    lineEdit(Field::Keys).setText(formatKeys(keys));
}

void ConnectionForm::onSaved(const QString& name) {
    m_profileInfo.name->setText(name);
    m_keys.edited = false;
}

ClusterProfile ConnectionForm::profile() const {
    ClusterProfile profile;
    profile.name = m_profileInfo.name->text().simplified();
    // The first color is the default, which is not written to the profile file.
    profile.color = m_profileInfo.color->currentIndex() <= 0
                        ? QString()
                        : m_profileInfo.color->currentData().toString();
    profile.production = m_profileInfo.production->isChecked();
    profile.settings = settings();
    return profile;
}

session::Source ConnectionForm::enteredSource() const {
    if (m_attach->isChecked()) {
        return session::AttachSource{};
    }
    // An invalid text selects its source too, so that a draft never becomes a direct connection.
    if (const auto target = findField("kube")->value()) {
        return session::KubeSource{target->front()};
    }
    if (const auto command = findField("via")->value()) {
        return session::ViaSource{command->front()};
    }
    return session::DirectSource{};
}

ConnectionSettings ConnectionForm::settings() const {
    session::SettingValues values = m_loaded;
    values["app"] = {m_app->currentData().toString().toStdString()};
    values["timing"] = {m_timing->currentData().toString().toStdString()};
    ConnectionSettings settings;
    settings.source = enteredSource();
    // Errors are ignored here, because validate() reports them.
    for (const session::Setting& setting : session::settingTable()) {
        if (!isSettingUsed(setting, settings.source)) {
            continue;
        }
        if (const SettingField* field = findField(setting.key)) {
            static_cast<void>(field->apply(settings));
        } else if (values.contains(setting.key)) {
            static_cast<void>(setting.codec.parse(values[setting.key], setting.key, settings));
        }
    }
    settings.agent = m_agent;
    if (settings.seeds.empty()) {
        settings.agent.location = diagnosis::ConfiguredAgent::Location::None;
    }
    settings.mode = settings.attach() ? AccessMode::Observe : m_modeSelector->mode();
    settings.encrypted = !settings.attach() && (m_keys.required || !settings.keys.empty());
    // Empty metadata differs from none, but the user can neither see nor remove it.
    if (settings.meta == base::Bytes() && !settings.tags.empty()) {
        settings.meta.reset();
    }
    if (m_isCommandApproved) {
        settings.approveCommand();
    }
    return settings;
}

QString ConnectionForm::describeField(std::string_view key,
                                      const ConnectionSettings& entered) const {
    if (key == "seeds") {
        return describeSeedsField(entered);
    }
    if (key == "keys") {
        return describeKeysField(lineEdit(Field::Keys).text(), entered);
    }
    if (key == "via") {
        return describeCommand(entered);
    }
    if (key == "kube" && entered.kube()) {
        return tr("[NAMESPACE/]KIND/NAME[:PORT] of a Service, StatefulSet or pod");
    }
    if (key == "kube_image") {
        return tr("Used only if no pod has a shell, a writable folder and 64 MB of free memory.");
    }
    if (key == "tags" && entered.mode == AccessMode::Join && !entered.meta) {
        return tr("The tag swimscope=%1 is added automatically.")
            .arg(QCoreApplication::applicationVersion());
    }
    return {};
}

QString ConnectionForm::updateField(SettingField& field, const ConnectionSettings& entered) {
    const session::Setting& setting = field.setting();
    const bool isUsed = isSettingUsed(setting, entered.source);
    // The rows of a direct connection stay, so that the control in use does not move.
    const bool isShown = isUsed || isSettingUsed(setting, session::DirectSource{});
    field.setVisible(isShown);
    field.label().setVisible(isShown);
    QString error = isUsed ? field.findError(entered) : QString();
    // An error blocks the connection in any mode, so its field must be reachable.
    setDisabledReason(field.lineEdit(),
                      reasonIf(error.isEmpty(), describeUnusedSetting(setting, entered)));
    if (!error.isEmpty() && m_more->isAncestorOf(&field)) {
        m_moreButton->setChecked(true);
    }
    field.showStatus(error, describeField(setting.key, entered));
    return error;
}

void ConnectionForm::validate() {
    fillAppChoices();
    const ConnectionSettings entered = settings();
    const bool joins = entered.mode == AccessMode::Join;
    // A missing address blocks the connection, but is not marked as invalid.
    const bool lacksSeeds = !joins && !entered.attach() && !entered.hasSeeds();
    m_validationError = reasonIf(lacksSeeds, describeSeedsField(entered));
    for (SettingField* field : m_fields) {
        m_validationError = firstReason({m_validationError, updateField(*field, entered)});
    }
    setDisabledReason(*m_modeSelector,
                      describeUnusedSetting(*session::findSetting("mode"), entered));
    setDisabledReason(*m_app, describeUnusedSetting(*session::findSetting("app"), entered));
    setDisabledReason(*m_timing, describeUnusedSetting(*session::findSetting("timing"), entered));
    setTextOrHide(*m_keyringWarning, reasonIf(!entered.keys.empty(), m_keyStore.warning()));

    QLineEdit& keys = lineEdit(Field::Keys);
    keys.setPlaceholderText(entered.isMissingKeys() ? tr("Required") : tr("None"));
    if (entered.isMissingKeys() && keys.text().isEmpty()) {
        // This error does not block the connection, which the user can confirm without a key.
        findField("keys")->showStatus(describeKeysField({}, entered), {});
    }
    QLineEdit& name = findField("name")->lineEdit();
    name.setPlaceholderText(entered.isRemote()
                                ? tr("Derived from the name of the remote host")
                                : QString::fromStdString(session::defaultNodeName()));
    QLineEdit& bind = findField("bind")->lineEdit();
    bind.setPlaceholderText(joins ? tr("Automatic, port 7946") : tr("Any address and port"));
}

void ConnectionForm::fillAppChoices() {
    QStringList values{QStringLiteral("auto")};
    QStringList texts{tr("Auto-detect")};
    for (const diagnosis::Product* product : diagnosis::knownProducts().listApplications()) {
        const diagnosis::ProductTraits& traits = product->traits();
        if (traits.join.isUseful || m_modeSelector->mode() != AccessMode::Join) {
            values << QString::fromStdString(std::string(traits.id));
            if (traits.applicationLabel.empty()) {
                texts << QString::fromStdString(std::string(traits.name));
            } else {
                texts << translatePhrase(traits.applicationLabel);
            }
        }
    }
    const QSignalBlocker blocker(m_app);
    m_app->clear();
    for (int i = 0; i < values.size(); ++i) {
        m_app->addItem(texts[i], values[i]);
    }
    m_app->setCurrentIndex(qMax(0, m_app->findData(m_requestedApp)));
}

}  // namespace swimscope::gui

#include "moc_connection_form.cpp"
