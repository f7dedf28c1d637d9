import { Alert, Text } from '@mantine/core';
import { type CaseView, progressOfCase } from '@wardkeep/protocol/internal';
import { Countdown, Hint, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { Fact } from '../../shell/facts.js';
import { isDecidable } from './case-state.js';
import { StatusBadges } from './status-badge.js';

export function CaseStatus({ one }: { readonly one: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { stage, waitEndsAt, hasVeto } = progressOfCase(one);
  // The largest number that a backup needs, since an owner may ask for more than the quorum.
  const needed = Math.max(
    one.approvalsNeeded,
    ...one.backups.map((each) => (each.isSuperseded ? 0 : each.approvalsNeeded)),
  );
  const isAboutWills = one.wills !== undefined && (stage === 'approved' || stage === 'matching');
  const meaning = isAboutWills ? 'wills.meaning' : `case.meaning.${stage}`;
  const vetoedAt = one.vetoes.at(-1)?.issuedAt;
  return (
    <SectionCard title={t('case.standing')} aside={<StatusBadges one={one} />}>
      <Text>{t(one.practice && stage === 'approved' ? 'case.practiceOver' : meaning)}</Text>
      <dl className="admin-facts">
        <Fact label={t('case.approvals')} value={t('case.of', { count: one.approvals, needed })} isLarge />
        <Fact
          label={t('case.rejections')}
          value={t('case.of', { count: one.rejections, needed: one.rejectionsToClose })}
          isLarge
        />
        {isDecidable(one) ? <Fact label={t('case.expires')} value={format.time(one.expiresAt)} /> : null}
      </dl>
      {waitEndsAt === null ? null : (
        <div>
          <Hint>{t('case.delay', { time: format.time(waitEndsAt) })}</Hint>
          <Countdown to={waitEndsAt} over={t('case.delayOver')} />
        </div>
      )}
      {hasVeto && vetoedAt !== undefined ? (
        <Alert color="red" icon={<Icon name="warning" />} title={t('case.vetoed')}>
          {t('case.vetoedText', { time: format.time(vetoedAt) })}
        </Alert>
      ) : null}
      {one.equivocations.map((found) => (
        <Alert key={found.firstId} color="red" icon={<Icon name="warning" />} title={t('case.equivocation')}>
          {t('case.equivocationText', { guardian: found.guardian ?? '?' })}
        </Alert>
      ))}
      {one.earlierClaims.length === 0 ? (
        <Hint>{t(one.heirs === null ? 'case.earlierNone' : 'heirs.earlierNone')}</Hint>
      ) : (
        <Alert
          color="yellow"
          icon={<Icon name="info" />}
          title={t('case.earlier', { count: one.earlierClaims.length })}
        >
          <ul>
            {one.earlierClaims.map((earlier) => (
              <li key={earlier.claimId}>
                <Link to={`/cases/${earlier.claimId}`}>
                  {format.time(earlier.openedAt)}, {t(`status.${earlier.status}`)}
                </Link>
              </li>
            ))}
          </ul>
        </Alert>
      )}
    </SectionCard>
  );
}
