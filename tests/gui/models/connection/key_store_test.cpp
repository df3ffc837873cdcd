#include "gui/models/connection/key_store.h"

#include <QSignalSpy>

#include "tests/gui/support/fake_keyring.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class KeyStoreTest : public QObject {
    Q_OBJECT

    using Keys = QVector<QByteArray>;
    static std::unique_ptr<KeyStore> makeKeyStore(FakeKeyringStore& keyring) {
        return std::make_unique<KeyStore>(std::make_unique<FakeKeyring>(keyring));
    }
    static Keys fetch(KeyStore& store, const QString& profile) {
        QSignalSpy fetched(&store, &KeyStore::fetched);
        store.fetch(profile);
        if (fetched.isEmpty() && !fetched.wait(kTimeoutMs)) {
            return {"timed out"};
        }
        return fetched.first().at(1).value<Keys>();
    }

private Q_SLOTS:
    void persistsKeys() {
        FakeKeyringStore keyring;
        auto store = makeKeyStore(keyring);
        store->store("a", {"first", "second"});
        QCOMPARE(fetch(*store, "a"), (Keys{"first", "second"}));
        QTRY_COMPARE(keyring.entries.size(), 2);
        store = makeKeyStore(keyring);
        QCOMPARE(fetch(*store, "a"), (Keys{"first", "second"}));
        QCOMPARE(fetch(*store, "b"), Keys());
        QCOMPARE(store->warning(), QString());
    }

    void removesObsoleteKeys() {
        FakeKeyringStore keyring;
        auto store = makeKeyStore(keyring);
        store->store("a", {"1", "2", "3"});
        QTRY_COMPARE(keyring.entries.size(), 3);
        store->store("a", {"4"});
        QTRY_COMPARE(keyring.entries.size(), 1);
        QCOMPARE(keyring.entries.first(), QByteArray("4"));
        store->remove("a");
        QTRY_VERIFY(keyring.entries.isEmpty());
        QCOMPARE(fetch(*store, "a"), Keys());
    }

    void latestRequestWins() {
        FakeKeyringStore keyring;
        auto store = makeKeyStore(keyring);
        store->store("a", {"1", "2", "3"});
        store->store("a", {"4", "5"});
        QTRY_COMPARE(keyring.entries.value("a/1"), QByteArray("5"));
        QTRY_COMPARE(keyring.entries.size(), 2);
        QCOMPARE(keyring.entries.value("a/0"), QByteArray("4"));
    }

    void warnsWhenKeysCannotBePersisted_data() {
        QTest::addColumn<int>("trouble");
        QTest::newRow("no service") << int(SecretService::Status::NoService);
        QTest::newRow("refused") << int(SecretService::Status::Denied);
    }
    void warnsWhenKeysCannotBePersisted() {
        QFETCH(int, trouble);
        FakeKeyringStore keyring;
        keyring.forcedResult = SecretService::Status(trouble);
        auto store = makeKeyStore(keyring);
        QSignalSpy warned(store.get(), &KeyStore::warningChanged);
        store->store("a", {"first"});
        QTRY_COMPARE(warned.count(), 1);
        QVERIFY(store->warning().endsWith("The key is kept in memory until you quit."));
        QCOMPARE(fetch(*store, "a"), Keys{"first"});
        QVERIFY(keyring.entries.isEmpty());
        QCOMPARE(fetch(*store, "b"), Keys());
    }

    void skipsCallbacksAfterDestruction() {
        FakeKeyringStore keyring;
        auto store = makeKeyStore(keyring);
        store->store("a", {"first"});
        store.reset();
        QCoreApplication::processEvents();
        QCOMPARE(keyring.calls, 1);
    }

    void worksWithoutSystemKeyring() {
        // Use an address with no bus, as on a headless host.
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent/bus");
        KeyStore store(makeKeyring());
        QSignalSpy warned(&store, &KeyStore::warningChanged);
        store.store("swimscope-test", {QByteArray(16, 'k')});
        QTRY_VERIFY(!warned.isEmpty());
        QCOMPARE(store.warning(),
                 KeyStore::tr(
                     "No system keyring is available. The key is kept in memory until you quit."));
        QCOMPARE(fetch(store, "swimscope-test"), Keys{QByteArray(16, 'k')});
        QCOMPARE(fetch(store, "swimscope-other"), Keys());
    }
};

SWIMSCOPE_GUI_TEST(KeyStoreTest)
#include "key_store_test.moc"
