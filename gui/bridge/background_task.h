#pragma once

#include <QFutureWatcher>
#include <QPromise>
#include <QThreadPool>
#include <memory>
#include <type_traits>
#include <utility>

namespace swimscope::gui {

/// Runs `job` in `pool` and passes its result to `done` on the GUI thread. `done` is not called if
/// `context` has been destroyed or the job was removed from the pool. Call it on the GUI thread.
template <typename Job, typename Done>
void runInBackground(QThreadPool& pool, Job job, QObject& context, Done done) {
    using Result = std::invoke_result_t<Job&>;
    auto promise = std::make_shared<QPromise<Result>>();
    auto* watcher = new QFutureWatcher<Result>(&context);
    QObject::connect(watcher, &QFutureWatcherBase::finished, &context,
                     [watcher, done = std::move(done)]() mutable {
                         watcher->deleteLater();
                         if (!watcher->isCanceled()) {
                             done(watcher->future().takeResult());
                         }
                     });
    watcher->setFuture(promise->future());
    promise->start();
    pool.start([promise = std::move(promise), job = std::move(job)]() mutable {
        promise->addResult(job());
        promise->finish();
    });
}

}  // namespace swimscope::gui
