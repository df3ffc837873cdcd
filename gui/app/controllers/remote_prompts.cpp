#include "gui/app/controllers/remote_prompts.h"

#include <QApplication>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

RemotePrompts::RemotePrompts(QWidget& window) : m_window(window) {
    connect(&m_askpass, &AskpassServer::requested, this, &RemotePrompts::showRequest);
}

ConnectionSettings RemotePrompts::prepare(ConnectionSettings settings) {
    m_command = settings.routeText();
    m_usesKube = settings.kube() != nullptr;
    if (settings.isRemote()) {
        settings.askpassEnvironment = m_askpass.listen();
    }
    return settings;
}

ConfirmDialog* RemotePrompts::open(Confirmation question) {
    // In Kubernetes, the user approves a change to the pod that the detail names, not a command.
    if (m_usesKube) {
        question.footnote = tr("Command: %1").arg(m_command);
    } else {
        question.command = m_command;
    }
    // A previous prompt is about to be deleted, so it cannot be the parent.
    QWidget* parent = QApplication::activeModalWidget();
    auto* dialog = new ConfirmDialog(
        question, parent == nullptr || qobject_cast<ConfirmDialog*>(parent) ? &m_window : parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setModal(true);
    dialog->show();
    return dialog;
}

void RemotePrompts::showApproval(const events::ConnectionState& state) {
    using Approval = events::ConnectionState::Approval;
    const QString text = state.approval == Approval::None ? QString() : translatePhrase(state.text);
    if (m_approvalText == text) {
        return;
    }
    m_approvalText = text;
    if (m_approvalDialog) {
        m_approvalDialog->disconnect(this);
        m_approvalDialog->deleteLater();
    }
    if (text.isEmpty()) {
        return;
    }
    m_approvalDialog =
        state.approval == Approval::Upload
            ? open({tr("Upload"), tr("Upload swimscope-node?"), text, tr("Upload"), {}})
            : open({tr("Debug container"),
                    tr("Add a debug container?"),
                    text,
                    tr("Add container"),
                    {}});
    connect(m_approvalDialog, &QDialog::accepted, this, &RemotePrompts::approved);
    connect(m_approvalDialog, &QDialog::rejected, this, &RemotePrompts::declined);
}

void RemotePrompts::showRequest(AskpassRequest* request) {
    using Kind = AskpassRequest::Kind;
    Confirmation question{
        tr("Authentication"), tr("Authentication required"), request->prompt, tr("Connect"), {}};
    question.cancelLabel = tr("Cancel");
    question.asksForSecret = request->kind == Kind::Secret;
    if (request->kind == Kind::Confirmation) {
        question.message = tr("Trust the remote host?");
        // The dialog does not wrap a fingerprint that has its own line.
        question.detail.replace(QLatin1String(" SHA256:"), QLatin1String("\nSHA256:"));
    } else if (request->kind == Kind::Notice) {
        question.confirmLabel.clear();
    } else if (request->isRepeated) {
        question.message = tr("Authentication failed. Try again.");
    }
    ConfirmDialog* dialog = open(question);
    connect(dialog, &QDialog::accepted, request, [request, dialog] {
        request->reply(request->kind == Kind::Secret ? dialog->input() : QStringLiteral("yes"));
    });
    connect(dialog, &QDialog::rejected, this, &RemotePrompts::authenticationCanceled);
    connect(dialog, &QObject::destroyed, request, &QObject::deleteLater);
    connect(request, &QObject::destroyed, dialog, [this, dialog, kind = request->kind] {
        if (dialog->isVisible() && kind != Kind::Notice) {
            Q_EMIT authenticationAbandoned();
        }
        dialog->deleteLater();
    });
}

}  // namespace swimscope::gui

#include "moc_remote_prompts.cpp"
