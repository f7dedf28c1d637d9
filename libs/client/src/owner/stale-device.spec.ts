// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  EMPTY_PLAN,
  parseEnvelope,
  parseEnvelopeOf,
  PUBLIC_API,
  verificationWords,
  type BackupId,
  type StatementId,
  type SubmitStatementsRequest,
} from '@wardkeep/protocol/internal';
import {
  buildFederation,
  drop,
  dropResponse,
  guardianAt,
  inMemoryNodes,
  problem,
  withBody,
  type Fault,
  type InMemoryNodes,
  type ScriptedTransport,
} from '@wardkeep/testing';
import { answeringWith, EMPTY_ESTATE } from '../executor/estate-record.fixture.js';
import { OPERATIONS, type OperationName } from '../browser/operations.js';
import { openedClaim } from '../claimant/opened-claim.fixture.js';
import {
  IDENTITY,
  MEMORABLE,
  SECRET,
  sealFor,
  type ReleasingNodes,
} from '../claimant/recovery/releasing-nodes.fixture.js';
import { deviceOf, inviteTo } from '../federation/epoch-transition.fixture.js';
import * as client from '../internal.js';
import { enrolledOwner } from './enrolled-owner.fixture.js';

const founding = buildFederation({ guardians: 3 });
/** One founder stays, which is less than a quorum. */
const REPLACED = { leaving: [2, 3], joining: 2 };
const NEWCOMER = 'https://guardian-4.example';
const OTHER_CLAIM = 'A'.repeat(43);

const secret = () => ({ label: 'wallet', kind: 'bip39', bytes: SecretBytes.from(utf8(SECRET)) });
const request = () => ({ identity: IDENTITY, memorable: MEMORABLE, secrets: [secret()] });
const evidence = [{ mediaType: 'application/pdf', bytes: new Uint8Array(300), name: 'will.pdf' }] as const;

/** Only the newcomer has a mail server. */
const newcomerMails: Fault = async (sent, next) => {
  const answer = await next(sent);
  const isAsked = sent.url === `${NEWCOMER}${PUBLIC_API.checkUp.path}`;
  return isAsked ? withBody(answer, { ...(answer.body as object), mailCode: 'sent' }) : answer;
};

/** Before the first vote, a response about a claim holds nothing that reveals the epoch. */
const undecided: Fault = async (sent, next) => {
  const answer = await next(sent);
  if (sent.path !== PUBLIC_API.queryClaim.path || answer.status !== 200) return answer;
  return withBody(answer, { ...(answer.body as object), status: 'open', votes: [], backups: [] });
};

/** Without a stored guess, `recallGuess` asks nobody. The guess is planted, because making one would update the device. */
async function recallStoredGuess(device: client.ClientContext): Promise<unknown> {
  const guess = {
    manifestId: OTHER_CLAIM as StatementId,
    path: 'recovery',
    attempt: 1,
    alpha: 'A'.repeat(43),
    blind: SecretBytes.from(new Uint8Array(32)),
    status: 'wrong',
  } as const;
  const { claims } = await client.changeState(device, (state) => ({
    ...state,
    claims: state.claims.map((claim) => ({ ...claim, attempts: [guess] })),
  }));
  return client.recallGuess(device, { claimId: claims[0]!.claimId, memorable: MEMORABLE });
}

/** A copy of the device previews, so that the device itself is still stale when it signs. */
async function renewAsPreviewed(device: client.ClientContext, backupId: BackupId): Promise<unknown> {
  const copy = { ...device, store: client.memoryStore((await device.store.load())!) };
  const { consent } = await client.previewRenewal(copy, { ...request(), backupId });
  return client.renew(device, { ...request(), backupId, consent });
}

const stricter = (backupId: BackupId): client.PolicyChange => ({
  backupId,
  paths: { recovery: { heirs: false } },
  plan: { ...EMPTY_PLAN, owner: { ...EMPTY_PLAN.owner, mail: 'anna@example.org' } },
});

