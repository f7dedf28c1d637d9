/** Commands, flags and JSON output of `wardkeep` and `wardkeep-guardian`, one fact per line. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript';
import { createProgram, findNodes, getFile, membersOf } from './compiler.js';
import { fieldsOfValue, outcomeValues, reachableCode } from './json-fields.js';

interface CommandFacts {
  readonly commands: readonly string[];
  readonly json: readonly string[];
  /** Flags without which a command's schema rejects the call, as `COMMAND --flag`. */
  readonly required: readonly string[];
}

/** The members of commander's `Command` that this file reads. */
interface Command {
  readonly commands: readonly Command[];
  readonly options: readonly {
    short?: string;
    long?: string;
    required: boolean;
    mandatory: boolean;
    attributeName(): string;
  }[];
  readonly registeredArguments: readonly { required: boolean }[];
  name(): string;
  aliases(): string[];
  description(): string;
}

/** Reads both programs of a built checkout. */
export async function readCommands(checkout: string): Promise<CommandFacts> {
  const cliMain = join(checkout, 'apps/cli/src/program.ts');
  // Placed among the built files, it imports their declarations instead of all the node's sources.
  const guardianMain = join(checkout, 'apps/guardian/dist/main-source.ts');
  const source = readFileSync(join(checkout, 'apps/guardian/src/main.ts'), 'utf8');
  const program = createProgram([cliMain], new Map([[guardianMain, source]]));
  const { buildProgram } = (await import(pathToFileURL(join(checkout, 'apps/cli/dist/program.js')).href)) as {
    buildProgram: (session: object) => Command;
  };
  const [cli, guardian] = [readCli(program, buildProgram({})), readGuardian(program, getFile(program, guardianMain))];
  return { ...cli, commands: [...cli.commands, ...guardian.commands], json: [...cli.json, ...guardian.json] };
}

function listCommands(command: Command, parent = ''): { path: string; command: Command }[] {
  return [command.name(), ...command.aliases()].flatMap((name) => [
    { path: `${parent}${name}`, command },
    ...command.commands.flatMap((child) => listCommands(child, `${parent}${name} `)),
  ]);
}

function readCli(program: ts.Program, root: Command): CommandFacts {
  const checker = program.getTypeChecker();
  const sources = program.getSourceFiles().filter(({ fileName }) => fileName.includes('/apps/cli/src/'));
  const specs = sources
    .flatMap((file) => findNodes(file, ts.isCallExpression))
    .filter(({ expression }) => expression.getText() === 'defineCommand')
    .flatMap((call) => call.arguments.filter(ts.isObjectLiteralExpression));
  const [commands, json, requiredFlags]: [string[], string[], string[]] = [[], [], []];
  for (const { path, command } of listCommands(root)) {
    commands.push(path);
    for (const { short, long, required } of command.options)
      for (const flag of [short, long]) if (flag) commands.push(`${path} ${flag}${required ? ' VALUE' : ''}`);
    if (command.commands.length > 0) continue;
    const fewest = command.registeredArguments.filter(({ required }) => required).length;
    for (let count = fewest; count <= command.registeredArguments.length; count++)
      commands.push(`${path} (arguments: ${count})`);

    const spec = specs.find((each) => isSpecOf(each, command));
    if (spec === undefined) throw new Error(`no defineCommand call with the usage and summary of "${path}"`);
    for (const { flag, choices, isRequired } of flagsOf(checker, spec, command)) {
      commands.push(...choices.map((word) => `${path} ${flag}=${word}`));
      if (isRequired) requiredFlags.push(`${path} ${flag}`);
    }
    const printed = outcomeValues(checker, reachableCode(checker, spec));
    if (printed.length === 0) throw new Error(`no outcome with a json member in the code of "${path}"`);
    json.push(...printed.flatMap((value) => fieldsOfValue(checker, value, `${path} `)));
  }
  const shown = checker.getTypeAtLocation(getConstant(sources, 'SHOWN')).getNumberIndexType();
  json.push(...literalsOf(shown).map((field) => `wardkeep (failure) .${field}`));
  return { commands, json, required: requiredFlags };
}

function memberOf(object: ts.ObjectLiteralExpression, name: string): ts.Expression | undefined {
  return object.properties.filter(ts.isPropertyAssignment).find((each) => each.name.getText() === name)?.initializer;
}

function isSpecOf(spec: ts.ObjectLiteralExpression, command: Command): boolean {
  const [usage, summary] = [memberOf(spec, 'usage'), memberOf(spec, 'summary')];
  if (!usage || !summary || !ts.isStringLiteralLike(usage) || usage.text.split(' ')[0] !== command.name()) return false;
  if (ts.isTemplateExpression(summary)) return command.description().startsWith(summary.head.text);
  return ts.isStringLiteralLike(summary) && summary.text === command.description();
}

const literalsOf = (type: ts.Type | undefined): string[] =>
  type === undefined ? [] : membersOf(type).flatMap((each) => (each.isStringLiteral() ? [each.value] : []));

/** Reads from a command's schema which words each flag accepts, as in `--method=video`, and whether it must be given. */
function flagsOf(checker: ts.TypeChecker, spec: ts.ObjectLiteralExpression, command: Command) {
  const field = (type: ts.Type | undefined, name: string): ts.Type | undefined => {
    const property = type?.getProperty(name);
    return property && checker.getTypeOfSymbol(property);
  };
  const input = field(field(checker.getTypeAtLocation(spec), 'schema'), '_input');
  return command.options.map((option) => {
    const property = input?.getProperty(option.attributeName());
    const isInSchema = property !== undefined && (property.flags & ts.SymbolFlags.Optional) === 0;
    const choices = literalsOf(field(input, option.attributeName()));
    return { flag: option.long ?? '', choices, isRequired: isInSchema || option.mandatory };
  });
}

function getConstant(files: readonly ts.SourceFile[], name: string): ts.Expression {
  const declarations = files.flatMap((file) => findNodes(file, ts.isVariableDeclaration));
  const value = declarations.find((each) => each.name.getText() === name)?.initializer;
  if (value === undefined) throw new Error(`no constant ${name}: if it was renamed, rename it here too`);
  return value;
}

function readGuardian(program: ts.Program, main: ts.SourceFile): Omit<CommandFacts, 'required'> {
  const checker = program.getTypeChecker();
  const commands = checker
    .getTypeAtLocation(getConstant([main], 'OPTIONS'))
    .getProperties()
    .flatMap((option) => {
      const [type, short] = ['type', 'short'].map((name) => {
        const property = checker.getTypeOfSymbol(option).getProperty(name);
        return literalsOf(property && checker.getTypeOfSymbol(property));
      });
      const flags = [`--${option.name}`, ...(short ?? []).map((letter) => `-${letter}`)];
      return flags.map((flag) => `wardkeep-guardian ${flag}${type?.[0] === 'string' ? ' VALUE' : ''}`);
    });
  const json: string[] = [];
  for (const command of findNodes(getConstant([main], 'COMMANDS'), ts.isObjectLiteralExpression)[0]?.properties ?? []) {
    const path = `wardkeep-guardian ${command.name?.getText().replaceAll("'", '') ?? ''}`;
    commands.push(path);
    const printed = reachableCode(checker, command)
      .flatMap((code) => findNodes(code, ts.isCallExpression))
      .filter(({ expression }) => expression.getText() === 'JSON.stringify')
      .flatMap((call) => call.arguments.slice(0, 1));
    json.push(...printed.flatMap((value) => fieldsOfValue(checker, value, `${path} `)));
  }
  return { commands, json };
}
