#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <thread>
#include <vector>

namespace swimscope::platform {

int processId();
int parentProcessId();
/// Kills every process in the group of this process, including this process.
void killProcessGroup();
/// Returns the name of this host, or an empty string if the name is unavailable.
std::string hostName();

/// Returns the CPU time that the calling thread has used.
std::chrono::nanoseconds threadCpuTime();
/// Returns the time since boot. Unlike std::chrono::steady_clock, it includes suspends.
std::chrono::nanoseconds timeSinceBoot();

/// Returns the signals that request a graceful exit: SIGINT, SIGTERM and SIGHUP. Omits SIGHUP while
/// that signal is ignored, as under nohup.
std::vector<int> terminationSignals();

/// Starts a thread that blocks all signals, so that they reach only the application's threads.
/// Throws std::system_error if no thread can be created.
std::thread startThreadWithoutSignals(std::function<void()> work);

}  // namespace swimscope::platform
