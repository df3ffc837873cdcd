#pragma once

#include <QByteArray>
#include <QMap>
#include <QObject>
#include <QString>
#include <QVector>
#include <functional>
#include <memory>
#include <vector>

#include "engine/common/base/bytes.h"

namespace swimscope::gui {

/// Interface to persistent secret storage. Calls return immediately. The callback runs later on the
/// caller's thread, unless the service has been destroyed.
class SecretService {
public:
    enum class Status { Ok, NotFound, NoService, Denied };
    using Callback = std::function<void(Status status, const QByteArray& secret)>;

    virtual ~SecretService() = default;
    virtual void read(const QString& entry, Callback callback) = 0;
    virtual void write(const QString& entry, const QByteArray& secret, Callback callback) = 0;
    virtual void remove(const QString& entry, Callback callback) = 0;
};

/// Creates a service backed by the system keyring. If there is no keyring, every call completes
/// with NoService after a few milliseconds; there is no insecure fallback.
std::unique_ptr<SecretService> makeKeyring();

/// Convert between the keys of a KeyStore and session::LiveSettings::keys.
std::vector<base::Bytes> toSessionKeys(const QVector<QByteArray>& keys);
QVector<QByteArray> toStoredKeys(const std::vector<base::Bytes>& keys);

/// Stores the gossip encryption keys of profiles in memory and, if available, in the system keyring
/// with one entry per key. Keys are never written to a file.
class KeyStore final : public QObject {
    Q_OBJECT

public:
    explicit KeyStore(std::unique_ptr<SecretService> service, QObject* parent = nullptr);
    ~KeyStore() override;

    /// Stores raw keys, primary key first. An empty list deletes the profile's keys.
    void store(const QString& profile, const QVector<QByteArray>& keys);
    /// Loads a profile's keys and emits fetched(), synchronously if they are cached.
    void fetch(const QString& profile);
    void remove(const QString& profile);
    /// Returns a warning if keys cannot be persisted, or an empty string.
    QString warning() const;

Q_SIGNALS:
    void fetched(const QString& profile, const QVector<QByteArray>& keys);
    void warningChanged();

private:
    using Status = SecretService::Status;

    void writeRemainingKeys(const QString& profile, int index, quint64 requestId);
    void removeRemainingKeys(const QString& profile, int index, quint64 requestId);
    void readRemainingKeys(const QString& profile, QVector<QByteArray> keys, quint64 requestId);
    void updateStatus(Status status);

    std::unique_ptr<SecretService> m_service;
    QMap<QString, QVector<QByteArray>> m_keys;
    /// ID of the latest request for each profile. A request in progress stops once a newer request
    /// has replaced its ID here.
    QMap<QString, quint64> m_latestRequests;
    quint64 m_lastRequestId = 0;
    Status m_status = Status::Ok;
};

}  // namespace swimscope::gui
