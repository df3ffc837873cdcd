#include "gui/app/controllers/save_capture.h"

#include <QCoreApplication>
#include <QFile>
#include <QTime>
#include <memory>
#include <utility>

#include "gui/app/controllers/task_dialog.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/frame/status_line.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/file_dialogs.h"

namespace swimscope::gui {
namespace {

struct SaveCapture {
    Q_DECLARE_TR_FUNCTIONS(SaveCapture)
};

Confirmation describeSavedFrames(const capture::SavedFrames& saved, std::uint64_t droppedCount) {
    const auto formatCount = [](std::uint64_t count) {
        return TextFormat::number(static_cast<qint64>(count));
    };
    return {.title = SaveCapture::tr("Save capture"),
            .message = SaveCapture::tr("Save the gossip from %1 to %2?")
                           .arg(TextFormat::dayAndTime(saved.frames.front().time),
                                TextFormat::dayAndTime(saved.frames.back().time)),
            .detail =
                SaveCapture::tr("The file contains all payloads and metadata, and masks no key. "
                                "Encrypted gossip stays encrypted. Only you can read a new file."),
            .confirmLabel = SaveCapture::tr("Save…"),
            .requiredInput = {},
            .footnote = SaveCapture::tr("Frames in the file: %1. Older frames discarded: %2. "
                                        "Packets dropped by the capture: %3.")
                            .arg(formatCount(saved.frames.size()),
                                 formatCount(saved.discardedCount), formatCount(droppedCount)),
            .isDangerous = false};
}

}  // namespace

void saveCapture(QWidget& window, StatusLine& status, capture::SavedFrames saved,
                 std::uint64_t droppedCount) {
    const Confirmation question = describeSavedFrames(saved, droppedCount);
    if (!ConfirmDialog::confirm(question, &window)) {
        return;
    }
    // No output replaces a capture, so each one needs its own name.
    const QString name = datedFileName({QStringLiteral("gossip")}) +
                         QTime::currentTime().toString(QStringLiteral("-HHmmss'.pcap'"));
    const QString path = chooseFileToSave(
        window, question.title, name,
        {SaveCapture::tr("Packet captures (*.pcap)"), SaveCapture::tr("All files (*)")});
    if (path.isEmpty()) {
        return;
    }
    TaskDialog::start(
        window, SaveCapture::tr("Saving %1…").arg(path), SaveCapture::tr("Cannot save the capture"),
        [frames = std::make_shared<const capture::SavedFrames>(std::move(saved)),
         file = QFile::encodeName(path).toStdString()](const auto&) {
            const base::Status written = frames->write(file);
            return written ? QString() : translatePhrase(written.error().phrase());
        },
        [&status, path] {
            status.showTemporaryMessage(SaveCapture::tr("Capture saved to %1").arg(path));
        });
}

}  // namespace swimscope::gui
