#include "gui/app/controllers/lab_controller.h"

#include <QDesktopServices>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QSaveFile>
#include <QUrl>
#include <algorithm>
#include <utility>

#include "engine/base/text_file.h"
#include "engine/session/limits.h"
#include "engine/session/live/address_choice.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/task_dialog.h"
#include "gui/bridge/lesson_library.h"
#include "gui/bridge/session_bridge.h"
#include "gui/lab/lessons/lesson_handout.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/runs/new_lab_dialog.h"
#include "gui/models/common/engine_text.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/image_export.h"

namespace swimscope::gui {

namespace {

/// Prefix that distinguishes a saved run from a script.
constexpr QByteArrayView kSavedRunPrefix = "swimscope run ";

/// Lists the IPv4 addresses of this host on which a classroom lab can listen. IPv6 addresses are
/// omitted, because they are too long for an instructor to dictate and for students to type.
QList<LabNetwork> listLocalNetworks() {
    QList<LabNetwork> networks;
    for (const session::InterfaceAddress& address : session::listInterfaceAddresses()) {
        if (address.ip.isV4() && !address.ip.isLoopback() && !address.ip.isLinkLocal()) {
            networks << LabNetwork{QString::fromStdString(address.ip.toString()),
                                   QString::fromStdString(address.interface)};
        }
    }
    return networks;
}

}  // namespace

LabController::LabController(SessionBridge& bridge, LessonLibrary& lessons, QWidget& window)
    : QObject(&window), m_bridge(bridge), m_lessons(lessons), m_window(window) {
    connect(&bridge.labBridge(), &LabBridge::saved, this, &LabController::writeSavedRun);
}

QString LabController::start(const LabRequest& request) {
    ConnectionSettings settings;
    settings.lab = request;
    QString error = m_bridge.start(settings);
    if (error.isEmpty()) {
        m_request = request;
        Q_EMIT started();
    }
    return error;
}

void LabController::startOrShowError(const LabRequest& request) {
    if (!confirmEndMonitoring(m_bridge, &m_window)) {
        return;
    }
    const QString error = start(request);
    if (!error.isEmpty()) {
        ConfirmDialog::showError(
            m_window, tr("Cannot open lab"),
            request.title.isEmpty() ? error : tr("%1: %2").arg(request.title, error));
    }
}

void LabController::startWithNodeCount(int nodes) {
    LabRequest request;
    request.nodes = nodes;
    startOrShowError(request);
}

void LabController::startLesson(int lessonIndex) {
    const auto& lessons = m_lessons.lessons();
    if (lessonIndex < 0 || static_cast<std::size_t>(lessonIndex) >= lessons.size()) {
        return;
    }
    LabRequest request;
    request.title =
        LessonText::localize(lessons[static_cast<std::size_t>(lessonIndex)].parsed.title);
    request.script = lessons[static_cast<std::size_t>(lessonIndex)].script;
    startOrShowError(request);
}

std::optional<std::size_t> LabController::currentLessonIndex() const {
    const auto& lessons = m_lessons.lessons();
    const auto current = std::find_if(lessons.begin(), lessons.end(), [this](const Lesson& lesson) {
        return !m_request.script.isEmpty() && lesson.script == m_request.script;
    });
    return current == lessons.end()
               ? std::nullopt
               : std::optional(static_cast<std::size_t>(current - lessons.begin()));
}

std::optional<int> LabController::nextLesson() const {
    const auto& lessons = m_lessons.lessons();
    const auto current = currentLessonIndex();
    const bool last = !current || *current + 1 == lessons.size() ||
                      lessons[*current + 1].isUserLesson != lessons[*current].isUserLesson;
    return last ? std::nullopt : std::optional(static_cast<int>(*current) + 1);
}

QString LabController::title() const {
    const auto current = currentLessonIndex();
    return current ? LessonText::localize(m_lessons.lessons()[*current].parsed.title)
                   : m_request.title;
}

void LabController::openNewLabDialog() {
    execNewLabDialog(m_request);
}

void LabController::openNetworkLabDialog() {
    LabRequest request = m_request;
    request.live = true;
    const QList<LabNetwork> networks = listLocalNetworks();
    request.bind = networks.isEmpty() ? request.bind : networks.first().address;
    execNewLabDialog(request);
}

void LabController::execNewLabDialog(const LabRequest& initial) {
    NewLabDialog dialog(listLocalNetworks(), &m_window);
    dialog.setRequest(initial);
    if (dialog.exec() == QDialog::Accepted) {
        startOrShowError(dialog.request());
    }
}

QString LabController::loadFile(const QString& path, LabRequest& request) {
    const auto contents =
        base::readTextFile(QFile::encodeName(path).toStdString(), session::kMaxScriptFile);
    if (!contents) {
        return translatePhrase(contents.error().phrase());
    }
    QByteArray text = QByteArray::fromStdString(*contents);
    request.title = QFileInfo(path).completeBaseName();
    (text.startsWith(kSavedRunPrefix) ? request.savedRun : request.script) = std::move(text);
    return {};
}

void LabController::open(const QString& path) {
    LabRequest request;
    const QString error = loadFile(path, request);
    if (!error.isEmpty()) {
        ConfirmDialog::showError(m_window, tr("Cannot open lab"), error);
        return;
    }
    startOrShowError(request);
}

bool LabController::writeFile(const QString& path, const QByteArray& bytes) {
    QSaveFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.commit()) {
        return true;
    }
    ConfirmDialog::showError(m_window, tr("Cannot save file"),
                             tr("Cannot write %1: %2").arg(path, file.errorString()));
    return false;
}