/** A copy of the device fails to act, so that the device itself is still stale when it has the pending act. */
async function leavePending(
  device: client.ClientContext,
  act: (offline: client.ClientContext) => Promise<unknown>,
): Promise<string> {
  const copy = deviceOf(
    client.memoryStore((await device.store.load())!),
    inMemoryNodes(founding).transport,
    drop(() => true),
  );
  await expect(act(copy)).rejects.toMatchObject({ isPending: true });
  const { pendingActs } = await client.readState(copy);
  const state = await client.changeState(device, (old) => ({ ...old, pendingActs }));
  return client.pendingActsOf(state)[0]!.actId;
}

const resendDeletion = async (device: client.ClientContext, backupId: BackupId) =>
  client.resendAct(device, await leavePending(device, (offline) => client.deleteBackup(offline, backupId)));
const undoPendingChange = async (device: client.ClientContext, backupId: BackupId) =>
  client.undoChange(device, await leavePending(device, (offline) => client.changePolicy(offline, stricter(backupId))));

type Row = readonly [
  name: OperationName,
  /** Where the newcomer must be asked. */
  route: keyof typeof PUBLIC_API,
  run: (device: client.ClientContext, backupId: BackupId) => Promise<unknown>,
  faults: readonly Fault[],
];

const OWNER: readonly Row[] = [
  ['join', 'currency', (device) => client.join(device, inviteTo(founding)), []],
  ['refreshFederation', 'currency', (device) => client.refreshFederation(device), []],
  ['checkUp', 'checkUp', (device) => client.checkUp(device), []],
  ['checkUpFully', 'checkUp', (device) => client.checkUpFully(device), []],
  ['checkIn', 'carry', (device, backupId) => client.checkIn(device, backupId), []],
  ['checkInForOwner', 'carry', (device, backupId) => client.checkInForOwner(device, [backupId]), []],
  ['veto', 'carry', (device, backupId) => client.veto(device, { claimId: OTHER_CLAIM, backupId }), []],
  ['deleteBackup', 'carry', (device, backupId) => client.deleteBackup(device, backupId), []],
  ['resendAct', 'carry', resendDeletion, []],
  ['undoChange', 'carry', undoPendingChange, []],
  [
    'requestErasure',
    'carry',
    async (device, backupId) => {
      await client.changeState(device, (state) => ({
        ...state,
        backups: state.backups.map((backup) => ({ ...backup, endsAt: device.clock.now() })),
      }));
      return client.requestErasure(device, backupId);
    },
    [],
  ],
  ['sendMailCode', 'checkUp', (device, backupId) => client.sendMailCode(device, backupId), [newcomerMails]],
  [
    'subscribeToPush',
    'checkUp',
    (device) => client.subscribeToPush(device, { endpoint: 'https://push.example/a', guardian: 4 }),
    [],
  ],
  [
    'testSecretPhrase',
    'checkUp',
    (device, backupId) => client.testSecretPhrase(device, { backupId, phrase: MEMORABLE }),
    [],
  ],
  ['fetchConditions', 'checkUp', (device, backupId) => client.fetchConditions(device, backupId), []],
  ['fetchPolicy', 'checkUp', (device, backupId) => client.fetchPolicy(device, backupId), []],
  [
    'changePolicy',
    'carry',
    (device, backupId) => client.changePolicy(device, { backupId, paths: { recovery: {} }, plan: EMPTY_PLAN }),
    [],
  ],
  [
    'changeOwnerContact',
    'carry',
    (device, backupId) => client.changeOwnerContact(device, { backupId, mail: 'new@example.org' }),
    [],
  ],
  [
    'changeContactForOwner',
    'carry',
    (device, backupId) => client.changeContactForOwner(device, { backupId, mail: 'new@example.org' }),
    [],
  ],
  [
    'ownerDefaults',
    'checkUp',
    async (device, backupId) => {
      await client.startNameChange(device, { identity: IDENTITY, backupIds: [backupId] });
      return client.ownerDefaults(device, { identity: IDENTITY, label: 'wallet' });
    },
    [],
  ],
  [
    'prepareInheritance',
    'checkUp',
    (device, backupId) =>
      client.prepareInheritance(device, { backupId, beneficiaries: [{ identity: IDENTITY }], phrase: null }),
    [],
  ],
  [
    'previewBeneficiaryChange',
    'checkUp',
    (device, backupId) =>
      expect(client.previewBeneficiaryChange(device, { backupId, remove: [IDENTITY] })).rejects.toThrow(
        'left to nobody',
      ),
    [],
  ],
  ['fetchOwnItems', 'checkUp', (device) => client.fetchOwnItems(device), []],
  ['adoptItems', 'checkUp', (device, backupId) => client.adoptItems(device, [backupId]), []],
  [
    'removeBeneficiary',
    'checkUp',
    (device, backupId) => client.removeBeneficiary(device, { backupIds: [backupId], person: IDENTITY }),
    [],
  ],
  ['resumeEnrolment', 'checkUp', (device) => client.resumeEnrolment(device), []],
  ['enrol', 'commit', (device) => client.enrol(device, request()), []],
  [
    'joinAndEnrol',
    'commit',
    (device) => client.joinAndEnrol(device, inviteTo(founding), secret(), IDENTITY, MEMORABLE),
    [],
  ],
  ['previewRenewal', 'checkUp', (device, backupId) => client.previewRenewal(device, { ...request(), backupId }), []],
  ['renew', 'commit', renewAsPreviewed, []],
  ['previewPolicyChange', 'checkUp', (device, backupId) => client.previewPolicyChange(device, stricter(backupId)), []],
  ['changePolicyChecked', 'carry', (device, backupId) => client.changePolicyChecked(device, stricter(backupId)), []],
  [
    'rehearse',
    'queryRehearsal',
    (device, backupId) =>
      expect(client.rehearse(device, { backupId, memorable: MEMORABLE })).rejects.toThrowCode('REHEARSAL_CONFLICT'),
    [],
  ],
];

