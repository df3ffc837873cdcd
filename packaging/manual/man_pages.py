"""Generates a man page from a program's help."""
import re


def escaped(text):
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return re.sub(r"^([.'])", r"\\&\1", text, flags=re.MULTILINE)


def bold(text):
    return f"\\fB{escaped(text)}\\fR"


def entry(head, meaning):
    return f".TP\n{head}\n{escaped(meaning)}\n"


def option_entry(option):
    names = ", ".join(map(bold, option.names))
    return entry(f"{names} \\fI{escaped(option.value)}\\fR" if option.value else names,
                 option.meaning)


def command_entries(help_of_commands):
    """`help_of_commands` has one usage line per command, followed by an indented description
    line."""
    lines = help_of_commands.strip().splitlines()
    return "".join(entry(bold(usage), meaning.strip())
                   for usage, meaning in zip(lines[::2], lines[1::2]))


def man_page(program, version, more="", commands="", see_also=()):
    """`more` contains additional sections in roff."""
    synopsis = program.usage.removeprefix(program.name).strip()
    text = [f'.TH {program.page.upper()} 1 "" "Swimscope {version}" "User Commands"\n',
            f".SH NAME\n{escaped(program.page)} \\- ",
            escaped(program.meaning[0].lower() + program.meaning[1:].rstrip(".")), "\n",
            f".SH SYNOPSIS\n{bold(program.name)} {escaped(synopsis)}\n"]
    for verb in program.verbs:
        text.append(f".br\n{bold(verb.name)} {escaped(verb.usage.removeprefix(verb.name).strip())}\n")
    text.append(f".SH DESCRIPTION\n{escaped(program.meaning)}\n")
    text += [f".PP\n{escaped(note)}\n" for note in program.notes]
    if program.verbs:
        text.append(".SH VERBS\nEach has a page of its own.\n")
        text += [entry(bold(verb.name.split()[-1]), verb.meaning) for verb in program.verbs]
    text.append(".SH OPTIONS\n")
    text += map(option_entry, program.words + program.options)
    text.append(more)
    if commands:
        text.append(f".SH COMMANDS\n{command_entries(commands)}")
    text.append(".SH SEE ALSO\n")
    text.append(",\n".join(f".BR {escaped(page)} (1)" for page in see_also).replace(",\n.", " ,\n."))
    return "".join(text) + "\n"
