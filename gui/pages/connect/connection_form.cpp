#include "gui/pages/connect/connection_form.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalBlocker>
#include <QSysInfo>
#include <QToolButton>

#include "engine/products/products.h"
#include "engine/session/setting_table.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/connection/key_store.h"
#include "gui/pages/connect/connection_fields.h"
#include "gui/pages/connect/mode_selector.h"
#include "gui/widgets/style/cluster_color.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kFieldWidth = 240;
constexpr int kLineHeight = 28;

using Field = ConnectionForm::Field;

/// The advanced fields that the settings table parses and formats, with their keys.
constexpr std::pair<Field, const char*> kTableFields[] = {{Field::ExpectedNodes, "expect"},
                                                          {Field::RateLimit, "rate_limit"},
                                                          {Field::RaftApi, "raft_api"}};

QString formatSetting(const char* key, const session::LiveSettings& settings) {
    return QString::fromStdString(session::findSetting(key)->codec.format(settings).front());
}

/// Returns an error message that refers to the setting as `name`, or an empty string.
QString parseSetting(const char* key, const QString& text, const QString& name,
                     session::LiveSettings& settings) {
    const base::Status status =
        session::findSetting(key)->codec.parse({text.toStdString()}, name.toStdString(), settings);
    return status ? QString() : translatePhrase(status.error().phrase());
}

bool hasDefaultValue(const char* key, const session::LiveSettings& settings) {
    return formatSetting(key, settings) == formatSetting(key, {});
}

void addFormRow(QGridLayout& form, QLabel* label, QWidget* field) {
    const int row = form.rowCount();
    form.addWidget(label, row, 0, Qt::AlignTop);
    form.addWidget(field, row, 1);
}

QLineEdit* makeLineEdit(QWidget* parent, const QString& objectName) {
    auto* edit = makeWidget<QLineEdit>(parent, objectName);
    edit->setMinimumWidth(kFieldWidth);
    setScaledHeight(*edit, kLineHeight);
    return edit;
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
        return ConnectionForm::tr("Leave empty to connect from this host.");
    }
    if (settings.needsApproval()) {
        return ConnectionForm::tr("This command is from a file. Swimscope asks before running it.");
    }
    return ConnectionForm::tr("Addresses and paths refer to the remote host.");
}

bool hasAdvancedSettings(const ConnectionSettings& settings) {
    for (const auto& entry : kTableFields) {
        if (!hasDefaultValue(entry.second, settings)) {
            return true;
        }
    }
    const bool hasAddress = !settings.bind.empty() || !settings.advertise.empty();
    const bool hasMetadata = !settings.tags.empty() || settings.meta;
    return settings.timing || hasAddress || hasMetadata;
}

}  // namespace

ConnectionForm::ConnectionForm(KeyStore& keyStore, QWidget* parent)
    : QWidget(parent), m_keyStore(keyStore) {
    setObjectName(QStringLiteral("connectionForm"));
    // In Qt 6.4, QFormLayout can collapse visible rows after other rows have been hidden.
    m_form = new QGridLayout(this);
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->setHorizontalSpacing(16);
    m_form->setVerticalSpacing(8);
    m_form->setColumnStretch(1, 1);
    addField(Field::Seeds, QStringLiteral("seeds"));
    QLabel* modeLabel = makeLabel(this, QStringLiteral("modeLabel"), FontRole::Body, "secondary");
    setScaledHeight(*modeLabel, kLineHeight);
    modeLabel->setText(tr("Mode"));
    m_modeSelector = new ModeSelector(this);
    addFormRow(*m_form, modeLabel, m_modeSelector);
    addField(Field::Kube, QStringLiteral("kube"));
    addField(Field::KubeContext, QStringLiteral("kubeContext"));
    addField(Field::KubeImage, QStringLiteral("kubeImage"));
    addField(Field::Cluster, QStringLiteral("cluster"));
    addField(Field::Socket, QStringLiteral("socket"));
    addField(Field::History, QStringLiteral("history"));
    addField(Field::Via, QStringLiteral("via"));
    lineEdit(Field::Via).setMaxLength(static_cast<int>(session::kMaxViaLength));
    m_app = addChoice(QStringLiteral("app"), {});
    addField(Field::Name, QStringLiteral("name"));
    addField(Field::Label, QStringLiteral("label"));
    addField(Field::Keys, QStringLiteral("keys"));
    addKeyControls();
    addField(Field::RemoteKeyFile, QStringLiteral("remoteKeyFile"));
    addProfileInfoFields();
    addAdvancedSection();
    connect(m_modeSelector, &ModeSelector::modeChanged, this, &ConnectionForm::onFieldChanged);
    connect(m_timing.box, &QComboBox::currentIndexChanged, this, &ConnectionForm::onFieldChanged);
    connect(m_app.box, &QComboBox::currentIndexChanged, this, [this] {
        m_requestedApp = m_app.box->currentData().toString();
        onFieldChanged();
    });
    connect(&keyStore, &KeyStore::warningChanged, this, &ConnectionForm::validate);
    labelFields();
}

