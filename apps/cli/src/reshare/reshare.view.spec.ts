import { describe, expect, it } from '@jest/globals';
import type { ReshareView } from '@wardkeep/operator';
import { configWith, reshareWith } from './reshare.fixture.js';
import { invitationLines, type DealingRate, dealingRateOf, proposedLines, reshareLines } from './reshare.view.js';

const names = new Map(
  [1, 2, 3, 4, 5, 6].flatMap((index) => configWith([index], 1).guardians).map((each) => [each.index, each.name]),
);
const textOf = (changes: Partial<ReshareView>, pace: DealingRate | null = null): string =>
  reshareLines(reshareWith(changes), names, pace).join('\n');

describe('when a reshare is proposed', () => {
  const linesOf = (view: ReshareView): string => proposedLines(view, configWith([1, 2, 3, 4, 5], 1), names).join('\n');

  it('shows who leaves, joins and stays, the fault tolerance and the fingerprint', () => {
    const text = linesOf(reshareWith());
    expect(text).toContain('Reason: a guardian retires.');
    expect(text).toContain('Leaving: 5 Emil');
    expect(text).toContain('Joining: 6 Fay');
    expect(text).toContain('Staying, with new keys: 1 Ada, 2 Bruno, 3 Chen, 4 Dora');
    expect(text).toContain('Unchanged: recovery threshold 3 of 5, approval threshold 3.');
    expect(text).toContain('Fault tolerance: 2 permanently lost, 0 Byzantine.');
    expect(text).toContain('https://guardian-6.example');
    expect(text).toContain('1 abandon');
    expect(text).toContain('12 accident');
  });

  it('says that a switch of suites cannot be undone, unless it is aborted', () => {
    const view = reshareWith({ switchesSuite: true });
    for (const text of [linesOf(view), textOf(view), invitationLines({ ...view, isAccepted: false }).join()])
      expect(text).toContain('The switch cannot be undone');
    for (const text of [linesOf(reshareWith()), textOf({ ...view, stage: 'aborted' })])
      expect(text).not.toContain('suite 2');
  });

  it('compares thresholds that change', () => {
    const view = reshareWith({ successor: configWith([1, 2, 3], 2), leaving: [4, 5], joining: [] });
    expect(linesOf(view)).toContain(
      'New: recovery threshold 2 of 3, approval threshold 2. Current: recovery threshold 3 of 5, approval threshold 3.',
    );
    expect(linesOf(view)).toContain('Joining: nobody');
  });

  it('says who has agreed and who is missing', () => {
    expect(textOf({})).toContain('Agreed: 1 Ada; missing: 2 Bruno, 3 Chen, 4 Dora, 6 Fay');
    expect(textOf({})).not.toContain('reshare agree');
    expect(textOf({ isAgreed: false })).toContain('wardkeep reshare agree');
  });

  it('names the leaving guardians if their agreement is needed too', () => {
    expect(textOf({})).not.toContain('of the leaving guardians');
    const few = { successor: configWith([1, 2, 6], 2), leaving: [3, 4, 5], agreeing: [1, 3], needed: 4 };
    expect(textOf(few)).toContain('1 of the leaving guardians must also agree: 4 Dora, 5 Emil');
  });
});

describe('when backups are dealt', () => {
  const dealing = { stage: 'dealing', dealt: 120, backups: 200, agreedAt: 0 } as const;

  it('shows progress over all known backups, the rate and the time left', () => {
    const pace = dealingRateOf(reshareWith(dealing), 400, 120_000);
    expect(pace).toEqual({ backups: 400, perMinute: 60, secondsLeft: 280 });
    expect(textOf(dealing, pace)).toContain('120 of 400 backups are done, 60 per minute; about 5 minutes left.');
  });

  it.each([
    [59, 'less than a minute'],
    [60, 'about 1 minute'],
    [7199, 'about 2 hours'],
    [7201, 'about 3 hours'],
  ])('rounds %i seconds up to %s', (secondsLeft, words) => {
    expect(textOf(dealing, { backups: 400, perMinute: 1, secondsLeft })).toContain(`; ${words} left.`);
  });

  it('gives no estimate before the first backup is dealt', () => {
    const pace = dealingRateOf(reshareWith({ ...dealing, dealt: 0 }), 400, 1000);
    expect(textOf({ ...dealing, dealt: 0 }, pace)).toContain('0 of 400 backups are done.');
    expect(dealingRateOf(reshareWith(), 400, 1000)).toBeNull();
  });
});

