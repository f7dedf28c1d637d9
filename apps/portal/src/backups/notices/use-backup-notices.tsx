/** What "My backups" says above its list about each federation's backups. */
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { haveOtherKeys, liveClaims, stoppedClaims } from '@wardkeep/client/internal';
import { errorCode, ErrorNotice } from '@wardkeep/ui';
import { useState } from 'react';
import { useSearchParams } from 'react-router';
import { PrivateNetworkNotice } from '../../links/private-network-notice.js';
import { ReachGuardians } from '../../links/reach-guardians.js';
import { WindingDownNotice } from '../../shell/winding-down-notice.js';
import { ClaimAlarm } from '../claim-alarm.js';
import { ClaimStopped } from '../claim-stopped.js';
import { NoSpareNotice } from '../enrolment/no-spare.js';
import { DeathReport } from '../list/death-report.js';
import { AttendedNotice, UnheardNotice } from '../list/federation-notices.js';
import { isTrouble } from '../list/item-state.js';
import { OverriddenNotice } from '../overridden-notice.js';
import { useChecked } from '../use-check-up.js';
import { type Checked, findingsOf, itemsOf } from './findings.js';
import { ItemNotice } from './item-notice.js';
import type { Notice } from './ranked.js';
import { VetoFromWarning } from './veto-from-warning.js';

/** None of these can be folded away or put off. */
export function useBackupNotices(federations: readonly FederationView[], overview: DeviceOverview): Notice[] {
  // A veto without effect shows that this device is blocked, before a check-up does.
  const [isVetoVoid, setVetoVoid] = useState<Readonly<Partial<Record<string, boolean>>>>({});
  const [lastVeto] = overview.vetoes.toSorted((a, b) => b.signedAt - a.signedAt);
  const linked = useSearchParams()[0].get('claim');
  const results = useChecked(federations);
  const isSettled = results.length > 0 && results.every(({ found, error }) => found !== undefined || error !== null);
  const stoppedIn = ({ federation, found }: Checked) =>
    found === undefined || isVetoVoid[federation.federationId] === true
      ? []
      : stoppedClaims(found, overview.vetoes, federation.size);
  const isListed = results.some((checked) =>
    [...(checked.found?.claims ?? []), ...stoppedIn(checked)].some(({ claimId }) => claimId === linked),
  );
  const isReplaced = results.every(({ found }) => found?.backups.every(({ takenOver }) => takenOver !== null));
  // She may know of a claim that the check-up cannot show.
  const isBlind =
    linked === null
      ? results.some(({ found }) => haveOtherKeys(found?.outcomes ?? []))
      : isSettled && !isListed && !isReplaced;
  const hasClaim = results.some((each) =>
    findingsOf(each, overview).some(({ kind }) => kind === 'recovery' || kind === 'inheritance'),
  );
  const notices = results.flatMap((checked): Notice[] => {
    const { federation, found, error } = checked;
    const id = federation.federationId;
    const findings = findingsOf(checked, overview);
    const isOverridden = isVetoVoid[id] === true || findings.some(({ kind }) => kind === 'overridden');
    const withoutSpare = itemsOf(checked, overview).filter(({ state }) => state === 'noSpare');
    const onVeto = (isVoid: boolean): void => setVetoVoid((before) => ({ ...before, [id]: isVoid }));
    const sent = [...overview.vetoes, ...overview.pendingActs.filter(({ type }) => type === 'veto')];
    const stopped = stoppedIn(checked);
    const running = (found?.claims ?? []).filter((claim) => stopped.every(({ claimId }) => claimId !== claim.claimId));
    const claims = liveClaims(running, overview.claims, federation.size).map((claim): Notice => ({
      kind: claim.isOwn ? 'ownClaim' : claim.kind,
      id: claim.claimId,
      content: (
        <ClaimAlarm
          {...{ claim, federation }}
          isPending={sent.some(({ claimId }) => claimId === claim.claimId)}
          clockAheadMs={found?.clockCorrectedMs}
          onVeto={onVeto}
        />
      ),
    }));
    const troubles = findings
      .filter(({ kind }) => isTrouble(kind) || kind === 'vetoPending' || kind === 'mayBeOpened')
      .map((finding): Notice => ({
        kind: finding.kind,
        id,
        content: <ItemNotice {...{ finding, checked, overview, onVeto }} isAboveClaim={hasClaim} />,
      }));
    const isUnreached =
      found?.isHeard === false
        ? found.clockAheadMs === null && found.unheardReason === undefined
        : errorCode(error) === 'TOO_FEW_GUARDIANS';
    const isAnySilent = found?.outcomes.some(({ outcome }) => outcome === 'unreachable') === true;
    const unchecked = (
      <>
        {found === undefined ? null : <UnheardNotice found={found} />}
        <ErrorNotice error={error} />
        {isUnreached ? <ReachGuardians federationId={id} /> : isAnySilent ? <PrivateNetworkNotice /> : null}
      </>
    );
    return [
      ...claims,
      ...troubles,
      ...stopped.map((claim): Notice => ({
        kind: 'stopped',
        id: claim.claimId,
        content: (
          <ClaimStopped
            {...{ claim, federation }}
            isAwaited={isVetoVoid[id] === false && claim.claimId === lastVeto?.claimId}
          />
        ),
      })),
      { kind: 'overridden', id, content: isOverridden ? <OverriddenNotice federation={federation} /> : null },
      { kind: 'death', id, content: <DeathReport {...{ federation, found }} backups={overview.backups} /> },
      { kind: 'unchecked', id, content: unchecked },
      { kind: 'windingDown', id, content: <WindingDownNotice federation={federation} /> },
      { kind: 'attended', id, content: <AttendedNotice attended={found?.attended ?? null} federation={federation} /> },
      { kind: 'noSpare', id, content: <NoSpareNotice backups={withoutSpare.map(({ backup }) => backup)} /> },
    ];
  });
  return [...notices, { kind: 'warned', content: isBlind ? <VetoFromWarning /> : null }];
}
