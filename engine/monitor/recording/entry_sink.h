#pragma once

#include "engine/monitor/recording/entry.h"

namespace swimscope::recording {

/// Receives the entries of a live session on its engine thread.
class EntrySink {
public:
    virtual ~EntrySink() = default;

    virtual void add(Entry entry) = 0;
};

}  // namespace swimscope::recording