void ConnectionForm::addProfileInfoFields() {
    m_profileInfo.label =
        makeLabel(this, QStringLiteral("titleLabel"), FontRole::Body, "secondary");
    setScaledHeight(*m_profileInfo.label, kLineHeight);
    m_profileInfo.name = makeLineEdit(this, QStringLiteral("titleEdit"));
    m_profileInfo.label->setBuddy(m_profileInfo.name);
    m_profileInfo.color = makeWidget<QComboBox>(this, QStringLiteral("colorChoice"));
    for (const QString& color : clusterColors()) {
        m_profileInfo.color->addItem(QIcon(clusterSwatch(clusterColor(color), 14)), QString(),
                                     color);
    }
    m_profileInfo.color->setFixedWidth(64);
    setScaledHeight(*m_profileInfo.color, kLineHeight);
    m_profileInfo.production = makeWidget<QCheckBox>(this, QStringLiteral("productionBox"));
    auto* line = makeRowLayout(
        nullptr, {{m_profileInfo.name, 1}, m_profileInfo.color, m_profileInfo.production},
        {.spacing = 12});
    const int row = m_form->rowCount();
    m_form->addWidget(m_profileInfo.label, row, 0, Qt::AlignTop);
    m_form->addLayout(line, row, 1);
    connect(m_profileInfo.name, &QLineEdit::textChanged, this, &ConnectionForm::profileInfoEdited);
    connect(m_profileInfo.color, &QComboBox::currentIndexChanged, this,
            &ConnectionForm::profileInfoEdited);
    connect(m_profileInfo.production, &QCheckBox::toggled, this,
            &ConnectionForm::profileInfoEdited);
}

void ConnectionForm::addField(Field which, const QString& objectName) {
    auto* box = makeWidget<QWidget>(this, objectName + QStringLiteral("Box"));
    auto* column = makeColumnLayout(box, {}, {.spacing = 2});
    Row& field = m_fields[static_cast<std::size_t>(which)];
    field = {makeLabel(this, objectName + QStringLiteral("Label"), FontRole::Body, "secondary"),
             makeLineEdit(box, objectName + QStringLiteral("Edit")),
             makeLabel(box, objectName + QStringLiteral("Hint"), FontRole::Small, "hint")};
    field.hint->setWordWrap(true);
    // These fields show hints for valid input too. Reserve the space so that the fields below do
    // not move when a hint appears.
    QSizePolicy policy = field.hint->sizePolicy();
    policy.setRetainSizeWhenHidden(which == Field::Seeds || which == Field::Via ||
                                   which == Field::Keys);
    field.hint->setSizePolicy(policy);
    field.label->setBuddy(field.lineEdit);
    setScaledHeight(*field.label, kLineHeight);
    column->addWidget(field.lineEdit);
    column->addWidget(field.hint);
    addFormRow(*m_form, field.label, box);
    connect(field.lineEdit, &QLineEdit::textChanged, this, &ConnectionForm::onFieldChanged);
}

