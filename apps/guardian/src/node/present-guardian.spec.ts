import { describe, expect, it } from '@jest/globals';
import type { ShareFileHeader } from '@wardkeep/protocol/internal';
import { requireSuccessor } from './present-guardian.js';

const FEDERATION = 'A'.repeat(43) as NonNullable<ShareFileHeader['place']>['federationId'];
const POSITION = { index: 2, epoch: 3, generation: 2 };
const PRESENT = { federationId: FEDERATION, position: POSITION };

function headerOf(changes: Partial<NonNullable<ShareFileHeader['place']>>): ShareFileHeader {
  const counts = { guardians: 5, recoverThreshold: 3, approvalThreshold: 3 };
  return {
    wardkeep: 'share-file',
    format: 1,
    software: '0.1.0',
    schema: '20260101000000_initial',
    createdAt: 5,
    guardian: 'Bo',
    place: { federationId: FEDERATION, ...POSITION, federation: 'Harbour mint', ...counts, ...changes },
    backups: 3,
  };
}

describe('a machine that already hosts a guardian', () => {
  it.each([
    ['SHARE_OF_OTHER_FEDERATION', { federationId: 'B'.repeat(43) as typeof FEDERATION }],
    ['SHARE_OF_OTHER_GUARDIAN', { index: 1 }],
    ['SHARE_STALE', { epoch: 2, generation: 9 }],
    ['SHARE_SUPERSEDED', { generation: 1 }],
  ])('rejects a share file with %s', (code, changes) => {
    const attempt = () => {
      requireSuccessor(PRESENT, headerOf(changes), 'Bo');
    };
    expect(attempt).toThrow(expect.objectContaining({ code, message: expect.stringContaining('--replace "Bo"') }));
  });

  it('throws SHARE_OF_OTHER_GUARDIAN if the file’s keys do not open its database', () => {
    const attempt = () => {
      requireSuccessor({ ...PRESENT, position: null }, headerOf({}), 'Bo');
    };
    expect(attempt).toThrow(expect.objectContaining({ code: 'SHARE_OF_OTHER_GUARDIAN' }));
  });

  it('accepts its own share file of the same generation or a later epoch', () => {
    for (const changes of [{}, { epoch: 4, generation: 1 }])
      expect(() => {
        requireSuccessor(PRESENT, headerOf(changes), 'Bo');
      }).not.toThrow();
  });
});
