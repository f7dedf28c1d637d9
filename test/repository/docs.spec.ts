import { describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const CHAPTERS = [
  'statements',
  'membership',
  'encryption',
  'backups',
  'claims',
  'recovery',
  'inheritance',
  'release',
  'replication',
  'reshare',
];
const pages = execFileSync('git', ['ls-files', '*.md'], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');
const read = (page: string): string => readFileSync(join(ROOT, page), 'utf8');

/** GitHub's anchors for a page's headings. */
const anchorsOf = (page: string): string[] =>
  [...read(page).matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

describe.each(pages)('when %s is read', (page) => {
  const text = read(page);

  it('links only to files that exist', () => {
    const links = [...text.matchAll(/\]\((?!https?:|#|mailto:)([^)#\s]+)/g)].map((match) => match[1]!);
    expect(links.filter((link) => !existsSync(join(ROOT, dirname(page), link)))).toEqual([]);
  });

  it('links only to headings that exist', () => {
    const links = [...text.matchAll(/\]\((?!https?:)([^)#\s]*\.md)?#([^)\s]+)\)/g)];
    const broken = links.filter(
      ([, path, anchor]) => !anchorsOf(path ? join(dirname(page), path) : page).includes(anchor!),
    );
    expect(broken.map(([link]) => link)).toEqual([]);
  });

  it('names only source files and folders that exist', () => {
    const named = [...text.matchAll(/`((?:libs|apps|deploy|docs|prisma|scripts|test)\/[\w./-]+)`/g)].map(
      (match) => match[1]!,
    );
    const built = (path: string) => path.includes('/dist/') || path.endsWith('/generated');
    expect(named.filter((path) => !built(path) && !existsSync(join(ROOT, path)))).toEqual([]);
  });
});

describe.each(CHAPTERS)('the chapter %s', (chapter) => {
  it('has a page with a sequence diagram, and a folder in the protocol library', () => {
    expect(read(`docs/protocol/${chapter}.md`)).toContain('sequenceDiagram');
    expect(existsSync(join(ROOT, 'libs/protocol/src', chapter))).toBe(true);
  });
});

it('names only identifiers that exist in the architecture, protocol, security and decision pages', () => {
  const sources = ['*.ts', '*.tsx', '*.mjs', '*.js', '*.pml', 'package.json', 'prisma/*'];
  const files = execFileSync('git', ['ls-files', ...sources], { cwd: ROOT, encoding: 'utf8' })
    .trim()
    .split('\n');
  const words = new Set(files.flatMap((path) => read(path).match(/\w+/g) ?? []));
  const named = pages
    .filter((page) => /^docs\/(development\/architecture|protocol\/|security\/|adr\/)/.test(page))
    .flatMap((page) => [...read(page).matchAll(/`([A-Za-z]\w*(?:\.\w+)*)(?:\([^`]*\))?`/g)])
    .map(([, name]) => name!)
    .filter((name) => /[a-z][A-Z]/.test(name));
  expect(named.length).toBeGreaterThan(100);
  expect([...new Set(named)].filter((name) => !name.split('.').every((word) => words.has(word)))).toEqual([]);
});

describe('the source files of the libraries', () => {
  it('begin with a header comment', () => {
    const sources = execFileSync('git', ['ls-files', 'libs/*.ts', 'libs/*.tsx'], { cwd: ROOT, encoding: 'utf8' });
    const product = sources
      .trim()
      .split('\n')
      .filter((path) => !/(\.(spec|fixture)\.tsx?|\/index\.ts)$/.test(path));
    expect(product.length).toBeGreaterThan(100);
    expect(product.filter((path) => !/^\/(\*\*|\/)/.test(read(path)))).toEqual([]);
  });
});

describe('the architecture decision records', () => {
  it('each has context, options, outcome and both kinds of consequence', () => {
    const headings = ['Context', 'Options', 'Outcome', 'Good consequences', 'Bad consequences'];
    const decisions = pages.filter((page) => page.startsWith('docs/adr/'));
    expect(decisions.length).toBeGreaterThan(4);
    for (const page of decisions) {
      expect([page, ...[...read(page).matchAll(/^## (.+)$/gm)].map((match) => match[1]!)]).toEqual([page, ...headings]);
    }
  });
});
