import { describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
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

  it('links a function only to a source file that has it', () => {
    const links = [...text.matchAll(/\[`([a-z]+[A-Z]\w*)`\]\(([^)#\s]+\.ts)\)/g)];
    const stale = links.filter(([, name, path]) => !new RegExp(`\\b${name}\\b`).test(read(join(dirname(page), path!))));
    expect(stale.map(([link]) => link)).toEqual([]);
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

describe('the promises', () => {
  const titlesIn = (page: string) => [...read(page).matchAll(/^#+ (\d+\. .+)$/gm)].map(([, title]) => title);

  it('have the same numbers and titles for owners and for auditors', () => {
    expect(titlesIn('docs/promises.md')).toHaveLength(11);
    expect(titlesIn('docs/security/properties.md')).toEqual(titlesIn('docs/promises.md'));
  });

  it('lead an owner to no code or test', () => {
    expect(read('docs/promises.md').match(/\]\(\.\.\/[^)]+\)/g)).toBeNull();
  });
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

describe('the design decisions', () => {
  const INDEX = 'docs/adr/README.md';
  const topics = pages.filter((page) => page.startsWith('docs/adr/') && page !== INDEX);

  it.each(topics)('in %s each name their rejected options and their cost', (topic) => {
    const decisions = read(topic).split(/^## /m).slice(1);
    expect(decisions).not.toEqual([]);
    expect(decisions.filter((text) => !/^\*\*Rejected:\*\*.+^\*\*Cost:\*\*/ms.test(text))).toEqual([]);
  });

  it('have an index that lists every topic', () => {
    expect(topics.filter((topic) => !read(INDEX).includes(`](${basename(topic)})`))).toEqual([]);
  });

  it('are cited in source files only by pages that exist', () => {
    const search = ['grep', '-ohE', String.raw`docs/adr/[a-z0-9-]+\.md`, '--', '*.ts', '*.tsx', '*.mjs'];
    const cited = execFileSync('git', search, { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');
    expect(cited.filter((page) => !topics.includes(page))).toEqual([]);
  });
});

it.each(['libs/protocol', 'libs/operator'])("names only files that exist in %s's README", (folder) => {
  const named = readFileSync(join(ROOT, folder, 'README.md'), 'utf8').match(/(?<=`)src\/[^`]+/g) ?? [];
  expect(named.length).toBeGreaterThan(3);
  expect(named.filter((path) => !existsSync(join(ROOT, folder, path)))).toEqual([]);
});
