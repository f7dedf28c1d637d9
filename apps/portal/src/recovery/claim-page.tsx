import { Button, Stack, Text } from '@mantine/core';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import type { ClaimOverview, FederationView } from '@wardkeep/client/browser';
import { parseClaimContact } from '@wardkeep/protocol/internal';
import { Countdown, Hint, Icon, Page, useFormat, Verbatim, readableIdentity } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, useParams } from 'react-router';
import { GuardianContacts } from '../backups/enrolment/federation-check.js';
import { PendingActs } from '../backups/notices/pending-acts.js';
import { useOverview } from '../device/use-overview.js';
import { Absent } from '../shell/absent.js';
import { Facts } from '../shell/facts.js';
import { Problem } from '../shell/problem.js';
import { StorageWarning } from '../shell/storage-warning.js';
import { Waiting } from '../shell/waiting.js';
import { AwaitedNotice } from './awaited-notice.js';
import { ClaimDocuments } from './claim-documents.js';
import { claimStage, type ClaimStage, lastKnownStage, waitEndsAt } from './claim-stage.js';
import { type ClaimStep, claimTimeline } from './claim-timeline.js';
import { EarlierNotice } from './doubt-notice.js';
import { EndClaim } from './end-claim.js';
import type { ChosenDocument } from './evidence-field.js';
import { GuessForm, NextGuess } from './guess-form.js';
import { InheritanceHint } from './inheritance-hint.js';
import { isOfHeirs } from './of-heirs.js';
import { countLeft } from './other-items.js';
import { PauseNotice } from './pause-notice.js';
import { VoidedNotice } from './voided-notice.js';
import { Reason } from './reason.js';
import type { Opened } from './open-backups.js';
import { RecoveredPage } from './recovered-page.js';
import { RestoreList } from './restore-list.js';
import { ReplacedNotice } from './replaced-notice.js';
import { StaleStatusNotice } from './stale-status-notice.js';
import { useAnswered } from './stored-answers.js';
import { opensWithNewClaim, UnavailableNotice } from './unavailable-notice.js';
import { UnmatchedNotice } from './unmatched-notice.js';
import { useClaimStatus } from './use-claim-status.js';
import { useDisputeStep } from './use-dispute-step.js';
import { VoteList, VoteProgress } from './vote-progress.js';
import { OtherSpellings } from './other-spellings.js';

/** Final stages. */
const ENDED: ReadonlySet<ClaimStage> = new Set(['rejected', 'withdrawn', 'expired', 'nothing-found']);

interface StoryDetailsProps {
  readonly claim: ClaimOverview;
  readonly federation: FederationView;
  readonly report: ClaimStatusReport;
}

/** The claim's history. */
function StoryDetails({ claim, federation, report }: StoryDetailsProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const words = (step: ClaimStep): string => {
    if (step.kind !== 'decision') return t(`story.${step.kind}`, { words: claim.words.join(' ') });
    const { guardian, decision } = step.decision;
    const name = federation.guardians.find(({ index }) => index === guardian)?.name ?? String(guardian);
    return t(`story.${decision}`, { name });
  };
  return (
    <details className="ward-details">
      <summary>{t('story.title')}</summary>
      <ol className="portal-rows">
        {claimTimeline(claim, report).map((step, at) => (
          <li key={at}>
            <span>
              <Verbatim part={claim.words.join(' ')} sentence={words(step)} />
            </span>
            {step.at === null ? null : (
              <Text component="span" size="sm" c="dimmed">
                {format.time(step.at)}
              </Text>
            )}
            {step.kind === 'decision' ? <Reason reason={step.decision.reason} /> : null}
          </li>
        ))}
      </ol>
    </details>
  );
}

interface SentClaimProps {
  readonly claim: ClaimOverview;
  /** True until the first vote, which a new claim would lose. */
  readonly mayCorrect: boolean;
}