ConnectionForm::Choice ConnectionForm::addChoice(const QString& objectName,
                                                 const QStringList& values) {
    QLabel* label =
        makeLabel(this, objectName + QStringLiteral("Label"), FontRole::Body, "secondary");
    auto* choice = makeWidget<QComboBox>(this, objectName + QStringLiteral("Choice"));
    for (const QString& value : values) {
        choice->addItem(value, value);
    }
    choice->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setScaledHeight(*choice, kLineHeight);
    setScaledHeight(*label, kLineHeight);
    label->setBuddy(choice);
    addFormRow(*m_form, label, choice);
    return {label, choice};
}

void ConnectionForm::addKeyControls() {
    QLineEdit& keys = lineEdit(Field::Keys);
    keys.setEchoMode(QLineEdit::Password);
    keys.setInputMethodHints(Qt::ImhSensitiveData | Qt::ImhNoPredictiveText);
    auto* show = makeIconButton(this, QStringLiteral("showKeysButton"), QStringLiteral("observe"));
    show->setCheckable(true);
    // Put the button next to the keys field, in the same form row.
    auto* box = keys.parentWidget();
    auto* column = qobject_cast<QVBoxLayout*>(box->layout());
    column->removeWidget(&keys);
    column->insertLayout(0, makeRowLayout(nullptr, {{&keys, 1}, show}, {.spacing = 4}));
    m_keyringWarning = makeParagraph(box, QStringLiteral("keyringNotice"), FontRole::Small, "hint");
    column->addWidget(m_keyringWarning);
    connect(&keys, &QLineEdit::textEdited, this,
            [this] { m_keys = {/*edited=*/true, /*required=*/false}; });
    connect(show, &QToolButton::toggled, this, [&keys, show](bool visible) {
        keys.setEchoMode(visible ? QLineEdit::Normal : QLineEdit::Password);
        show->setIcon(icon(visible ? QStringLiteral("eye-off") : QStringLiteral("observe"),
                           IconTone::Secondary));
    });
    show->setToolTip(tr("Show or hide encryption keys"));
    show->setAccessibleName(show->toolTip());
}

void ConnectionForm::addAdvancedSection() {
    m_advanced = makeButton(this, QStringLiteral("advancedButton"), "link");
    m_form->addWidget(m_advanced, m_form->rowCount(), 1, Qt::AlignLeft);
    addField(Field::ExpectedNodes, QStringLiteral("expectedNodes"));
    addField(Field::RateLimit, QStringLiteral("rateLimit"));
    addField(Field::RaftApi, QStringLiteral("raftApi"));
    m_timing =
        addChoice(QStringLiteral("timing"), {QStringLiteral("auto"), QStringLiteral("lan"),
                                             QStringLiteral("wan"), QStringLiteral("local")});
    addField(Field::Bind, QStringLiteral("bind"));
    addField(Field::Advertise, QStringLiteral("advertise"));
    addField(Field::Tags, QStringLiteral("tags"));
    addField(Field::Metadata, QStringLiteral("metadata"));
    connect(m_advanced, &QPushButton::clicked, this, [this] { updateRows(!m_advancedVisible); });
}

