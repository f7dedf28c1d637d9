import type { CaseBackup } from '@wardkeep/operator';
import { useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Fact } from '../../shell/facts.js';

interface Props {
  readonly item: Pick<CaseBackup, 'enrolledAt' | 'firstEnrolledAt'>;
}

/** A renamed item gets both dates, because anyone can move an old backup to another person's name. */
export function EnrolmentDates({ item: { enrolledAt, firstEnrolledAt } }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow(60_000);
  const dated = (at: number): string => `${format.date(at)} (${format.relative(Math.min(at, now), now)})`;
  const isRenamed = firstEnrolledAt < enrolledAt;
  return (
    <>
      <Fact label={t(isRenamed ? 'match.madeAsOther' : 'match.made')} value={dated(firstEnrolledAt)} />
      {isRenamed ? <Fact label={t('match.renamed')} value={dated(enrolledAt)} /> : null}
    </>
  );
}
