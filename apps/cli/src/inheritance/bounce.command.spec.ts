import { describe, expect, it } from '@jest/globals';
import type { CaseView } from '@wardkeep/operator';
import { chooseBounced } from './bounce.command.js';

const caseOf = (...ids: string[]) =>
  ({ backups: ids.map((backupId) => ({ backupId, manifestId: 'm', backupVersion: 1 })) }) as unknown as CaseView;

describe('the backup whose mail bounced', () => {
  const view = caseOf('aaaaaaaa-1', 'aaaaaaaa-2', 'bbbbbbbb-1');

  it('is chosen by its id, by the prefix in the mail header, or as the only one', () => {
    const chosen = [
      chooseBounced(view, 'aaaaaaaa-2'),
      chooseBounced(view, 'bbbbbbbb'),
      chooseBounced(caseOf('c'), undefined),
    ];
    expect(chosen).toEqual(['aaaaaaaa-2', 'bbbbbbbb-1', 'c']);
  });

  it.each([
    [undefined, 'AMBIGUOUS'],
    ['aaaaaaaa', 'AMBIGUOUS'],
    ['b', 'USAGE'],
  ])('is not chosen for the ambiguous or invalid id %s', (named, code) => {
    expect(() => chooseBounced(view, named)).toThrow(expect.objectContaining({ code }));
  });
});
