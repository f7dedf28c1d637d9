/** In-memory guardians that verify, store and prove backups like real ones, and can reshare them. */
import { systemRng } from '@wardkeep/crypto/internal';
import {
  digestOfFederation,
  parseEnvelope,
  parseEnvelopeOf,
  proveHeld,
  verifyCommit,
  verifyEnrolment,
  verifyEpochPart,
  type SubmitStatementsRequest,
  type CommitRequest,
  type Parcel,
  type VerifiedEpochPart,
  type VerifiedManifest,
  type StageRequest,
} from '@wardkeep/protocol/internal';
import { moveOf } from './epochs.js';
import { guardianAt, type TestFederation } from './federation.js';
import type { EpochChoices } from './next-epoch.js';
import { reshare, type HeldBackup } from './reshare.js';
import { signAsGuardian } from './statements.js';
import { honestNodes, problem, scriptedTransport, type NodeScript, type ScriptedTransport } from './transport.js';

/** One backup version as a simulated guardian stores it. */
interface HeldVersion {
  readonly manifest: VerifiedManifest;
  readonly epochPart: VerifiedEpochPart;
  readonly parcel: Parcel;
  readonly policy: string;
  readonly receipt: string;
}

/** One simulated guardian's storage. */
interface PlayedGuardian {
  readonly staged: Map<string, HeldVersion>;
  readonly committed: Set<string>;
  /** Indexes of the guardians for which it holds parcels. */
  readonly parcels: number[];
  readonly carried: string[];
}

/** The simulated guardians of a federation, in its current epoch. */
export interface InMemoryNodes {
  readonly transport: ScriptedTransport;
  readonly guardians: Map<number, PlayedGuardian>;
  federation: TestFederation;
  /** Reshares into the next epoch. Committed versions are carried over, and all others are lost. */
  move(choices?: EpochChoices): Promise<TestFederation>;
}

export function inMemoryNodes(federation: TestFederation): InMemoryNodes {
  const nodes: InMemoryNodes = {
    transport: scriptedTransport(),
    guardians: new Map(),
    federation,
    async move(choices = moveOf(nodes.federation)) {
      const versions = committedBy(nodes.guardians);
      const after = await reshare(nodes.federation, versions, choices);
      play(nodes, after.federation);
      for (const { manifest, epochPart, parcels } of after.backups) {
        const part = verifyEpochPart(epochPart, manifest, after.federation.membership);
        const policy = versions.find((each) => each.manifest.id === manifest.id)?.policy ?? '';
        for (const [index, parcel] of parcels) {
          const { staged, committed } = nodes.guardians.get(index)!;
          staged.set(manifest.id, { manifest, epochPart: part, parcel, policy, receipt: '' });
          committed.add(manifest.id);
        }
      }
      return after.federation;
    },
  };
  play(nodes, federation);
  return nodes;
}

/** Resets the nodes to be the guardians of a federation. */
function play(nodes: InMemoryNodes, federation: TestFederation): void {
  nodes.federation = federation;
  nodes.guardians.clear();
  nodes.transport.nodes.clear();
  for (const { index } of federation.guardians)
    nodes.guardians.set(index, { staged: new Map(), committed: new Set(), parcels: [], carried: [] });
  const scripts = honestNodes(federation, (index) => scriptOf(federation, index, nodes.guardians.get(index)!));
  for (const [url, script] of scripts) nodes.transport.nodes.set(url, script);
}

function committedBy(guardians: ReadonlyMap<number, PlayedGuardian>): (HeldBackup & { readonly policy: string })[] {
  const ids = new Set([...guardians.values()].flatMap(({ committed }) => [...committed]));
  return [...ids].map((id) => {
    const held = [...guardians].flatMap(([index, { staged }]) => {
      const version = staged.get(id);
      return version === undefined ? [] : [[index, version] as const];
    });
    const [, { manifest, epochPart, policy }] = held[0]!;
    const parcels = new Map(held.map(([index, { parcel }]) => [index, parcel] as const));
    return { manifest, epochPart: epochPart.text, parcels, policy };
  });
}

