import { expect, it } from '@jest/globals';
import type { ClaimStatusReport } from '../claimant/claim-status.js';
import { restoreStepOf } from './restore-step.js';

const NOW = 1_000_000;
const item = (status: string, more = {}) => ({ backupId: 'a', madeBy: 'her', status, releasableAt: NOW + 5, ...more });
const doubted = { doubt: 'contact-only' };
const saved = item('restored', { isFinished: true });

it.each<[string, object, object]>([
  [
    'waits if fewer than q guardians report a rejection',
    { status: 'rejected', outlook: 'unknown' },
    { status: 'waiting' },
  ],
  ['stops if q report it', { status: 'rejected' }, { reason: 'rejected' }],
  ['finds nothing once q guardians have listed all', {}, { reason: 'not-found' }],
  ['waits while only the device has passed the delay', { isListed: false }, { status: 'waiting' }],
  [
    'waits for backups that are not listed yet',
    { items: [saved], isListed: false, delayEndsAt: NOW + 9 },
    { releasableAt: NOW + 9 },
  ],
  ['waits for a longer delay', { items: [saved, item('waiting')] }, { releasableAt: NOW + 5 }],
  [
    'says whom it waits for, beside the lower bound',
    { items: [item('waiting')], awaitedGuardians: { guardians: [{ name: 'Ben' }], needed: 1 } },
    { releasableAt: NOW + 5, awaitedGuardians: { guardians: [{ name: 'Ben' }], needed: 1 } },
  ],
  [
    'waits for her will',
    { items: [saved], wills: [{ status: 'waiting', readyAt: NOW + 7 }] },
    { releasableAt: NOW + 7 },
  ],
  ['stops for a vetoed will', { items: [saved], wills: [{ status: 'vetoed' }] }, { reason: 'vetoed' }],
  [
    'finishes beside a stranger’s will',
    { items: [saved], wills: [{ status: 'needs-meeting' }] },
    { reason: 'finished' },
  ],
  [
    'leaves a will with a void deletion to the user',
    { items: [saved], wills: [{ backupId: 'w', status: 'ready', voidDeletedAt: 3 }] },
    { reason: 'deleted', deletedWills: [{ backupId: 'w', deletedAt: 3 }] },
  ],
  [
    'asks for an override of a disputed claim',
    { status: 'vetoed', dispute: { endsAt: null } },
    { status: 'stopped', reason: 'vetoed', isDisputed: true },
  ],
  ...[
    { status: 'vetoed', dispute: { endsAt: NOW + 8 } },
    { items: [saved, item('vetoed', { dispute: { endsAt: NOW + 8 } })] },
    { items: [saved], wills: [{ status: 'vetoed', dispute: { endsAt: NOW + 8 } }] },
  ].map((report): [string, object, object] => [
    `waits for the override in ${Object.keys(report).join(' and ')}`,
    report,
    { status: 'waiting', releasableAt: NOW + 8, isDisputed: true },
  ]),
  ['waits for a match', { hasUnmatched: true }, { status: 'waiting', releasableAt: null }],
  ['finishes beside a namesake’s backup', { items: [saved], hasUnmatched: true }, { reason: 'finished' }],
  [
    'needs no choice among doubted backups',
    { items: [item('ready', doubted), item('ready', { ...doubted, backupId: 'b', madeBy: 'him' })] },
    { status: 'ready' },
  ],
  [
    'offers her own backup before one that she has yet to sweep',
    {
      items: [item('restored', { ...doubted, backupId: 'b' }), item('ready')],
      backups: [{ backupId: 'b' }, { backupId: 'a' }],
    },
    { status: 'ready', backups: [{ backupId: 'a' }, { backupId: 'b' }] },
  ],
  [
    'sweeps no planted backup unasked while hers waits',
    { items: [item('ready', { ...doubted, madeBy: 'him' }), item('waiting')] },
    { status: 'choose' },
  ],
  ['stops without guesses', { items: [item('locked')] }, { reason: 'locked' }],
  ['says why a backup is unavailable', { unavailable: [{ reason: 'damaged' }] }, { reason: 'damaged' }],
  ['leaves a deleted backup to the user', { items: [item('ready', { deletedAt: 1 })] }, { status: 'choose' }],
  ["leaves another key's backup to the user", { items: [item('ready', { isOfOtherKey: true })] }, { status: 'choose' }],
  [
    'leaves a planted backup to the user while hers waits',
    { items: [item('ready', { madeBy: 'him' }), item('waiting')] },
    { status: 'choose' },
  ],
  ['leaves two versions to the user', { items: [item('ready')], backups: [item(''), item('')] }, { status: 'choose' }],
])('%s', (_, report, step) => {
  const approved = { status: 'approved', approvals: [1, 2], approvalsNeeded: 2, isListed: true, delayEndsAt: 0 };
  const whole = { ...approved, backups: [{ backupId: 'a' }], ...report } as unknown as ClaimStatusReport;
  expect(restoreStepOf(whole)).toMatchObject(step);
});
