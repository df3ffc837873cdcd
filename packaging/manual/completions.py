"""Generates bash, zsh and fish completions for subcommands, options and option values."""


def quoted(text):
    return "'" + text.replace("'", "'\\''") + "'"


def verb_of(program):
    return program.name.split()[-1]


def bash_cases(program, indent):
    """Completes the value after an option (a choice, a file or free text), and otherwise
    subcommands and options."""
    lines = ["case $before in"]
    for option in program.options:
        if option.value:
            offer = (f'offer "{" ".join(option.choices)}"' if option.choices
                     else "compopt -o default" if option.is_file else ":")
            lines.append(f"{' | '.join(option.names)}) {offer} ;;")
    words = [verb_of(verb) for verb in program.verbs]
    words += [choice for word in program.words for choice in word.choices]
    words += [name for option in program.options for name in option.names]
    lines += [f'*) offer "{" ".join(words)}" ;;', "esac"]
    return "".join(f"{indent}{line}\n" for line in lines)


def bash(program):
    function = "_" + program.page.replace("-", "_")
    text = [f"{function}() {{\n"
            "    local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}\n"
            '    offer() { mapfile -t COMPREPLY < <(compgen -W "$1" -- "$word"); }\n'
            "    COMPREPLY=()\n"
            "    case $((COMP_CWORD > 1)):${COMP_WORDS[1]} in\n"]
    text += [f"    1:{verb_of(verb)})\n{bash_cases(verb, '        ')}        ;;\n"
             for verb in program.verbs]
    text.append(f"    *)\n{bash_cases(program, '        ')}        ;;\n"
                "    esac\n"
                "    unset -f offer\n"
                "}\n"
                f"complete -F {function} {program.name}\n")
    return "".join(text)


def zsh_arguments(program):
    def plain(text):
        return "".join("\\" + letter if letter in "[]:\\" else letter for letter in text)

    def value(option):
        action = (f"({' '.join(option.choices)})" if option.choices
                  else "_files" if option.is_file else " ")
        return f":{plain(option.value)}:{action}" if option.value else ""

    specs = [f"{'*' if 'repeat' in option.meaning else ''}{name}[{plain(option.meaning)}]"
             f"{value(option)}" for option in program.options for name in option.names]
    specs += [f"*{value(word)}" for word in program.words]
    return "_arguments" + "".join(f" \\\n        {quoted(spec)}" for spec in specs) + "\n"


def zsh(program):
    text = [f"#compdef {program.name}\n"]
    if program.verbs:
        text.append("if ((CURRENT > 2)); then\n    case $words[2] in\n")
        text += [f"    {verb_of(verb)})\n        shift words\n        ((CURRENT--))\n"
                 f"        {zsh_arguments(verb)}        return\n        ;;\n"
                 for verb in program.verbs]
        text.append("    esac\nelse\n    local -a verbs=(")
        text += [f"\n        {quoted(verb_of(verb) + ':' + verb.meaning)}" for verb in program.verbs]
        text.append("\n    )\n    _describe verb verbs\nfi\n")
    return "".join(text) + zsh_arguments(program)


def fish_options(program, when):
    lines = []
    for option in program.options:
        names = "".join(f" -l {name[2:]}" if name.startswith("--") else f" -s {name[1:]}"
                        for name in option.names)
        value = (f" -x -a {quoted(' '.join(option.choices))}" if option.choices
                 else " -r -F" if option.is_file else " -x" if option.value else "")
        lines.append(f"{when}{names}{value} -d {quoted(option.meaning)}\n")
    lines += [f"{when} -a {quoted(' '.join(word.choices))}\n"
              for word in program.words if word.choices]
    return "".join(lines)


def fish(program):
    complete = f"complete -c {program.name}"
    verbs = " ".join(map(verb_of, program.verbs))
    text = [f"{complete} -f\n"]
    for verb in program.verbs:
        name = verb_of(verb)
        text.append(f"{complete} -n __fish_use_subcommand -a {name} -d {quoted(verb.meaning)}\n")
        text.append(fish_options(verb, f"{complete} -n '__fish_seen_subcommand_from {name}'"))
    without = f" -n 'not __fish_seen_subcommand_from {verbs}'" if verbs else ""
    return "".join(text) + fish_options(program, complete + without)
