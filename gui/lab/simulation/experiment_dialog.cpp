#include "gui/lab/simulation/experiment_dialog.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/simulation/experiment_plot.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/storage/files.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ExperimentDialog::ExperimentDialog(lab::ExperimentKind kind, const sim::ClusterOptions& cluster,
                                   QWidget* parent)
    : QDialog(parent), m_experiment(kind, cluster) {
    const lab::ExperimentInfo info = lab::describeExperiment(kind);
    setObjectName(QStringLiteral("experimentDialog"));
    setWindowTitle(translatePhrase(info.title));
    QLabel* method = makeParagraph(this, QStringLiteral("experimentMethod"));
    method->setText(translatePhrase(info.method) + u'\n' + translatePhrase(info.assignment));
    QLabel* parameters =
        makeParagraph(this, QStringLiteral("experimentParameters"), FontRole::Small, "secondary");
    parameters->setText(QString::fromStdString(m_experiment.describeParameters(translateToUtf8)));
    m_plot = new ExperimentPlot(m_experiment, this);
    m_status =
        makeParagraph(this, QStringLiteral("experimentStatus"), FontRole::Small, "secondary");
    m_export = makeButton(this, QStringLiteral("experimentExport"));
    m_export->setText(tr("Export CSV…"));
    m_export->hide();
    m_run = makeButton(this, QStringLiteral("experimentRun"), "primary");
    m_run->setText(tr("Run experiment"));
    m_run->setDefault(true);
    m_close = makeButton(this, QStringLiteral("experimentClose"));
    m_close->setText(tr("Cancel"));
    makeColumnLayout(
        this,
        {method,
         parameters,
         {m_plot, 1},
         makeRowLayout(nullptr, {{m_status, 1}, m_run, m_export, m_close}, {.spacing = 8})},
        {.margins = {16, 16, 16, 16}, .spacing = 10});

    connect(m_run, &QPushButton::clicked, this, &ExperimentDialog::start);
    connect(m_export, &QPushButton::clicked, this, &ExperimentDialog::exportCsv);
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    connect(this, &QDialog::finished, &m_timer, &QTimer::stop);
    connect(&m_timer, &QTimer::timeout, this, &ExperimentDialog::advance);
    m_run->setFocus();
}

void ExperimentDialog::start() {
    m_close->setDefault(true);
    m_close->setFocus();
    m_run->hide();
    setDisabledReason(*m_export, tr("The experiment is still running"));
    m_export->show();
    m_timer.start(0);
}

void ExperimentDialog::advance() {
    constexpr std::uint64_t kEventsPerSlice = 5'000;
    if (m_experiment.advance(kEventsPerSlice)) {
        m_timer.stop();
        showResults();
    }
    m_status->setText(translatePhrase(m_experiment.describeStatus()));
    m_plot->update();
}

void ExperimentDialog::showResults() {
    QStringList means;
    for (const lab::ExperimentPoint& point : m_experiment.points()) {
        if (const auto summary = point.summarize()) {
            means << QStringLiteral("%1: %2").arg(point.value).arg(summary->mean, 0, 'f', 1);
        }
    }
    m_plot->setAccessibleDescription(means.join(QStringLiteral(", ")));
    setDisabledReason(*m_export, {});
    m_close->setText(tr("Close"));
}

void ExperimentDialog::exportCsv() {
    const QString path = chooseFileToSave(*this, tr("Export CSV"),
                                          datedFileName({windowTitle()}) + QStringLiteral(".csv"),
                                          {tr("CSV files (*.csv)")});
    if (path.isEmpty()) {
        return;
    }
    const QString error = writeFile(path, QByteArray::fromStdString(m_experiment.formatCsv()));
    if (!error.isEmpty()) {
        ConfirmDialog::showError(*this, tr("Cannot save file"), error);
    }
}

}  // namespace swimscope::gui

#include "moc_experiment_dialog.cpp"