const CLAIMANT: readonly Row[] = [
  ['openClaim', 'openClaim', (device) => client.openClaim(device, { identity: IDENTITY }), []],
  ['joinClaim', 'carry', (device) => client.joinClaim(device, { claim: OTHER_CLAIM, identity: IDENTITY }), []],
  ['claimStatus', 'queryClaim', (device) => client.claimStatus(device), [undecided]],
  ['backupStatus', 'queryClaim', (device, backupId) => client.backupStatus(device, { backupId }), [undecided]],
  ['takeOverWills', 'queryClaim', (device) => client.takeOverWills(device), [undecided]],
  [
    'restoreDeletedWill',
    'queryClaim',
    (device, backupId) => expect(client.restoreDeletedWill(device, { backupId })).rejects.toThrow('no such will'),
    [undecided],
  ],
  ['joinStatus', 'queryClaim', (device) => client.joinStatus(device), [undecided]],
  ['estateRecord', 'estateRecord', (device) => client.estateRecord(device), []],
  ['addEvidence', 'nameEvidence', (device) => client.addEvidence(device, { evidence }), [undecided]],
  ['sendEvidence', 'queryClaim', (device) => client.sendEvidence(device), [undecided]],
  ['recallGuess', 'queryClaim', recallStoredGuess, []],
  ['withdrawClaim', 'carry', (device) => client.withdrawClaim(device), []],
  ['recover', 'carry', (device) => client.recover(device, { memorable: MEMORABLE, afterwards: 'install' }), []],
];

