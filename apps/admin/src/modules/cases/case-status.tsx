import { type CaseView, knownWaitEnd } from '@wardkeep/operator';
import { Countdown, Hint, SectionCard, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Fact } from '../../shell/facts.js';
import { CaseMeaning } from './case-meaning.js';
import { isDecidable } from './case-state.js';
import { CaseWarnings } from './case-warnings.js';
import { StatusBadges } from './status-badge.js';

export function CaseStatus({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const waitEndsAt = knownWaitEnd(caseView);
  // The largest number that a backup needs, since an owner may ask for more than the quorum.
  const needed = Math.max(
    caseView.approvalsNeeded,
    ...caseView.backups.map((each) => (each.isSuperseded ? 0 : each.approvalsNeeded)),
  );
  const hasOthers = caseView.earlierClaims.length + caseView.contestedClaims.length > 0;
  return (
    <SectionCard title={t('case.standing')} aside={<StatusBadges summary={caseView} />}>
      <CaseMeaning caseView={caseView} />
      <dl className="admin-facts">
        <Fact label={t('case.approvals')} value={t('case.of', { count: caseView.approvals, needed })} isLarge />
        <Fact
          label={t('case.rejections')}
          value={t('case.of', { count: caseView.rejections, needed: caseView.rejectionsToClose })}
          isLarge
        />
        {isDecidable(caseView) ? <Fact label={t('case.expires')} value={format.time(caseView.expiresAt)} /> : null}
      </dl>
      {waitEndsAt === null ? null : (
        <div>
          <Hint>{t('case.delay', { time: format.time(waitEndsAt) })}</Hint>
          <Countdown to={waitEndsAt} over={t('case.delayOver')} />
        </div>
      )}
      {caseView.isDateEstimated === true && caseView.awaitedGuardians === undefined ? (
        <Hint>{t('case.estimated')}</Hint>
      ) : null}
      <CaseWarnings caseView={caseView} />
      {!hasOthers && caseView.identityStatus === 'matches' && !caseView.practice ? (
        <Hint>{t(caseView.heirs === null ? 'case.earlierNone' : 'heirs.earlierNone')}</Hint>
      ) : null}
    </SectionCard>
  );
}
