import { Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { type IdentityInput, LIMITS, mayShareMeeting } from '@wardkeep/protocol/internal';
import { Page, PublicWords, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { AwaitedNotice } from '../../recovery/awaited-notice.js';
import { PauseNotice } from '../../recovery/pause-notice.js';
import { VoidedNotice } from '../../recovery/voided-notice.js';
import { EarlierNotice } from '../../recovery/doubt-notice.js';
import { UnavailableNotice } from '../../recovery/unavailable-notice.js';
import { UnmatchedNotice } from '../../recovery/unmatched-notice.js';
import { useDisputeStep } from '../../recovery/use-dispute-step.js';
import { StorageWarning } from '../../shell/storage-warning.js';
import { type HeirsReport, isMeeting, type Stage, type Status } from './claim-status.js';
import { EstateRecord, ReleasedNotice } from './estate-record.js';
import { GuardianList } from './guardian-list.js';
import { ItemList } from './item-list.js';
import { PhraseWarning } from './phrase-warning.js';
import { UnconfirmedNames } from './unconfirmed-names.js';

const DAYS_TO_OPEN = LIMITS.readySeconds / 86_400;

/** Stages whose usual text is not true for someone who joined another person's claim. */
const DIFFERS_IF_JOINED: ReadonlySet<Stage> = new Set(['votes', 'waiting', 'open', 'not-named']);

/** The page of a claim that this device opened or joined. The guardians' contacts are on it at every stage. */
export function StatusPage(props: {
  readonly claimId: string;
  readonly status: Status;
  readonly report: HeirsReport | undefined;
  readonly federation: FederationView;
  /** This device's verification words. */
  readonly words: readonly string[];
  /** The names of the deceased, if this device sent them. */
  readonly names?: readonly IdentityInput[];
  readonly hasJoined?: boolean;
  /** Notices and the next action. */
  readonly top: ReactNode;
  /** Folded sections. */
  readonly children: ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const disputeStep = useDisputeStep('inheritance');
  const { claimId, status, report, federation, words, names = [], hasJoined = false, top, children } = props;
  const { stage, items, isLive } = status;
  const facts = {
    needed: report?.approvalsNeeded,
    date: report === undefined ? '' : format.date(report.expiresAt),
    days: DAYS_TO_OPEN,
    step: disputeStep(report?.dispute),
  };
  const text = hasJoined && DIFFERS_IF_JOINED.has(stage) ? `joining.texts.${stage}` : `heirs.texts.${stage}`;
  const canOpen = stage === 'open' && !hasJoined;
  // A beneficiary can join after the approvals, and must then still be identified.
  const showsWords =
    isMeeting(stage) || stage === 'missing' || stage === 'unmatched' || (hasJoined && stage === 'confirming');
  const listed = canOpen ? items.filter(({ condition }) => condition !== 'READY') : items;
  const awaited = items.some(({ condition }) => condition === 'DATE_UNKNOWN') ? report?.awaitedGuardians : undefined;
  const isApproved = report !== undefined && report.approvals.length >= report.approvalsNeeded;
  const now = useNow(60_000);
  const [first, ...further] = names;
  const hasOtherName = first !== undefined && further.some((name) => !mayShareMeeting(first, name, now));
  return (
    <Page key={stage} title={t(`heirs.titles.${stage}`)} text={t(text, facts)}>
      <UnavailableNotice backups={report?.unavailable} />
      <EarlierNotice backups={report?.backups} />
      <ReleasedNotice claimId={claimId} items={items} />
      {top}
      <PauseNotice report={report} />
      <VoidedNotice report={report} />
      {awaited === undefined ? null : <AwaitedNotice awaited={awaited} />}
      {isLive && report?.hasUnmatched && stage !== 'unmatched' ? <UnmatchedNotice kind="inheritance" /> : null}
      {isLive ? <UnconfirmedNames report={report} names={names} /> : null}
      <ItemList title={t(canOpen ? 'heirs.otherItems' : 'heirs.items')} items={listed} />
      <GuardianList federation={federation} stage={stage} report={report} />
      {showsWords ? (
        <SectionCard title={t('heirs.meeting')}>
          <Text>{t(hasJoined ? 'joining.bring' : 'heirs.bring')}</Text>
          <PublicWords kind="verification" words={words} label={t('heirs.words')} />
          {hasOtherName && isMeeting(stage) ? <Text>{t('heirs.bringNames')}</Text> : null}
          <PhraseWarning />
        </SectionCard>
      ) : null}
      {isLive && !canOpen && stage !== 'unknown' ? <StorageWarning /> : null}
      <div>
        {isApproved ? <EstateRecord claimId={claimId} items={items} /> : null}
        {children}
      </div>
    </Page>
  );
}
