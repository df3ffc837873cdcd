#include "gui/widgets/wheel_guard.h"

#include <QComboBox>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSlider>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QVBoxLayout>
#include <QWheelEvent>

#include "gui/models/connection/key_store.h"
#include "gui/models/connection/profile_store.h"
#include "gui/pages/connect/connection_dialog.h"
#include "tests/gui/support/fake_keyring.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class WheelGuardTest : public QObject {
    Q_OBJECT

    /// Simulates one downward wheel notch over the center of the widget.
    static void turnWheelOver(QWidget& widget) {
        const QPoint middle = widget.rect().center();
        QWidget* hit = widget.childAt(middle);
        hit = hit == nullptr ? &widget : hit;
        QWheelEvent wheel(hit->mapFrom(&widget, middle), widget.mapToGlobal(middle), {}, {0, -120},
                          Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, /*inverted=*/false);
        QSpontaneKeyEvent::setSpontaneous(&wheel);
        qApp->notify(hit, &wheel);
    }

private Q_SLOTS:
    void initTestCase() { installWheelGuard(); }

    void wheelScrollsFormWithoutChangingComboBoxes() {
        QTemporaryDir directory;
        ProfileStore store(directory.path());
        FakeKeyringStore keyring;
        KeyStore vault(std::make_unique<FakeKeyring>(keyring));
        ConnectionDialog dialog(store, vault);
        dialog.editProfile({});
        dialog.findChild<QPushButton*>("moreButton")->click();
        dialog.resize(dialog.width(), 300);
        dialog.show();
        dialog.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&dialog, kTimeoutMs));
        auto& scroll = *dialog.findChild<QScrollArea*>("connectionScroll");
        QTRY_VERIFY(scroll.verticalScrollBar()->maximum() > 200);
        QWidget* focused = dialog.focusWidget();
        for (const char* name : {"timingChoice", "appChoice"}) {
            auto& choice = *dialog.findChild<QComboBox*>(QLatin1String(name));
            const int before = choice.currentIndex();
            scroll.verticalScrollBar()->setValue(0);
            turnWheelOver(choice);
            QCOMPARE(choice.currentIndex(), before);
            QVERIFY2(scroll.verticalScrollBar()->value() > 0, name);
            QCOMPARE(dialog.focusWidget(), focused);
            // The wheel must not change the value even if the combo box has the focus. This happens
            // when the user picks a value and then continues scrolling.
            choice.setFocus();
            turnWheelOver(choice);
            QCOMPARE(choice.currentIndex(), before);
            focused->setFocus();
        }
    }

    void wheelChangesSpinBoxOnlyWhenFocused() {
        QScrollArea scroll;
        auto* form = new QWidget;
        auto* column = new QVBoxLayout(form);
        auto* button = new QPushButton(form);
        auto* number = new QSpinBox(form);
        auto* slider = new QSlider(Qt::Horizontal, form);
        for (QWidget* field : std::initializer_list<QWidget*>{button, number, slider}) {
            column->addWidget(field);
        }
        number->setValue(50);
        slider->setValue(50);
        form->setFixedSize(200, 2000);
        scroll.setWidget(form);
        scroll.resize(240, 200);
        scroll.show();
        scroll.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&scroll, kTimeoutMs));
        button->setFocus();
        for (QWidget* field : std::initializer_list<QWidget*>{number, slider}) {
            scroll.verticalScrollBar()->setValue(0);
            turnWheelOver(*field);
            QVERIFY(button->hasFocus());
            QVERIFY(scroll.verticalScrollBar()->value() > 0);
        }
        QCOMPARE(number->value(), 50);
        QCOMPARE(slider->value(), 50);
        number->setFocus();
        turnWheelOver(*number);
        QCOMPARE(number->value(), 49);
        const int before = scroll.verticalScrollBar()->value();
        turnWheelOver(*scroll.verticalScrollBar());
        QVERIFY(scroll.verticalScrollBar()->value() > before);
    }
};

SWIMSCOPE_GUI_TEST(WheelGuardTest)
#include "wheel_guard_test.moc"
