import { Progress, Stack, Text } from '@mantine/core';
import type { ClaimSummary, GuardianDecision } from '@wardkeep/client/internal';
import type { FederationView } from '@wardkeep/client/browser';
import { claimLink, encodeClaimCode } from '@wardkeep/protocol/internal';
import { Hint, Icon, type IconName, PublicWords, QrCode, SectionCard, Verbatim } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Contact } from '../backups/enrolment/federation-check.js';
import { plainInvite } from '../kit/kit-content.js';
import { Reason } from './reason.js';
import { voteStatus, type VoteStatus } from './vote-status.js';

interface VoteProgressProps {
  readonly claimId: string;
  readonly words: readonly string[];
  readonly federation: FederationView;
  /** Undefined until the guardians have responded. */
  readonly report: ClaimSummary | undefined;
}

const ICONS: Readonly<Record<VoteStatus, IconName>> = Object.freeze({
  approved: 'check',
  rejected: 'cross',
  offline: 'clock',
  open: 'people',
  undecided: 'info',
});

function reasonOf(guardian: number, report: ClaimSummary | undefined): GuardianDecision['reason'] {
  const no = report?.decisions.find((each) => each.decision === 'reject' && each.guardian === guardian);
  return no?.reason ?? null;
}

/** The guardians with their contacts and, once they have responded, their votes. */
export function VoteList({ federation, report }: Omit<VoteProgressProps, 'claimId' | 'words'>): React.JSX.Element {
  const { t } = useTranslation();
  const needed = report?.approvalsNeeded ?? federation.size.approvalThreshold;
  const count = report?.approvals.length ?? 0;
  return (
    <SectionCard title={t('votes.title')}>
      {report === undefined ? null : (
        <>
          <Text role="status" fw={600}>
            {t('votes.count', { count, needed })}
          </Text>
          <Progress value={Math.min(count / needed, 1) * 100} size="lg" aria-hidden />
        </>
      )}
      <ul className="portal-rows">
        {federation.guardians.map(({ index, name, contact }) => {
          const vote = report === undefined ? null : voteStatus(index, report);
          return (
            <li key={index}>
              <span>
                <strong>{name}</strong> <Contact contact={contact} />
              </span>
              {vote === null ? null : (
                <span className="portal-mark" data-mark={vote === 'approved' ? 'ok' : vote}>
                  <Icon name={ICONS[vote]} size={18} />
                  {t(`votes.${vote}`)}
                </span>
              )}
              {vote === 'rejected' ? <Reason reason={reasonOf(index, report)} /> : null}
            </li>
          );
        })}
      </ul>
    </SectionCard>
  );
}

export function VoteProgress({
  claimId,
  words,
  federation,
  report,
  children,
}: React.PropsWithChildren<VoteProgressProps>): React.JSX.Element {
  const { t } = useTranslation();
  const code = encodeClaimCode(claimId);
  return (
    <Stack gap="lg">
      <Stack gap="sm" className="ward-card">
        <PublicWords kind="verification" words={words} label={t('votes.wordsTitle')} />
        <Hint>{t('votes.never')}</Hint>
        <div>
          <details className="ward-details">
            <summary>{t('votes.sayTitle')}</summary>
            <Text>
              <Verbatim part={words.join(' ')} sentence={t('votes.say', { words: words.join(' ') })} />
            </Text>
          </details>
          <details className="ward-details">
            <summary>{t('votes.scan')}</summary>
            <Text size="sm">{t('votes.scanText')}</Text>
            <QrCode
              text={claimLink(federation.home?.url, code, plainInvite(federation)) ?? code.toUpperCase()}
              label={t('votes.scanLabel')}
            />
          </details>
        </div>
      </Stack>
      {children}
      <VoteList federation={federation} report={report} />
    </Stack>
  );
}
