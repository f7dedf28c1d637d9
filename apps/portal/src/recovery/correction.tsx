import type { OpenClaimInput } from '@wardkeep/client/internal';
import type { ClaimOverview, FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, Page, UnsavedInputGuard, useNow } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useParams } from 'react-router';
import { GuardianProgress } from '../device/guardian-progress.js';
import { useOverview } from '../device/use-overview.js';
import { useTask } from '../device/use-task.js';
import { Absent } from '../shell/absent.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import type { ReplacedClaim } from './replaced-notice.js';
import { claimsBeside, likelySpellings, openSpellings } from './spellings.js';

/** A claim with a wrong name, date or contact. */
export interface WrongClaim {
  readonly claim: ClaimOverview;
  readonly federation: FederationView;
}

type OpenCorrected = (input: Omit<OpenClaimInput, 'federationId'>) => void;

/** Opens a corrected claim and only then withdraws the old one, so that the user always has a claim. */
export function Correction(props: {
  readonly wrong: WrongClaim;
  /** Route prefix for this kind of claim. */
  readonly at: '/claims' | '/heirs';
  readonly runText: string;
  readonly onOpened: () => void;
  /** The current form step. Changing it resets the unsaved-input guard. */
  readonly step?: string;
  readonly children: (open: OpenCorrected) => ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const task = useTask();
  const now = useNow(60_000);
  const { wrong, at, runText, step, onOpened, children } = props;
  const { claim, federation } = wrong;
  const open: OpenCorrected = (input) => {
    void task.run(async (client, options) => {
      const beside = claimsBeside(claim, (await client.overview()).claims).filter(({ status }) => status === 'open');
      const { claimId } = await client.openClaim({ federationId: federation.federationId, ...input }, options);
      onOpened();
      // If this fails, the device keeps the old claim and the next page says so.
      for (const old of [claim, ...beside]) await client.withdrawClaim(old.claimId, options).catch(() => undefined);
      const state: ReplacedClaim = { replaced: claim.claimId };
      try {
        const shared = { federationId: federation.federationId, contact: input.contact ?? '' };
        if (input.heir === undefined) await openSpellings(likelySpellings(input.identity, now), shared);
      } finally {
        // The corrected claim stands, and its page offers every spelling that has none.
        if (options.signal?.aborted !== true) await navigate(`${at}/${claimId}`, { replace: true, state });
      }
    });
  };
  if (task.isRunning) {
    return (
      <Page key="run" title={t('recover.runTitle')} text={runText}>
        <GuardianProgress progress={task.progress} federation={federation} />
      </Page>
    );
  }
  return (
    <UnsavedInputGuard key={step} isStored={false}>
      <Page title={t('correct.title')} text={t('correct.text')}>
        <ErrorNotice error={task.error} />
        {children(open)}
      </Page>
    </UnsavedInputGuard>
  );
}

/** Loads the claim named in the route and keeps it in state, because the device deletes it during the correction. */
export function FindWrongClaim(props: {
  readonly children: (wrong: WrongClaim) => React.JSX.Element;
}): React.JSX.Element {
  const { claimId } = useParams();
  const overview = useOverview();
  const [wrong, setWrong] = useState<WrongClaim | null>(null);
  if (wrong !== null) return props.children(wrong);
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const claim = overview.data.claims.find((each) => each.claimId === claimId);
  const federation = overview.data.federations.find((each) => each.federationId === claim?.federationId);
  if (claim === undefined || federation === undefined) return <Absent to="/" />;
  setWrong({ claim, federation });
  return <Waiting />;
}
