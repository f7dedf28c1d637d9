import { beforeEach, expect, it } from '@jest/globals';
import {
  BatchRecord,
  FederationSize,
  type ReshareRecord,
  type SealedConfig,
  type StatementId,
} from '@wardkeep/protocol/internal';
import type { Database } from '../../../platform/database/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { FakeClock } from '../../../testing/fake-clock.js';
import { insertRow } from '../../../testing/tables.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { ConfigRepository } from '../../membership/config.repository.js';
import { ConsentService } from './consent.service.js';

const ALL = [1, 2, 3, 4, 5];
const WEEK = 7 * 86_400_000;
/** Every possible set of active guardians. */
const SETS = Array.from({ length: 2 ** ALL.length }, (_, set) => ALL.filter((index) => (set >> (index - 1)) % 2 === 1));

describeOnBothEngines('when the old epoch of five guardians is due for erasure', (databases) => {
  const clock = new FakeClock();
  const agreed = {
    id: 'successor',
    guardians: ALL.map((index) => ({ index })),
    size: FederationSize.defaults(ALL.length),
  } as unknown as SealedConfig;
  let database: Database;
  let questions: ConsentService;
  beforeEach(async () => {
    database = await databases.open();
    const configs = new ConfigRepository(database);
    const row = { config_id: agreed.id, epoch: 2, status: 'sealed', text: '', proposed_at: 0, sealed_at: clock.now() };
    await database.write((tx) => insertRow(tx, 'federation_configs', row));
    questions = new ConsentService(database, clock, configs, new SettingsRepository(database), new BackupRepository());
  });

  const recordOf = (active: readonly number[], reason = 'routine', decision: string | null = 'commit') =>
    ({
      id: 'reshare',
      agreed,
      active: new Set(active),
      proposal: { body: { reason } },
      certificate: decision === null ? null : { decision },
    }) as unknown as ReshareRecord;
  const erasableSets = async (decision?: string | null): Promise<string[]> => {
    const may = await Promise.all(SETS.map((set) => questions.mayErase(recordOf(set, 'routine', decision), agreed)));
    return SETS.filter((_, at) => may[at]).map((set) => set.join(''));
  };
  const setsNeedingConsent = async (reason?: string): Promise<string[]> => {
    const asked = await Promise.all(SETS.map((set) => questions.findQuestion(recordOf(set, reason), true)));
    return SETS.filter((_, at) => asked[at] !== null).map((set) => set.join(''));
  };

  it('erases only once all guardians are active, and never without a commit certificate', async () => {
    expect(await erasableSets()).toEqual(['12345']);
    for (const decision of ['abort', null]) expect(await erasableSets(decision)).toEqual([]);
  });

  it('asks operators only once four are active and a week has passed, or at once after a theft', async () => {
    const four = ['1234', '1235', '1245', '1345', '2345'];
    expect(await setsNeedingConsent()).toEqual([]);
    expect(await setsNeedingConsent('theft')).toEqual(four);
    clock.time += WEEK;
    expect(await setsNeedingConsent()).toEqual(four);
  });

  /** Before the freeze: three guardians lack these backups. */
  function lackingOf(names: readonly string[]): ReshareRecord {
    const { size } = agreed;
    const batch = new BatchRecord('batch' as StatementId, 1, names as StatementId[], clock.now(), size, []);
    for (const index of [1, 2, 3]) batch.lacking.set(index as never, new Set(batch.manifestIds));
    const [batches, membership] = [new Map([[batch.id, batch]]), { size, current: agreed }];
    const proposal = { body: { reason: 'routine' }, successor: agreed };
    return { id: 'reshare', agreed, certificate: null, call: null, proposal, batches, membership } as never;
  }

  it('applies consent only to the backups that the operator was shown', async () => {
    const record = lackingOf(['a', 'b']);
    await questions.allow('moving', record, (await questions.findQuestion(record, false))!, ['a']);
    const allowed = [['a'], ['b'], ['a', 'b']].map((names) => questions.mayFreeze(lackingOf(names), agreed));
    expect(await Promise.all(allowed)).toEqual([true, false, false]);
  });

  it('gives up no backup that a silent guardian who stays may hold, even with consent', async () => {
    const record = lackingOf(['a']);
    const [batch] = record.batches.values();
    await questions.allow('moving', record, (await questions.findQuestion(record, false))!);
    // Two lack it, two have dealt, and the fifth is silent.
    batch!.lacking.delete(3 as never);
    for (const dealer of [3, 4]) batch!.dealings.set(String(dealer) as never, { id: dealer, dealer } as never);
    clock.time += WEEK;
    const withoutFifth = { ...record.proposal, successor: { guardians: agreed.guardians.slice(0, 4) } };

    expect(await questions.findQuestion(record, false)).toBeNull();
    expect(await questions.mayFreeze(record, agreed)).toBe(false);
    expect(await questions.mayFreeze({ ...record, proposal: withoutFifth } as never, agreed)).toBe(true);
  });

  it('offers no vote for a course that lists a backup which its coordinator never announced', async () => {
    const choiceFor = (leftBehind: string[]) => {
      const prepared = new Map([[1, { courseId: 'course', root: 'root' }]]);
      const courses = new Map([['course', { leftBehind }]]);
      return questions.choiceOf({ ...lackingOf(['a']), prepared, courses, preparedFor: () => ALL } as never, agreed);
    };
    expect(await choiceFor(['a'])).toMatchObject({ question: { leftBehind: 1 } });
    expect(await choiceFor(['a', 'b'])).toBeNull();
  });

  it('neither asks nor freezes when more backups are lost than a commit plan can list', async () => {
    const names = Array.from({ length: 201 }, (_, at) => String(at));
    expect(await questions.findQuestion(lackingOf(names.slice(1)), false)).toMatchObject({ leftBehind: 200 });
    expect(await questions.findQuestion(lackingOf(names), false)).toBeNull();
    expect(await questions.mayFreeze(lackingOf(names), agreed)).toBe(false);
  });

  it('erases without only those guardians that the operator’s consent covers', async () => {
    const record = recordOf([1, 2, 3, 4], 'theft');
    await questions.allow('erasing', record, (await questions.findQuestion(record, true))!);
    expect(await erasableSets()).toEqual(['1234', '12345']);
    expect(await erasableSets(null)).toEqual([]);
  });
});
