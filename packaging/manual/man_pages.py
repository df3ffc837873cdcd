"""Generates a man page from a program's help."""
import re


def escape(text):
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return re.sub(r"^([.'])", r"\\&\1", text, flags=re.MULTILINE)


def bold(text):
    return f"\\fB{escape(text)}\\fR"


def entry(head, description):
    return f".TP\n{head}\n{escape(description)}\n"


def option_entry(option):
    names = ", ".join(map(bold, option.names))
    return entry(f"{names} \\fI{escape(option.value)}\\fR" if option.value else names,
                 option.description)


def command_entries(commands_help):
    """`commands_help` has one usage line per command, followed by an indented description
    line."""
    lines = commands_help.strip().splitlines()
    return "".join(entry(bold(usage), description.strip())
                   for usage, description in zip(lines[::2], lines[1::2], strict=True))


def man_page(program, version, extra_sections="", commands="", see_also=()):
    """`extra_sections` contains additional sections in roff."""
    synopsis = program.usage.removeprefix(program.name).strip()
    text = [f'.TH {program.page.upper()} 1 "" "Swimscope {version}" "User Commands"\n',
            f".SH NAME\n{escape(program.page)} \\- ",
            escape(program.description[0].lower() + program.description[1:].rstrip(".")), "\n",
            f".SH SYNOPSIS\n{bold(program.name)} {escape(synopsis)}\n"]
    for subcommand in program.subcommands:
        arguments = subcommand.usage.removeprefix(subcommand.name).strip()
        text.append(f".br\n{bold(subcommand.name)} {escape(arguments)}\n")
    text.append(f".SH DESCRIPTION\n{escape(program.description)}\n")
    text += [f".PP\n.nf\n{escape(note)}\n.fi\n" if "\n" in note else f".PP\n{escape(note)}\n"
             for note in program.notes]
    if program.subcommands:
        text.append(".SH COMMANDS\nEach command has its own manual page.\n")
        text += [entry(bold(subcommand.name.split()[-1]), subcommand.description)
                 for subcommand in program.subcommands]
    text.append(".SH OPTIONS\n")
    text += map(option_entry, program.positionals)
    for title, options in program.groups.items():
        if title != "Options":
            text.append(f".SS {title}\n")
        text += map(option_entry, options)
    text.append(extra_sections)
    if commands:
        text.append(f".SH CONSOLE COMMANDS\n{command_entries(commands)}")
    text.append(".SH SEE ALSO\n")
    text.append(",\n".join(f".BR {escape(page)} (1)" for page in see_also).replace(",\n.", " ,\n."))
    return "".join(text) + "\n"
