#include "gui/lab/runs/option_panel.h"

#include <QComboBox>
#include <QCompleter>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QSignalBlocker>
#include <QStringListModel>
#include <algorithm>

#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// Legend icon that shows the line style used for one run in the charts.
class LineSample final : public QWidget {
public:
    LineSample(int index, QWidget* parent) : QWidget(parent), m_index(index) {
        setFixedSize(scaled(30), scaled(14));
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        paintSeriesSample(painter, QRectF(rect()).adjusted(1, 0, -1, 0),
                          m_index == 0 ? TimeSeries() : TimeSeries::makeReference({}));
    }

private:
    int m_index;
};

QStringList optionNames(const sim::LabFrame& frame) {
    QStringList names{QStringLiteral("timing")};
    if (frame.options != nullptr) {
        for (const auto& [name, value] : *frame.options) {
            names << QString::fromStdString(name);
        }
    }
    return names;
}

}  // namespace

OptionPanel::OptionPanel(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("optionPanel"));
    m_baselineLabel = makeLabel(this, QStringLiteral("compareBaseline"), FontRole::BodyStrong);
    m_baselineLabel->setText(tr("This run"));
    m_variantLabel = makeLabel(this, QStringLiteral("compareVariant"), FontRole::BodyStrong);
    m_variantLabel->setText(tr("vs."));
    m_presets = makeWidget<QComboBox>(this, QStringLiteral("comparePreset"));
    m_presets->setAccessibleName(tr("Comparison preset"));
    m_variantLabel->setBuddy(m_presets);
    m_options = makeWidget<QLineEdit>(this, QStringLiteral("compareOptions"));
    m_options->setAccessibleName(tr("Options for the other run"));
    m_options->setPlaceholderText(tr("suspicionMult 6, gossipNodes 2"));
    m_completer = new QCompleter(this);
    m_completer->setModel(new QStringListModel(m_completer));
    m_completer->setCaseSensitivity(Qt::CaseInsensitive);
    m_options->setCompleter(m_completer);
    m_compare = makeButton(this, QStringLiteral("compareStart"), "primary");
    m_compare->setText(tr("Compare"));
    m_compare->setAccessibleName(tr("Compare with these options"));
    m_stop = makeButton(this, QStringLiteral("compareStop"), "flat");
    m_stop->setText(tr("Stop comparing"));
    m_errorLabel = makeParagraph(this, QStringLiteral("compareError"), FontRole::Small, "error");
    m_errorLabel->hide();

    auto* row = makeRowLayout(nullptr,
                              {new LineSample(0, this),
                               m_baselineLabel,
                               Spacing{12},
                               new LineSample(1, this),
                               m_variantLabel,
                               m_presets,
                               {m_options, 1},
                               m_compare,
                               m_stop},
                              {.spacing = 8});
    row->addStretch();
    makeColumnLayout(this, {row, m_errorLabel}, {.margins = {12, 8, 12, 8}, .spacing = 4});
    connect(m_presets, &QComboBox::activated, this, &OptionPanel::onPresetSelected);
    connect(m_options, &QLineEdit::textEdited, this, &OptionPanel::onTextEdited);
    connect(m_options, &QLineEdit::returnPressed, this, &OptionPanel::compareWithCustomOptions);
    connect(m_compare, &QPushButton::clicked, this, &OptionPanel::compareWithCustomOptions);
    connect(m_stop, &QPushButton::clicked, this,
            [this] { m_model.requestCommand(sim::StopComparison{}); });
    connect(&model, &LabModel::frameChanged, this, &OptionPanel::onFrame);
    populatePresets();
    showOptions({});
    onFrame();
}

/// Applies the selected preset. The first row is not a preset and stops the comparison. The last
/// row lets the user type custom options.
void OptionPanel::onPresetSelected(int row) {
    const auto presets = ComparisonFormatter::presets();
    const bool isCustom = row == m_presets->count() - 1;
    m_options->setVisible(isCustom);
    m_compare->setVisible(isCustom);
    showError({});
    if (isCustom) {
        m_options->setFocus();
    } else if (row == 0) {
        m_model.requestCommand(sim::StopComparison{});
    } else {
        m_model.requestCommand(
            makeComparisonCommand(presets[static_cast<std::size_t>(row - 1)].options));
    }
}

void OptionPanel::onTextEdited() {
    QString error;
    const auto& known = m_model.frame().options;
    ComparisonFormatter::parseOverrides(m_options->text(), known ? *known : sim::LabOptions{},
                                        error);
    setStyleProperty(*m_options, "validity", error.isEmpty() ? "valid" : "incomplete");
    showError({});
}

void OptionPanel::compareWithCustomOptions() {
    QString error;
    const auto& known = m_model.frame().options;
    const OptionOverrides options = ComparisonFormatter::parseOverrides(
        m_options->text(), known ? *known : sim::LabOptions{}, error);
    setStyleProperty(*m_options, "validity", error.isEmpty() ? "valid" : "wrong");
    showError(error);
    if (!error.isEmpty()) {
        return;
    }
    m_model.requestCommand(makeComparisonCommand(options));
}

void OptionPanel::showError(const QString& error) {
    setTextOrHide(*m_errorLabel, error);
    m_options->setAccessibleDescription(error);
}

void OptionPanel::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    const auto& comparison = frame.comparison;
    m_stop->setVisible(comparison != nullptr);
    const OptionOverrides options =
        comparison ? ComparisonFormatter::extractOverrides(*comparison) : OptionOverrides{};
    if (options != m_overrides) {
        showOptions(options);
    }
    auto* names = qobject_cast<QStringListModel*>(m_completer->model());
    if (frame.options != nullptr && names->rowCount() <= 1) {
        names->setStringList(optionNames(frame));
    }
}

void OptionPanel::showOptions(const OptionOverrides& options) {
    m_overrides = options;
    const auto presets = ComparisonFormatter::presets();
    int row = options.isEmpty() ? 0 : m_presets->count() - 1;
    for (std::size_t i = 0; i < presets.size(); ++i) {
        row = presets[i].options == options ? static_cast<int>(i) + 1 : row;
    }
    const QSignalBlocker blocker(m_presets);
    m_presets->setCurrentIndex(row);
    const bool isCustom = row == m_presets->count() - 1;
    m_options->setVisible(isCustom);
    m_compare->setVisible(isCustom);
    if (isCustom) {
        m_options->setText(ComparisonFormatter::formatOverrides(options));
    }
}

void OptionPanel::populatePresets() {
    const QSignalBlocker blocker(m_presets);
    const int row = std::max(m_presets->currentIndex(), 0);
    m_presets->clear();
    m_presets->addItem(tr("None"));
    for (const ComparisonFormatter::Preset& preset : ComparisonFormatter::presets()) {
        m_presets->addItem(preset.name);
    }
    m_presets->addItem(tr("Custom options…"));
    m_presets->setCurrentIndex(row);
}

}  // namespace swimscope::gui

#include "moc_option_panel.cpp"
