#include "gui/app/controllers/decoding_controller.h"

#include <QDropEvent>
#include <QFileInfo>
#include <QMainWindow>
#include <QMimeData>
#include <QStackedWidget>
#include <QTimer>

#include "gui/app/controllers/connection_controller.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/message_inspector.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/payload/decode_as_dialog.h"
#include "gui/widgets/disabled_reason.h"

namespace swimscope::gui {

namespace {

/// Returns nothing unless every dropped item is a folder or has the name of a schema.
QStringList findDroppedSchemas(const QMimeData& data) {
    static const QStringList kSuffixes{"proto", "protoset", "desc", "pb", "binpb"};
    QStringList paths;
    for (const QUrl& url : data.urls()) {
        const QFileInfo file(url.toLocalFile());
        if (!url.isLocalFile() || !(file.isDir() || kSuffixes.contains(file.suffix()))) {
            return {};
        }
        paths << file.filePath();
    }
    return paths;
}

}  // namespace

DecodingController::DecodingController(SessionBridge& bridge, ConnectionController& connections,
                                       WindowMenus& menus, const WindowWidgets& widgets,
                                       QMainWindow& window)
    : QObject(&window), m_bridge(bridge), m_widgets(widgets), m_window(window) {
    window.installEventFilter(this);
    DecodingModel& model = bridge.decoding();
    connect(&model, &DecodingModel::edited, &connections,
            [&connections, &model] { connections.rememberDecoding(model.choices()); });
    connect(&model, &DecodingModel::loaded, widgets.status, [&widgets](const QString& error) {
        if (!error.isEmpty()) {
            widgets.status->showTemporaryMessage(error);
        }
    });
    menus.add(
        WindowMenus::Section::Decoding, {"actionProtobufTypes", tr("Protobuf &types…")},
        [this] { openDialog(); },
        [this] {
            return reasonIf(!isSessionVisible(), tr("Connect to a cluster or open a file first"));
        });
}

bool DecodingController::isSessionVisible() const {
    return m_widgets.centralStack->currentWidget() == m_widgets.pages;
}

void DecodingController::openDialog() {
    const events::MessageRef& message = m_widgets.pages->messages().inspector().message();
    const bool hasPayload = message && message->omitted == 0;
    DecodeAsDialog::openFor(m_bridge.decoding(),
                            hasPayload ? base::BytesView(*message->payload) : base::BytesView(),
                            payload::PayloadRole::Message, m_window);
}

bool DecodingController::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop) {
        return false;
    }
    auto& drop = static_cast<QDropEvent&>(*event);
    const QStringList paths = findDroppedSchemas(*drop.mimeData());
    if (paths.isEmpty() || !isSessionVisible()) {
        return false;
    }
    // A move would make the source delete the file.
    drop.setDropAction(Qt::CopyAction);
    drop.accept();
    if (event->type() == QEvent::Drop) {
        m_bridge.decoding().addPaths(paths);
        // A dialog must not block the source of the drag.
        QTimer::singleShot(0, this, &DecodingController::openDialog);
    }
    return true;
}

}  // namespace swimscope::gui

#include "moc_decoding_controller.cpp"
