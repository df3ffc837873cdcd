#include "gui/lab/panels/invitation_window.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>

#include "gui/models/common/engine_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kInvitationWidth = 560;

}  // namespace

InvitationWindow::InvitationWindow(LabModel& model, QWidget* parent)
    : QDialog(parent), m_model(model) {
    setObjectName(QStringLiteral("invitationWindow"));
    m_heading = makeLabel(this, QStringLiteral("invitationCaption"), FontRole::Title, "secondary");
    m_address = makeLabel(this, QStringLiteral("invitationAddress"), FontRole::Poster);
    m_address->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_label = makeLabel(this, QStringLiteral("invitationLabel"), FontRole::Page);
    m_externalCount = makeLabel(this, QStringLiteral("invitationExternalNodes"), FontRole::Page);
    m_reachability = makeParagraph(this, QStringLiteral("invitationReach"), FontRole::Body);
    m_accessNote =
        makeParagraph(this, QStringLiteral("invitationNodes"), FontRole::Body, "secondary");
    m_openToNetwork = makeButton(this, QStringLiteral("invitationOpen"));
    m_programsNote =
        makeParagraph(this, QStringLiteral("invitationOffer"), FontRole::Body, "secondary");
    m_copied =
        makeParagraph(this, QStringLiteral("invitationCopied"), FontRole::Small, "secondary");
    makeColumnLayout(this,
                     {m_heading,
                      m_address,
                      m_label,
                      m_externalCount,
                      m_reachability,
                      m_accessNote,
                      {m_openToNetwork, 0, Qt::AlignLeft},
                      Spacing{8},
                      m_programsNote,
                      makeProgramRow(),
                      m_copied,
                      Stretch{}},
                     {.margins = {24, 20, 24, 20}, .spacing = 8});
    m_copied->hide();
    setMinimumWidth(scaled(kInvitationWidth));
    connect(m_openToNetwork, &QPushButton::clicked, &model, &LabModel::requestNetworkAccess);
    connect(&model, &LabModel::frameChanged, this, &InvitationWindow::onFrame);
    updateText();
}

QWidget* InvitationWindow::makeProgramRow() {
    m_programs = new QWidget(this);
    makeRowLayout(m_programs, {}, {.spacing = 8});
    return m_programs;
}

void InvitationWindow::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    if (frame.joinInfo != m_invitation) {
        m_invitation = frame.joinInfo;
        updateProgramButtons();
        updateText();
    }
    if (m_invitation == nullptr || m_model.hasEnded()) {
        return hide();
    }
    const int externalCount = m_model.externalNodeCount();
    setTextOrHide(*m_externalCount, externalCount == 0
                                        ? tr("No external nodes yet")
                                        : tr("%n external node(s) joined", nullptr, externalCount));
    const bool isSeparated = frame.externalNodes != nullptr && frame.externalNodes->separated;
    setStyleProperty(*m_reachability, "tone", isSeparated ? "error" : "secondary");
    setTextOrHide(*m_reachability, frame.externalNodes != nullptr
                                       ? translatePhrase(frame.externalNodes->reachability)
                                       : QString());
}

/// Creates one copy button per sample program. Programming language names are not translated.
void InvitationWindow::updateProgramButtons() {
    qDeleteAll(m_programs->findChildren<QPushButton*>());
    m_copied->hide();
    if (m_invitation == nullptr) {
        return;
    }
    auto* row = static_cast<QHBoxLayout*>(m_programs->layout());
    for (const sim::ExampleProgram& program : m_invitation->programs) {
        const QString language = QString::fromStdString(program.language);
        QPushButton* button = makeButton(m_programs, QStringLiteral("invitation") + language,
                                         nullptr, QStringLiteral("copy"));
        button->setText(language);
        row->addWidget(button);
        connect(button, &QPushButton::clicked, this, [this, program] { copyProgram(program); });
    }
}

void InvitationWindow::copyProgram(const sim::ExampleProgram& program) {
    QGuiApplication::clipboard()->setText(QString::fromStdString(program.text));
    setTextOrHide(*m_copied, program.file.empty()
                                 ? tr("Command copied to the clipboard.")
                                 : tr("Program copied to the clipboard. Save it as %1 and follow "
                                      "the instructions at the top of the file.")
                                       .arg(QString::fromStdString(program.file)));
}

void InvitationWindow::updateText() {
    setWindowTitle(tr("Join instructions"));
    setAccessibleName(windowTitle());
    setTextOrHide(*m_heading, tr("Join address"));
    m_openToNetwork->setText(tr("Allow network access…"));
    if (m_invitation == nullptr) {
        return;
    }
    setTextOrHide(*m_address, QString::fromStdString(m_invitation->address.toString()));
    setTextOrHide(*m_label, m_invitation->label.empty()
                                ? QString()
                                : tr("Label: %1").arg(QString::fromStdString(m_invitation->label)));
    setTextOrHide(*m_accessNote,
                  m_invitation->openToNetwork
                      ? tr("Anyone on this network can join without a password and send messages. "
                           "Nodes that join are visible to all other nodes.")
                      : tr("Only programs on this host can join this lab."));
    m_openToNetwork->setVisible(!m_invitation->openToNetwork);
    setTextOrHide(*m_programsNote,
                  m_invitation->programs.empty()
                      ? tr("External nodes need this lab's encryption key to join.")
                      : tr("Copy an example program that joins this lab:"));
}

}  // namespace swimscope::gui

#include "moc_invitation_window.cpp"
