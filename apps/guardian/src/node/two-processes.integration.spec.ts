import { once } from 'node:events';
import { createServer } from 'node:http';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { ageRecipientOf, SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import { ADMIN_API, type AdminRoute } from '@wardkeep/operator';
import { MEMORY_STORAGE_FORM, MemoryStorage } from '@wardkeep/testing';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { type PostgresServer, sharePostgres } from '@wardkeep/testing/postgres';
import { FederationService } from '../modules/membership/federation.service.js';
import { ReadinessGuardService } from '../modules/peers/readiness-guard.service.js';
import { showing } from '../testing/downloads.fixture.js';
import { HEIR } from '../testing/heirs.fixture.js';
import { newestReshareOn } from '../modules/reshare/refresh.fixture.js';
import { CopiesWorker } from '../modules/share-files/copies/copies.worker.js';
import { StorageClient } from '../modules/share-files/copies/storage.client.js';
import { Database } from '../platform/database/index.js';
import { Keystore } from '../platform/keystore/index.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';
import { RollbackService } from '../platform/rollback/rollback.service.js';
import { startMailServer } from '../testing/mail-server.js';
import { SoftwareAuthenticator } from '../testing/software-authenticator.js';
import { eventually, type FederationNode, isActing, startTestNodes } from '../testing/test-federation.js';
import type { NodeFederation } from '../testing/test-federation.js';
import { startTestHome } from '../testing/test-home.js';
import { ADMIN_URL, TwoProcesses } from './two-processes.fixture.js';
import { COVERED, SINGLE_PROCESS } from './two-processes-actions.fixture.js';
import { decideCases, keepMembers, makeRoom, matchAndWarn } from './two-processes-cases.fixture.js';

describe('operator actions', () => {
  it('are all tested with two processes', () => {
    const actions = Object.entries(ADMIN_API).flatMap(([name, { method }]) => (method === 'GET' ? [] : name));
    expect([...Object.values(COVERED).flat(), ...SINGLE_PROCESS].toSorted()).toEqual(actions.toSorted());
  });
});

const password = 'correct horse battery';
const page = { host: new URL(ADMIN_URL).host, origin: ADMIN_URL, 'wardkeep-csrf': '1' };
const bearer = ({ token }: { token: string }) => ({ headers: { ...page, authorization: `Bearer ${token}` } });
const cardOf = async (node: FederationNode): Promise<string> => (await node.admin('GET', '/card')).card;
const isOpen = async (node: FederationNode): Promise<boolean> => (await node.admin('GET', '/seal')).opening === null;

describeOnPostgres('when requests alternate between two processes of one guardian', () => {
  let server: PostgresServer;
  let folder: string;
  let ada: TwoProcesses;
  let newcomer: TwoProcesses | undefined;
  let peers: NodeFederation;
  let [second, third] = [] as unknown as [FederationNode, FederationNode];

  beforeAll(async () => {
    server = await sharePostgres();
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-processes-'));
    ada = await TwoProcesses.start(folder, 'Ada', await server.createDatabase('ada'));
    peers = await startTestNodes(2);
    [second, third] = peers.nodes as [FederationNode, FederationNode];
  });
  afterAll(async () => {
    await Promise.all([ada?.stop(), newcomer?.stop(), peers?.stop()]);
    await server.stop();
    await rm(folder, { recursive: true });
  });

  /** Runs a test, and checks that it performs the actions that it is listed with. */
  const covering = (group: keyof typeof COVERED, test: () => Promise<void>) => async (): Promise<void> => {
    ada.used.clear();
    await test();
    const used = [...ada.used, ...(newcomer?.used ?? [])];
    expect(used).toEqual(expect.arrayContaining([...COVERED[group]]));
  };
  const logIn = (name: string, typed = password) => ada.attempt('logIn', { name, password: typed }, { headers: page });
  const me = async (login: { token: string }) =>
    (await ada.other.call('admin', 'GET', '/admin/v1/me', bearer(login))).body;

  it(
    'shares accounts',
    covering('accounts', async () => {
      const { code } = await ada.act('createSetupCode');
      await ada.act('setUp', { code, name: 'ann', password }, { headers: page });
      await ada.act('createOperator', { name: 'bob', role: 'viewer', password });
      const params = ['bob'];
      await ada.act('setOperatorRole', { role: 'admin' }, { params });
      await ada.act('resetOperator', { password: `${password}!` }, { params });
      const login = (await logIn('bob', `${password}!`)).body;
      expect(await me(login)).toMatchObject({ name: 'bob', role: 'admin' });
      await ada.act('disableOperator', undefined, { params });
      expect(await me(login)).toMatchObject({ code: 'UNAUTHENTICATED' });
    }),
  );

  it(
    'shares logins',
    covering('logins', async () => {
      const login = (await logIn('ann', password)).body;
      await ada.act('stepUp', { password }, bearer(login));
      await ada.act('setOwnMail', { address: 'ann@example.org' }, bearer(login));
      expect(JSON.stringify(await me(login))).toContain('ann@example.org');
      await ada.act('setOwnPassword', { current: password, password: `${password}!` }, bearer(login));
      const [revoked, ended] = [(await logIn('ann', `${password}!`)).body, (await logIn('ann', `${password}!`)).body];
      await ada.act('revokeLogin', undefined, { ...bearer(ended), params: [revoked.loginId] });
      expect(await me(revoked)).toMatchObject({ code: 'UNAUTHENTICATED' });
      await ada.act('logOut', undefined, bearer(ended));
      expect(await me(ended)).toMatchObject({ code: 'UNAUTHENTICATED' });
    }),
  );

  it(
    'accepts a passkey for a challenge of the other process',
    covering('passkeys', async () => {
      const key = new SoftwareAuthenticator(ADMIN_URL);
      const signed = ({ challengeId, options }: { challengeId: string; options: { challenge: string } }) => ({
        challengeId,
        response: key.get(options.challenge),
      });
      const as = bearer((await logIn('ann', `${password}!`)).body);
      const { challengeId, options } = await ada.act('passkeyOptions', undefined, as);
      const { passkeyId } = await ada.act(
        'addPasskey',
        { challengeId, label: 'key', response: key.create(options.challenge) },
        as,
      );
      const offer = await ada.act('passkeyLoginOptions', {}, { headers: page });
      const login = await ada.act('logInByPasskey', signed(offer), { headers: page });
      await ada.act('stepUp', signed(await ada.act('stepUpOptions', undefined, as)), as);
      expect(await me(login)).toMatchObject({ passkeys: 1 });
      await ada.act('removePasskey', undefined, { ...bearer(login), params: [passkeyId] });
      expect(await me(login)).toMatchObject({ passkeys: 0 });
    }),
  );

  it(
    'registers a passkey with a setup code of the other process',
    covering('setupCodes', async () => {
      const { code } = await ada.act('createSetupCode');
      const { challengeId, options } = await ada.act('passkeySetupOptions', { code }, { headers: page });
      const body = {
        code,
        challengeId,
        label: 'key',
        response: new SoftwareAuthenticator(ADMIN_URL).create(options.challenge),
      };
      expect(await ada.act('setUpPasskey', body, { headers: page })).toMatchObject({ name: 'ann' });
      expect((await ada.attempt('setUpPasskey', body, { headers: page })).body.code).toBe('SETUP_REFUSED');
    }),
  );

  it(
    'founds a federation with a card that the other process made',
    covering('ceremony', async () => {
      const { urls } = await ada.read('/card');
      await ada.act('setNode', { name: 'Ada & Co', contact: 'ada@example.org', urls });
      expect(await ada.read('/card')).toMatchObject({ name: 'Ada & Co' });
      const cards = await Promise.all([ada.other, second, third].map(cardOf));
      expect(await ada.act('checkCard', { card: cards[1] })).toEqual({ problem: null });
      const dropped = await ada.act('propose', { name: 'Dropped', cards });
      await ada.act('abandon', { configId: dropped.configId });
      const { configId } = await second.admin('POST', '/federation/propose', {
        name: 'Test',
        cards,
        policies: { openEnrolment: true },
      });
      for (const node of [ada.other, third])
        await eventually(async () =>
          JSON.stringify(await node.admin('GET', '/federation/proposal?preflight=false')).includes(configId),
        );
      await ada.act('sign', { configId });
      await third.admin('POST', '/federation/sign', { configId });
      for (const node of [...ada.processes, second, third]) await eventually(() => isActing(node));
    }),
  );

  it(
    'applies settings in both at once',
    covering('settings', async () => {
      const { urls } = await ada.read('/card');
      await ada.act('setUrls', { urls, contact: '+41 44' });
      expect(await ada.read('/card')).toMatchObject({ contact: '+41 44' });
      await ada.act('moveNode', { urls, contact: '+41 55' });
      expect(await ada.read('/card')).toMatchObject({ contact: '+41 55' });
      expect(await ada.act('findPeer', { url: `http://127.0.0.1:${second.port}` })).toMatchObject({ outcome: 'found' });
      const { trial: _trial, ...policies } = (await ada.read('/federation')).config.policies;
      await second.admin('POST', '/federation/terms', { name: 'Renamed', policies });
      await eventually(async () => (await ada.read('/federation/terms')).proposals.length > 0);
      await ada.act('signTerms', { number: 1, name: 'Renamed', policies });
      expect((await ada.read('/federation')).config.name).toBe('Renamed');
      const home = await startTestHome();
      try {
        await second.admin('POST', '/federation/home', home.choice);
        await eventually(async () => (await ada.read('/federation/home')).proposals.length > 0);
        await ada.act('signHome', home.choice);
      } finally {
        await home.stop();
      }
      expect((await ada.read('/federation/home')).inForce).toEqual(home.choice);
      const { inviteId } = await ada.act('createInvite', {});
      await ada.act('revokeInvite', undefined, { params: [inviteId] });
      expect((await ada.read('/invites')).invites).toMatchObject([{ inviteId, status: 'revoked' }]);
      const port = await findFreePort();
      const inbox = await startMailServer(port, '');
      await ada.act('setMail', {
        settings: { host: '127.0.0.1', port, security: 'none', user: '', from: 'g@example.org' },
      });
      try {
        await ada.act('checkMail');
        await ada.act('testMail', { to: 'ann@example.org' });
      } finally {
        await inbox.stop();
      }
      expect(inbox.mails).toHaveLength(1);
      await ada.act('setMail', { settings: null });
      await ada.act('setOwnLanguage', { language: 'es' });
      const ntfy = createServer((_, response) =>
        response.writeHead(200, { 'content-type': 'application/json' }).end('{}'),
      );
      await once(ntfy.listen(port, '127.0.0.1'), 'listening');
      await ada.act('setNtfy', { settings: { url: `http://127.0.0.1:${port}/topic` } });
      await ada.act('testNtfy').finally(() => ntfy.close());
      await ada.act('setNtfy', { settings: null });
      expect(await ada.read('/ntfy')).toMatchObject({ settings: null });
      for (const url of [`${urls[0]}/hook`, null]) {
        await ada.act('setWebhook', { url });
        if (url !== null) await ada.act('resumeWebhook');
        expect(await ada.read('/webhook')).toMatchObject({ url });
      }
    }),
  );

  it(
    'sees the same last share file and schedule in both',
    covering('shareFiles', async () => {
      await ada.act('makeShareFile', { passphrase: null });
      await eventually(async () => (await ada.read('/share-file')).last !== null);
      const file = await ada.act('makeShareFile', { passphrase: null, downloadId: 'first' });
      await ada.act('confirmShareFile', { downloadId: 'first' });
      expect((await ada.read('/share-file')).kept).toMatchObject({ isOutdated: false });
      await ada.act('checkDownload', showing(file));
      expect((await ada.read('/share-file')).checked).toMatchObject({ isOutdated: false });
      await ada.act('withdrawDownload');
      expect((await ada.read('/share-file')).checked).toBeNull();
      await ada.act('recordShareFile', { at: 1, to: '/elsewhere', epoch: 1 });
      expect((await ada.read('/share-file')).last).toMatchObject({ to: '/elsewhere' });
      const schedule = { folder, everyHours: 24, keep: 1 };
      await ada.act('scheduleShareFiles', { schedule: { ...schedule, passphrase: password } });
      expect(await ada.read('/share-file')).toMatchObject({ schedule });
      await ada.act('scheduleShareFiles', { schedule: null });
      expect(await ada.read('/share-file')).toMatchObject({ schedule: null });
    }),
  );

  it(
    'sends each copy from one process only, whichever was asked',
    covering('copies', async () => {
      const storage = new MemoryStorage(readFile);
      for (const each of ada.processes) each.get(StorageClient).open = () => storage;
      const work = () => Promise.all(ada.processes.map((each) => each.get(CopiesWorker).work()));
      const recipient = await ageRecipientOf(SecretBytes.random(systemRng, 32));
      await ada.act('checkStorage', { storage: MEMORY_STORAGE_FORM });
      await ada.act('setCopies', { recipient, storage: MEMORY_STORAGE_FORM });
      await work();
      expect(storage.copies).toHaveLength(1);
      await ada.act('copyNow');
      await work();
      expect((await ada.act('copyHead')).name).toBe(storage.copies[1]);
      await ada.act('recordFailedDrill', { reason: 'sheet-lost' });
      expect((await ada.read('/copies')).doubts).toHaveLength(1);
      const { sheet } = await ada.act('recordDrill', { recipient });
      expect(await ada.read('/copies')).toMatchObject({ sheet, doubts: [] });
      await ada.act('acknowledgeVanished', { at: 1 });
      const answer = await ada.attempt('setCopyBuilding', { path: '/mnt', isInAnotherBuilding: true });
      expect(answer.body.code).toBe('STORAGE_NOT_A_FOLDER');
      await ada.act('deleteOldShareFiles', { epoch: 1, acceptsRisk: true });
      await ada.act('deleteNewerShareFiles', { listId: 'none' });
      expect(storage.copies).toHaveLength(2);
      await ada.act('stopCopies');
      expect(await ada.read('/copies')).toMatchObject({ sheet: null, storage: null });
    }),
  );

  it(
    'shares the work on cases',
    covering('cases', async () => {
      expect(await ada.act('createAdmissionCode', {})).toHaveProperty('code');
      await ada.act('tellDeath', { identity: HEIR });
      expect((await ada.attempt('tellDeath', { identity: HEIR })).body.code).toBe('DEATH_KNOWN');
      const { claimId } = await ada.act('practise', { identity: HEIR });
      const params = [claimId];
      await ada.act('admit', undefined, { params });
      await ada.act('assign', { operator: 'ann' }, { params });
      await ada.act('addNote', { text: 'called' }, { params });
      const shown = await ada.read(`/cases/${claimId}`);
      expect(shown).toMatchObject({ isAdmittedHere: true, assignedTo: 'ann', notes: [{ text: 'called' }] });
      await ada.act('removeNote', undefined, { params: [claimId, shown.notes[0].noteId] });
      expect((await ada.read(`/cases/${claimId}`)).notes).toEqual([]);
    }),
  );

  it(
    'builds each decision on those of the other process',
    covering('decisions', () => decideCases({ ada, second, third })),
  );

  it(
    'shares matches and warnings by phone',
    covering('byName', () => matchAndWarn({ ada, second, third })),
  );

  it(
    'shares the member list',
    covering('members', () => keepMembers(ada)),
  );

  it(
    'sees the other process’s signature for an erasure, and the allowance that it raised',
    covering('closedVersions', () => makeRoom({ ada, second, third })),
  );

  it(
    'shares scrubs and the settings of repair',
    covering('health', async () => {
      const { scrub } = await ada.act('scrub');
      expect((await ada.read('/backup-health')).scrub.startedAt).toBe(scrub.startedAt);
      for (const isAutomatic of [true, false]) {
        await ada.act('setAutomaticRepair', { isAutomatic });
        expect((await ada.read('/backup-health')).repair).toMatchObject({ isAutomatic });
      }
      expect((await ada.attempt('repair')).body.code).toBe('NOTHING_TO_REPAIR');
    }),
  );

  it(
    'stops both when one notices a rollback, and resumes both as one new instance',
    covering('rollback', async () => {
      // An instance claim takes no effect without this guardian's acknowledgement.
      await third.stop();
      const [noticing, unaware] = ada.processes;
      const path = join(noticing.folder, 'starts.json');
      const starts = JSON.parse(await readFile(path, 'utf8'));
      await writeFile(path, JSON.stringify({ ...starts, count: starts.count + 5 }));
      await noticing.get(RollbackService).raise();
      expect(await isActing(unaware)).toBe(false);
      await eventually(async () => (await ada.read('/federation')).putBack.acknowledged.length === 1);
      expect((await ada.read('/federation')).putBack.generation).toBe(2);
      const membership = await noticing.get(FederationService).current();
      await eventually(() => ada.other.get(ReadinessGuardService).hasCaughtUp(membership));
      expect(await ada.act('claimInstance', { formerDestroyed: true })).toEqual({ generation: 3 });
      for (const node of ada.processes) await eventually(() => isActing(node));
      expect((await ada.read('/afresh')).paused).not.toBeNull();
      await ada.act('restartAllWaits');
      expect(await ada.read('/afresh')).toMatchObject({ paused: null, restartedAt: expect.any(Number) });
      expect((await ada.act('dropRenewals')).lostRenewals.count).toBe(0);
      await third.start();
      for (const node of [...ada.processes, third]) await eventually(() => isActing(node));
      for (const node of ada.processes) expect(node.get(Keystore).generationOf(1)).toBe(3);
    }),
  );

  it(
    'completes a reshare in which both a member and the newcomer have two processes',
    covering('reshare', async () => {
      const stageOf = async (node: FederationNode, id: string) =>
        (await node.admin('GET', '/reshares')).reshares.find(({ reshareId }: { reshareId: string }) => reshareId === id)
          ?.stage;
      const rivals = await Promise.all([1, 2].map(() => ada.attempt('proposeReshare', { reason: 'routine' })));
      expect(rivals.map(({ body }) => body.code ?? 'proposed').toSorted()).toEqual(['RESHARE_PENDING', 'proposed']);
      const aborted = { reshareId: rivals.find(({ status }) => status < 300)!.body.reshareId };
      // Both take a reshare that is stuck or disputed, so this shows only that each process knows the reshare.
      expect((await ada.attempt('consentToReshare', aborted)).body.code).toBe('RESHARE_ASKS_NOTHING');
      expect((await ada.attempt('settleReshare', { ...aborted, outcome: null })).body.code).toBe(
        'RESHARE_ASKS_NOTHING',
      );
      await ada.act('callOffReshare', aborted);
      for (const node of [second, third])
        await eventually(async () => (await stageOf(node, aborted.reshareId)) !== undefined);
      await second.admin('POST', '/reshares/call-off', aborted);
      for (const node of [...ada.processes, second, third])
        await eventually(async () => (await stageOf(node, aborted.reshareId)) === 'aborted');

      const joining = (newcomer = await TwoProcesses.start(folder, 'Dora', await server.createDatabase('dora')));
      const request = { reason: 'more-guardians', joining: [await cardOf(joining.other)] };
      const { reshareId } = await second.admin('POST', '/reshares', request);
      for (const node of [ada.other, third])
        await eventually(async () => (await stageOf(node, reshareId)) !== undefined);
      // Only one process of each made the keys, and both have them before they handle a request.
      const { epoch } = (await newestReshareOn(second))!.successor;
      for (const node of [...ada.processes, ...joining.processes]) {
        await cardOf(node);
        expect(node.get(Keystore).epochs).toContain(epoch);
      }
      await ada.act('agreeToReshare', { reshareId });
      await third.admin('POST', '/reshares/agree', { reshareId });
      await eventually(async () => (await joining.read('/invitation')).invitation?.reshareId === reshareId);
      await joining.act('acceptInvitation', { reshareId });
      for (const node of [...ada.processes, ...joining.processes]) {
        await eventually(async () => (await stageOf(node, reshareId)) === 'done' && isActing(node));
        expect(node.get(Keystore).newestEpoch).toBe(epoch);
      }
    }),
  );

  it(
    'shows a declaration to wind down in both',
    covering('end', async () => {
      await ada.act('windDown', { name: (await ada.read('/federation')).config.name });
      expect((await ada.read('/federation')).windingDown.declaredBy).toHaveLength(1);
    }),
  );

  it(
    'seals and unseals both, also one that was stopped in between',
    covering('seal', async () => {
      const keystores = ada.processes.map((node) => node.get(Keystore));
      await ada.act('seal', {});
      expect((await ada.other.call('public', 'GET', '/v1/federation')).body.code).toBe('SEALED');
      expect(keystores.map(({ isSealed }) => isSealed)).toEqual([true, true]);
      await ada.act('unseal', {});
      expect(await isOpen(ada.other)).toBe(true);

      const [running, stopped] = ada.processes;
      await stopped.stop();
      await running.admin('POST', '/seal', {});
      await stopped.start();
      expect(await isOpen(stopped)).toBe(false);
      await running.admin('POST', '/unseal', {});
      expect(await isOpen(stopped)).toBe(true);
    }),
  );

  it('stays sealed when the database says otherwise without proof', async () => {
    await ada.act('seal', {});
    expect(await isOpen(ada.other)).toBe(false);
    const [settings, db] = [ada.other.get(SettingsRepository), ada.other.get(Database)];
    const sealed = (await settings.find('seal'))!;
    await db.write((tx) => settings.save(tx, 'seal', `${sealed.replace('sealed', 'opened')} ${'A'.repeat(43)}`));
    expect(await Promise.all(ada.processes.map(isOpen))).toEqual([false, false]);
    await db.write((tx) => settings.save(tx, 'seal', sealed));
    await ada.act('unseal', {});
    expect(await Promise.all(ada.processes.map(isOpen))).toEqual([true, true]);
  });

  it(
    'keeps a key source per folder, and unseals a passphrase process only with its passphrase',
    covering('keySource', async () => {
      const [guarded, plain] = ada.processes;
      const onGuarded = (name: AdminRoute, body: object) => {
        ada.continueWith(0);
        return ada.act(name, body);
      };
      const begin = async () =>
        (await onGuarded('changeKeySource', { present: [], next: { kind: 'passphrase', passphrase: password } })).change
          .nonce;
      await onGuarded('cancelKeyChange', { nonce: await begin() });
      await onGuarded('verifyKey', { nonce: await begin(), secret: password });
      expect(await plain.admin('GET', '/key-source')).toMatchObject({ kind: 'file' });
      await plain.admin('POST', '/seal', {});
      expect(await isOpen(guarded)).toBe(false);
      await plain.admin('POST', '/unseal', {});
      expect(await isOpen(guarded)).toBe(false);
      await guarded.admin('POST', '/unseal', { secret: password });
      expect(await Promise.all(ada.processes.map(isOpen))).toEqual([true, true]);
    }),
  );
});
