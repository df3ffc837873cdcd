#include "gui/pages/payload/decode_as_dialog.h"

#include <QFile>
#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTreeWidget>
#include <ranges>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/payload/compressed_payload.h"
#include "engine/payload/payload_tree.h"
#include "engine/payload/type_suggestions.h"
#include "gui/models/common/text_format.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kMaxSuggestionsPerRole = 30;
constexpr std::size_t kMaxSuggestionPreviewBytes = 5000;
constexpr qsizetype kMaxShownSchemaProblems = 3;
/// In pixels at 100% zoom.
constexpr int kDecodeDialogWidth = 760;
constexpr int kDecodeDialogHeight = 520;
constexpr int kChoiceListHeight = 96;

QString describeAssignedRole(const std::string& role) {
    const std::optional<payload::PayloadTarget> target = payload::PayloadTarget::parse(role);
    if (!target) {
        return DecodeAsDialog::tr("Field %1").arg(TextFormat::escapeName(role));
    }
    if (target->role == payload::PayloadRole::Message && target->typeByte) {
        return DecodeAsDialog::tr("Messages with the type byte %1").arg(int{*target->typeByte});
    }
    // In the order of PayloadRole.
    const QStringList names{DecodeAsDialog::tr("All messages"), DecodeAsDialog::tr("Metadata"),
                            DecodeAsDialog::tr("Application state"),
                            DecodeAsDialog::tr("Ack payloads")};
    const QString& name = names[static_cast<qsizetype>(target->role)];
    return target->typeByte ? DecodeAsDialog::tr("%1 with the type byte %2")
                                  .arg(name)
                                  .arg(int{*target->typeByte})
                            : name;
}

}  // namespace

DecodeAsDialog::DecodeAsDialog(DecodingModel& model, base::BytesView bytes,
                               payload::PayloadRole role, QWidget* parent)
    : QDialog(parent),
      m_model(model),
      m_bytes(payload::decompressPayload(bytes).value_or(base::toBytes(bytes))),
      m_role(role) {
    setObjectName(QStringLiteral("decodeAsDialog"));
    setWindowTitle(m_bytes.empty() ? tr("Protobuf types") : tr("Decode as"));
    setAccessibleName(windowTitle());
    m_worker.setMaxThreadCount(1);
    QLabel* title = makeLabel(this, QStringLiteral("decodeAsTitle"), FontRole::Title);
    title->setText(windowTitle());
    QLayout* choices = makeChoices();
    m_suggestionPane = makeWidget<QWidget>(this, QStringLiteral("suggestionPane"));
    makeColumnLayout(m_suggestionPane, {makeSuggestions()});
    m_suggestionPane->setVisible(!m_bytes.empty());
    QPushButton* close = makeButton(this, QStringLiteral("decodeAsClose"));
    close->setText(tr("Close"));
    m_apply = makeButton(this, QStringLiteral("decodeAsApply"), "primary");
    m_apply->setText(tr("Apply"));
    m_apply->setDefault(true);
    m_apply->setVisible(!m_bytes.empty());
    makeColumnLayout(this,
                     {title,
                      choices,
                      {m_suggestionPane, 1},
                      makeRowLayout(nullptr, {Stretch{}, close, m_apply}, {.spacing = 8})},
                     {.margins = {20, 16, 20, 16}, .spacing = 10});
    resize(scaled(kDecodeDialogWidth), m_bytes.empty() ? 0 : scaled(kDecodeDialogHeight));

    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_apply, &QPushButton::clicked, this, &DecodeAsDialog::apply);
    connect(&model, &DecodingModel::edited, this, &DecodeAsDialog::showChoices);
    connect(&model, &DecodingModel::loaded, this, &DecodeAsDialog::showChoices);
    connect(&model, &DecodingModel::schemaChanged, this, &DecodeAsDialog::findSuggestions);
    showChoices();
    findSuggestions();
}