void ConnectionForm::updateRows(bool showsAdvanced) {
    m_advancedVisible = showsAdvanced;
    const bool attaches = m_modeSelector->isAttachSelected();
    const auto setRowsVisible = [this](std::initializer_list<Field> fields, bool visible) {
        for (const Field field : fields) {
            const Row& row = m_fields[static_cast<std::size_t>(field)];
            row.label->setVisible(visible);
            row.lineEdit->parentWidget()->setVisible(visible);
        }
    };
    setRowsVisible({Field::Cluster, Field::Socket, Field::History}, attaches);
    const ConnectionSettings entered = settings();
    setRowsVisible({Field::Kube, Field::Name, Field::Label, Field::Keys}, !attaches);
    // The row stays, so that the controls below do not move while they are in use.
    lineEdit(Field::Seeds).setEnabled(!attaches && !entered.kube());
    setRowsVisible({Field::KubeContext, Field::KubeImage}, entered.kube() != nullptr);
    setRowsVisible({Field::Via}, !entered.kube());
    setRowsVisible({Field::RemoteKeyFile}, !attaches && entered.isRemote());
    setRowsVisible({Field::Bind, Field::Advertise, Field::Tags, Field::Metadata},
                   !attaches && showsAdvanced);
    for (const auto& entry : kTableFields) {
        setRowsVisible({entry.first}, !attaches && showsAdvanced);
    }
    m_app.label->setVisible(!attaches);
    m_app.box->setVisible(!attaches);
    m_advanced->setVisible(!attaches);
    m_timing.label->setVisible(!attaches && showsAdvanced);
    m_timing.box->setVisible(!attaches && showsAdvanced);
    m_advanced->setText(showsAdvanced ? tr("Hide advanced settings")
                                      : tr("Show advanced settings"));
}

void ConnectionForm::onFieldChanged() {
    if (!m_filling) {
        Q_EMIT settingsEdited();
    }
}

void ConnectionForm::loadProfile(const ClusterProfile& profile) {
    const ConnectionSettings& settings = profile.settings;
    m_filling = true;
    m_profileInfo.name->setText(profile.name);
    selectColor(profile.color);
    m_profileInfo.production->setChecked(profile.production);
    m_modeSelector->setMode(settings.mode);
    constexpr auto kRoute = session::SettingRoute::Profile;
    m_loaded = {};
    // The fields show an invalid value, so the error is not needed here.
    static_cast<void>(
        session::applySettings(session::listSettings(settings, kRoute), kRoute, m_loaded));
    const auto setText = [this](Field field, std::string_view text) {
        lineEdit(field).setText(QString::fromStdString(std::string(text)));
    };
    lineEdit(Field::Seeds).setText(formatSeeds(settings.seeds));
    setText(Field::Name, settings.name);
    setText(Field::Label, settings.label);
    for (const auto& [field, key] : kTableFields) {
        lineEdit(field).setText(hasDefaultValue(key, settings) ? QString()
                                                               : formatSetting(key, settings));
    }
    setText(Field::Bind, settings.bind);
    setText(Field::Advertise, settings.advertise);
    lineEdit(Field::Tags).setText(formatTags(settings.tags));
    setText(Field::Metadata, base::asText(settings.meta.value_or(base::Bytes())));
    setText(Field::Via, settings.via());
    m_isCommandApproved = !settings.needsApproval();
    setText(Field::RemoteKeyFile, settings.remoteKeyFile);
    const session::KubeSource kube = settings.kube() ? *settings.kube() : session::KubeSource();
    setText(Field::Kube, kube.target);
    setText(Field::KubeContext, kube.context);
    setText(Field::KubeImage, kube.image);
    const session::AttachSource attach =
        settings.attach() ? *settings.attach() : session::AttachSource();
    setText(Field::Cluster, attach.cluster);
    setText(Field::Socket, attach.socket);
    lineEdit(Field::History).setText(formatHours(attach.history));
    if (settings.attach()) {
        m_modeSelector->selectAttach();
    }
    m_requestedApp = QString::fromStdString(settings.app);
    fillAppChoices();
    m_timing.box->setCurrentIndex(
        qMax(0, m_timing.box->findData(formatSetting("timing", settings))));
    setKeys(settings.keys);
    m_keys = {/*edited=*/false, settings.encrypted};
    m_filling = false;
    updateRows(hasAdvancedSettings(settings));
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
    const std::string via = trimmedText(Field::Via);
    if (m_modeSelector->isAttachSelected()) {
        session::AttachSource attach{.cluster = trimmedText(Field::Cluster), .via = via};
        if (const std::string socket = trimmedText(Field::Socket); !socket.empty()) {
            attach.socket = socket;
        }
        attach.history = parseHours(lineEdit(Field::History).text()).value.value_or(attach.history);
        return attach;
    }
    if (const std::string target = trimmedText(Field::Kube); !target.empty()) {
        return session::KubeSource{target, trimmedText(Field::KubeContext),
                                   trimmedText(Field::KubeImage)};
    }
    if (via.empty()) {
        return session::DirectSource{};
    }
    return session::ViaSource{via};
}