/** These need no guardian, or do not start from a stored config. */
const EXEMPT: readonly OperationName[] = [
  // These find guardians as `join` does, which invite-via.spec.ts takes through reshares.
  'joinVia',
  'reconnect',
  'findLinkedFederation',
  // Reaches guardians only through `resumeEnrolment`.
  'finishEnrolments',
  // These combine the other operations, and wallets.e2e.spec.ts takes them through a reshare.
  'checkWallets',
  'checkWalletsFully',
  'protectWallet',
  'restoreWallet',
  // Combines `fetchConditions` and `changePolicy`.
  'chooseConditions',
  // These report a new epoch as news, and leave it to the status.
  'checkClaimNews',
  'waitForClaimNews',
  // Calls `veto` for each backup.
  'vetoFromWarning',
  // Only advice, after an enrolment has failed in the current epoch.
  'canEnrolWithoutSpare',
  // Only advice, for a device that has just joined.
  'checkInvite',
  // Follows a check-up, and `subscribeToPush` rejects a guardian who has left.
  'fetchPushKeys',
  // move.spec.ts takes these through a reshare.
  'exportMove',
  'importMove',
  'previewMove',
  // Has a test of its own below.
  'listUnreachableGuardians',
  'checkWebAssembly',
  'answerRelease',
  'confirmMail',
  'confirmOwnClaim',
  'dropClaim',
  'dropEnrolment',
  'eraseExported',
  'exportFederation',
  'exportPlainState',
  'exportState',
  'federation',
  'fetchGuardians',
  'fetchGuardianWarning',
  'findAppHome',
  'findFederation',
  'finishRecovery',
  'forgetDevice',
  'forgetMove',
  'recordPrinting',
  'recordReview',
  'recordKit',
  // Sends only what `deleteBackup` sends.
  'answerDoubt',
  'keepUnchanged',
  'listUnfinishedChanges',
  'importState',
  'previewImport',
  'inspectVaultShares',
  'joinedGuardians',
  'nameExecutors',
  'startNameChange',
  'listNameChanges',
  'endNameChange',
  'overview',
  'readPolicy',
];

/** Real nodes that have departed reject each statement in a 200 response. */
function rejectAsDeparted({ nodes }: ScriptedTransport): void {
  const carry = () => ({ results: [{ id: 'x', accepted: false, code: 'BACKUP_NOT_FOUND' }], epoch: 2 });
  for (const index of REPLACED.leaving) {
    const { url } = guardianAt(founding, index);
    nodes.set(url, { ...nodes.get(url), carry });
  }
}

/** Real nodes take a new join only if it is sealed for the config in force. */
function rejectingOldJoins(configId: string) {
  return ({ statements }: SubmitStatementsRequest) => ({
    epoch: 2,
    results: statements.map((each) => {
      const { id, body } = parseEnvelope(typeof each === 'string' ? each : each.text);
      const isOld = body.type === 'join' && body.configId !== configId;
      return isOld ? { id, accepted: false, code: 'EPOCH_OVER' } : { id, accepted: true };
    }),
  });
}

const switchedOff = drop(({ url }) =>
  REPLACED.leaving.some((index) => url.startsWith(guardianAt(founding, index).url)),
);

describe('when the client has an operation', () => {
  it('is tested across an epoch change, or is listed as exempt', () => {
    const listed = [...[...OWNER, ...CLAIMANT].map(([name]) => name), ...EXEMPT];
    expect(listed.toSorted()).toEqual(Object.keys(OPERATIONS).toSorted());
  });
});