void DecodeAsDialog::openFor(DecodingModel& model, base::BytesView bytes, payload::PayloadRole role,
                             QWidget& parent) {
    auto* dialog = new DecodeAsDialog(model, bytes, role, parent.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

QLayout* DecodeAsDialog::makeChoices() {
    m_choices = makeWidget<QListWidget>(this, QStringLiteral("schemaChoices"));
    m_choices->setAccessibleName(tr("Files and assigned types"));
    m_choices->setTextElideMode(Qt::ElideMiddle);
    m_choices->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_choices->setFixedHeight(scaled(kChoiceListHeight) * (m_bytes.empty() ? 2 : 1));
    QLabel* heading =
        makeLabel(this, QStringLiteral("schemaChoicesTitle"), FontRole::SmallStrong, "secondary");
    heading->setText(m_choices->accessibleName());
    m_problems = makeParagraph(this, QStringLiteral("schemaProblems"), FontRole::Small, "error");
    m_problems->setTextInteractionFlags(Qt::TextSelectableByMouse);
    const auto addButton = [this](const char* name, const QString& text) {
        QPushButton* button = makeButton(this, QLatin1String(name));
        button->setText(text);
        button->setAutoDefault(false);
        return button;
    };
    const auto addPath = [this](const QString& path) {
        if (!path.isEmpty()) {
            m_model.addPaths({path});
        }
    };
    QPushButton* addFile = addButton("addSchemaFile", tr("Add file…"));
    connect(addFile, &QPushButton::clicked, this, [this, addPath] {
        addPath(chooseFileToOpen(*this, tr("Add protobuf types"),
                                 {tr("Protobuf schemas (*.proto *.protoset *.desc *.pb *.binpb)"),
                                  tr("All files (*)")}));
    });
    QPushButton* addFolder = addButton("addSchemaFolder", tr("Add folder…"));
    connect(addFolder, &QPushButton::clicked, this,
            [this, addPath] { addPath(chooseFolder(*this, tr("Add protobuf types"))); });
    m_remove = addButton("removeSchemaChoice", tr("Remove"));
    connect(m_remove, &QPushButton::clicked, this, &DecodeAsDialog::removeChoice);
    connect(m_choices, &QListWidget::currentRowChanged, this, [this](int row) {
        setDisabledReason(*m_remove, reasonIf(row < 0, tr("Select a file or a type first")));
    });
    QLayout* buttons =
        makeColumnLayout(nullptr, {addFile, addFolder, m_remove, Stretch{}}, {.spacing = 4});
    return makeColumnLayout(
        nullptr,
        {heading, makeRowLayout(nullptr, {{m_choices, 1}, buttons}, {.spacing = 8}), m_problems},
        {.spacing = 4});
}

QLayout* DecodeAsDialog::makeSuggestions() {
    m_hint = makeParagraph(m_suggestionPane, QStringLiteral("suggestionHint"),
                           FontRole::SmallStrong, "secondary");
    m_list = makeWidget<QTreeWidget>(m_suggestionPane, QStringLiteral("suggestionList"));
    m_list->setAccessibleName(tr("Types that fit"));
    m_list->setHeaderLabels({tr("Type"), tr("Applies to"), tr("Explained")});
    m_list->setRootIsDecorated(false);
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(2, QHeaderView::ResizeToContents);
    m_preview = makeWidget<QPlainTextEdit>(m_suggestionPane, QStringLiteral("suggestionPreview"));
    m_preview->setAccessibleName(tr("Preview"));
    m_preview->setReadOnly(true);
    m_preview->setTabChangesFocus(true);
    m_preview->setFont(fontForRole(FontRole::Mono));
    connect(m_list, &QTreeWidget::currentItemChanged, this, &DecodeAsDialog::showPreview);
    connect(m_list, &QTreeWidget::itemDoubleClicked, this, &DecodeAsDialog::apply);
    return makeColumnLayout(nullptr, {m_hint, {m_list, 1}, {m_preview, 1}}, {.spacing = 4});
}

void DecodeAsDialog::showChoices() {
    m_choices->clear();
    for (const std::string& path : m_model.choices().protoPaths) {
        m_choices->addItem(TextFormat::escapeName(path));
    }
    for (const std::string& assignment : m_model.choices().protoTypes) {
        const std::string name = assignment.substr(assignment.rfind('=') + 1);
        m_choices->addItem(
            tr("%1: %2").arg(describeAssignedRole(payload::findAssignedRole(assignment)),
                             TextFormat::escapeName(name)));
    }
    setDisabledReason(*m_remove, tr("Select a file or a type first"));
    const QStringList problems = m_model.problems();
    QStringList shown = problems.mid(0, kMaxShownSchemaProblems);
    if (shown.size() < problems.size()) {
        shown << tr("Further errors: %1").arg(problems.size() - shown.size());
    }
    setTextOrHide(*m_problems, shown.join(u'\n'));
}

void DecodeAsDialog::removeChoice() {
    const DecodingChoices choices = m_model.choices();
    const auto row = static_cast<std::size_t>(m_choices->currentRow());
    if (row < choices.protoPaths.size()) {
        m_model.removePath(choices.protoPaths[row]);
    } else if (row - choices.protoPaths.size() < choices.protoTypes.size()) {
        m_model.removeAssignment(choices.protoTypes[row - choices.protoPaths.size()]);
    }
}

void DecodeAsDialog::findSuggestions() {
    showSuggestions({});
    m_schema = m_model.schema();
    if (!m_schema || m_bytes.empty()) {
        m_hint->setText(
            tr("Add the program's .proto files to see the types that fit this payload."));
        return;
    }
    m_hint->setText(tr("Searching…"));
    m_worker.start([this, schema = m_schema] {
        std::vector<Suggestion> suggestions;
        std::map<std::string, int> counts;
        for (const payload::TypeSuggestion& found :
             payload::suggestTypes(m_bytes, {schema, m_role})) {
            ++counts[found.role];
            if (counts[found.role] > kMaxSuggestionsPerRole) {
                continue;
            }
            const QString share =
                tr("%1 of %2 B").arg(found.explainedBytes).arg(found.content.size());
            suggestions.push_back({found.toAssignment(),
                                   {QString::fromStdString(found.type->name),
                                    describeAssignedRole(found.role), share},
                                   found.content,
                                   found.type});
        }
        QMetaObject::invokeMethod(this, [this, schema, suggestions] {
            if (schema == m_schema) {
                showSuggestions(suggestions);
            }
        });
    });
}

void DecodeAsDialog::showSuggestions(std::vector<Suggestion> suggestions) {
    m_list->clear();
    m_suggestions = std::move(suggestions);
    for (const Suggestion& suggestion : m_suggestions) {
        m_list->addTopLevelItem(new QTreeWidgetItem(suggestion.cells));
    }
    m_hint->setText(
        m_suggestions.empty()
            ? tr("No type of these files fits this payload.")
            : tr("Types that fit this payload. Only the program's code shows which one is right."));
    m_list->setCurrentItem(m_list->topLevelItem(0));
    showPreview();
}

void DecodeAsDialog::showPreview() {
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem());
    setDisabledReason(*m_apply, reasonIf(row < 0, tr("Select a type first")));
    if (row < 0) {
        m_preview->clear();
        return;
    }
    const Suggestion& suggestion = m_suggestions[static_cast<std::size_t>(row)];
    const payload::PayloadCodec codec = payload::makeProtobufCodec(suggestion.type);
    const json::Value tree = payload::expandFields(
        codec, *codec.decode(suggestion.content, payload::PayloadForm::Typed), suggestion.content);
    const std::string text =
        base::truncateText(json::write(tree, json::Layout::Indented), kMaxSuggestionPreviewBytes);
    m_preview->setPlainText(QString::fromStdString(base::maskKnownKeys(text)));
}

void DecodeAsDialog::apply() {
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem());
    if (row >= 0) {
        m_model.assignType(m_suggestions[static_cast<std::size_t>(row)].assignment);
        accept();
    }
}

bool mayBeProtobuf(base::BytesView bytes, const payload::PayloadSchema& schema) {
    using Format = payload::DecodedPayload::Format;
    if (bytes.empty()) {
        return false;
    }
    const payload::DecodedPayload decoded =
        payload::decodePayload(bytes, payload::PayloadForm::Outer, schema);
    // The tag of a string in field 1 is a line break.
    const bool mayBeStrings =
        decoded.format == Format::Text && (decoded.typeByte || bytes.front() == '\n');
    const bool isBinary = decoded.format == Format::Protobuf || decoded.format == Format::Binary;
    return isBinary || mayBeStrings || decoded.unfitType != nullptr;
}

}  // namespace swimscope::gui

#include "moc_decode_as_dialog.cpp"
