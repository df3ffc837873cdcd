#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <string>

namespace swimscope::test {

/// A new folder, which the destructor deletes with its contents.
class ScratchFolder {
public:
    ScratchFolder() {
        if (::mkdtemp(m_path.data()) == nullptr) {
            throw std::runtime_error("Cannot create " + m_path);
        }
    }
    ScratchFolder(const ScratchFolder&) = delete;
    ~ScratchFolder() { std::filesystem::remove_all(m_path); }

    const std::string& path() const { return m_path; }
    std::string operator/(const std::string& name) const { return m_path + "/" + name; }
    std::ptrdiff_t countFiles() const {
        return std::distance(std::filesystem::directory_iterator(m_path), {});
    }
    std::string read(const std::string& name) const {
        std::ostringstream text;
        text << std::ifstream(*this / name, std::ios::binary).rdbuf();
        return text.str();
    }
    /// Creates a file and returns its path.
    std::string write(const std::string& name, const std::string& text) const {
        std::ofstream(*this / name, std::ios::binary) << text;
        return *this / name;
    }

private:
    std::string m_path =
        std::filesystem::temp_directory_path() / ("swimscope-test-" + std::string(6, 'X'));
};

}  // namespace swimscope::test
