#include "gui/lab/lab_window.h"

#include <QDesktopServices>
#include <QFileDialog>
#include <QMenuBar>
#include <QPushButton>
#include <QScreen>
#include <QShortcut>
#include <QStackedWidget>
#include <QUrl>

#include "engine/common/base/text_file.h"
#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/lesson/lesson_stage.h"
#include "engine/simulator/lab/limits.h"
#include "gui/lab/lab_workspace.h"
#include "gui/lab/lessons/contents_page.h"
#include "gui/lab/lessons/lesson_library.h"
#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/picture/scene_view.h"
#include "gui/lab/simulation/new_lab_dialog.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/storage/files.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/image_export.h"
#include "gui/widgets/style/projector_style.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

LabWindow::LabWindow(LessonLibrary& library)
    : m_library(library),
      m_pages(new QStackedWidget(this)),
      m_contents(new ContentsPage(library, this)),
      m_workspace(new LabWorkspace(library, this)) {
    setObjectName(QStringLiteral("labWindow"));
    setAccessibleName(tr("Lab"));
    setWindowIcon(applicationIcon());
    m_pages->addWidget(m_workspace);
    m_pages->addWidget(m_contents);
    setCentralWidget(m_pages);
    // The size of the window frame is unknown until the window is shown.
    constexpr QSize kFrameAllowance(16, 48);
    resize(QSize(1280, 760).boundedTo(screen()->availableSize() - kFrameAllowance));
    addMenus();
    addProjectorExit();
    connect(m_workspace, &LabWorkspace::modeChanged, this, [this] { showPage(*m_workspace); });
    connect(m_workspace, &LabWorkspace::contentsRequested, this, &LabWindow::openContents);
    connect(m_workspace, &LabWorkspace::lessonCompleted, this,
            [this](int index) { m_library.markDone(static_cast<std::size_t>(index)); });
    connect(m_contents, &ContentsPage::lessonRequested, this,
            [this](int index) { showOpenError(openLesson(index)); });
    connect(m_contents, &ContentsPage::freeLabRequested, this,
            [this] { showOpenError(openFreeLab()); });
    connect(m_workspace, &LabWorkspace::lessonRequested, this,
            [this](int index) { showOpenError(index < 0 ? openFreeLab() : openLesson(index)); });
    connect(new QShortcut(Qt::Key_Escape, this), &QShortcut::activated, this,
            [this] { setProjectorMode(false); });
}

QAction* LabWindow::addMenuAction(QMenu& menu, const char* name, const QString& text,
                                  const char* shortcut, const std::function<void()>& run) {
    QAction* action = menu.addAction(text, this, run);
    action->setObjectName(QLatin1String(name));
    action->setShortcut(QKeySequence(QLatin1String(shortcut)));
    // The shortcut must also work while projector mode hides the menu bar.
    addAction(action);
    return action;
}

void LabWindow::addMenus() {
    QMenu& file = *menuBar()->addMenu(tr("&File"));
    file.setToolTipsVisible(true);
    addMenuAction(file, "actionNewLab", tr("&New free lab…"), "Ctrl+N",
                  [this] { askForFreeLab(); });
    addMenuAction(file, "actionOpenRun", tr("&Open…"), "Ctrl+O", [this] {
        const QString path = chooseFileToOpen(
            *this, tr("Open"), {tr("Lab runs and scripts (*.run *.demo)"), tr("All files (*)")});
        showOpenError(path.isEmpty() ? QString() : openFile(path));
    });
    m_saveRun =
        addMenuAction(file, "actionSaveRun", tr("&Save run…"), "Ctrl+S", [this] { saveRun(); });
    file.addSeparator();
    m_exportImage = addMenuAction(file, "actionExportLabImage", tr("&Export as image…"),
                                  "Ctrl+Shift+E", [this] { exportImage(); });
    file.addSeparator();
    m_copyLesson = addMenuAction(file, "actionCopyLesson", tr("Save a &copy of this lesson…"), "",
                                 [this] { saveLessonCopy(); });
    addMenuAction(file, "actionCustomLessons", tr("Open custom lessons &folder"), "",
                  [this] { openUserLessonsFolder(); });
    file.addSeparator();
    addMenuAction(file, "actionCloseLab", tr("C&lose"), "Ctrl+W", [this] { close(); });

    QMenu& view = *menuBar()->addMenu(tr("&View"));
    m_projector = addMenuAction(view, "actionLabProjector", tr("&Projector mode"), "Shift+F11",
                                [this] { setProjectorMode(!m_isProjectorMode); });
    m_projector->setCheckable(true);
    QMenu& help = *menuBar()->addMenu(tr("&Help"));
    addMenuAction(help, "actionLabHelp", tr("Swimscope &help"), "F1",
                  [this] { Q_EMIT helpRequested(); });
}

