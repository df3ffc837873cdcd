#include "engine/programs/cli/terminal/event_loop.h"

#include <algorithm>
#include <csignal>
#include <iterator>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/common/platform/process.h"
#include "engine/common/platform/terminal.h"
#include "engine/common/platform/terminal_control.h"
#include "engine/programs/cli/output/feed_json.h"
#include "engine/programs/cli/terminal/console.h"
#include "engine/programs/options/text_wrap.h"

namespace swimscope::cli {

namespace {

/// Amount of pending output, in bytes, at which events and input are paused.
constexpr std::size_t kHighWater = 1 << 20;
/// Time without progress after which an interrupted program discards its remaining output.
constexpr std::chrono::seconds kFlushTimeout{1};
/// A background job polls, because a shell sends no signal if it moves a running job to the
/// foreground.
constexpr std::chrono::milliseconds kForegroundPollInterval{250};

}  // namespace

EventLoop::EventLoop(const Stdio& stdio, bool json)
    : m_stdio(stdio),
      m_json(json),
      m_isInteractive(platform::isTerminal(stdio.input)),
      m_signals(m_loop.context()),
      m_input(m_loop, stdio.input, [this] { dispatch(); }),
      m_output(m_loop, stdio.output, [this] { dispatch(); }) {
    // A closed output must lead to a graceful leave instead of killing the process.
    std::signal(SIGPIPE, SIG_IGN);
    for (const int signal : platform::terminationSignals()) {
        m_signals.add(signal);
    }
}

void EventLoop::enablePrompt(ConsolePrompt::NodeNameSource listNodeNames) {
    if (m_json || !ConsolePrompt::isSupported(m_stdio)) {
        return;
    }
    m_prompt.emplace(m_stdio, m_output, std::move(listNodeNames));
    for (const int signal : {SIGTSTP, SIGCONT, SIGWINCH}) {
        m_promptSignals.add(signal);
    }
    awaitPromptSignal();
    print("Type help to list the commands. Tab completes a word, and Ctrl+D exits.\n");
}

void EventLoop::awaitPromptSignal() {
    m_promptSignals.async_wait([this](const asio::error_code& error, int signal) {
        if (error) {
            return;
        }
        if (signal == SIGTSTP) {
            m_input.setPaused(true);
            m_prompt->suspend();
        } else if (signal == SIGWINCH) {
            m_prompt->erase();
        } else if (!isPromptInBackground()) {
            // After SIGSTOP, the shell has reset the terminal's mode.
            m_prompt->close();
        }
        awaitPromptSignal();
        dispatch();
    });
}

bool EventLoop::isPromptInBackground() const {
    return m_prompt && !platform::isForeground(m_stdio.input);
}

void EventLoop::updatePrompt() {
    if (!m_prompt) {
        return;
    }
    if (isPromptInBackground()) {
        m_prompt->release();
        m_foregroundTimer.expires_after(kForegroundPollInterval);
        m_foregroundTimer.async_wait([this](const asio::error_code& error) {
            if (!error) {
                dispatch();
            }
        });
    } else if (!wantsInput()) {
        m_prompt->close();
    } else if (!isBacklogged()) {
        m_prompt->show();
    }
}

void EventLoop::wake() {
    m_loop.post([this] { dispatch(); });
}

int EventLoop::run(session::Session& session, Handlers handlers) {
    m_session = &session;
    m_handlers = std::move(handlers);
    m_signals.async_wait([this](const asio::error_code&, int) { interrupt(); });
    wake();
    m_loop.run();
    return m_output.error();
}

void EventLoop::after(base::Duration delay, std::function<void()> work) {
    m_loop.after(delay, [this, work = std::move(work)] {
        if (!m_stopped) {
            work();
        }
    });
}

void EventLoop::setInputPaused(bool paused) {
    m_inputPaused = paused;
    wake();
}

void EventLoop::ask(const std::string& details, const std::string& question,
                    std::function<void(bool)> onAnswer) {
    const std::string text = options::wrapText(details, platform::terminalWidth(m_stdio.errors));
    const std::string label = question + " [y/N] ";
    if (m_prompt) {
        m_prompt->print(text);
        m_prompt->setQuestion(label);
    } else {
        writeText(m_stdio.errors, text + label);
    }
    m_onAnswer = std::move(onAnswer);
    wake();
}

void EventLoop::cancelQuestion() {
    if (m_prompt) {
        m_prompt->setQuestion({});
    } else if (m_onAnswer) {
        writeText(m_stdio.errors, "\n");
    }
    m_onAnswer = {};
    wake();
}

void EventLoop::answer(const std::string& text) {
    const auto onAnswer = std::exchange(m_onAnswer, {});
    cancelQuestion();
    // An approval may start a command that asks for a password.
    updatePrompt();
    onAnswer(text == "y" || text == "Y" || text == "yes");
}

void EventLoop::interrupt() {
    if (m_interrupted) {
        return;
    }
    m_interrupted = true;
    if (m_stopped) {
        giveUpIfStuck();
        return;
    }
    m_handlers.onInterrupt();
    wake();
}

void EventLoop::stop() {
    if (m_stopped) {
        return;
    }
    m_stopped = true;
    if (m_interrupted) {
        giveUpIfStuck();
    }
    wake();
}

void EventLoop::giveUpIfStuck() {
    m_loop.after(kFlushTimeout, [this, before = m_output.pending()] {
        if (m_output.pending() < before) {
            giveUpIfStuck();
        } else {
            m_loop.stop();
        }
    });
}

void EventLoop::dispatch() {
    if (m_output.error() != 0 || m_output.isHungUp()) {
        interrupt();
    }
    dispatchEvents();
    m_input.setPaused(!wantsInput());
    dispatchLines();
    updatePrompt();
    if (m_stopped && m_output.pending() == 0) {
        m_loop.stop();
    }
}

/// Takes at most one batch from the session, so that a flood of events cannot delay a signal.
void EventLoop::dispatchEvents() {
    const auto canDispatch = [this] { return !m_stopped && (m_interrupted || !isBacklogged()); };
    if (m_events.empty() && canDispatch()) {
        if (events::FeedBatch batch; m_session->takeFeed(batch)) {
            std::ranges::move(batch.records, std::back_inserter(m_events));
        }
    }
    while (!m_events.empty() && canDispatch()) {
        m_handlers.onEvent(m_events.front());
        m_events.pop_front();
        if (m_events.empty()) {
            // Check for the next batch, because its notification may already have been handled.
            wake();
        }
    }
}

bool EventLoop::wantsInput() const {
    const bool hasLineHandler = m_onAnswer || (m_handlers.onLine && !m_inputPaused);
    const bool isExiting = m_interrupted || m_stopped;
    return hasLineHandler && !isExiting && !isPromptInBackground();
}

bool EventLoop::canDispatchLine() const {
    const bool isBusy = !m_onAnswer && m_handlers.isBusy && m_handlers.isBusy();
    return wantsInput() && !isBacklogged() && !isBusy;
}

void EventLoop::dispatchLines() {
    while (canDispatchLine()) {
        const auto line = m_lines.next();
        if (!line && m_lines.hasEnded()) {
            if (m_isInteractive) {
                interrupt();
            }
            return;
        }
        if (!line) {
            const bool hasEnteredLine = m_prompt && m_prompt->readLine(m_lines);
            if (!hasEnteredLine) {
                readInput();
                return;
            }
        } else if (m_onAnswer) {
            answer(line->text);
        } else if (line->tooLong) {
            printInputError("Line too long: the limit is " + std::to_string(LineReader::kMaxLine) +
                            " bytes");
        } else if (line->text.find_first_not_of(" \t") != std::string::npos) {
            m_handlers.onLine(line->text);
        }
    }
}

void EventLoop::readInput() {
    m_input.read([this](const std::string& text) {
        if (text.empty()) {
            m_lines.markEndOfInput();
        } else if (m_prompt) {
            m_prompt->feed(text);
        } else {
            m_lines.feed(text);
        }
    });
}

bool EventLoop::isBacklogged() const {
    return m_output.pending() >= kHighWater;
}

void EventLoop::print(std::string_view text) {
    if (m_interrupted && isBacklogged()) {
        m_droppedLines += static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
    } else {
        printImportant(text);
    }
}

void EventLoop::printImportant(std::string_view text) {
    if (m_prompt) {
        m_prompt->print(text);
    } else {
        m_output.write(text);
    }
}

void EventLoop::printError(std::string_view message) {
    if (m_prompt && platform::isTerminal(m_stdio.errors)) {
        m_prompt->print(formatErrorLine(message));
    } else {
        cli::printError(m_stdio.errors, message);
    }
}

void EventLoop::printInputError(const std::string& reason) {
    const std::string masked = base::maskPossibleKeys(reason);
    if (m_json) {
        print(resultJson({.ok = false, .text = base::verbatim(masked)},
                         std::chrono::system_clock::now())
                  .finish());
    } else {
        printWrapped("failed     " + base::printable(masked) + "\n");
    }
}

void EventLoop::printConsoleHelp() {
    if (m_json) {
        print(beginLine("help", std::chrono::system_clock::now()).add("text", helpText()).finish());
    } else {
        printWrapped(helpText());
    }
}

void EventLoop::printWrapped(std::string_view text) {
    print(options::wrapText(text, platform::terminalWidth(m_stdio.output)));
}

}  // namespace swimscope::cli
