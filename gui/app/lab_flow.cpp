#include "gui/app/lab_flow.h"

#include <QDesktopServices>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <QSaveFile>
#include <QUrl>
#include <algorithm>
#include <utility>

#include "engine/base/text_file.h"
#include "engine/session/limits.h"
#include "engine/session/live/address_choice.h"
#include "gui/bridge/lesson_library.h"
#include "gui/bridge/session_bridge.h"
#include "gui/lab/lessons/lesson_text.h"
#include "gui/lab/runs/new_lab_dialog.h"
#include "gui/models/engine_text.h"
#include "gui/views/file_choice.h"
#include "gui/views/picture_export.h"

namespace swimscope::gui {

namespace {

/// Saved runs begin so; no script does.
constexpr QByteArrayView kRunHead = "swimscope run ";

/// Of IPv4 alone: an address is read aloud and typed.
QList<LabNetwork> networksHere() {
    QList<LabNetwork> networks;
    for (const session::InterfaceAddress& own : session::namedAddresses()) {
        if (own.ip.isV4() && !own.ip.isLoopback() && !own.ip.isLinkLocal()) {
            networks << LabNetwork{QString::fromStdString(own.ip.toString()),
                                   QString::fromStdString(own.interface)};
        }
    }
    return networks;
}

}  // namespace

LabFlow::LabFlow(SessionBridge& bridge, LessonLibrary& lessons, QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_lessons(lessons),
      m_window(window),
      m_history(bridge.lab()) {
    connect(&bridge.labBridge(), &LabBridge::saved, this, &LabFlow::write);
}

QString LabFlow::start(const LabRequest& request) {
    ConnectionSettings settings;
    settings.lab = request;
    QString error = m_bridge.start(settings);
    if (error.isEmpty()) {
        m_request = request;
        Q_EMIT started();
    }
    return error;
}

void LabFlow::startOrSay(const LabRequest& request) {
    const QString error = start(request);
    if (!error.isEmpty()) {
        QMessageBox::warning(
            &m_window, tr("Not opened"),
            request.title.isEmpty() ? error : tr("%1: %2").arg(request.title, error));
    }
}

void LabFlow::startNodes(int nodes) {
    LabRequest request;
    request.nodes = nodes;
    startOrSay(request);
}

void LabFlow::startLesson(int lesson) {
    const auto& lessons = m_lessons.lessons();
    if (lesson < 0 || static_cast<std::size_t>(lesson) >= lessons.size()) {
        return;
    }
    LabRequest request;
    request.title = LessonText::of(lessons[static_cast<std::size_t>(lesson)].title);
    request.script = lessons[static_cast<std::size_t>(lesson)].script;
    startOrSay(request);
}

std::optional<std::size_t> LabFlow::lesson() const {
    const auto& lessons = m_lessons.lessons();
    const auto shown = std::find_if(lessons.begin(), lessons.end(), [this](const Lesson& lesson) {
        return !m_request.script.isEmpty() && lesson.script == m_request.script;
    });
    return shown == lessons.end()
               ? std::nullopt
               : std::optional(static_cast<std::size_t>(shown - lessons.begin()));
}

std::optional<int> LabFlow::nextLesson() const {
    const auto& lessons = m_lessons.lessons();
    const auto shown = lesson();
    const bool last =
        !shown || *shown + 1 == lessons.size() || lessons[*shown + 1].own != lessons[*shown].own;
    return last ? std::nullopt : std::optional(static_cast<int>(*shown) + 1);
}

QString LabFlow::title() const {
    const auto shown = lesson();
    return shown ? LessonText::of(m_lessons.lessons()[*shown].title) : m_request.title;
}

void LabFlow::ask() {
    propose(m_request);
}

void LabFlow::askForNetwork() {
    LabRequest request = m_request;
    request.live = true;
    const QList<LabNetwork> networks = networksHere();
    request.bind = networks.isEmpty() ? request.bind : networks.first().address;
    propose(request);
}

void LabFlow::propose(const LabRequest& proposed) {
    NewLabDialog dialog(networksHere(), &m_window);
    dialog.edit(proposed);
    if (dialog.exec() == QDialog::Accepted) {
        startOrSay(dialog.request());
    }
}

QString LabFlow::read(const QString& path, LabRequest& request) {
    const auto read =
        base::readTextFile(QFile::encodeName(path).toStdString(), session::kMaxScriptFile);
    if (!read) {
        return engineText(read.error().sentence());
    }
    QByteArray text = QByteArray::fromStdString(*read);
    request.title = QFileInfo(path).completeBaseName();
    (text.startsWith(kRunHead) ? request.savedRun : request.script) = std::move(text);
    return {};
}

void LabFlow::open(const QString& path) {
    const QString chosen =
        !path.isEmpty()
            ? path
            : chooseFileToOpen(m_window, tr("Open a lab run or script"),
                               {tr("Lab runs and scripts (*.run *.demo)"), tr("All files (*)")});
    if (chosen.isEmpty()) {
        return;
    }
    LabRequest request;
    const QString error = read(chosen, request);
    if (!error.isEmpty()) {
        QMessageBox::warning(&m_window, tr("Not opened"), error);
        return;
    }
    startOrSay(request);
}

QString LabFlow::nameOfLab() const {
    return title().isEmpty() ? tr("lab") : title();
}

bool LabFlow::writeFile(const QString& path, const QByteArray& bytes) {
    QSaveFile file(path);
    if (file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.commit()) {
        return true;
    }
    QMessageBox::warning(&m_window, tr("Not saved"),
                         tr("%1 cannot be written: %2").arg(path, file.errorString()));
    return false;
}

void LabFlow::save() {
    m_savePath = chooseFileToSave(m_window, tr("Save the run"),
                                  datedFileName({nameOfLab()}) + QStringLiteral(".run"),
                                  {tr("Lab runs (*.run)")});
    if (!m_savePath.isEmpty()) {
        m_bridge.labBridge().save();
    }
}

void LabFlow::write(const QByteArray& text) {
    const QString path = std::exchange(m_savePath, {});
    if (!path.isEmpty() && writeFile(path, text)) {
        Q_EMIT done(tr("The run is saved in %1").arg(path));
    }
}

void LabFlow::copyScript() {
    m_lessons.makeOwnFolder();
    const QString name = title().isEmpty() ? tr("lesson") : title();
    const QString path = QFileDialog::getSaveFileName(
        &m_window, tr("Copy this lesson"),
        QStringLiteral("%1/%2.demo").arg(m_lessons.ownFolder(), name), tr("Lessons (*.demo)"));
    if (!path.isEmpty() && writeFile(path, m_request.script)) {
        Q_EMIT done(tr("The lesson is a text file in %1").arg(path));
    }
}

void LabFlow::showOwnLessons() {
    const QString folder = m_lessons.ownFolder();
    if (!m_lessons.makeOwnFolder() || !QDesktopServices::openUrl(QUrl::fromLocalFile(folder))) {
        Q_EMIT done(tr("Your own lessons are kept in %1").arg(folder));
    }
}

void LabFlow::exportView(QWidget& view, const QStringList& words) {
    const QString path = chooseFileToSave(m_window, tr("Export this view"),
                                          datedFileName(words) + QStringLiteral(".png"),
                                          {tr("Pictures (*.png *.svg)")});
    if (path.isEmpty()) {
        return;
    }
    const QString error = exportPicture(view, path);
    if (error.isEmpty()) {
        Q_EMIT done(tr("The picture is saved in %1").arg(path));
    } else {
        QMessageBox::warning(&m_window, tr("Not saved"), error);
    }
}

void LabFlow::exportCounters() {
    const QString path =
        chooseFileToSave(m_window, tr("Export the counters"),
                         datedFileName({nameOfLab(), tr("counters")}) + QStringLiteral(".csv"),
                         {tr("Tables (*.csv)")});
    if (!path.isEmpty() && writeFile(path, m_history.csv())) {
        Q_EMIT done(tr("The counters are saved in %1").arg(path));
    }
}

}  // namespace swimscope::gui

#include "moc_lab_flow.cpp"
