#include "gui/pages/connect/new_cluster_dialog.h"

#include <QCoreApplication>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <utility>

#include "gui/pages/connect/setting_field.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

QString listListenAddresses(std::uint16_t port) {
    constexpr qsizetype kMaxLines = 8;
    QStringList lines;
    for (const std::string& text : session::describeListenAddresses(port)) {
        lines << QString::fromStdString(text);
    }
    if (const auto more = static_cast<int>(lines.size() - kMaxLines); more > 0) {
        lines.resize(kMaxLines);
        lines << NewClusterDialog::tr("and %n more", nullptr, more);
    }
    return lines.join(u'\n');
}

}  // namespace

NewClusterDialog::NewClusterDialog(Starter start, QWidget* parent)
    : QDialog(parent), m_start(std::move(start)) {
    constexpr int kTextWidth = 400;
    setObjectName(QStringLiteral("newClusterDialog"));
    setWindowTitle(tr("Start a new cluster"));
    setAccessibleName(windowTitle());
    QLabel* intro = makeParagraph(this, QStringLiteral("newClusterIntro"));
    intro->setText(
        tr("Swimscope runs the first node, without encryption. Any host that reaches one of its "
           "addresses can join it."));
    intro->setMinimumWidth(scaled(kTextWidth));
    m_name = makeWidget<QLineEdit>(this, QStringLiteral("newClusterName"));
    m_port = makeWidget<QLineEdit>(this, QStringLiteral("newClusterPort"));
    m_port->setText(QString::number(session::kDefaultPort));
    m_meta = makeWidget<QLineEdit>(this, QStringLiteral("newClusterMeta"));
    m_meta->setPlaceholderText(QStringLiteral("swimscope=") +
                               QCoreApplication::applicationVersion());
    QLabel* metaNote =
        makeParagraph(this, QStringLiteral("newClusterMetaNote"), FontRole::Small, "secondary");
    metaNote->setText(tr("Each program that joins receives the metadata and may parse it."));
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(16);
    form->setVerticalSpacing(8);
    form->addRow(makeFormLabel(this, tr("Node name"), *m_name), m_name);
    form->addRow(makeFormLabel(this, tr("Port"), *m_port), m_port);
    form->addRow(makeFormLabel(this, tr("Metadata"), *m_meta), m_meta);
    form->addRow(nullptr, metaNote);
    QLabel* addresses = makeParagraph(this, QStringLiteral("newClusterAddresses"));
    addresses->setTextInteractionFlags(Qt::TextSelectableByMouse);
    const auto followPort = [this, addresses] {
        const ushort port = m_port->text().toUShort();
        m_name->setPlaceholderText(QString::fromStdString(session::suggestNodeName(port)));
        addresses->setText(listListenAddresses(port));
    };
    followPort();
    connect(m_port, &QLineEdit::textChanged, addresses, followPort);
    form->addRow(makeFormLabel(this, tr("Listens on"), *addresses), addresses);
    QLabel* error = makeParagraph(this, QStringLiteral("newClusterError"), FontRole::Body, "error");
    error->hide();
    QPushButton* cancel = makeButton(this, QStringLiteral("newClusterCancel"));
    cancel->setText(tr("Cancel"));
    QPushButton* confirm = makeButton(this, QStringLiteral("newClusterStart"), "primary");
    confirm->setText(tr("Start cluster"));
    confirm->setDefault(true);
    QLayout* buttons = makeRowLayout(nullptr, {Stretch{}, cancel, confirm}, {.spacing = 8});
    makeColumnLayout(this, {intro, form, error, buttons},
                     {.margins = {20, 16, 20, 16}, .spacing = 14});
    layout()->setSizeConstraint(QLayout::SetFixedSize);

    for (const QLineEdit* field : {m_name, m_port, m_meta}) {
        connect(field, &QLineEdit::textChanged, error, &QWidget::hide);
    }
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(confirm, &QPushButton::clicked, this, [this, error] {
        const QString message = startNode();
        setTextOrHide(*error, message);
        if (message.isEmpty()) {
            accept();
        }
    });
}

QString NewClusterDialog::startNode() {
    // An invalid text yields 0.
    const ushort port = m_port->text().toUShort();
    if (port == 0) {
        return tr("Invalid port: expected a number from 1 to 65535");
    }
    ConnectionSettings settings;
    settings.mode = AccessMode::Join;
    const QString name = m_name->text().trimmed();
    settings.name = name.isEmpty() ? session::suggestNodeName(port) : name.toStdString();
    if (!m_meta->text().isEmpty()) {
        settings.meta = base::toBytes(m_meta->text().toStdString());
    }
    settings.bind = ":" + std::to_string(port);
    return m_start(settings);
}

}  // namespace swimscope::gui

#include "moc_new_cluster_dialog.cpp"