QString LabWindow::formatTitle() const {
    if (m_pages->currentWidget() == m_contents) {
        return tr("Contents");
    }
    if (m_workspace->mode() == lab::Player::Mode::FreeLab) {
        return tr("Free lab");
    }
    return SceneLabels::localize(m_workspace->lesson().title);
}

void LabWindow::showPage(QWidget& page) {
    m_pages->setCurrentWidget(&page);
    const QString title = formatTitle();
    setWindowTitle(title.isEmpty() ? QStringLiteral("Swimscope")
                                   : title + QStringLiteral(" – Swimscope"));
    const bool isContents = &page == m_contents;
    const bool hasRun = !isContents && m_workspace->mode() != lab::Player::Mode::Steps;
    const bool hasLesson = !isContents && !m_workspace->lesson().steps.empty();
    setDisabledReason(*m_saveRun,
                      reasonIf(!hasRun, tr("Available in an exercise and in the free lab")));
    setDisabledReason(*m_exportImage, reasonIf(isContents, tr("No lesson is open")));
    setDisabledReason(*m_copyLesson, reasonIf(!hasLesson, tr("No lesson is open")));
}

void LabWindow::openContents() {
    m_workspace->playback().setPlaying(false);
    showPage(*m_contents);
    m_contents->setFocus();
}

QString LabWindow::openScript(const std::string& text, const sim::ScriptOverrides& overrides) {
    auto lesson = lab::readLesson(text, overrides);
    if (!lesson) {
        return translatePhrase(lesson.error().text);
    }
    if (lab::countNodes(lesson->script) > lab::kMaxNodes) {
        return tr("The lab shows at most %1 nodes. Run larger clusters with “swimscope-node "
                  "simulate”.")
            .arg(lab::kMaxNodes);
    }
    if (const base::Status staged = lab::stageLesson(*lesson); !staged) {
        return translatePhrase(staged.error().text);
    }
    m_workspace->openLesson(*std::move(lesson));
    return {};
}

QString LabWindow::openFreeLab(const sim::ScriptOverrides& overrides) {
    return openScript(lab::makeFreeLab()->source, overrides);
}

QString LabWindow::openLesson(int index) {
    if (index < 0 || index >= std::ssize(m_library.lessons())) {
        return tr("The lesson no longer exists.");
    }
    return openScript(m_library.lessons()[static_cast<std::size_t>(index)].lesson.source, {});
}

QString LabWindow::openFile(const QString& path, const sim::ScriptOverrides& overrides) {
    const auto text = base::readTextFile(QFile::encodeName(path).toStdString(), lab::kMaxFileBytes);
    if (!text) {
        return translatePhrase(text.error().text);
    }
    QString error;
    if (!lab::isSavedRun(*text)) {
        error = openScript(*text, overrides);
    } else if (auto saved = lab::readRun(*text)) {
        m_workspace->openRun(*std::move(saved));
    } else {
        error = translatePhrase(saved.error().text);
    }
    return error.isEmpty() ? error : tr("Cannot open %1: %2").arg(path, error);
}

void LabWindow::showOpenError(const QString& error) {
    if (!error.isEmpty()) {
        ConfirmDialog::showError(*this, tr("Cannot open lab"), error);
    }
}

