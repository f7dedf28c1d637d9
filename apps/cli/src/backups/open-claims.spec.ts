import { describe, expect, it, jest } from '@jest/globals';
import { ClaimOpenError, clientContext, memoryStore, readState, type OpenClaim } from '@wardkeep/client/internal';
import { fakeTerminal } from '../terminal/fake-terminal.fixture.js';
import { askingAboutClaims } from './open-claims.js';

const claimId = 'A'.repeat(43);

/** The device has no backup, so a veto fails with NOT_ENROLLED. */
function run(kind: OpenClaim['kind'], answers?: string[]) {
  const claim = {
    claimId,
    kind,
    words: ['six', 'words'],
    backupIds: ['A'.repeat(22)],
    name: 'Ada Okafor',
    label: 'wallet',
  };
  const operation = jest.fn(async () => 'done').mockRejectedValueOnce(new ClaimOpenError([claim as never]));
  const [context, terminal] = [clientContext({ store: memoryStore() }), fakeTerminal('', answers)];
  return { context, terminal, operation, result: askingAboutClaims(context, terminal, operation) };
}

describe('when a claim holds up a command', () => {
  it('gives a script the error', () => expect(run('inheritance').result).rejects.toThrowCode('CLAIM_OPEN'));

  it.each(['', 'no', 'mine', 'veto'])(
    'asks for her name, and neither vetoes nor goes on after "%s"',
    async (answer) => {
      const { result, terminal, operation } = run('inheritance', [answer]);
      await expect(result).rejects.toThrowCode('NOT_CONFIRMED');
      expect(terminal.said.err).toContain('Are you Ada Okafor?');
      expect(operation).toHaveBeenCalledTimes(1);
    },
  );

  it.each([
    ['inheritance', 'yes'],
    ['recovery', 'veto'],
  ] as const)('does not go on if the veto of the %s fails', async (kind, answer) => {
    await expect(run(kind, [answer]).result).rejects.toThrowCode('NOT_ENROLLED');
  });

  it('goes on once she calls a recovery hers', async () => {
    const { result, context } = run('recovery', ['mine']);
    expect(await result).toBe('done');
    expect((await readState(context)).ownClaims).toEqual([claimId]);
  });
});