function scriptOf(federation: TestFederation, index: number, played: PlayedGuardian): NodeScript {
  const { membership, config } = federation;
  const { sealing, kem } = guardianAt(federation, index);
  return {
    checkInvite: () => ({ status: 'open' }),
    stage: async (body: StageRequest) => {
      const { manifest, epochPart, parcel, policy } = await verifyEnrolment(body, {
        membership,
        index,
        sealingKey: sealing,
        kemKey: kem,
      });
      const { id } = manifest;
      const { backupId, backupVersion } = manifest.body.header;
      const taken = [...played.staged.values()]
        .map((each) => each.manifest)
        .find((each) => each.body.header.backupId === backupId && each.body.header.backupVersion >= backupVersion);
      if (taken !== undefined && taken.id !== id) {
        return problem(409, 'VERSION_TAKEN', { latestVersion: taken.body.header.backupVersion });
      }
      const fields = { backupId, backupVersion, manifestId: id, epochPartId: epochPart.id, policyId: policy.id };
      const receipt = played.staged.get(id)?.receipt ?? signAsGuardian(federation, index, 'receipt', fields).text;
      played.staged.set(id, { manifest, epochPart, parcel, policy: policy.text, receipt });
      return { receipt };
    },
    commit: ({ commit, absentParcels }: CommitRequest) => {
      const { manifestId, epoch } = parseEnvelopeOf(commit, 'commit').body;
      const held = played.staged.get(manifestId);
      if (held === undefined) return problem(404, 'BACKUP_NOT_FOUND');
      if (epoch !== config.epoch) return problem(409, 'EPOCH_OVER');
      const { header } = held.manifest.body;
      verifyCommit(commit, membership, { ...header, manifestId, epochPartId: held.epochPart.id });
      played.committed.add(manifestId);
      played.parcels.push(...absentParcels.map((parcel) => parcel.index));
      return { status: 'committed' };
    },
    checkUp: ({ request }: { request: string }) => {
      const { nonce, signer } = parseEnvelopeOf(request, 'check-up-request').body;
      const ownerVersions = [...played.staged.values()].filter(
        ({ manifest }) => manifest.body.header.ownerKey === signer.key,
      );
      const backups = ownerVersions.map(({ manifest, epochPart, parcel }) => ({
        backupId: manifest.body.header.backupId,
        backupVersion: manifest.body.header.backupVersion,
        manifestId: manifest.id,
        status: played.committed.has(manifest.id) ? ('committed' as const) : ('staged' as const),
        held: true,
        paths: [...parcel.paths].map(([path, held]) => {
          const context = { federationId: config.federationId, nonce, manifestId: manifest.id, path, index };
          return proveHeld(context, held, epochPart, systemRng);
        }),
      }));
      const health = signAsGuardian(federation, index, 'health', { nonce, backups });
      const statements = ownerVersions.flatMap(({ manifest, epochPart, policy }) => [
        manifest.text,
        epochPart.text,
        policy,
      ]);
      const federationDigest = digestOfFederation(federation.membership, addressesOf(federation), []);
      return {
        health: health.text,
        statements,
        federationDigest,
        claims: [],
        deaths: [],
        takeOvers: [],
        warnsByMail: [],
      };
    },
    carry: ({ statements }: SubmitStatementsRequest) => {
      const results = statements.map((each) => {
        const text = typeof each === 'string' ? each : each.text;
        const { id, body } = parseEnvelope(text);
        if (body.type === 'policy' && body.plan !== null && body.epoch !== config.epoch)
          return { id, accepted: false, code: 'EPOCH_OVER' };
        played.carried.push(text);
        return { id, accepted: true };
      });
      return { results, epoch: config.epoch };
    },
  };
}

/** How the guardians of a test federation are reached. */
export const addressesOf = (federation: TestFederation) =>
  federation.config.guardians.map(({ index, contact }) => ({
    index,
    contact,
    urls: [guardianAt(federation, index).url],
  }));