void LabWindow::askForFreeLab() {
    NewLabDialog dialog(this);
    // An experiment changes one value of the open lab at a time.
    const bool isFreeLab = m_pages->currentWidget() == m_workspace &&
                           m_workspace->mode() == lab::Player::Mode::FreeLab;
    if (isFreeLab && m_workspace->lesson().steps.empty()) {
        dialog.load(lab::readFreeLabSettings(m_workspace->playback().run().cluster().options()));
    }
    if (dialog.exec() == QDialog::Accepted) {
        const auto lesson = lab::makeFreeLab(dialog.settings());
        showOpenError(lesson ? openScript(lesson->source, {})
                             : translatePhrase(lesson.error().text));
    }
}

void LabWindow::saveFile(const QString& path, const std::string& text) {
    if (const QString error = writeFile(path, QByteArray::fromStdString(text)); !error.isEmpty()) {
        ConfirmDialog::showError(*this, tr("Cannot save file"), error);
    }
}

void LabWindow::saveRun() {
    m_workspace->playback().setPlaying(false);
    const QString path =
        chooseFileToSave(*this, tr("Save run"), datedFileName({tr("lab")}) + QStringLiteral(".run"),
                         {tr("Lab runs (*.run)")});
    if (!path.isEmpty()) {
        saveFile(path, lab::writeRun(m_workspace->playback().run()));
    }
}

void LabWindow::saveLessonCopy() {
    m_library.createUserFolder();
    const lab::Lesson& lesson = m_workspace->lesson();
    const QString name =
        datedFileName({SceneLabels::localize(lesson.title)}) + QStringLiteral(".demo");
    const QString path = QFileDialog::getSaveFileName(this, tr("Save lesson copy"),
                                                      QDir(m_library.userFolder()).filePath(name),
                                                      tr("Lessons (*.demo)"));
    if (!path.isEmpty()) {
        saveFile(path, lesson.source);
    }
}

void LabWindow::exportImage() {
    m_workspace->playback().setPlaying(false);
    const QString path = chooseFileToSave(*this, tr("Export as image"),
                                          datedFileName({tr("lab")}) + QStringLiteral(".png"),
                                          {tr("PNG images (*.png)"), tr("SVG images (*.svg)")});
    if (path.isEmpty()) {
        return;
    }
    if (const QString error = prepareImageExport(m_workspace->view(), path)(); !error.isEmpty()) {
        ConfirmDialog::showError(*this, tr("Cannot save file"), error);
    }
}

void LabWindow::openUserLessonsFolder() {
    const QString folder = m_library.userFolder();
    if (!m_library.createUserFolder() || !QDesktopServices::openUrl(QUrl::fromLocalFile(folder))) {
        ConfirmDialog::showError(*this, tr("Cannot open folder"),
                                 tr("Custom lessons folder: %1").arg(folder));
    }
}

/// The button lies over the corner of the picture, because the header has no room for it.
void LabWindow::addProjectorExit() {
    m_exitProjector = makeButton(this, QStringLiteral("labExitProjector"), "flat");
    m_exitProjector->setText(tr("Exit projector mode"));
    m_exitProjector->setFocusPolicy(Qt::NoFocus);
    m_exitProjector->hide();
    connect(m_exitProjector, &QPushButton::clicked, this, [this] { setProjectorMode(false); });
    const auto place = [this] {
        constexpr int kTop = 44;
        m_exitProjector->adjustSize();
        m_exitProjector->move(width() - m_exitProjector->width() - 4, scaled(kTop));
    };
    onWidgetEvents(*this, {QEvent::Resize}, place);
    onWidgetEvents(*m_exitProjector, {QEvent::Show}, place);
}

void LabWindow::setProjectorMode(bool isOn) {
    if (m_isProjectorMode == isOn) {
        return;
    }
    m_isProjectorMode = isOn;
    m_projector->setChecked(isOn);
    m_workspace->setProjectorMode(isOn);
    setProjectorStyle(isOn);
    menuBar()->setVisible(!isOn);
    m_exitProjector->setVisible(isOn);
    setWindowState(windowState().setFlag(Qt::WindowFullScreen, isOn));
}

void LabWindow::closeEvent(QCloseEvent* event) {
    setProjectorMode(false);
    m_workspace->playback().setPlaying(false);
    QMainWindow::closeEvent(event);
    Q_EMIT closed();
}

}  // namespace swimscope::gui

#include "moc_lab_window.cpp"
