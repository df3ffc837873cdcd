#include "engine/node/swim/gossip/broadcast_queue.h"

#include <algorithm>
#include <map>

#include <gtest/gtest.h>

#include "engine/node/swim/options.h"
#include "tests/support/vectors.h"

namespace swimscope::swim {
namespace {

SharedBytes filled(char fill, std::size_t length) {
    return SharedBytes::make(length, static_cast<std::uint8_t>(fill));
}

/// Assigns a subject ID to each name. The empty name maps to kNoSubject.
BroadcastQueue::Subject subjectForName(const std::string& name) {
    static std::map<std::string, BroadcastQueue::Subject> numbers;
    if (name.empty()) {
        return BroadcastQueue::kNoSubject;
    }
    const auto next = static_cast<BroadcastQueue::Subject>(numbers.size());
    return numbers.emplace(name, next).first->second;
}

std::vector<std::string> transmit(BroadcastQueue& queue, std::size_t overhead, std::size_t limit,
                                  std::uint32_t transmitLimit, std::size_t maxCount = 1000) {
    std::vector<base::BytesView> out;
    queue.takeForTransmit(overhead, limit, transmitLimit, maxCount, out);
    std::vector<std::string> texts;
    for (const base::BytesView bytes : out) {
        texts.push_back(std::string(1, static_cast<char>(bytes.front())) + "x" +
                        std::to_string(bytes.size()));
    }
    return texts;
}

/// Converts a JSON list. Go encodes an empty list as null.
std::vector<std::string> toStringList(const nlohmann::json& list) {
    return list.is_null() ? std::vector<std::string>{} : list.get<std::vector<std::string>>();
}

class GoldenQueue : public ::testing::TestWithParam<const char*> {};

TEST_P(GoldenQueue, MatchesMemberlistVectors) {
    const auto script = test::loadVectors(std::string(GetParam()) + "/queue.json")["vectors"];
    ASSERT_FALSE(script.empty());
    BroadcastQueue queue;
    std::map<BroadcastQueue::Ticket, std::string> tickets;
    for (const auto& step : script) {
        const std::string op = step["op"];
        if (op == "queue") {
            const std::string fill = step["fill"];
            const BroadcastQueue::Ticket ticket = tickets.size() + 1;
            tickets[ticket] = step["name"].get<std::string>() + ":" + fill;
            queue.queue(subjectForName(step["name"]), filled(fill[0], step["len"]), ticket);
        } else if (op == "get") {
            EXPECT_EQ(transmit(queue, step["overhead"], step["limit"], retransmitLimit(1, 10)),
                      toStringList(step["out"]))
                << step;
        } else if (op == "prune") {
            queue.prune(step.contains("max") ? step["max"] : step["retain"]);
        } else {
            FAIL() << "unknown step " << step;
        }
        std::vector<BroadcastQueue::TicketUpdate> updates;
        queue.takeTicketUpdates(updates);
        std::vector<std::string> finished;
        for (const auto& update : updates) {
            if (update.finished) {
                finished.push_back(tickets[update.ticket]);
            }
        }
        EXPECT_EQ(finished, toStringList(step["finished"])) << step;
        EXPECT_EQ(queue.size(), step["queued"].get<std::size_t>()) << step;
    }
}

INSTANTIATE_TEST_SUITE_P(BothGenerations, GoldenQueue, ::testing::Values("v0.2.2", "head"));

TEST(BroadcastQueue, UniqueBroadcastsAreNeverReplaced) {
    BroadcastQueue queue;
    queue.queue(BroadcastQueue::kNoSubject, filled('A', 5));
    queue.queue(BroadcastQueue::kNoSubject, filled('B', 5));
    EXPECT_EQ(queue.size(), 2u);
}

TEST(BroadcastQueue, NewBroadcastReplacesSameSubject) {
    BroadcastQueue queue;
    queue.queue(subjectForName("x"), filled('A', 5), 1);
    queue.queue(subjectForName("x"), filled('B', 5), 2);
    EXPECT_EQ(transmit(queue, 2, 100, 4), std::vector<std::string>{"Bx5"});
    std::vector<BroadcastQueue::TicketUpdate> updates;
    queue.takeTicketUpdates(updates);
    ASSERT_EQ(updates.size(), 2u);
    EXPECT_TRUE(updates[0].finished && updates[0].replaced && updates[0].ticket == 1);
    EXPECT_FALSE(updates[1].finished);
    EXPECT_EQ(updates[1].transmits, 1u);
}

TEST(BroadcastQueue, EncodesLazyEntriesOnTransmit) {
    std::string fills = "ABC";
    BroadcastQueue queue([&](BroadcastQueue::Subject subject, base::Bytes& out) {
        out.insert(out.end(), 5 + subject, static_cast<std::uint8_t>(fills[subject]));
    });
    for (BroadcastQueue::Subject subject = 0; subject < 3; ++subject) {
        queue.queueLazy(subject, 5 + subject);
    }
    EXPECT_EQ(queue.bytes(), 18u);
    EXPECT_EQ(transmit(queue, 0, 100, 4), (std::vector<std::string>{"Cx7", "Bx6", "Ax5"}));
    queue.queue(1, filled('N', 3));
    queue.releaseSubject(2);
    fills = "???";
    // Broadcast B was replaced by N. Broadcast C is unaffected by the change to `fills`, because
    // releasing its subject made the queue encode and store it.
    EXPECT_EQ(transmit(queue, 0, 10, 4), (std::vector<std::string>{"Nx3", "Cx7"}));
    EXPECT_EQ(transmit(queue, 0, 100, 2), (std::vector<std::string>{"?x5", "Nx3", "Cx7"}));
    EXPECT_TRUE(queue.empty());
}

TEST(BroadcastQueue, ReleasedSubjectStaysQueued) {
    BroadcastQueue queue;
    queue.queue(subjectForName("x"), filled('A', 5));
    queue.releaseSubject(subjectForName("x"));
    queue.releaseSubject(subjectForName("never queued"));
    queue.queue(subjectForName("x"), filled('B', 5));
    EXPECT_EQ(queue.size(), 2u);
    queue.queue(subjectForName("x"), filled('C', 5));
    EXPECT_EQ(transmit(queue, 2, 100, 4), (std::vector<std::string>{"Cx5", "Ax5"}));
}

TEST(BroadcastQueue, RespectsMaxCount) {
    BroadcastQueue queue;
    for (int i = 0; i < 10; ++i) {
        queue.queue(BroadcastQueue::kNoSubject, filled('A', 5));
    }
    EXPECT_EQ(transmit(queue, 2, 1000, 4, 3).size(), 3u);
    EXPECT_EQ(queue.size(), 10u);
}

TEST(BroadcastQueue, TakesNothingIfOverheadDoesNotFit) {
    BroadcastQueue queue;
    queue.queue(BroadcastQueue::kNoSubject, filled('A', 1));
    EXPECT_TRUE(transmit(queue, 2, 2, 4).empty());
    EXPECT_EQ(transmit(queue, 2, 3, 4).size(), 1u);
}

TEST(BroadcastQueue, PrunesMostTransmittedFirst) {
    BroadcastQueue queue;
    queue.queue(subjectForName("old"), filled('A', 5), 1);
    transmit(queue, 2, 100, 9);
    queue.queue(subjectForName("new"), filled('B', 5), 2);
    queue.prune(1);
    EXPECT_EQ(transmit(queue, 2, 100, 9), std::vector<std::string>{"Bx5"});
}

/// Returns the tickets of entries that were replaced or evicted since the last call.
std::vector<BroadcastQueue::Ticket> takeReplacedTickets(BroadcastQueue& queue) {
    std::vector<BroadcastQueue::TicketUpdate> updates;
    queue.takeTicketUpdates(updates);
    std::vector<BroadcastQueue::Ticket> tickets;
    for (const auto& update : updates) {
        if (update.finished && update.replaced) {
            tickets.push_back(update.ticket);
        }
    }
    return tickets;
}

TEST(BroadcastQueue, PlainBroadcastInvalidatesOnlyPlainOnes) {
    BroadcastQueue queue;
    const auto fillIs = [](char fill) {
        return [fill](base::BytesView older) { return older.front() == fill; };
    };
    queue.queuePlain(filled('A', 5), {}, 1);
    queue.queuePlain(filled('B', 5), {}, 2);
    queue.queue(subjectForName("a"), filled('A', 5), 3);
    queue.queue(BroadcastQueue::kNoSubject, filled('A', 5), 4);
    queue.queuePlain(filled('C', 5), fillIs('A'), 5);
    EXPECT_EQ(takeReplacedTickets(queue), std::vector<BroadcastQueue::Ticket>{1});
    EXPECT_EQ(queue.size(), 4u);
    // Entries that were already transmitted can be invalidated too.
    transmit(queue, 2, 1000, 9);
    queue.queuePlain(filled('D', 5), fillIs('B'), 6);
    EXPECT_EQ(takeReplacedTickets(queue), std::vector<BroadcastQueue::Ticket>{2});
    queue.queuePlain(filled('C', 5), {}, 7);
    EXPECT_EQ(queue.size(), 5u);
}

TEST(BroadcastQueue, ResetFinishesAllTickets) {
    BroadcastQueue queue;
    queue.queue(subjectForName("n"), filled('A', 5), 1);
    queue.queue(BroadcastQueue::kNoSubject, filled('B', 6), 2);
    queue.queuePlain(filled('C', 7), {}, 3);
    queue.reset();
    EXPECT_TRUE(queue.empty());
    auto tickets = takeReplacedTickets(queue);
    std::sort(tickets.begin(), tickets.end());
    EXPECT_EQ(tickets, (std::vector<BroadcastQueue::Ticket>{1, 2, 3}));
    queue.queue(subjectForName("n"), filled('D', 5));
    EXPECT_EQ(transmit(queue, 2, 100, 4), std::vector<std::string>{"Dx5"});
}

TEST(BroadcastQueue, DrainsCompletely) {
    BroadcastQueue queue;
    for (int i = 0; i < 500; ++i) {
        queue.queue(subjectForName("n" + std::to_string(i % 50)), filled('A', 20 + i % 7));
    }
    EXPECT_EQ(queue.size(), 50u);
    for (int i = 0; i < 1000 && !queue.empty(); ++i) {
        transmit(queue, 2, 200, 4);
    }
    EXPECT_TRUE(queue.empty());
}

TEST(BroadcastQueue, PrunesToByteLimit) {
    BroadcastQueue queue;
    queue.queue(subjectForName("old"), filled('A', 60), 1);
    transmit(queue, 2, 100, 9);
    EXPECT_EQ(queue.bytes(), 60u);
    queue.queue(subjectForName("new"), filled('B', 50), 2);
    queue.prune(10, 100);
    EXPECT_EQ(queue.bytes(), 50u);
    EXPECT_EQ(transmit(queue, 2, 100, 1), std::vector<std::string>{"Bx50"});
    EXPECT_EQ(queue.bytes(), 0u);
}

TEST(BroadcastQueue, PrefetchHasNoEffect) {
    BroadcastQueue queue;
    queue.prefetch();
    for (std::size_t i = 0; i < 100; ++i) {
        queue.queue(static_cast<BroadcastQueue::Subject>(i), filled('A', 20 + i % 3));
    }
    transmit(queue, 2, 500, 9);
    queue.prefetch();
    EXPECT_EQ(queue.size(), 100u);
    EXPECT_EQ(transmit(queue, 2, 24, 9), std::vector<std::string>{"Ax22"});
}

TEST(BroadcastQueue, DropsOversizedEntries) {
    BroadcastQueue queue;
    queue.queue(subjectForName("long"), filled('A', 60), 1);
    queue.queue(subjectForName("fits"), filled('B', 59), 2);
    queue.dropOversized(59);
    EXPECT_EQ(queue.size(), 1u);
    std::vector<BroadcastQueue::TicketUpdate> updates;
    queue.takeTicketUpdates(updates);
    ASSERT_EQ(updates.size(), 1u);
    EXPECT_EQ(updates[0].ticket, 1u);
    EXPECT_TRUE(updates[0].finished && updates[0].replaced);
}

}  // namespace
}  // namespace swimscope::swim
