/** docs/reference/errors.md, from every table of error codes. */
import { CLI_ERROR_CODES } from '@wardkeep/cli/dist/command/cli-error.js';
import ts from 'typescript';
import { declarationIn } from '#scripts/test/codes.mjs';
import { findNodes } from './find-nodes.js';
import { code, page, table } from './markdown.js';
import { commentOf, nameOf, required, sourcesOf } from './source.js';

/** One declaration of a code. A code may have several, and needs a comment on one per section. */
export interface Entry {
  readonly name: string;
  readonly node: ts.Node;
  readonly path: string;
  /** HTTP status or exit code. */
  readonly status?: number | undefined;
}

interface Section {
  readonly title: string;
  readonly intro: string;
  readonly statusColumn?: string;
  /** An entry belongs to the first section that accepts it. */
  readonly accepts: (entry: Entry) => boolean;
}

const below = (folder: string) => (entry: Entry) => entry.path.startsWith(folder);

export const SECTIONS: readonly Section[] = [
  {
    title: 'Node responses',
    intro:
      'A node reports an error as a problem document (RFC 9457, `application/problem+json`) with a `code` member. It also ' +
      'returns [protocol](#protocol-library) and [cryptography](#cryptography-library) codes for invalid input, usually with status 422.',
    statusColumn: 'HTTP status',
    accepts: (entry) => below('apps/guardian/')(entry) && entry.status !== undefined,
  },
  {
    title: 'Node start, backup and restore',
    intro: '`wardkeep-guardian` prints these as one line of JSON on standard error, and exits.',
    accepts: ({ node }) => ts.findAncestor(node, ts.isTypeAliasDeclaration)?.name.text === 'StartErrorCode',
  },
  {
    title: 'Node diagnostics',
    intro: "These appear in a node's log, in the status of its peers, and in the connectivity check before founding.",
    accepts: (entry) => below('apps/guardian/')(entry) || entry.path.endsWith('/preflight.ts'),
  },
  {
    title: 'Command line',
    intro: '`wardkeep` raises these itself. It passes on the codes of the other sections unchanged.',
    statusColumn: 'Exit code',
    accepts: below('apps/cli/'),
  },
  {
    title: 'Client library',
    intro:
      "Codes of `ClientError` and its subclasses in `@wardkeep/client`. A guardian's rejection carries the node's code.",
    accepts: below('libs/client/'),
  },
  {
    title: 'Protocol library',
    intro: 'Codes of `ProtocolError` and `KitError` in `@wardkeep/protocol`.',
    accepts: below('libs/protocol/'),
  },
  {
    title: 'Cryptography library',
    intro: 'Codes of `CryptoError` in `@wardkeep/crypto`.',
    accepts: below('libs/crypto/'),
  },
  { title: 'Admin app', intro: 'The admin app raises these in the browser.', accepts: below('apps/admin/') },
];

export function listEntries(): Entry[] {
  const lists: ts.Node[] = [];
  for (const file of sourcesOf('', /_CODES|Codes?\b|_STATUSES|defineProblems/)) {
    const visit = (node: ts.Node): void => {
      const list = declarationIn(node, file);
      if (list === undefined) ts.forEachChild(node, visit);
      else lists.push(list);
    };
    visit(file);
  }
  const exitCodes: Record<string, number> = CLI_ERROR_CODES;
  const entries = lists.flatMap((list): Entry[] => {
    const path = list.getSourceFile().fileName;
    return [
      ...findNodes(list, ts.isStringLiteral).map((node) => {
        return { name: node.text, node: ts.isLiteralTypeNode(node.parent) ? node.parent : node, path };
      }),
      ...findNodes(list, ts.isPropertyAssignment).map((node) => {
        const status = ts.isNumericLiteral(node.initializer) ? Number(node.initializer.text) : exitCodes[nameOf(node)];
        return { name: nameOf(node), node, path, status };
      }),
    ];
  });
  return entries.filter(({ name }) => /^[A-Z][A-Z0-9_]+$/.test(name));
}

/** Some lists only select codes that another table defines and describes. */
export const isSelection = ({ name, node, status }: Entry, all: readonly Entry[]): boolean =>
  status === undefined &&
  commentOf(node) === '' &&
  all.some((other) => other.name === name && commentOf(other.node) !== '');

export function errorsPage(): string {
  const all = listEntries();
  const defined = all.filter((entry) => !isSelection(entry, all));
  const sectionOf = (entry: Entry): Section => {
    const section = SECTIONS.find(({ accepts }) => accepts(entry));
    if (section === undefined) throw new Error(`no section of the page accepts ${entry.name} in ${entry.path}`);
    return section;
  };
  return page(
    'Error codes',
    'Programs should match on the code. Messages are for people and may change. The same code can appear in several sections.',
    ...SECTIONS.flatMap((section) =>
      render(
        section,
        defined.filter((entry) => sectionOf(entry) === section),
      ),
    ),
  );
}

function render({ title, intro, statusColumn }: Section, entries: readonly Entry[]): string[] {
  const rows = [...new Set(entries.map(({ name }) => name))].sort().map((name) => {
    const own = entries.filter((entry) => entry.name === name);
    const statuses = [...new Set(own.map(({ status }) => status))].sort().join(', ');
    const meaning = own.map(({ node }) => commentOf(node)).find((comment) => comment !== '') ?? '';
    return [code(name), ...(statusColumn ? [statuses] : []), required(meaning, name, own[0]?.node)];
  });
  return [`## ${title}`, intro, table(['Code', ...(statusColumn ? [statusColumn] : []), 'Meaning'], rows)];
}
