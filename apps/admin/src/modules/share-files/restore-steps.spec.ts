import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { restoreSteps } from './restore-steps.js';

const runbook = ['deploy/runbook.md', 'docs/operations/share-files.md']
  .map((path) => readFileSync(new URL(`../../../../../${path}`, import.meta.url), 'utf8'))
  .join('\n');
const typed = new Set(runbook.split('\n').map((line) => line.trim()));

const PROXIED = '--url https://guardian.example --behind-proxy';
const SETUP = {
  software: '0.1.0',
  isContainer: false,
  publicUrl: 'https://guardian.example',
  port: 8420,
  tls: 'proxy',
  options: PROXIED,
  members: {},
} as const;
const CONTAINER = {
  ...SETUP,
  isContainer: true,
  options: `${PROXIED} --public-host 0.0.0.0 --admin-host 0.0.0.0`,
} as const;

const linesOf = (setup: Parameters<typeof restoreSteps>[0]) => restoreSteps(setup).flatMap(({ lines = [] }) => lines);
const namesOf = (setup: Parameters<typeof restoreSteps>[0]) => restoreSteps(setup).map(({ name }) => name);

describe('the restore instructions for an operator', () => {
  it.each([
    ['server', SETUP],
    ['container', CONTAINER],
  ])('use only commands from the runbook for a %s', (_, setup) => {
    expect(linesOf(setup).length).toBeGreaterThan(4);
    expect(linesOf(setup).filter((line) => !typed.has(line))).toEqual([]);
  });

  it.each([SETUP, CONTAINER])('include setting the key source again, which a restore resets', (setup) => {
    expect(linesOf(setup).filter((line) => line.includes('guardian key-source set'))).toHaveLength(1);
  });

  it('mention the proxy, certificate and extra settings only if this node has them', () => {
    expect(namesOf(SETUP)).toContain('proxy');
    expect(namesOf(SETUP)).not.toContain('certificate');
    expect(namesOf(SETUP)).not.toContain('members');
    const other = { ...SETUP, tls: 'node', members: { adminUrl: 'https://admin.example' } } as const;
    expect(namesOf(other)).toEqual(expect.arrayContaining(['certificate', 'members']));
    expect(namesOf(other)).not.toContain('proxy');
    expect(linesOf(other)).toContain('  "adminUrl": "https://admin.example"');
  });
});
