#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>

#include "engine/common/net/loop.h"
#include "engine/monitor/session/session.h"
#include "engine/programs/cli/terminal/async_stream.h"
#include "engine/programs/cli/terminal/console_prompt.h"
#include "engine/programs/cli/terminal/line_reader.h"
#include "engine/programs/cli/terminal/write_text.h"

namespace swimscope::cli {

/// The main loop of every command that runs a session. It dispatches session events, input lines,
/// timers and termination signals on the thread that calls run().
///
/// A slow reader never blocks the loop. While the output is backlogged, events and input are
/// paused, and the session's bounded queue absorbs the events. Signals and timers still run.
class EventLoop {
public:
    struct Handlers {
        std::function<void(const events::FeedRecord&)> onEvent;
        /// Receives each input line that is not blank. If empty, the input is not read.
        std::function<void(const std::string&)> onLine;
        /// Called once, by the first interrupt(). It must lead to stop().
        std::function<void()> onInterrupt;
        /// Delays `onLine` while it returns true. The prompt stays open. Call wake() afterward.
        std::function<bool()> isBusy = {};
    };

    /// Installs the signal handlers. Throws std::system_error if no file descriptor is available.
    EventLoop(const Stdio& stdio, bool json);

    /// Reads the input with a ConsolePrompt, if the output is text and the terminal supports that.
    void enablePrompt(ConsolePrompt::NodeNameSource listNodeNames);

    /// Makes the loop take the events of the session. Thread-safe.
    void wake();
    /// Runs until stop() is called and the output is written. Returns the errno value of a failed
    /// write, or 0.
    int run(session::Session& session, Handlers handlers);
    /// Calls `work` after `delay`, unless stop() is called first.
    void after(base::Duration delay, std::function<void()> work);
    base::Instant now() const { return m_loop.now(); }
    /// Returns true if the input is a terminal.
    bool isInteractive() const { return m_isInteractive; }
    void setInputPaused(bool paused);
    /// Prints the lines of `details` and a yes-or-no question. The next input line is the answer,
    /// even if the input is paused.
    void ask(const std::string& details, const std::string& question,
             std::function<void(bool isYes)> onAnswer);
    /// Withdraws the open question, if any.
    void cancelQuestion();

    /// Begins an exit that a stuck reader cannot prevent. From now on, events are no longer paused,
    /// output that exceeds the backlog is dropped, and run() gives up on a reader that accepts
    /// nothing for a second. A signal, a failed write, a closed output and the end of terminal
    /// input also call this.
    void interrupt();
    bool isInterrupted() const { return m_interrupted; }
    /// Stops calling the handlers.
    void stop();

    void print(std::string_view text);
    /// Prints `text` even if the output is backlogged after interrupt().
    void printImportant(std::string_view text);
    /// Like cli::printError(), but keeps the input line intact.
    void printError(std::string_view message);
    /// Prints a failed result for an input line that is not a valid command.
    void printInputError(const std::string& reason);
    void printConsoleHelp();
    /// Like print(), but breaks lines between words on a terminal.
    void printWrapped(std::string_view text);
    bool isBacklogged() const;
    std::size_t droppedLineCount() const { return m_droppedLines; }

private:
    void dispatch();
    void dispatchEvents();
    bool canDispatchLine() const;
    void dispatchLines();
    bool wantsInput() const;
    void readInput();
    void answer(const std::string& text);
    bool isPromptInBackground() const;
    void updatePrompt();
    void awaitPromptSignal();
    void giveUpIfStuck();

    const Stdio m_stdio;
    const bool m_json;
    const bool m_isInteractive;
    net::Loop m_loop;
    asio::signal_set m_signals;
    AsyncStream m_input;
    AsyncStream m_output;
    std::optional<ConsolePrompt> m_prompt;
    asio::signal_set m_promptSignals{m_loop.context()};
    asio::steady_timer m_foregroundTimer{m_loop.context()};
    LineReader m_lines;
    session::Session* m_session = nullptr;
    Handlers m_handlers;
    std::function<void(bool)> m_onAnswer;
    /// Events that were taken from the session but not dispatched yet.
    std::deque<events::FeedRecord> m_events;
    std::size_t m_droppedLines = 0;
    bool m_inputPaused = false;
    bool m_interrupted = false;
    bool m_stopped = false;
};

}  // namespace swimscope::cli
