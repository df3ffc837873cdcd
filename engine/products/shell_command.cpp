#include "engine/products/shell_command.h"

#include "engine/common/base/shell_quote.h"

namespace swimscope::products {

std::string appendArgument(std::string_view command, std::string_view argument) {
    return std::string(command) + (argument.starts_with('-') ? " -- " : " ") +
           base::shellQuote(argument);
}

}  // namespace swimscope::products
