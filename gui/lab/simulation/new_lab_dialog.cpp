#include "gui/lab/simulation/new_lab_dialog.h"

#include <QComboBox>
#include <QFormLayout>
#include <QPushButton>
#include <QSpinBox>

#include "gui/lab/picture/scene_labels.h"
#include "gui/models/common/engine_text.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

NewLabDialog::NewLabDialog(QWidget* parent) : QDialog(parent), m_form(new QFormLayout) {
    setObjectName(QStringLiteral("newLabDialog"));
    setWindowTitle(tr("New free lab"));
    m_form->setSpacing(8);
    m_protocol = addList("newLabProtocol", tr("Protocol"));
    for (const sim::Protocol protocol : sim::kProtocols) {
        m_protocol->addItem(SceneLabels::nameProtocol(protocol));
    }
    m_timing = addList("newLabTiming", tr("Timing"));
    m_timing->addItem(QStringLiteral("lan"), static_cast<int>(swim::Timing::Lan));
    m_timing->addItem(QStringLiteral("wan"), static_cast<int>(swim::Timing::Wan));
    m_timing->addItem(QStringLiteral("local"), static_cast<int>(swim::Timing::Local));
    for (const lab::FreeLabParameter& parameter : lab::listFreeLabParameters({})) {
        addNumber(parameter);
    }
    m_numbers.at("retransmitMult")
        ->setToolTip(tr("Each of N nodes sends an update RetransmitMult × ⌈log₁₀(N + 1)⌉ times"));

    QPushButton* cancel = makeButton(this, QStringLiteral("newLabCancel"));
    cancel->setText(tr("Cancel"));
    QPushButton* start = makeButton(this, QStringLiteral("newLabStart"), "primary");
    start->setText(tr("Start"));
    start->setDefault(true);
    makeColumnLayout(this,
                     {m_form, makeRowLayout(nullptr, {Stretch{}, cancel, start}, {.spacing = 8})},
                     {.margins = {20, 16, 20, 16}, .spacing = 16});

    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(start, &QPushButton::clicked, this, &QDialog::accept);
    connect(m_timing, &QComboBox::currentIndexChanged, this, &NewLabDialog::loadPreset);
    connect(m_protocol, &QComboBox::currentIndexChanged, this, &NewLabDialog::enableOptions);
    onWidgetEvents(*this, {QEvent::Show},
                   [this] { m_numbers.at("nodes")->setFocus(Qt::TabFocusReason); });
    enableOptions();
}

void NewLabDialog::addNumber(const lab::FreeLabParameter& parameter) {
    QString name = QString::fromStdString(std::string(parameter.key));
    name[0] = name[0].toUpper();
    auto* field = makeWidget<QSpinBox>(this, QStringLiteral("newLab") + name);
    field->setRange(parameter.minimum, parameter.maximum);
    field->setSingleStep(parameter.step);
    field->setValue(parameter.defaultValue);
    m_form->addRow(translatePhrase(parameter.label), field);
    m_numbers[parameter.key] = field;
}

QComboBox* NewLabDialog::addList(const char* name, const QString& label) {
    auto* list = makeWidget<QComboBox>(this, QLatin1String(name));
    m_form->addRow(label, list);
    return list;
}

lab::FreeLabSettings NewLabDialog::settings() const {
    lab::FreeLabSettings current{
        sim::kProtocols[static_cast<std::size_t>(m_protocol->currentIndex())],
        static_cast<swim::Timing>(m_timing->currentData().toInt())};
    for (const auto& [key, field] : m_numbers) {
        current.values.emplace(key, field->value());
    }
    return current;
}

void NewLabDialog::load(const lab::FreeLabSettings& initial) {
    m_protocol->setCurrentIndex(static_cast<int>(initial.protocol));
    m_timing->setCurrentIndex(m_timing->findData(static_cast<int>(initial.timing)));
    for (const auto& [key, value] : initial.values) {
        m_numbers.at(key)->setValue(value);
    }
}

void NewLabDialog::loadPreset() {
    for (const lab::FreeLabParameter& parameter : lab::listFreeLabParameters(settings())) {
        if (parameter.isNodeOption()) {
            QSpinBox& field = *m_numbers.at(parameter.key);
            field.setRange(parameter.minimum, parameter.maximum);
            field.setValue(parameter.defaultValue);
        }
    }
}

void NewLabDialog::enableOptions() {
    for (const lab::FreeLabParameter& parameter : lab::listFreeLabParameters(settings())) {
        QSpinBox* field = m_numbers.at(parameter.key);
        // An enabled field keeps its own tooltip.
        if (field->isEnabled() != parameter.disabledReason.empty()) {
            const QString reason = translatePhrase(parameter.disabledReason);
            setDisabledReason(*field, reason);
            setDisabledReason(*m_form->labelForField(field), reason);
        }
    }
}

}  // namespace swimscope::gui

#include "moc_new_lab_dialog.cpp"
