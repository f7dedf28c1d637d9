import { Text } from '@mantine/core';
import { type CaseView, progressOfCase } from '@wardkeep/protocol/internal';
import { Countdown, Hint, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Fact } from '../../shell/facts.js';
import { isDecidable, meaningOf } from './case-state.js';
import { CaseWarnings } from './case-warnings.js';
import { StatusBadges } from './status-badge.js';

export function CaseStatus({ one }: { readonly one: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { waitEndsAt } = progressOfCase(one);
  // The largest number that a backup needs, since an owner may ask for more than the quorum.
  const needed = Math.max(
    one.approvalsNeeded,
    ...one.backups.map((each) => (each.isSuperseded ? 0 : each.approvalsNeeded)),
  );
  return (
    <SectionCard title={t('case.standing')} aside={<StatusBadges one={one} />}>
      <Text>{t(meaningOf(one))}</Text>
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
      {one.isDateEstimated === true ? <Hint>{t('case.estimated')}</Hint> : null}
      <CaseWarnings one={one} />
      {one.earlierClaims.length === 0 && one.identityStatus === 'matches' && !one.practice ? (
        <Hint>{t(one.heirs === null ? 'case.earlierNone' : 'heirs.earlierNone')}</Hint>
      ) : null}
    </SectionCard>
  );
}
