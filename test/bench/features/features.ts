/** The table's features, in the order in which they run. Each interface's file has the steps of those that it offers. */
import { clientContext, exportState, memoryStore } from '@wardkeep/client/internal';
import { newIdentity } from '../../e2e/support/claims/index.js';
import { type Job, type Owner, PASSPHRASE } from './job.js';
import type { Scene } from './scene.js';

export interface Feature {
  readonly title: string;
  /** Defaults to the owner on her own device. */
  readonly prepare?: (scene: Scene) => Promise<Owner & Partial<Job>>;
  /** It runs twice, and the second run counts. */
  readonly isRepeated?: true;
  /** Nothing in it grows, so it runs only at the usual size. */
  readonly isFixed?: true;
  /** Three of the four guardians are enough for it, so it also runs while the fourth hangs. */
  readonly needsOnlyQuorum?: true;
  /** The goal at the usual size. */
  readonly mostKilobytes?: number;
}

const withOwner = (more: (scene: Scene, owner: Owner) => Promise<Partial<Job>>) => async (scene: Scene) => {
  const owner = await scene.owner();
  return { ...owner, ...(await more(scene, owner)) };
};

const keyFile = withOwner(async (scene, { device }) => {
  const text = await exportState(clientContext({ store: memoryStore(device.state) }), PASSPHRASE);
  return { device: await scene.device(), files: [await scene.file('keys.txt', text)] };
});
const shareFiles = withOwner(async (scene) => ({ files: await scene.shareFiles() }));
const stranger = withOwner(async (scene) => ({ device: await scene.device(), identity: newIdentity() }));
const falseClaim = withOwner(async (scene) => ({ claimId: (await scene.recovery('owner')).claimId }));
const cases = withOwner(async (scene) => {
  await scene.openCases(scene.countOf('cases'));
  return { count: scene.countOf('cases') };
});
const members = (what: 'members' | 'slips') =>
  withOwner(async (scene) => {
    await scene.listMembers(scene.countOf(what));
    return { count: scene.countOf(what) };
  });

const TABLE = {
  start: { title: 'Start', isFixed: true },
  'first-check-up': { title: 'First check-up' },
  'check-up': { title: 'Unchanged check-up', isRepeated: true, needsOnlyQuorum: true, mostKilobytes: 25 },
  'check-wallets': { title: '`checkWallets`, unchanged', isRepeated: true, needsOnlyQuorum: true, mostKilobytes: 25 },
  kit: { title: 'Kit', prepare: (scene) => scene.member() },
  export: { title: 'Export keys' },
  import: { title: 'Import keys', prepare: keyFile },
  emergency: { title: 'Open share files', prepare: shareFiles },
  'protect-wallet': { title: '`protectWallet`' },
  conditions: { title: 'Change conditions', needsOnlyQuorum: true },
  contact: { title: 'Change contact', needsOnlyQuorum: true },
  heirs: { title: 'Add an heir', needsOnlyQuorum: true },
  renew: { title: 'Renew' },
  enrol: { title: 'Enrol with a sentence' },
  'enrol-by-name': { title: 'Enrol by name' },
  tasks: { title: 'Task list', prepare: cases, isRepeated: true },
  claim: { title: 'Open a claim', prepare: stranger, isFixed: true, needsOnlyQuorum: true },
  status: { title: 'Claim status', prepare: (scene) => scene.recovery('patient'), needsOnlyQuorum: true },
  veto: { title: 'Veto', prepare: falseClaim, needsOnlyQuorum: true },
  delete: { title: 'Delete', needsOnlyQuorum: true },
  recover: { title: 'Recover and take over', prepare: (scene) => scene.recovery('unlucky') },
  'restore-wallet': { title: '`restoreWallet`', prepare: (scene) => scene.recovery('wallet user') },
  documents: {
    title: 'Send documents',
    prepare: async (scene) => ({ ...(await scene.inheritance(false)), files: await scene.documents() }),
  },
  inherit: { title: 'Inherit', prepare: (scene) => scene.inheritance(true), needsOnlyQuorum: true },
  case: { title: 'Show a case', prepare: (scene) => scene.recovery('patient'), isRepeated: true },
  approve: { title: 'Approve', prepare: withOwner((scene) => scene.openCases(1)) },
  slips: { title: 'Make slips', prepare: members('slips') },
  members: { title: 'Member list', prepare: members('members'), isRepeated: true },
  health: { title: 'Health', isRepeated: true },
  // It comes last, because it leaves the nodes' clocks ahead.
  wait: { title: 'A waiting claim’s hour', prepare: (scene) => scene.recovery('patient'), mostKilobytes: 500 },
} satisfies Record<string, Feature>;

export type FeatureName = keyof typeof TABLE;
export const FEATURES: Readonly<Record<FeatureName, Feature>> = TABLE;

export interface Sample {
  /** Null for simulated time. */
  readonly ms: number | null;
  readonly peakMib: number;
  /** The device's CPU time, where the interface can tell it from that of loading. */
  readonly cpuMs?: number;
}

/** An interface's devices in one scene. */
export interface Session {
  /** Sets up the job's device, and returns the part that counts. */
  ready(feature: FeatureName, job: Job): Promise<() => Promise<Sample>>;
  close?(): Promise<void>;
}

export interface Interface {
  /** Only its keys are used outside the interface. */
  readonly steps: Partial<Record<FeatureName, unknown>>;
  open(scene: Scene, options: { readonly quick: boolean }): Promise<Session>;
}
