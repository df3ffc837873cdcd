#include "engine/common/platform/listeners.h"

#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

namespace swimscope::platform {
namespace {

/// Builds the procfs of a little-endian host.
class LocalListeners : public testing::Test {
protected:
    using List = std::vector<LocalListener>;

    void SetUp() override {
        std::filesystem::create_directories(m_root / "net");
        for (const char* table : {"tcp", "tcp6", "udp", "udp6"}) {
            std::ofstream(m_root / "net" / table) << "sl local_address\n";
        }
    }
    void TearDown() override { std::filesystem::remove_all(m_root); }

    void addSocket(const std::string& table, const std::string& local, const char* state) {
        std::ofstream(m_root / "net" / table, std::ios::app)
            << " 0: " << local << " 00000000:0000 " << state << " 0:0 0:0 0 0 0 " << ++m_inode
            << "\n";
    }
    void addListener(const std::string& local) {
        const std::string family = local.size() > 32 ? "6" : "";
        addSocket("udp" + family, local, "07");
        addSocket("tcp" + family, local, "0A");
    }
    void addOwnerOfLastSocket(const char* process, const char* name) {
        std::filesystem::create_directories(m_root / process / "fd");
        std::filesystem::create_symlink("socket:[" + std::to_string(m_inode) + "]",
                                        m_root / process / "fd/3");
        std::ofstream(m_root / process / "comm") << name << "\n";
    }

    const std::filesystem::path m_root =
        testing::TempDir() + "procfs-" + std::to_string(::getpid());
    int m_inode = 0;
};

TEST_F(LocalListeners, ListsEachAddressOnceWithItsProgram) {
    addListener("0500000A:206D");
    addOwnerOfLastSocket("7", "consul");
    addListener("00000000:1F0A");
    addListener("00000000000000000000000001000000:1228");
    EXPECT_EQ(findLocalListeners(m_root),
              (List{{"[::1]:4648", ""}, {"127.0.0.1:7946", ""}, {"10.0.0.5:8301", "consul"}}));
}

TEST_F(LocalListeners, OmitsOtherServicesAndThisProcess) {
    addListener("00000000:0035");
    addListener("0100007F:2198");
    addListener("0100007F:1F0A");
    addOwnerOfLastSocket("self", "swimscope");
    EXPECT_EQ(findLocalListeners(m_root), List{});
}

TEST_F(LocalListeners, OmitsTheEphemeralPortOfAnotherSwimscope) {
    std::filesystem::create_directories(m_root / "sys/net/ipv4");
    std::ofstream(m_root / "sys/net/ipv4/ip_local_port_range") << "32768\t60999\n";
    addListener("00000000:1F0A");
    addOwnerOfLastSocket("7", "swimscope-node");
    addListener("00000000:9000");
    addOwnerOfLastSocket("8", "swimscope-node");
    addListener("00000000:9001");
    addOwnerOfLastSocket("9", "shop");
    EXPECT_EQ(findLocalListeners(m_root),
              (List{{"127.0.0.1:7946", "swimscope-node"}, {"127.0.0.1:36865", "shop"}}));
}

TEST_F(LocalListeners, FindsATcpListenerWithoutUdp) {
    addSocket("tcp", "0500000A:1F0A", "0A");
    EXPECT_EQ(findTcpListener(7946, m_root), "10.0.0.5:7946");
    EXPECT_EQ(findTcpListener(7947, m_root), std::nullopt);
}

TEST_F(LocalListeners, RequiresUnconnectedSocketsAtOneAddress) {
    addSocket("tcp", "0100007F:1F0A", "0A");
    addSocket("udp", "0100007F:1F0A", "01");
    addSocket("udp", "0200007F:1F0A", "07");
    addSocket("tcp", "0200007F:1F0A", "01");
    EXPECT_EQ(findLocalListeners(m_root), List{});
    EXPECT_EQ(findLocalListeners(m_root / "missing"), List{});
}

TEST_F(LocalListeners, LimitsTheList) {
    for (int port = 7000; port < 7150; ++port) {
        addListener("0100007F:" + std::to_string(port));
    }
    EXPECT_EQ(findLocalListeners(m_root).size(), 100u);
}

}  // namespace
}  // namespace swimscope::platform
