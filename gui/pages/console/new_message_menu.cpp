#include "gui/pages/console/new_message_menu.h"

#include <map>

#include "engine/payload/type_suggestions.h"

namespace swimscope::gui {

namespace {

/// More types are grouped by their package.
constexpr std::size_t kMaxUngroupedTypes = 20;

}  // namespace

NewMessageMenu::NewMessageMenu(QWidget* parent) : QMenu(parent) {
    setObjectName(QStringLiteral("newMessageMenu"));
    setAccessibleName(tr("Message types"));
    connect(this, &QMenu::aboutToShow, this, &NewMessageMenu::fill);
}

void NewMessageMenu::addType(QMenu& menu, const QString& text, const payload::MessageType& type,
                             std::optional<std::uint8_t> typeByte) {
    // The action keeps the schema, into which `type` points.
    menu.addAction(text, this, [this, schema = m_schema, &type, typeByte] {
        Q_EMIT messageChosen(payload::formatNewMessage(type, typeByte));
    });
}

void NewMessageMenu::fill() {
    clear();
    qDeleteAll(findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    if (!m_schema) {
        return;
    }
    for (const auto& [target, type] : m_schema->assignedTypes()) {
        if (target.role == payload::PayloadRole::Message) {
            const QString name = QString::fromStdString(type->name);
            addType(*this,
                    target.typeByte ? tr("%1 (type byte %2)").arg(name).arg(int{*target.typeByte})
                                    : name,
                    *type, target.typeByte);
        }
    }
    QMenu* others = isEmpty() ? this : addMenu(tr("All types"));
    const std::vector<const payload::MessageType*> types = m_schema->listTypes();
    std::map<std::string, QMenu*> groups;
    for (const payload::MessageType* type : types) {
        const std::size_t dot = type->name.rfind('.');
        QMenu* menu = others;
        if (types.size() > kMaxUngroupedTypes && dot != std::string::npos) {
            QMenu*& group = groups[type->name.substr(0, dot)];
            if (group == nullptr) {
                group = others->addMenu(QString::fromStdString(type->name.substr(0, dot)));
            }
            menu = group;
        }
        addType(*menu, QString::fromStdString(type->name), *type, std::nullopt);
    }
}

}  // namespace swimscope::gui

#include "moc_new_message_menu.cpp"