ConnectionSettings ConnectionForm::settings() const {
    ConnectionSettings settings;
    if (!m_modeSelector->isAttachSelected()) {
        static_cast<session::LiveSettings&>(settings) = m_loaded;
    }
    settings.mode = m_modeSelector->mode();
    settings.source = enteredSource();
    if (m_isCommandApproved) {
        settings.approveCommand();
    }
    if (settings.attach()) {
        return settings;
    }
    settings.seeds = parseSeeds(settings.kube() ? QString() : lineEdit(Field::Seeds).text()).value;
    settings.remoteKeyFile =
        settings.isRemote() ? trimmedText(Field::RemoteKeyFile) : std::string();
    settings.name = trimmedText(Field::Name);
    for (const auto& [field, key] : kTableFields) {
        parseField(field, key, settings);
    }
    settings.bind = trimmedText(Field::Bind);
    settings.advertise = trimmedText(Field::Advertise);
    settings.label = lineEdit(Field::Label).text().toStdString();
    settings.keys = parseKeys(lineEdit(Field::Keys).text()).value;
    settings.encrypted = m_keys.required || !settings.keys.empty();
    parseSetting("timing", m_timing.box->currentData().toString(), {}, settings);
    settings.app = m_app.box->currentData().toString().toStdString();
    settings.tags = parseTags(lineEdit(Field::Tags).text()).value;
    // The field cannot show that the profile has empty metadata, which differs from none.
    if (const std::string meta = lineEdit(Field::Metadata).text().toStdString(); !meta.empty()) {
        settings.meta = base::toBytes(std::string_view(meta));
    } else if (settings.meta != base::Bytes() || !settings.tags.empty()) {
        settings.meta.reset();
    }
    return settings;
}

std::string ConnectionForm::trimmedText(Field field) const {
    return lineEdit(field).text().trimmed().toStdString();
}

QString ConnectionForm::parseField(Field field, const char* key,
                                   session::LiveSettings& settings) const {
    const QString text = lineEdit(field).text().trimmed();
    return parseSetting(key, text.isEmpty() ? formatSetting(key, {}) : text,
                        lineEdit(field).accessibleName(), settings);
}

bool ConnectionForm::setFieldStatus(Field which, const QString& error, const QString& hint) {
    const Row& field = m_fields[static_cast<std::size_t>(which)];
    setStyleProperty(*field.lineEdit, "validity", QLatin1String(error.isEmpty() ? "" : "wrong"));
    setStyleProperty(*field.hint, "tone", QLatin1String(error.isEmpty() ? "hint" : "error"));
    setTextOrHide(*field.hint, error.isEmpty() ? hint : error);
    field.lineEdit->setAccessibleDescription(field.hint->text());
    if (!error.isEmpty() && m_validationError.isEmpty()) {
        m_validationError = error;
    }
    return error.isEmpty();
}

