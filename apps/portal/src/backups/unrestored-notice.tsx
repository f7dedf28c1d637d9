import { useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { unrestoredQuery } from '../recovery/unrestored-query.js';
import { LinkedNotice } from './linked-notice.js';

export { unrestoredQuery };

/** Says that a page lacks the items of an unfinished recovery. */
export function UnrestoredNotice(): React.JSX.Element[] {
  const { t } = useTranslation(['app', 'later']);
  const { data = [] } = useQuery(unrestoredQuery);
  return data.map(({ claimId, count, others }) => {
    const sentences = [
      ...(count === 0
        ? []
        : [count === null ? t('unrestored.unknown') : t('unrestored.some', { left: count }), t('unrestored.text')]),
      ...(others === undefined ? [] : [t('start.restoring.others', { count: others })]),
    ];
    return (
      <LinkedNotice key={claimId} text={sentences.join(' ')} action={t('unrestored.go')} to={`/claims/${claimId}`} />
    );
  });
}
