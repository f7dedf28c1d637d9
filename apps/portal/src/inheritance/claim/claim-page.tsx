import { Button } from '@mantine/core';
import type { ClaimOverview, FederationView } from '@wardkeep/client/browser';
import { mayBeBlockedByRejection } from '@wardkeep/client/internal';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'react-router';
import { isReached } from '@wardkeep/protocol/internal';
import { PendingActs } from '../../backups/notices/pending-acts.js';
import { useOverview } from '../../device/use-overview.js';
import { ClaimDocuments } from '../../recovery/claim-documents.js';
import { EndClaim } from '../../recovery/end-claim.js';
import type { ChosenDocument, DocumentKind } from '../../recovery/evidence-field.js';
import { ReplacedNotice } from '../../recovery/replaced-notice.js';
import { StaleStatusNotice } from '../../recovery/stale-status-notice.js';
import { useClaimStatus, reportedAt } from '../../recovery/use-claim-status.js';
import { opensWithNewClaim } from '../../recovery/unavailable-notice.js';
import { Absent } from '../../shell/absent.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';
import { OtherBeneficiaries, SentDetails } from './claim-details.js';
import { heirsStatus, isMeeting, type Item } from './claim-status.js';
import { OpenForm } from './open-form.js';
import { OpenedPage } from './opened-page.js';
import { StatusPage } from './status-page.js';
import { useOpening } from './use-opening.js';

const KINDS: readonly DocumentKind[] = ['death', 'identity', 'appointment', 'court-order', 'other'];

function ClaimOfHeirs(props: {
  readonly claim: ClaimOverview;
  readonly federation: FederationView;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { claim, federation } = props;
  const { claimId } = claim;
  const overview = useOverview();
  const { status: query, refresh } = useClaimStatus(claimId, true);
  // Held here because the pages below remount as the claim moves on.
  const [documents, setDocuments] = useState<readonly ChosenDocument[]>([]);
  const opening = useOpening(claimId, refresh);
  const report = query.data;
  const status = heirsStatus(report, reportedAt(query));
  const { stage, items, isLive } = status;
  const form = <OpenForm items={items} opening={opening} federation={federation} />;
  if (opening.opened.length > 0 && report !== undefined) {
    return (
      <OpenedPage opened={opening.opened} items={items} federation={federation} report={report}>
        {form}
      </OpenedPage>
    );
  }
  const needs = (condition: Item['condition']): boolean => items.some((item) => item.condition === condition);
  const mayBeBlocked = report !== undefined && mayBeBlockedByRejection(report);
  const needsNewClaim =
    mayBeBlocked ||
    items.some(({ claimAgainAt }) => isReached(claimAgainAt, reportedAt(query))) ||
    opensWithNewClaim(report?.unavailable);
  const isComplete = (stage === 'waiting' || stage === 'open') && items.every((item) => item.isComplete);
  return (
    <StatusPage
      claimId={claimId}
      status={status}
      report={report}
      federation={federation}
      words={claim.words}
      names={claim.sent?.heir ? [claim.sent.identity, ...claim.sent.heir.otherNames] : []}
      top={
        <>
          <ReplacedNotice claims={overview.data?.claims ?? []} />
          <PendingActs only={(act) => act.claimId === claimId} />
          <StaleStatusNotice federation={federation} status={query} onRetry={refresh} />
          {stage === 'open' ? form : null}
          {mayBeBlocked ? <p>{t('heirs.rejectedByOne')}</p> : null}
          {!isLive || stage === 'nothing-found' || needsNewClaim ? (
            <Button size="lg" variant="default" component={Link} to="/heirs">
              {t('heirs.newClaim')}
            </Button>
          ) : null}
        </>
      }
    >
      {isLive && report !== undefined && !isComplete ? (
        <>
          <ClaimDocuments
            claimId={claimId}
            federation={federation}
            report={report.evidence}
            chosen={documents}
            onChoose={setDocuments}
            onChanged={refresh}
            kinds={new Map(KINDS.map((kind) => [kind, t(`heirs.papers.${kind}`)]))}
            isOpen={needs('EVIDENCE_MISSING')}
          />
          <OtherBeneficiaries
            claimId={claimId}
            federation={federation}
            joins={report.joins}
            isNeeded={needs('JOINS_TOO_FEW')}
          />
        </>
      ) : null}
      <SentDetails
        claim={claim}
        mayCorrect={isMeeting(stage) && report?.decisions.length === 0}
        isNeeded={stage === 'nothing-found'}
      />
      <EndClaim
        claimId={claimId}
        federation={federation}
        isLive={isLive && claim.guesses.every((guess) => guess.status !== 'right')}
        text={t('heirs.withdrawText')}
      />
    </StatusPage>
  );
}

export default function ClaimPage(): React.JSX.Element {
  const { claimId } = useParams();
  const overview = useOverview();
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const claim = overview.data.claims.find((each) => each.claimId === claimId);
  const federation = overview.data.federations.find((each) => each.federationId === claim?.federationId);
  if (claim === undefined || federation === undefined) return <Absent to="/" />;
  return <ClaimOfHeirs key={claimId} claim={claim} federation={federation} />;
}