void ConnectionForm::validate() {
    if (m_filling) {
        return;
    }
    m_validationError.clear();
    const auto seeds = parseSeeds(lineEdit(Field::Seeds).text());
    const bool joins = m_modeSelector->mode() == AccessMode::Join;
    QString empty;
    if (seeds.value.empty()) {
        empty = joins ? tr("Leave empty to start a new cluster that other nodes can join")
                      : tr("Enter the address of any node in the cluster");
    }
    const bool usesKube = settings().kube() != nullptr;
    if (usesKube) {
        setFieldStatus(Field::Seeds, {}, tr("The pods of the Kubernetes target are the seeds."));
    } else if (setFieldStatus(Field::Seeds, seeds.error, empty) && !joins) {
        // In Observe mode, at least one seed is required. An empty field then blocks connecting,
        // but shows a hint instead of being marked as invalid.
        m_validationError = empty;
    }
    setFieldStatus(
        Field::Kube, {},
        usesKube ? tr("[NAMESPACE/]KIND/NAME[:PORT] of a Service, StatefulSet or pod") : QString());
    setFieldStatus(Field::KubeContext, {});
    setFieldStatus(
        Field::KubeImage, {},
        tr("Used only if no pod has a shell, a writable folder and 64 MB of free memory."));
    setFieldStatus(Field::Name, validateName(lineEdit(Field::Name).text()));
    setFieldStatus(Field::Label, validateLabel(lineEdit(Field::Label).text()));
    const QString typed = lineEdit(Field::Keys).text();
    const auto keys = parseKeys(typed);
    const bool lost = settings().isMissingKeys() && typed.isEmpty();
    QString keyHint = tr("Base64-encoded. Leave empty if the cluster is not encrypted.");
    if (lost) {
        keyHint =
            tr("The encryption key for this connection could not be stored on this "
               "host. Enter the key again.");
    } else if (!keys.value.empty()) {
        keyHint = describeKeys(typed, keys.value);
    } else if (!settings().remoteKeyFile.empty()) {
        keyHint = tr("Base64-encoded. Leave empty to use only the remote key file.");
    }
    setFieldStatus(Field::Keys, keys.error, keyHint);
    if (lost) {
        setStyleProperty(*m_fields[static_cast<std::size_t>(Field::Keys)].hint, "tone", "error");
    }
    lineEdit(Field::Keys).setPlaceholderText(lost ? tr("Required") : tr("None"));
    m_keyringWarning->setText(m_keyStore.warning());
    m_keyringWarning->setVisible(!keys.value.empty() && !m_keyStore.warning().isEmpty());
    QString addedTag;
    if (joins && lineEdit(Field::Metadata).text().isEmpty()) {
        addedTag = tr("The tag swimscope=%1 is added automatically.")
                       .arg(QCoreApplication::applicationVersion());
    }
    bool advancedValid = setFieldStatus(Field::Bind, validateBind(lineEdit(Field::Bind).text()));
    for (const auto& [field, key] : kTableFields) {
        session::LiveSettings parsed;
        advancedValid &= setFieldStatus(field, parseField(field, key, parsed));
    }
    advancedValid &=
        setFieldStatus(Field::Advertise, validateAdvertise(lineEdit(Field::Advertise).text()));
    advancedValid &=
        setFieldStatus(Field::Tags, parseTags(lineEdit(Field::Tags).text()).error, addedTag);
    advancedValid &=
        setFieldStatus(Field::Metadata, validateMeta(lineEdit(Field::Metadata).text()));
    if (m_modeSelector->isAttachSelected()) {
        // Attach mode hides the cluster fields, so their validation errors are discarded.
        m_validationError.clear();
        setFieldStatus(Field::Seeds, {}, tr("The service has its own seeds."));
        setFieldStatus(Field::History, parseHours(lineEdit(Field::History).text()).error);
    }
    setFieldStatus(Field::Via, {}, describeCommand(settings()));
    setFieldStatus(Field::Cluster, {});
    setFieldStatus(Field::Socket, {});
    setFieldStatus(Field::RemoteKeyFile, {});
    if (!settings().isRemote()) {
        lineEdit(Field::Name)
            .setPlaceholderText(QStringLiteral("swimscope-") + QSysInfo::machineHostName());
    } else {
        lineEdit(Field::Name).setPlaceholderText(tr("Derived from the name of the remote host"));
    }
    updateRows(m_advancedVisible || !advancedValid);
    updateModeFields();
}