describe('when a reshare is in progress', () => {
  it('says who is missing at each step that was reached, and at no later one', () => {
    const text = textOf({ stage: 'preparing', stopped: [1, 2, 3], prepared: [6] });
    expect(text).toContain('Paused: 1 Ada, 2 Bruno, 3 Chen; missing: 4 Dora, 5 Emil');
    expect(text).toContain('Prepared: 6 Fay; missing: 1 Ada, 2 Bruno, 3 Chen, 4 Dora');
    expect(text).not.toMatch(/Active in epoch|destroyed/);
  });

  it('says why a new guardian has not joined', () => {
    const text = textOf({ troubles: [{ index: 6, trouble: 'joinsAnother' }] });
    expect(text).toContain('6 Fay has not joined: its node is about to join another federation.');
  });

  it('names a guardian with proven misconduct, and what it did', () => {
    const misconduct = [{ index: 3, what: 'voting', statements: ['{}', '{}'] }] as const;
    const text = textOf({ stage: 'dealing', misconduct });
    expect(text).toContain('DO NOT TRUST: 3 Chen voted for two different outcomes.');
    expect(text).toContain('wardkeep reshare show --json');
    expect(textOf({ stage: 'dealing' })).not.toContain('DO NOT TRUST');
  });

  it('says what it waits for, for whom and how long', () => {
    const waits = [
      { what: 'dealings', guardians: [3, 5], until: Date.UTC(2031, 1, 15, 12) },
      { what: 'answers', guardians: [2], until: null },
    ] as const;
    const text = textOf({ stage: 'dealing', waits });
    expect(text).toMatch(/Waiting for 3 Chen, 5 Emil to deal new shares, until 1\d Feb 2031.* at the latest\./);
    expect(text).toContain('Waiting for 2 Bruno to answer a complaint about dealt shares.');
  });

  it('names the backups that would be left behind, and why', () => {
    const backups = [
      { manifestId: 'M1', backupId: 'B1', version: 2, lacking: [1, 2], silent: [5] },
      { manifestId: 'M2', backupId: null, version: null, lacking: [1, 2, 3], silent: [] },
    ];
    const text = textOf({ stage: 'dealing', question: { missing: [], leftBehind: 2, backups } });
    expect(text).toContain(
      'Backup B1, version 2: share missing or damaged at 1 Ada, 2 Bruno; no response from 5 Emil\n',
    );
    expect(text).toContain('Manifest M2: share missing or damaged at 1 Ada, 2 Bruno, 3 Chen\n');
  });

  it("asks the operator's consent to continue without a guardian or some backups", () => {
    const text = textOf({ stage: 'deciding', question: { missing: [6], leftBehind: 2 } });
    expect(text).toContain('without 6 Fay, whose');
    expect(text).toContain('without 2 backups for which');
    expect(text).toContain('wardkeep reshare consent');
    expect(textOf({ stage: 'deciding', question: { missing: [6], leftBehind: 0 } })).not.toContain('backups for which');
    expect(textOf({ stage: 'deciding', question: { missing: [], leftBehind: 2 } })).not.toContain('whose new shares');
  });
});

describe('when a reshare needs manual settlement', () => {
  const { fingerprint: words } = configWith([1], 2);
  const dispute = [{ courseId: '', root: '', words: [...words], prepared: [1, 6] }];

  it("shows the possible outcomes, each guardian's choice and the command to settle", () => {
    const settlements = [
      { index: 2, words: null },
      { index: 3, words: [...words] },
    ];
    const text = textOf({ stage: 'deciding', dispute, settlements, question: { missing: [6], leftBehind: 0 } });
    expect(text).toContain('until 3 guardians make the same choice');
    expect(text).toContain(`prepared by: 1 Ada, 6 Fay\n    ${words.join(' ')}`);
    expect(text).toContain('2 Bruno chose: nothing changes');
    expect(text).toContain('3 Chen chose: abandon ability');
    expect(text).toContain('wardkeep reshare settle');
    expect(text).not.toContain('reshare consent');
  });
});

describe('when a reshare is over', () => {
  const done = { stage: 'done', active: [1, 2, 3, 4, 6], erased: [1, 6] } as const;

  it('says who still has old keys, and that share files must be made anew', () => {
    const text = textOf(done);
    expect(text).toContain('Active in epoch 2: 1 Ada, 2 Bruno, 3 Chen, 4 Dora, 6 Fay\n');
    expect(text).toContain('Old keys destroyed: 1 Ada; missing: 2 Bruno, 3 Chen, 4 Dora, 5 Emil');
    expect(text).toMatch(
      /write a new share file: wardkeep guardian backup.*\nOld share files can still open the backups/,
    );
    expect(text).toContain('The node deletes those that it wrote');
  });

  it('says which backups this node is waiting for, and why', () => {
    const sources = [
      { index: 1, cause: 'refused', code: 'NOT_FOUND' },
      { index: 2, cause: 'invalid', code: 'WRONG_SIGNER' },
    ] as const;
    const text = textOf({ ...done, transfer: { missing: 2, locked: 3, sources } });
    expect(text).toContain('could not copy yet: 2.');
    expect(text).toContain('complete their records: 3.');
    expect(text).toContain('1 Ada responds with an error (NOT_FOUND).');
    expect(text).toContain('2 Bruno sends invalid data (WRONG_SIGNER).');
    expect(textOf(done)).not.toContain('Backups that this node');
  });

  it('tells a departed guardian to destroy its old share files, and to make no new one', () => {
    const { guardians, ...rest } = configWith([1, 2, 3, 4, 6], 2);
    const successor = { ...rest, guardians: guardians.map((each) => ({ ...each, self: false })) };
    expect(textOf({ ...done, successor })).toContain('This node is no longer a guardian.');
    expect(textOf({ ...done, successor })).toMatch(/still open the backups.*\n.*destroy those.*\n.*guardian status/);
    expect(textOf({ ...done, successor })).not.toContain('guardian backup');
  });

  it('says that nothing has changed if it was aborted', () => {
    const text = textOf({ stage: 'aborted', stopped: [1] });
    expect(text).toContain('Aborted: nothing has changed');
    expect(text).not.toContain('Paused');
  });
});

describe('when a node is asked to join', () => {
  it('shows the inviting guardian, the new config and its fingerprint', () => {
    const { reshareId, reason, proposedBy, deadline, successor } = reshareWith();
    const text = invitationLines({
      reshareId,
      reason,
      proposedBy,
      deadline,
      successor,
      switchesSuite: false,
      isAccepted: false,
    }).join('\n');
    expect(text).toContain('Guardian 1 Ada invites this node to join. Reason: a guardian retires.');
    expect(text).toContain('Valley: 5 guardians, epoch 2');
    expect(text).toContain('12 accident');
  });
});
