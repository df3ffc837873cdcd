#pragma once

#include <QMap>
#include <QObject>
#include <QTimer>
#include <utility>

#include "gui/models/connection/key_store.h"

namespace swimscope::gui::test {

struct FakeKeyringStore {
    QMap<QString, QByteArray> entries;
    SecretService::Status forcedResult = SecretService::Status::Ok;
    int calls = 0;
};

/// In-memory replacement for the desktop keyring. The entries are kept in a separate
/// FakeKeyringStore, so that they survive a simulated application restart.
class FakeKeyring final : public SecretService {
public:
    explicit FakeKeyring(FakeKeyringStore& store) : m_store(store) {}

    void read(const QString& entry, Callback callback) override {
        const bool exists = m_store.entries.contains(entry);
        reply(std::move(callback), exists ? Status::Ok : Status::NotFound,
              m_store.entries.value(entry));
    }
    void write(const QString& entry, const QByteArray& secret, Callback callback) override {
        if (m_store.forcedResult == Status::Ok) {
            m_store.entries[entry] = secret;
        }
        reply(std::move(callback), Status::Ok, {});
    }
    void remove(const QString& entry, Callback callback) override {
        m_store.entries.remove(entry);
        reply(std::move(callback), Status::Ok, {});
    }

private:
    void reply(Callback callback, Status result, const QByteArray& secret) {
        ++m_store.calls;
        const Status actual = m_store.forcedResult == Status::Ok ? result : m_store.forcedResult;
        QTimer::singleShot(0, &m_context, [callback = std::move(callback), actual, secret] {
            callback(actual, secret);
        });
    }

    FakeKeyringStore& m_store;
    QObject m_context;
};

}  // namespace swimscope::gui::test