void ConnectionForm::updateModeFields() {
    const bool joins = m_modeSelector->mode() == AccessMode::Join;
    const QString reason = joins ? QString() : tr("Available only in Join mode");
    for (const Field field : {Field::Name, Field::Tags, Field::Metadata}) {
        QLineEdit& line = lineEdit(field);
        line.setEnabled(joins);
        line.setToolTip(reason);
        if (!joins) {
            line.setAccessibleDescription(reason);
        }
    }
    lineEdit(Field::Bind)
        .setPlaceholderText(joins ? QStringLiteral("0.0.0.0:7946") : tr("Any address and port"));
    setDisabledReason(*m_timing.box, reason);
    fillAppChoices();
}

void ConnectionForm::fillAppChoices() {
    QStringList values{QStringLiteral("auto")};
    QStringList texts{tr("Auto-detect")};
    for (const diagnosis::Product* product : products::all().listApplications()) {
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
    const QSignalBlocker blocker(m_app.box);
    m_app.box->clear();
    for (int i = 0; i < values.size(); ++i) {
        m_app.box->addItem(texts[i], values[i]);
    }
    m_app.box->setCurrentIndex(qMax(0, m_app.box->findData(m_requestedApp)));
}

void ConnectionForm::labelFields() {
    const auto setTexts = [this](Field which, const QString& label, const QString& placeholder) {
        const Row& field = m_fields[static_cast<std::size_t>(which)];
        field.label->setText(label);
        field.lineEdit->setAccessibleName(label);
        field.lineEdit->setPlaceholderText(placeholder);
    };
    setTexts(Field::Seeds, tr("Seeds"), tr("host:port (comma-separated)"));
    setTexts(Field::Name, tr("Node name"), {});
    setTexts(Field::Label, tr("Label"), tr("None"));
    setTexts(Field::Keys, tr("Keys"), tr("None"));
    setTexts(Field::ExpectedNodes, tr("Expected nodes"), tr("Warn if fewer are alive (optional)"));
    setTexts(Field::RateLimit, tr("Rate limit"),
             tr("Bytes per second for polls and probes (default: 256k)"));
    setTexts(Field::RaftApi, tr("Raft API"), tr("URL of Consul or Nomad, or off (default: auto)"));
    setTexts(Field::Bind, tr("Bind"), {});
    setTexts(Field::Advertise, tr("Advertise"), tr("Derived from the bind address"));
    setTexts(Field::Tags, tr("Tags"), tr("key=value (space-separated)"));
    setTexts(Field::Metadata, tr("Metadata"), tr("Raw metadata (replaces tags)"));
    setTexts(Field::Via, tr("Connect through"), tr("e.g. ssh bastion"));
    setTexts(Field::Kube, tr("Kubernetes"), tr("Instead of seeds, e.g. loki/svc/loki-memberlist"));
    setTexts(Field::KubeContext, tr("Context"), tr("Current context of kubectl"));
    setTexts(Field::KubeImage, tr("Debug image"), QLatin1String(session::kDefaultDebugImage));
    setTexts(Field::RemoteKeyFile, tr("Remote key file"), tr("Path on the remote host (optional)"));
    setTexts(Field::Cluster, tr("Cluster"),
             tr("Name in the service (optional if there is only one)"));
    setTexts(Field::Socket, tr("Socket"), QLatin1String(session::kDefaultServiceSocket));
    setTexts(Field::History, tr("History (hours)"), formatHours(session::AttachSource().history));
    m_app.label->setText(tr("Application"));
    m_timing.label->setText(tr("Timing"));
    m_timing.box->setItemText(0, tr("Automatic (as measured, otherwise LAN)"));
    m_timing.box->setItemText(1, tr("LAN"));
    m_timing.box->setItemText(2, tr("WAN (longer intervals and timeouts)"));
    m_timing.box->setItemText(3, tr("Local (short timeouts, single host)"));
    m_app.box->setAccessibleName(m_app.label->text());
    m_timing.box->setAccessibleName(m_timing.label->text());
    labelProfileFields();
    validate();
}

void ConnectionForm::labelProfileFields() {
    m_profileInfo.label->setText(tr("Profile"));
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
}

}  // namespace swimscope::gui

#include "moc_connection_form.cpp"
