"""Generates bash, zsh and fish completions for subcommands, options and option values."""


def quote(text):
    return "'" + text.replace("'", "'\\''") + "'"


def subcommand_name(program):
    return program.name.split()[-1]


def takes_file(program):
    return any(positional.is_file for positional in program.positionals)


def bash_cases(program, indent):
    """Completes the value after an option (a choice, a file or free text), and otherwise
    subcommands and options."""
    lines = ["case $previous in"]
    for option in program.options:
        if option.value:
            action = (f'suggest "{" ".join(option.choices)}"' if option.choices
                      else "compopt -o default" if option.is_file else ":")
            lines.append(f"{' | '.join(option.names)}) {action} ;;")
    words = [subcommand_name(subcommand) for subcommand in program.subcommands]
    words += [choice for positional in program.positionals for choice in positional.choices]
    words += [name for option in program.options for name in option.names]
    if takes_file(program):
        lines.append('*) if [[ $word == -* ]]; then suggest "' + " ".join(words) +
                     '"; else compopt -o default; fi ;;')
    else:
        lines.append(f'*) suggest "{" ".join(words)}" ;;')
    lines.append("esac")
    return "".join(f"{indent}{line}\n" for line in lines)


def bash(program):
    function = "_" + program.page.replace("-", "_")
    text = [f"{function}() {{\n"
            "    local word=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD - 1]}\n"
            '    suggest() { mapfile -t COMPREPLY < <(compgen -W "$1" -- "$word"); }\n'
            "    COMPREPLY=()\n"
            "    case $((COMP_CWORD > 1)):${COMP_WORDS[1]} in\n"]
    text += [f"    1:{subcommand_name(subcommand)})\n"
             f"{bash_cases(subcommand, '        ')}        ;;\n"
             for subcommand in program.subcommands]
    text.append(f"    *)\n{bash_cases(program, '        ')}        ;;\n"
                "    esac\n"
                "    unset -f suggest\n"
                "}\n"
                f"complete -F {function} {program.name}\n")
    return "".join(text)


def zsh_arguments(program):
    def escape(text):
        return "".join("\\" + char if char in "[]:\\" else char for char in text)

    def value(option):
        action = (f"({' '.join(option.choices)})" if option.choices
                  else "_files" if option.is_file else " ")
        return f":{escape(option.value)}:{action}" if option.value else ""

    specs = [f"{'*' if 'repeatable' in option.description else ''}{name}"
             f"[{escape(option.description)}]{value(option)}"
             for option in program.options for name in option.names]
    specs += [f"*{value(positional)}" for positional in program.positionals]
    return "_arguments" + "".join(f" \\\n        {quote(spec)}" for spec in specs) + "\n"


def zsh(program):
    text = [f"#compdef {program.name}\n"]
    if program.subcommands:
        text.append("if ((CURRENT > 2)); then\n    case $words[2] in\n")
        text += [f"    {subcommand_name(subcommand)})\n        shift words\n        ((CURRENT--))\n"
                 f"        {zsh_arguments(subcommand)}        return\n        ;;\n"
                 for subcommand in program.subcommands]
        text.append("    esac\nelse\n    local -a subcommands=(")
        text += [f"\n        {quote(subcommand_name(subcommand) + ':' + subcommand.description)}"
                 for subcommand in program.subcommands]
        text.append("\n    )\n    _describe command subcommands\nfi\n")
    return "".join(text) + zsh_arguments(program)


def fish_options(program, prefix):
    lines = []
    for option in program.options:
        names = "".join(f" -l {name[2:]}" if name.startswith("--") else f" -s {name[1:]}"
                        for name in option.names)
        value = (f" -x -a {quote(' '.join(option.choices))}" if option.choices
                 else " -r -F" if option.is_file else " -x" if option.value else "")
        lines.append(f"{prefix}{names}{value} -d {quote(option.description)}\n")
    lines += [f"{prefix} -a {quote(' '.join(positional.choices))}\n"
              for positional in program.positionals if positional.choices]
    if takes_file(program):
        lines.append(f"{prefix} -F\n")
    return "".join(lines)


def fish(program):
    complete = f"complete -c {program.name}"
    subcommands = " ".join(map(subcommand_name, program.subcommands))
    text = [f"{complete} -f\n"]
    for subcommand in program.subcommands:
        name = subcommand_name(subcommand)
        text.append(f"{complete} -n __fish_use_subcommand -a {name}"
                    f" -d {quote(subcommand.description)}\n")
        text.append(fish_options(subcommand,
                                 f"{complete} -n '__fish_seen_subcommand_from {name}'"))
    condition = f" -n 'not __fish_seen_subcommand_from {subcommands}'" if subcommands else ""
    return "".join(text) + fish_options(program, complete + condition)
