/** Completes take-overs whose responses were lost. It asks as the new owner, so the claim may have expired. */
import { signingKeyPairFromSeed } from '@wardkeep/crypto/internal';
import { parseEnvelope, parseGuardianIndex, verifyEpochPart, verifyManifest } from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../../core/across-epochs.js';
import {
  collect,
  groupByAgreement,
  hasEpochMismatch,
  readState,
  type ClientContext,
  type JoinedFederation,
} from '../../core/index.js';
import { requestHealth } from '../../owner/health/request.js';
import { ItemReports } from '../../owner/health/same-items.js';
import { eraseBlinds, uninstalledKeys } from '../claim/erased-secrets.js';
import { storeTakeOver } from './store-take-over.js';

type PendingKey = ReturnType<typeof uninstalledKeys>[number];

/** Stores each backup that t guardians list under an unconfirmed owner key. Makes no request without such a key. */
export async function confirmTakeOvers(context: ClientContext, known: JoinedFederation): Promise<void> {
  const state = await readState(context);
  for (const claim of state.claims.filter(({ federationId }) => federationId === known.federationId)) {
    for (const pending of uninstalledKeys(state, claim)) {
      const { federation, version } = await acrossEpochs(
        context,
        known,
        (current) => fetchVersion(context, current, pending),
        ({ outcomes }) => hasEpochMismatch(outcomes),
      );
      if (version === undefined) continue;
      const { newOwnerKey: key, seed, bundlePlanKey, contents } = pending;
      // Without the memorable information, any blind may be of the correct text.
      await storeTakeOver(
        context,
        federation,
        { key, seed, bundlePlanKey, version: { ...version, ...(contents && { contents }) } },
        (old) => eraseBlinds(old, () => 'erased'),
      );
    }
  }
}

async function fetchVersion(context: ClientContext, federation: JoinedFederation, pending: PendingKey) {
  const { federationId, newOwnerKey: key, seed, issuedAt: createdAt, manifestId } = pending;
  const owner = { key: signingKeyPairFromSeed(seed.reveal()), stored: { federationId, key, seed, createdAt } };
  const items = new ItemReports(federation.config.size);
  const { ok, outcomes } = await collect(
    context,
    federation.guardians,
    async (guardian, options) => {
      const { response, body, isFresh } = await requestHealth(context, federation, owner, guardian, options, {
        only: pending.backupId,
      });
      items.add(guardian.index, { health: body, response });
      return isFresh ? findVersion(response.statements, manifestId, federation) : null;
    },
    items.waiting,
  );
  const reports = ok.flatMap(({ index, value }) => (value === null ? [] : [{ index, value }]));
  const agreed = groupByAgreement(reports, ({ partId, version }) => `${partId}/${version.policy}`).find(({ indexes }) =>
    federation.config.size.hasRecoverQuorum(indexes.map(parseGuardianIndex)),
  );
  return { federation, outcomes, version: agreed?.value.version };
}

/** A check-up lists the manifest, epoch part and standing policy of each intact version, in that order. */
function findVersion(texts: readonly string[], manifestId: string, { federationId, membership }: JoinedFederation) {
  const at = texts.findIndex((text) => text.includes('"type":"manifest"') && parseEnvelope(text).id === manifestId);
  const [manifest, epochPart, policy] = at < 0 ? [] : texts.slice(at);
  if (manifest === undefined || epochPart === undefined || policy === undefined) return null;
  const verified = verifyManifest(manifest, { federationId });
  const { id: partId } = verifyEpochPart(epochPart, verified, membership);
  return { partId, version: { manifest, epochPart, policy, committedAt: verified.body.issuedAt } };
}
