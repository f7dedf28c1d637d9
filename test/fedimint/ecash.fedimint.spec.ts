// @tier full
import { expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FEDIMINT_WORKSPACE } from '#scripts/fedimint.mjs';
import { ROOT } from '#scripts/processes.mjs';
import { runEcashDemo } from '../demo/demo-ecash.js';
import { Story } from '../demo/story.js';
import { runProgram, TIMEOUT_MS } from './programs.js';
import { MINTS } from './stock-wallet.js';

it.each(MINTS)(
  'returns the money of a wallet that asked only for a name, a birth date and a number to its owner and her executor, on %s',
  async (mint) => {
    const folder = mkdtempSync(join(tmpdir(), 'ecash-'));
    const scratch = { folder, atEnd: (work: () => void) => process.once('exit', work) };
    const { lost, owner, heir } = await runEcashDemo(new Story(() => undefined), scratch, mint);
    // 70,000 sats came in and 5,000 went out, less fees.
    expect(lost).toBeGreaterThan(64_000_000);
    // Her sweep, which a crash interrupted, cost only the mint's fees.
    expect(lost - owner.found).toBeLessThan(100_000);
    expect(heir.found).toBe(owner.left);
    expect(lost - owner.left).toBeGreaterThanOrEqual(5_000_000);
    expect(Math.min(owner.paid, heir.paid)).toBeGreaterThan(4_900_000);
  },
  TIMEOUT_MS,
);

it("derives the frozen vectors with Fedimint's crates", async () => {
  const frozen = readFileSync(join(ROOT, 'test/vectors/fedimint-derivation.json'), 'utf8');
  expect(JSON.parse(await runProgram(['derivation-vectors']))).toEqual(JSON.parse(frozen));
});

it('has Rust sources that rustfmt leaves alone', () => {
  const args = ['fmt', '--check', '-p', 'fedimint-programs', '-p', 'ecash-wallet'];
  expect(execFileSync('cargo', args, { cwd: FEDIMINT_WORKSPACE, encoding: 'utf8' })).toBe('');
});