/** The identity sent with the claim, so that a typo is noticed before guardians compare it with documents. */
function SentClaim({ claim, mayCorrect }: SentClaimProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const { claimId, sent } = claim;
  if (sent === null) return null;
  return (
    <details className="ward-details">
      <summary>{t('sent.title')}</summary>
      <Stack gap="md">
        <Text size="sm">{t('sent.text')}</Text>
        <Facts
          facts={[
            [
              t('sent.letters'),
              <span key="person" translate="no">
                {readableIdentity(sent)}
              </span>,
            ],
            [t('sent.contact'), sent.contact === '' ? t('sent.noContact') : parseClaimContact(sent.contact).text],
          ]}
        />
        {mayCorrect ? (
          <Button variant="default" component={Link} to={`/claims/${claimId}/correct`}>
            {t('sent.correct')}
          </Button>
        ) : (
          <Hint>{t('sent.late')}</Hint>
        )}
      </Stack>
    </details>
  );
}

export default function ClaimPage(): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const disputeStep = useDisputeStep('recovery');
  const { claimId = '' } = useParams();
  const overview = useOverview();
  // With its claim and federation, so that the secrets stay if another tab removes those.
  const [opened, setOpened] = useState<{ first: Opened; claim: ClaimOverview; federation: FederationView } | null>(
    null,
  );
  // Held here because the page below remounts at each stage.
  const [documents, setDocuments] = useState<readonly ChosenDocument[]>([]);
  const claim = overview.data?.claims.find((each) => each.claimId === claimId);
  const { status, refresh } = useClaimStatus(claimId, claim !== undefined && !isOfHeirs(claim) && opened === null);
  const report = useAnswered(status.data);
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const owned = overview.data.backups;
  if (opened !== null) return <RecoveredPage {...opened} owned={owned} />;
  const federation = overview.data.federations.find((each) => each.federationId === claim?.federationId);
  if (claim === undefined || federation === undefined) return <Absent to="/" />;
  if (isOfHeirs(claim)) return <Navigate replace to={`/heirs/${claimId}`} />;
  if (claim.isFinished === true) return <Navigate replace to="/backups" />;
  const form = {
    claim,
    owned,
    federation,
    onOpened: (first: Opened) => setOpened({ first, claim, federation }),
    onCounted: refresh,
  };
  const stage = report === undefined ? lastKnownStage(claim.status) : claimStage(report);
  const endsAt = report === undefined ? null : waitEndsAt(report);
  const { wills = [], progress, awaitedGuardians } = report ?? {};
  const unavailable = progress?.unavailable ?? report?.unavailable;
  const hasRestored = (progress?.restored ?? 0) > 0;
  const needsNewClaim = opensWithNewClaim(unavailable) || wills.some((will) => will.status === 'expired');
  const isLive = !ENDED.has(stage) && !hasRestored && claim.guesses.every((guess) => guess.status !== 'right');
  const hasLeft = !ENDED.has(stage) && hasRestored && countLeft(progress) > 0;
  const isWaiting =
    stage === 'delay' ||
    (!ENDED.has(stage) && [...(report?.items ?? []), ...wills].some(({ status }) => status === 'waiting'));
  const spellings = <OtherSpellings claim={claim} claims={overview.data.claims} stage={stage} />;
  const hasUnmatched = report?.hasUnmatched === true && stage !== 'votes' && !ENDED.has(stage);
  const awaitsWill = !ENDED.has(stage) && wills.some((will) => !['taken-over', 'expired'].includes(will.status));
  return (
    <Page
      key={stage}
      title={t(`claim.titles.${stage}`)}
      text={t(`claim.texts.${stage}`, { step: disputeStep(report?.dispute) })}
    >
      <ReplacedNotice claims={overview.data.claims} />
      <PendingActs only={(act) => act.claimId === claimId} />
      <StaleStatusNotice federation={federation} status={status} onRetry={refresh} />
      <PauseNotice report={report} />
      <VoidedNotice report={report} />
      <UnavailableNotice backups={unavailable} />
      <EarlierNotice backups={report?.backups} />
      {hasUnmatched && stage !== 'unmatched' ? <UnmatchedNotice kind="recovery" /> : null}
      {stage === 'votes' ? (
        <VoteProgress claimId={claimId} words={claim.words} federation={federation} report={report}>
          {spellings}
        </VoteProgress>
      ) : null}
      {stage === 'rejected' ? <VoteList federation={federation} report={report} /> : null}
      {isWaiting && awaitedGuardians !== undefined ? <AwaitedNotice awaited={awaitedGuardians} /> : null}
      {stage === 'delay' && awaitedGuardians === undefined ? (
        <section className="ward-card">
          <Stack gap="xs" align="center" ta="center">
            <Icon name="clock" size={36} />
            {endsAt === null ? (
              <Text>{t('claim.delayUnknown')}</Text>
            ) : (
              <Countdown to={endsAt} clockAheadMs={report?.clockCorrectedMs} over={t('claim.delayOver')} size="2rem" />
            )}
            <Hint>{t('claim.delayWhy')}</Hint>
          </Stack>
        </section>
      ) : null}
      {stage === 'memorable' &&
      report?.items?.some((item) => item.status === 'restored' && !item.isFinished && item.doubt === undefined) ? (
        <Text fw={600}>{t('restoring.unfinished')}</Text>
      ) : null}
      {stage === 'memorable' && report !== undefined ? <GuessForm {...form} report={report} /> : null}
      {report !== undefined && (hasRestored || (wills.length > 0 && stage !== 'memorable')) ? (
        <RestoreList report={report} />
      ) : null}
      {stage === 'items' && report !== undefined ? <NextGuess {...form} report={report} /> : null}
      {hasRestored && (stage === 'items' || owned.some(({ doubt }) => doubt !== undefined)) ? (
        <Button size="lg" component={Link} to="/backups">
          {t('backups.title')}
        </Button>
      ) : null}
      {hasUnmatched ||
      (stage === 'items' && wills.some((will) => ['needs-meeting', 'needs-approvals'].includes(will.status))) ? (
        <Facts
          facts={[
            [
              t('votes.wordsTitle'),
              <span key="words" translate="no">
                {claim.words.join(' ')}
              </span>,
            ],
          ]}
        />
      ) : null}
      {stage === 'votes' ? null : spellings}
      {stage === 'nothing-found' || (stage === 'items' && !hasRestored) ? <InheritanceHint /> : null}
      {ENDED.has(stage) || needsNewClaim ? (
        <Button size="lg" component={Link} to="/recover">
          {t('claim.openAnother')}
        </Button>
      ) : null}
      {isLive || awaitsWill || hasLeft ? <StorageWarning /> : null}
      <div>
        {stage === 'votes' && report !== undefined ? (
          <SentClaim claim={claim} mayCorrect={report.decisions.length === 0} />
        ) : null}
        {stage === 'votes' || stage === 'delay' ? (
          <ClaimDocuments
            claimId={claimId}
            federation={federation}
            report={report?.evidence ?? null}
            chosen={documents}
            onChoose={setDocuments}
            onChanged={refresh}
          />
        ) : null}
        {stage === 'votes' || stage === 'rejected' ? null : (
          <details className="ward-details" open={['unavailable', 'disputed', 'unknown', 'unmatched'].includes(stage)}>
            <summary>{t('votes.title')}</summary>
            <GuardianContacts federation={federation} />
          </details>
        )}
        {report === undefined ? null : <StoryDetails claim={claim} federation={federation} report={report} />}
        <EndClaim
          claimId={claimId}
          federation={federation}
          isLive={isLive}
          warning={awaitsWill ? t('restoring.keepClaim') : hasLeft ? t('restoring.keepForLeft') : undefined}
        />
      </div>
    </Page>
  );
}
