import { Alert } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { Icon, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useVoteVerdicts } from './case-votes.js';
import { OtherOverrides } from './overrides/case-overrides.js';
import { DisputeNotice, findDisputeLifted } from './overrides/dispute-notice.js';
import { VerdictBadge } from './verdict-badge.js';
import { VoteReasonText } from './vote-reason.js';
import { SimilarMembers } from './by-name/similar-members.js';
import { ContestedClaims } from './contested-claims.js';
import { Contradictions } from './contradictions.js';

export function PracticeNotice({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  if (!caseView.practice) return null;
  return (
    <Alert color="grape" icon={<Icon name="info" />} title={t('case.practice')}>
      {t('case.practiceText')}
    </Alert>
  );
}

type Claims = CaseView['earlierClaims'];

const without = (claims: Claims, shown: Claims): Claims =>
  claims.filter(({ claimId }) => shown.every((other) => other.claimId !== claimId));

function OtherClaims(props: { readonly title: string; readonly claims: Claims }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (props.claims.length === 0) return null;
  return (
    <Alert color="yellow" icon={<Icon name="info" />} title={props.title}>
      <ul>
        {props.claims.map(({ claimId, kind, openedAt, status }) => (
          <li key={claimId}>
            <Link to={`/cases/${claimId}`}>
              {format.time(openedAt)}, {t(`status.${status}`)}
            </Link>
            {`. ${t(`case.kind.${kind}`)}`}
          </li>
        ))}
      </ul>
    </Alert>
  );
}

function vetoMessageOf({ status, progress }: CaseView): string {
  if (progress.hasVeto) return 'case.vetoedText';
  return status === 'released' ? 'case.vetoedReleased' : 'case.vetoedEnded';
}

/** The claim's pauses, which still matter after their task, or the claim, has ended. */
export function CasePauses({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const pauses = caseView.objections.filter(({ kind }) => kind !== 'rejection');
  if (pauses.length === 0) return null;
  return (
    <Alert color="yellow" icon={<Icon name="clock" />}>
      {pauses.map(({ id, kind, name, knownAt }) => (
        <div key={id}>{t(`objection.by.${kind}`, { name, time: format.time(knownAt) })}</div>
      ))}
    </Alert>
  );
}

/** Everything that speaks against a claim. It is empty for an ordinary one. */
export function CaseWarnings({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  const { hasVeto, isDisputed = false } = caseView.progress;
  const { vetoedAt } = caseView;
  const { rivals = [], holds = [] } = caseView.heirs ?? {};
  const { contradictions, contestedClaims } = caseView;
  const earlier = without(caseView.earlierClaims, [...rivals, ...contradictions, ...contestedClaims]);
  const verdicts = useVoteVerdicts(caseView);
  const doubtful = caseView.votes.filter(
    ({ id, decision }) => decision === 'reject' || (verdicts.get(id) ?? 'good') !== 'good',
  );
  return (
    <>
      <Contradictions caseView={caseView} />
      {caseView.identityStatus === 'differs' ? (
        <Alert color="red" icon={<Icon name="warning" />} title={t('case.identityDiffers')}>
          {t('case.identityDiffersText')}
        </Alert>
      ) : null}
      {hasVeto && isDisputed ? <DisputeNotice of="claim" overriddenAt={findDisputeLifted(caseView)} /> : null}
      {vetoedAt !== undefined && !(hasVeto && isDisputed) ? (
        <Alert color="red" icon={<Icon name="warning" />} title={t('case.vetoed')}>
          {t(vetoMessageOf(caseView), { time: format.time(vetoedAt) })}
        </Alert>
      ) : null}
      <SimilarMembers caseView={caseView} />
      <ContestedClaims claims={contestedClaims} />
      <OtherOverrides caseView={caseView} />
      {caseView.equivocations.map((found) => (
        <Alert key={found.firstId} color="red" icon={<Icon name="warning" />} title={t('case.equivocation')}>
          {t('case.equivocationText', { guardian: found.guardian ?? '?' })}
        </Alert>
      ))}

      {doubtful.map(({ id, name, decision, reason }) => (
        <Alert key={id} color="red" icon={<Icon name="warning" />} title={`${name}: ${t(`votes.${decision}`)}`}>
          {reason === null ? null : <VoteReasonText reason={reason} />}
          {verdicts.get(id) === 'good' ? null : <VerdictBadge verdict={verdicts.get(id)} />}
        </Alert>
      ))}
      {holds
        .filter(({ until }) => until > now)
        .map(({ id, name, reason, until }) => (
          <Alert key={id} color="yellow" icon={<Icon name="clock" />} title={t('heirs.missing.HELD')}>
            {t('hold.said', { name, time: format.time(until), reason })}
          </Alert>
        ))}
      <OtherClaims title={t('heirs.rivals')} claims={without(rivals, contradictions)} />
      <OtherClaims title={t('case.earlier', { count: earlier.length })} claims={earlier} />
    </>
  );
}