void LabController::save() {
    const QString name = title().isEmpty() ? tr("lab") : title();
    m_savePath =
        chooseFileToSave(m_window, tr("Save lab run"),
                         datedFileName({name}) + QStringLiteral(".run"), {tr("Lab runs (*.run)")});
    if (!m_savePath.isEmpty()) {
        m_bridge.labBridge().save();
    }
}

void LabController::writeSavedRun(const QByteArray& text) {
    const QString path = std::exchange(m_savePath, {});
    if (!path.isEmpty() && writeFile(path, text)) {
        Q_EMIT statusMessage(tr("Lab run saved to %1").arg(path));
    }
}

void LabController::saveScriptCopy() {
    m_lessons.createUserFolder();
    const QString name = title().isEmpty() ? tr("lesson") : title();
    const QString path = QFileDialog::getSaveFileName(
        &m_window, tr("Save lesson copy"),
        QStringLiteral("%1/%2.demo").arg(m_lessons.userFolder(), name), tr("Lessons (*.demo)"));
    if (!path.isEmpty() && writeFile(path, m_request.script)) {
        Q_EMIT statusMessage(tr("Lesson saved to %1").arg(path));
    }
}

void LabController::exportHandout() {
    const auto script = m_bridge.lab().frame().script;
    const QString path = chooseFileToSave(m_window, tr("Export handout"),
                                          datedFileName({title()}) + QStringLiteral(".html"),
                                          {tr("HTML files (*.html)")});
    if (!path.isEmpty() && writeFile(path, LessonHandout::toHtml(*script).toUtf8())) {
        Q_EMIT statusMessage(tr("Handout saved to %1").arg(path));
    }
}

void LabController::openUserLessonsFolder() {
    const QString folder = m_lessons.userFolder();
    if (!m_lessons.createUserFolder() || !QDesktopServices::openUrl(QUrl::fromLocalFile(folder))) {
        Q_EMIT statusMessage(tr("Custom lessons folder: %1").arg(folder));
    }
}

void LabController::exportView(QWidget& view, const QStringList& nameParts) {
    const QString path = chooseFileToSave(m_window, tr("Export as image"),
                                          datedFileName(nameParts) + QStringLiteral(".png"),
                                          {tr("PNG images (*.png)"), tr("SVG images (*.svg)")});
    if (path.isEmpty()) {
        return;
    }
    TaskDialog::start(
        m_window, tr("Exporting to %1…").arg(path), tr("Cannot save file"),
        [save = prepareImageExport(view, path)](const auto&) { return save(); },
        [this, path] { Q_EMIT statusMessage(tr("Image saved to %1").arg(path)); });
}

}  // namespace swimscope::gui

#include "moc_lab_controller.cpp"
