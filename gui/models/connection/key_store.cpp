#include "gui/models/connection/key_store.h"

#include <QTimer>
#include <utility>

#ifdef SWIMSCOPE_HAS_KEYCHAIN
#include <qt6keychain/keychain.h>
#endif

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

/// Upper bound on keys per profile, in case a faulty service returns a value for every entry.
constexpr int kMaxKeys = 64;

QString entryName(const QString& profile, int index) {
    return QStringLiteral("%1/%2").arg(profile).arg(index);
}

#ifdef SWIMSCOPE_HAS_KEYCHAIN

SecretService::Status toStatus(QKeychain::Error error) {
    switch (error) {
        case QKeychain::NoError:
            return SecretService::Status::Ok;
        case QKeychain::EntryNotFound:
            return SecretService::Status::NotFound;
        case QKeychain::AccessDenied:
        case QKeychain::AccessDeniedByUser:
        case QKeychain::CouldNotDeleteEntry:
            return SecretService::Status::Denied;
        default:
            break;
    }
    // QtKeychain has no specific error code for a missing D-Bus session bus, so treat all other
    // errors as an unavailable keyring.
    return SecretService::Status::NoService;
}

class Keyring final : public SecretService {
public:
    void read(const QString& entry, Callback callback) override {
        auto* job = new QKeychain::ReadPasswordJob(kService);
        startJob(job, entry, [job, callback = std::move(callback)](Status status) {
            callback(status, status == Status::Ok ? job->binaryData() : QByteArray());
        });
    }
    void write(const QString& entry, const QByteArray& secret, Callback callback) override {
        auto* job = new QKeychain::WritePasswordJob(kService);
        job->setBinaryData(secret);
        startJob(job, entry,
                 [callback = std::move(callback)](Status status) { callback(status, {}); });
    }
    void remove(const QString& entry, Callback callback) override {
        startJob(new QKeychain::DeletePasswordJob(kService), entry,
                 [callback = std::move(callback)](Status status) { callback(status, {}); });
    }

private:
    const QString kService = QStringLiteral("swimscope");

    void startJob(QKeychain::Job* job, const QString& entry, std::function<void(Status)> callback) {
        job->setInsecureFallback(false);
        job->setKey(entry);
        QObject::connect(job, &QKeychain::Job::finished, &m_context,
                         [callback = std::move(callback)](QKeychain::Job* done) {
                             callback(toStatus(done->error()));
                         });
        job->start();
    }

    /// Context object for the signal connections. Destroying it disconnects the pending callbacks.
    /// The keychain jobs delete themselves.
    QObject m_context;
};

#else

/// The keyring of a build without QtKeychain.
class Keyring final : public SecretService {
public:
    void read(const QString&, Callback callback) override { fail(std::move(callback)); }
    void write(const QString&, const QByteArray&, Callback callback) override {
        fail(std::move(callback));
    }
    void remove(const QString&, Callback callback) override { fail(std::move(callback)); }

private:
    void fail(Callback callback) {
        QTimer::singleShot(0, &m_context,
                           [done = std::move(callback)] { done(Status::NoService, {}); });
    }

    QObject m_context;
};

#endif

}  // namespace

std::unique_ptr<SecretService> makeKeyring() {
    return std::make_unique<Keyring>();
}

std::vector<base::Bytes> toSessionKeys(const QVector<QByteArray>& keys) {
    std::vector<base::Bytes> converted;
    for (const QByteArray& key : keys) {
        converted.push_back(base::toBytes(toBytesView(key)));
    }
    return converted;
}

QVector<QByteArray> toStoredKeys(const std::vector<base::Bytes>& keys) {
    QVector<QByteArray> converted;
    for (const base::Bytes& key : keys) {
        converted << toByteArray(key);
    }
    return converted;
}

KeyStore::KeyStore(std::unique_ptr<SecretService> service, QObject* parent)
    : QObject(parent), m_service(std::move(service)) {}

KeyStore::~KeyStore() {
    for (QVector<QByteArray>& keys : m_keys) {
        for (QByteArray& key : keys) {
            key.fill('\0');
        }
    }
}

void KeyStore::store(const QString& profile, const QVector<QByteArray>& keys) {
    m_keys[profile] = keys.mid(0, kMaxKeys);
    m_latestRequests[profile] = ++m_lastRequestId;
    writeRemainingKeys(profile, 0, m_lastRequestId);
}

void KeyStore::fetch(const QString& profile) {
    if (m_keys.contains(profile)) {
        Q_EMIT fetched(profile, m_keys.value(profile));
        return;
    }
    m_latestRequests[profile] = ++m_lastRequestId;
    readRemainingKeys(profile, {}, m_lastRequestId);
}

void KeyStore::remove(const QString& profile) {
    store(profile, {});
    m_keys.remove(profile);
}

QString KeyStore::warning() const {
    switch (m_status) {
        case Status::NoService:
            return tr("No system keyring is available. The key is kept in memory until you quit.");
        case Status::Denied:
            return tr("Keyring access was denied. The key is kept in memory until you quit.");
        case Status::Ok:
        case Status::NotFound:
            break;
    }
    return {};
}

void KeyStore::writeRemainingKeys(const QString& profile, int index, quint64 requestId) {
    const QVector<QByteArray> keys = m_keys.value(profile);
    if (index >= keys.size()) {
        removeRemainingKeys(profile, index, requestId);
        return;
    }
    m_service->write(entryName(profile, index), keys.at(index),
                     [this, profile, index, requestId](Status status, const QByteArray&) {
                         updateStatus(status);
                         if (status == Status::Ok && m_latestRequests.value(profile) == requestId) {
                             writeRemainingKeys(profile, index + 1, requestId);
                         }
                     });
}

void KeyStore::removeRemainingKeys(const QString& profile, int index, quint64 requestId) {
    if (index >= kMaxKeys) {
        return;
    }
    // Read the entry first to find out whether it exists. The result of a deletion cannot show
    // this, because keyrings report the deletion of a missing entry in different ways.
    m_service->read(entryName(profile, index), [this, profile, index, requestId](
                                                   Status status, const QByteArray&) {
        if (status != Status::Ok || m_latestRequests.value(profile) != requestId) {
            return;
        }
        m_service->remove(entryName(profile, index), [this, profile, index, requestId](
                                                         Status removed, const QByteArray&) {
            updateStatus(removed);
            if (removed == Status::Ok && m_latestRequests.value(profile) == requestId) {
                removeRemainingKeys(profile, index + 1, requestId);
            }
        });
    });
}

void KeyStore::readRemainingKeys(const QString& profile, QVector<QByteArray> keys,
                                 quint64 requestId) {
    const QString entry = entryName(profile, static_cast<int>(keys.size()));
    m_service->read(entry,
                    [this, profile, keys, requestId](Status status, const QByteArray& key) mutable {
                        if (m_latestRequests.value(profile) != requestId) {
                            return;
                        }
                        if (status == Status::Ok && keys.size() < kMaxKeys) {
                            keys << key;
                            readRemainingKeys(profile, keys, requestId);
                            return;
                        }
                        if (status == Status::Ok || status == Status::NotFound) {
                            m_keys[profile] = keys;
                        }
                        updateStatus(status);
                        Q_EMIT fetched(profile, keys);
                    });
}

void KeyStore::updateStatus(Status status) {
    const Status current = status == Status::NotFound ? Status::Ok : status;
    if (current != m_status) {
        m_status = current;
        Q_EMIT warningChanged();
    }
}

}  // namespace swimscope::gui

#include "moc_key_store.cpp"
