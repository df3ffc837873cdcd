#include "engine/programs/cli/output/listener_output.h"

#include "engine/programs/cli/output/json_line.h"
#include "engine/programs/cli/output/text_table.h"

namespace swimscope::cli {

std::string formatListeners(const std::vector<platform::LocalListener>& listeners, bool asJson) {
    const std::string note = "The list omits containers and dskit (Loki, Mimir, Tempo).";
    if (asJson) {
        std::vector<JsonLine> objects;
        for (const platform::LocalListener& listener : listeners) {
            objects.emplace_back()
                .add("address", listener.address)
                .add("program", listener.program);
        }
        return beginLine("listeners", std::chrono::system_clock::now())
            .addObjects("listeners", objects)
            .add("text", note)
            .finish();
    }
    const std::string title = "Possible nodes on this host (same TCP and UDP port):";
    if (listeners.empty()) {
        return title + " none found\n" + note + "\n";
    }
    std::vector<TableRow> rows{TableRow{TableCell("ADDRESS"), TableCell("PROGRAM")}};
    for (const platform::LocalListener& listener : listeners) {
        rows.push_back(
            {base::printable(listener.address),
             listener.program.empty() ? "(unknown)" : base::printable(listener.program)});
    }
    return title + "\n\n" + formatTable(rows) + "\n" + note + "\n";
}

}  // namespace swimscope::cli
