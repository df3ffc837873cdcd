#include "gui/lab/panels/invitation_window.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include "gui/models/engine_text.h"
#include "gui/models/lab_model.h"
#include "gui/models/text_format.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kInvitationWidth = 560;

void say(QLabel& label, const QString& text) {
    if (label.text() != text) {
        label.setText(text);
        label.setAccessibleName(text);
    }
    label.setVisible(!text.isEmpty());
}

}  // namespace

InvitationWindow::InvitationWindow(LabModel& model, QWidget* parent)
    : QDialog(parent), m_model(model) {
    setObjectName(QStringLiteral("invitationWindow"));
    m_word = makeLabel(this, QStringLiteral("invitationWord"), TypeRole::Title, "secondary");
    m_address = makeLabel(this, QStringLiteral("invitationAddress"), TypeRole::Poster);
    m_address->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_label = makeLabel(this, QStringLiteral("invitationLabel"), TypeRole::Page);
    m_guests = makeLabel(this, QStringLiteral("invitationGuests"), TypeRole::Page);
    m_reach = makeLabel(this, QStringLiteral("invitationReach"), TypeRole::Body);
    m_who = makeLabel(this, QStringLiteral("invitationWho"), TypeRole::Body, "secondary");
    m_open = makeButton(this, QStringLiteral("invitationOpen"));
    m_offer = makeLabel(this, QStringLiteral("invitationOffer"), TypeRole::Body, "secondary");
    m_copied = makeLabel(this, QStringLiteral("invitationCopied"), TypeRole::Small, "secondary");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(24, 20, 24, 20);
    column->setSpacing(8);
    for (QLabel* label : {m_word, m_address, m_label, m_guests, m_reach, m_who}) {
        column->addWidget(label);
    }
    column->addWidget(m_open, 0, Qt::AlignLeft);
    column->addSpacing(8);
    column->addWidget(m_offer);
    column->addWidget(makePrograms());
    column->addWidget(m_copied);
    column->addStretch(1);
    for (QLabel* label : {m_reach, m_who, m_offer, m_copied}) {
        label->setWordWrap(true);
    }
    m_copied->hide();
    setMinimumWidth(scaled(kInvitationWidth));
    connect(m_open, &QPushButton::clicked, &model, &LabModel::wantNetwork);
    connect(&model, &LabModel::frameChanged, this, &InvitationWindow::onFrame);
    followLanguage(*this, [this] { retranslate(); });
}

QWidget* InvitationWindow::makePrograms() {
    m_programs = new QWidget(this);
    auto* row = new QHBoxLayout(m_programs);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    return m_programs;
}

void InvitationWindow::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    if (frame.invitation != m_shown) {
        m_shown = frame.invitation;
        fillPrograms();
        retranslate();
    }
    if (m_shown == nullptr || m_model.over()) {
        return hide();
    }
    const int guests = m_model.guests();
    say(*m_guests,
        guests == 0 ? tr("Nobody is here yet") : tr("%n guest(s) here", nullptr, guests));
    const bool apart = frame.guests != nullptr && frame.guests->separated;
    if (m_reach->property("tone") != QVariant(apart ? "error" : "secondary")) {
        setLook(*m_reach, "tone", apart ? "error" : "secondary");
    }
    say(*m_reach, frame.guests != nullptr ? engineText(frame.guests->reach) : QString());
}

/// Languages are called the same everywhere.
void InvitationWindow::fillPrograms() {
    qDeleteAll(m_programs->findChildren<QPushButton*>());
    m_copied->hide();
    if (m_shown == nullptr) {
        return;
    }
    auto* row = static_cast<QHBoxLayout*>(m_programs->layout());
    for (const sim::GuestProgram& program : m_shown->programs) {
        const QString language = QString::fromStdString(program.language);
        QPushButton* button = makeButton(m_programs, QStringLiteral("invitation") + language,
                                         nullptr, QStringLiteral("copy"));
        button->setText(language);
        button->setAccessibleName(language);
        row->addWidget(button);
        connect(button, &QPushButton::clicked, this, [this, program] { copy(program); });
    }
}

void InvitationWindow::copy(const sim::GuestProgram& program) {
    QGuiApplication::clipboard()->setText(QString::fromStdString(program.text));
    say(*m_copied, program.file.empty()
                       ? tr("Copied: a command to run.")
                       : tr("Copied. Save it as %1; its first lines say how to run it.")
                             .arg(QString::fromStdString(program.file)));
    m_copied->show();
}

void InvitationWindow::retranslate() {
    setWindowTitle(tr("Join the lab"));
    setAccessibleName(windowTitle());
    say(*m_word, tr("Join at"));
    m_open->setText(tr("Let this network join…"));
    m_open->setAccessibleName(m_open->text());
    if (m_shown == nullptr) {
        return;
    }
    say(*m_address, QString::fromStdString(m_shown->address.toString()));
    say(*m_label, m_shown->label.empty()
                      ? QString()
                      : tr("Label: %1").arg(QString::fromStdString(m_shown->label)));
    say(*m_who, m_shown->toNetwork
                    ? tr("Whoever is in this network can join, send messages, and is seen by all "
                         "others. There is no password.")
                    : tr("Programs on this computer can join."));
    m_open->setVisible(!m_shown->toNetwork);
    say(*m_offer, m_shown->programs.empty() ? tr("Whoever joins needs the key of this lab.")
                                            : tr("A short program that joins, to copy:"));
}

}  // namespace swimscope::gui

#include "moc_invitation_window.cpp"
