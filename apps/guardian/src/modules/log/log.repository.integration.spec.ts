import { expect, it } from '@jest/globals';
import { cryptoReady, encodeBase64url, SecretBytes, systemRng, verifyCheckpoint } from '@wardkeep/crypto/internal';
import type { Database, NewRow } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { RootKey } from '../../platform/keystore/root-key.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { logFor } from '../../testing/log-for.js';
import { insertRow } from '../../testing/tables.js';
import { ConfigRepository } from '../membership/config.repository.js';
import { EquivocationRepository } from '../statements/equivocation.repository.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { LogReaderService } from './log-reader.service.js';
import { LogRepository } from './log.repository.js';

const statementOf = (id: string, changes: Partial<NewRow<'statements'>> = {}): NewRow<'statements'> => ({
  id,
  type: 'vote',
  signer_key: 'k',
  signer_index: 2,
  text: `text ${id}`,
  shared: 1,
  origin: 'client',
  received_at: 7,
  ...changes,
});

async function record(database: Database, ...rows: NewRow<'statements'>[]): Promise<void> {
  await database.write(async (tx) => {
    for (const row of rows) await insertRow(tx, 'statements', row);
  });
}

async function keysOn(database: Database): Promise<Keystore> {
  await cryptoReady();
  const keystore = new Keystore(new RootKey(SecretBytes.from(new Uint8Array(32).fill(5))), database, systemRng);
  await database.write((tx) => keystore.createEpochKeys(tx, 1, 0));
  await keystore.refresh();
  return keystore;
}

describeOnBothEngines('LogRepository', (databases) => {
  it('lists leaves by subject, type and guardian, and lists equivocations', async () => {
    const database = await databases.open();
    const log = logFor(database, new FakeClock(9), await keysOn(database));
    const reader = new LogReaderService(
      database,
      new LogRepository(database),
      new StatementRepository(),
      new EquivocationRepository(),
    );
    expect([await reader.size(), await reader.findCheckpoint()]).toEqual([0, null]);
    await record(database, statementOf('a', { claim_id: 'c' }), statementOf('b', { type: 'veto', signer_index: 3 }));
    await log.integrate();
    await record(database, statementOf('c', { signer_index: null }), statementOf('later'));
    const ids = async (query: object) =>
      (await reader.list({ after: 0, limit: 10, ...query })).map(({ index, id }) => [index, id]);
    expect(await ids({})).toEqual([
      [0, 'a'],
      [1, 'b'],
    ]);
    await log.integrate();
    expect(await ids({ about: 'c' })).toEqual([
      [0, 'a'],
      [2, 'c'],
    ]);
    expect([await ids({ type: 'veto' }), await ids({ guardian: 2, after: 1 }), await ids({ limit: 1 })]).toEqual([
      [[1, 'b']],
      [[3, 'later']],
      [[0, 'a']],
    ]);
    expect(await reader.findCheckpoint()).toMatchObject({ size: 4, createdAt: 9 });
    const pages = [];
    for await (const page of reader.pages(3)) pages.push(...page);
    expect(pages.map(({ text }) => text)).toEqual(['text a', 'text b', 'text c']);
    const pair = { conflict_key: 'x', first_id: 'a', second_id: 'b', signer_key: 'k', seen_at: 3 };
    await database.write((tx) => insertRow(tx, 'equivocations', pair));
    const found = { conflictKey: 'x', signerKey: 'k', seenAt: 3, first: 'text a', second: 'text b' };
    expect(await reader.listEquivocations()).toEqual([found]);
  });

  it('signs checkpoints with the newest key after an earlier epoch’s keys are erased', async () => {
    const database = await databases.open();
    const keystore = await keysOn(database);
    const log = logFor(database, new FakeClock(), keystore);
    const rows = new LogRepository(database);
    await record(database, statementOf('a'));
    await log.integrate();
    await database.write(async (tx) => {
      await keystore.createEpochKeys(tx, 2, 1);
      await keystore.eraseEpochKeys(tx, 1);
    });
    await keystore.refresh();
    await record(database, statementOf('b'));
    await log.integrate();
    const { publicKey } = keystore.signingKey(2);
    const name = `wardkeep/1/log/${encodeBase64url(publicKey)}`;
    const { note, size } = (await rows.findCheckpoint())!;
    expect(size).toBe(2);
    expect(verifyCheckpoint(note, name, publicKey)).toMatchObject({ size: 2 });
  });
});

describeOnBothEngines('change queries on statements', (databases) => {
  it('list the latest new statement of each type, for mail', async () => {
    const database = await databases.open();
    const statements = new StatementRepository();
    const before = await statements.lastSeq(database);
    await record(database, statementOf('a', { type: 'claim' }), statementOf('b', { claim_id: 'voted' }));
    await record(database, statementOf('c', { claim_id: 'voted', type: 'vouch', signer_key: 'next' }));
    expect(before).toBe(0);
    const newsAfter = (seq: number) => statements.listLatestByType(database, seq, ['claim', 'veto']);
    expect([await newsAfter(0), await newsAfter(1)]).toEqual([[{ type: 'claim', last: 1 }], []]);
    expect(await statements.lastSeq(database)).toBe(3);
  });

  it('list the changed subjects and configs, for the admin app', async () => {
    const database = await databases.open();
    const statements = new StatementRepository();
    expect(await statements.lastSeq(database)).toBe(0);
    await record(database, statementOf('a'), statementOf('b', { claim_id: 'c' }), statementOf('c', { claim_id: 'c' }));
    expect(await statements.lastSeq(database)).toBe(3);
    expect(await statements.listSubjects(database, 1, 3)).toEqual([{ type: 'vote', claim_id: 'c' }]);
    const config = { config_id: 'x', epoch: 1, status: 'proposed', text: 'four', proposed_at: 1 };
    await database.write((tx) => insertRow(tx, 'federation_configs', config));
    expect(await new ConfigRepository(database).listSizes()).toEqual([{ config_id: 'x', status: 'proposed', size: 4 }]);
  });
});