describe.each([
  ['still run', []],
  ['are switched off', [switchedOff]],
] as const)('when two of three guardians were replaced since a device last refreshed, and %s', (_name, network) => {
  let holding: InMemoryNodes;
  let releasing: ReleasingNodes;
  let owner: string;
  let claimant: string;
  let backupId: BackupId;

  beforeAll(async () => {
    holding = inMemoryNodes(founding);
    const enrolled = await enrolledOwner(founding, holding);
    ({ backupId } = enrolled);
    const store = client.memoryStore(enrolled.enrolled);
    await client.changeOwnerContact(deviceOf(store, holding.transport), { backupId, mail: 'anna@example.org' });
    const cutOff = client.enrol(deviceOf(store, holding.transport, dropResponse(PUBLIC_API.commit.path)), request());
    await expect(cutOff).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    owner = (await store.load())!;
    await holding.move(REPLACED);
    rejectAsDeparted(holding.transport);
    // In-memory nodes cannot evaluate a rehearsal, so they refuse it.
    for (const script of holding.transport.nodes.values())
      script.queryRehearsal ??= () => problem(409, 'REHEARSAL_CONFLICT');
  });

  beforeAll(async () => {
    const { nodes, store, claimId } = await openedClaim({ federation: founding, backup: await sealFor(founding) });
    await client.joinClaim(deviceOf(store, nodes.transport), { claim: claimId, identity: IDENTITY });
    claimant = (await store.load())!;
    await nodes.move(REPLACED);
    rejectAsDeparted(nodes.transport);
    const carry = rejectingOldJoins(nodes.federation.config.id);
    for (const { url } of nodes.federation.guardians)
      nodes.transport.nodes.set(url, {
        ...nodes.transport.nodes.get(url),
        carry,
        nameEvidence: () => ({ named: true }),
        estateRecord: answeringWith(EMPTY_ESTATE, 2),
      });
    releasing = nodes;
  });

  async function runStale(state: string, transport: ScriptedTransport, [, route, run, faults]: Row) {
    const device = deviceOf(client.memoryStore(state), transport, ...network, ...faults);
    const before = transport.requests.length;
    await run(device, backupId);
    const asked = transport.requests.slice(before).map(({ url }) => url);
    const { epoch } = (await client.openFederation(device)).config;
    return { epoch, hasAskedNewcomer: asked.includes(`${NEWCOMER}${PUBLIC_API[route].path}`) };
  }

  it('does not list those who left as unreachable', async () => {
    const device = deviceOf(client.memoryStore(owner), holding.transport, ...network);
    expect(await client.listUnreachableGuardians(device)).toEqual([]);
  });

  it.each(OWNER)('reaches the new guardians in the owner’s %s', async (...row) => {
    expect(await runStale(owner, holding.transport, row)).toEqual({ epoch: 2, hasAskedNewcomer: true });
  });

  it.each(CLAIMANT)('reaches the new guardians in the claimant’s %s', async (...row) => {
    expect(await runStale(claimant, releasing.transport, row)).toEqual({ epoch: 2, hasAskedNewcomer: true });
  });

  it('keeps only the join that the current guardians accepted, and returns its verification words', async () => {
    const device = deviceOf(client.memoryStore(claimant), releasing.transport, ...network);
    const { words } = await client.joinClaim(device, { claim: OTHER_CLAIM, identity: IDENTITY });
    const { joins = [] } = await client.readState(device);
    const kept = joins
      .filter(({ claimId }) => claimId === OTHER_CLAIM)
      .map(({ join }) => parseEnvelopeOf(join, 'join'));
    expect(kept.map(({ id, body }) => [verificationWords(id), body.configId])).toEqual([
      [words, releasing.federation.config.id],
    ]);
  });

  it('keeps an earlier join when only one guardian rejects it as outdated', async () => {
    const onlyFounder = drop(
      ({ url, path }) => path === PUBLIC_API.carry.path && !url.startsWith(guardianAt(founding, 1).url),
    );
    const device = deviceOf(client.memoryStore(claimant), releasing.transport, ...network, onlyFounder);
    const [before] = (await client.readState(device)).joins!;
    const joining = client.joinClaim(device, { claim: before!.claimId, identity: IDENTITY });
    await expect(joining).rejects.toThrowCode('TOO_FEW_GUARDIANS');
    expect((await client.readState(device)).joins!.map(({ join }) => join)).toEqual([before!.join]);
  });
});
