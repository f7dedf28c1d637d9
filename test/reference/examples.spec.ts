// @tier ci
import { expect, it } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as client from '@wardkeep/client';
import { ROOT } from '#scripts/processes.mjs';
import { sourcesOf } from './source.js';

/** The imports, and the application's own values, that an example may use without declaring them. */
const PRELUDE = `
import { createReadStream } from 'node:fs';
import { ${Object.keys(client).join(', ')} } from '@wardkeep/client';
import type { ClientContext, FedimintMeta, ProtectWalletRequest, Recovered, SecretToEnrol, WalletNotice } from '@wardkeep/client';
import { startClient } from '@wardkeep/client/browser';
import { recoverFromShares } from '@wardkeep/client/emergency';
import { fileStore } from '@wardkeep/client/node';
import { describeError, describeNotice } from '@wardkeep/client/wording';
import { SecretBytes, utf8 } from '@wardkeep/crypto';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId, type IdentityInput } from '@wardkeep/protocol';
declare const context: ClientContext, oldContext: ClientContext, newContext: ClientContext;
declare const identity: IdentityInput, misspelled: IdentityInput, sister: IdentityInput;
declare const backupId: BackupId, secrets: SecretToEnrol[], consensusMeta: FedimintMeta;
declare const invite: string, address: string, memorable: string, mnemonic: string, passphrase: string, phrase: string;
declare const text: string, codeFromClaimant: string, codeOnTheKit: string, wordsFromGuardian: string, wordsOnPaper: string;
declare const claimId: string, typed: string, contact: string;
declare const wallet: ProtectWalletRequest['wallet'], further: string[];
declare function ownerTrusts(guardians: readonly { name: string }[]): Promise<boolean>;
declare function joinFedimint(invites: string[]): Promise<void>;
declare function warn(message: string): void;
declare const paths: string[], photo: Uint8Array, file: { name: string; bytes: Uint8Array }, signal: AbortSignal;
declare function activeWorkerAt(scope: string): Promise<ServiceWorkerRegistration>;
declare function save(label: string, bytes: SecretBytes): Promise<void>;
declare function saveToWallet(secrets: Recovered['secrets']): Promise<void>;
declare const words: string[], notice: WalletNotice;
declare function askOwner(question: string): Promise<string>;
declare function ownerDisowns(claimId: string): Promise<boolean>;
declare function ownerWants(backupId: string): Promise<boolean>;`;

const CONFIG = {
  extends: join(ROOT, 'tsconfig.base.json'),
  compilerOptions: { noEmit: true, composite: false, incremental: false, noUnusedLocals: false },
  files: ['examples.mts'],
};

/** Compiles a module against the built packages. Returns the compiler's exit code and messages. */
function typeCheck(source: string): { status: number | null; output: string } {
  const cache = join(ROOT, 'node_modules/.cache/wardkeep');
  mkdirSync(cache, { recursive: true });
  const cwd = mkdtempSync(join(cache, 'examples-'));
  try {
    writeFileSync(join(cwd, 'examples.mts'), source);
    writeFileSync(join(cwd, 'tsconfig.json'), JSON.stringify(CONFIG));
    const compiler = join(ROOT, 'node_modules/@typescript/native/bin/tsc');
    const { status, stdout, stderr } = spawnSync(process.execPath, [compiler], { cwd, encoding: 'utf8' });
    return { status, output: stdout + stderr };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

it("type-checks every @example of the client's doc comments", () => {
  const lines = PRELUDE.split('\n').map((code) => ({ code, origin: 'PRELUDE' }));
  const files = sourcesOf('libs/client/', /\* @example/);
  expect(files.length).toBeGreaterThan(30);
  for (const { fileName: origin, text } of files) {
    const examples = [...text.replaceAll(/^ *\* /gm, '').matchAll(/^@example\n```ts\n([^]*?)^```/gm)];
    expect([origin, examples.length]).toEqual([origin, text.match(/\* @example/g)?.length]);
    for (const [, example] of examples) lines.push(...`{\n${example}}`.split('\n').map((code) => ({ code, origin })));
  }
  const { status, output } = typeCheck(lines.map(({ code }) => code).join('\n'));
  const errors = output.replaceAll(/^examples\.mts\((\d+),\d+\)/gm, (_, number: string) => {
    const { origin, code } = lines[Number(number) - 1]!;
    return `${origin}: ${code}\n`;
  });
  expect({ status, errors }).toEqual({ status: 0, errors: '' });
}, 60_000);
