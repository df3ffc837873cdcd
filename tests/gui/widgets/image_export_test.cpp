#include "gui/widgets/image_export.h"

#include <QFile>
#include <QImage>
#include <QLabel>
#include <QSvgRenderer>
#include <QTemporaryDir>
#include <QtTest>
#include <future>

#include "tests/gui/support/test_program.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/scratch_folder.h"

namespace {

QString exportImage(QWidget& widget, const QString& path) {
    return std::async(std::launch::async, swimscope::gui::prepareImageExport(widget, path)).get();
}

class ImageExportTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;

private Q_SLOTS:
    void writesPngAndSvg() {
        QLabel label(QStringLiteral("n-07 suspect"));
        label.resize(200, 80);
        const QString png = m_directory.filePath("a.png");
        QCOMPARE(exportImage(label, png), QString());
        QCOMPARE(QImage(png).size(), QSize(400, 160));
        const QString svg = m_directory.filePath("a.SVG");
        QCOMPARE(exportImage(label, svg), QString());
        const QSvgRenderer read(svg);
        QVERIFY(read.isValid());
        QCOMPARE(read.viewBox(), QRect(0, 0, 200, 80));
    }

    void fullDiskKeepsAnEarlierImage() {
        const swimscope::test::ScratchFolder folder;
        QLabel label(QStringLiteral("n-07 suspect"));
        label.resize(200, 80);
        for (const char* name : {"a.png", "a.svg"}) {
            const auto save = swimscope::gui::prepareImageExport(
                label, QString::fromStdString(folder.write(name, "earlier")));
            QVERIFY(swimscope::test::withFileSizeLimit(20, save).contains("the disk is full"));
            QCOMPARE(folder.read(name), "earlier");
        }
    }

    void reportsErrors() {
        QLabel label;
        label.resize(20, 20);
        QVERIFY(exportImage(label, m_directory.filePath("a.txt")).contains(".svg"));
        const QString nowhere = m_directory.filePath("absent/a.png");
        QVERIFY(exportImage(label, nowhere).contains(nowhere));
        QVERIFY(!QFile::exists(nowhere));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(ImageExportTest)
#include "image_export_test.moc"
