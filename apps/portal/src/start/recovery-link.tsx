import { useQuery } from '@tanstack/react-query';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { portalClient } from '../device/client.js';
import { withStoredAnswers } from '../recovery/stored-answers.js';
import { ActionLink } from './action-link.js';
import { isStoppedHalfway } from './stopped-recovery.js';

/** The task of a recovery that has restored some items. Once guardians respond, it says how many are left. */
export default function RecoveryLink({
  claimId,
  ...task
}: ComponentProps<typeof ActionLink> & { readonly claimId: string }): React.JSX.Element {
  const { t } = useTranslation();
  const { data } = useQuery({
    queryKey: ['recovery-left', claimId],
    queryFn: () => portalClient().claimStatus(claimId).then(withStoredAnswers),
    gcTime: 0,
  });
  if (data?.progress === undefined) return <ActionLink {...task} />;
  if (isStoppedHalfway(data))
    return <ActionLink {...task} title={t('start.restoring.review')} text={t('start.restoring.stopped')} />;
  const { progress, items = [], notMine = [] } = data;
  const { restored, total, others = [] } = progress;
  const left = [
    ...(total > restored ? [t('start.restoring.left', { count: total - restored })] : []),
    ...(others.length > 0 ? [t('start.restoring.others', { count: others.length })] : []),
  ];
  if (left.length > 0) return <ActionLink {...task} text={left.join(' ')} />;
  const isHalfway = items.some(({ status, isFinished }) => status === 'restored' && !isFinished);
  if (isHalfway || notMine.length === 0) return <ActionLink {...task} />;
  // No longer a task, but she may have answered wrongly.
  return (
    <ActionLink to={task.to} icon="check" title={t('start.restoring.review')} text={t('start.restoring.notMine')} />
  );
}
