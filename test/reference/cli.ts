/** docs/reference/cli.md, from the command definitions. */
import { EXIT_MEANINGS } from '@wardkeep/cli/dist/command/exit-codes.js';
import { notesOf } from '@wardkeep/cli/dist/command/define-command.js';
import { POLICY_HELP } from '@wardkeep/cli/dist/backups/policy-file.js';
import { IDENTITY_HELP } from '@wardkeep/cli/dist/input/identity.js';
import { buildProgram } from '@wardkeep/cli/dist/program.js';
import ts from 'typescript';
import { findNodes } from './find-nodes.js';
import { code, page, table } from './markdown.js';
import { findDeclaration, required, sourcesOf } from './source.js';

type Command = Awaited<ReturnType<typeof buildProgram>>;

/** Help texts that many commands share, and that the page prints once. */
const FILE_FORMATS = { 'Identity file': IDENTITY_HELP, 'Policy file': POLICY_HELP };

const anchorOf = (heading: string): string => `#${heading.toLowerCase().replaceAll(' ', '-')}`;
const pathOf = (command: Command): string => `${command.parent ? `${pathOf(command.parent)} ` : ''}${command.name()}`;
const descendantsOf = (command: Command): Command[] =>
  command.commands.flatMap((each) => [each, ...descendantsOf(each)]);
const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
const fenced = (text: string): string => `\`\`\`text\n${text.trimEnd()}\n\`\`\``;

export async function cliPage(): Promise<string> {
  const program = await buildProgram({} as Parameters<typeof buildProgram>[0]);
  const overview = program.commands.map((each) => [
    `[${code(each.name())}](${anchorOf(pathOf(each))})`,
    each.description(),
  ]);
  return page(
    'Command line',
    '`wardkeep` is the command line for operators, owners and claimants. Every command accepts `--help` and `--json`. With ' +
      '`--json` it prints exactly one object on standard output: `{"ok": true, …}`, or `{"ok": false, "code": …, "message": …}` ' +
      'with an [error code](errors.md). Secrets are read from files, standard input or hidden prompts, never from arguments.',
    table(['Command', 'Purpose'], overview),
    '## Exit codes',
    table(['Code', 'Meaning'], Object.entries(EXIT_MEANINGS)),
    ...descendantsOf(program).flatMap(commandSection),
    ...Object.entries(FILE_FORMATS).flatMap(([heading, text]) => [`## ${heading}`, fenced(text)]),
    '## The wardkeep-guardian program',
    'The node itself, for service managers and containers. `wardkeep guardian init`, `start`, `backup` and `restore` run it.',
    fenced(guardianUsage()),
  );
}

function commandSection(command: Command): string[] {
  const path = pathOf(command);
  const head = [`${command.parent?.parent ? '###' : '##'} ${path}`, sentence(required(command.description(), path))];
  if (command.commands.length > 0) return head;
  const rows = [
    ...command.registeredArguments.map((each) => [`<${each.name()}>`, each.description] as const),
    ...command.options
      .filter(({ hidden, long }) => !hidden && long !== '--json')
      .map((each) => [each.flags, each.description] as const),
  ].map(([name, description]) => [code(name), required(description, `${path} ${name}`).replaceAll('<', '\\<')]);
  const notes = Object.entries(FILE_FORMATS).reduce(
    (text, [heading, help]) => text.replace(help, `See [${heading}](${anchorOf(heading)}).`),
    notesOf(command),
  );
  return [
    ...head,
    fenced(`${path} ${command.usage()}`),
    notes.replaceAll(/(?<= )\*/g, '\\*'),
    table(['Argument or option', 'Description'], rows),
  ];
}

function guardianUsage(): string {
  const [file] = sourcesOf('apps/guardian/src/usage.ts', /./);
  const usage = file && findDeclaration(file, 'USAGE');
  return required((usage && findNodes(usage, ts.isStringLiteralLike)[0]?.text) ?? '', 'wardkeep-guardian');
}
