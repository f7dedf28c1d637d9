import { Stack, Text } from '@mantine/core';
import { encodeClaimCode } from '@wardkeep/protocol/internal';
import { ConfirmByHold, CopyText, ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useNavigate, useParams } from 'react-router';
import { PendingActs } from '../../backups/notices/pending-acts.js';
import { portalClient } from '../../device/client.js';
import { useOverview } from '../../device/use-overview.js';
import { useTask } from '../../device/use-task.js';
import { usePolledReport, reportedAt } from '../../recovery/use-claim-status.js';
import { StaleStatusNotice } from '../../recovery/stale-status-notice.js';
import { Absent } from '../../shell/absent.js';
import { Problem } from '../../shell/problem.js';
import { Waiting } from '../../shell/waiting.js';
import { heirsStatus } from './claim-status.js';
import { StatusPage } from './status-page.js';

/** Status of a claim that this device has joined, with the device's own verification words. */
export default function JoinedPage(): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const { claimId = '' } = useParams();
  const overview = useOverview();
  const task = useTask();
  const join = overview.data?.joins.find((each) => each.claimId === claimId);
  const status = usePolledReport(
    ['join', claimId],
    (options) => portalClient().joinStatus(claimId, options),
    join !== undefined,
  );
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const federation = overview.data.federations.find((each) => each.federationId === join?.federationId);
  if (join === undefined || federation === undefined) return <Absent to="/" />;
  const report = status.data;
  return (
    <StatusPage
      hasJoined
      claimId={claimId}
      status={heirsStatus(report, reportedAt(status))}
      report={report}
      federation={federation}
      words={join.words}
      top={
        <>
          <PendingActs only={(act) => act.claimId === claimId} />
          <StaleStatusNotice federation={federation} status={status} onRetry={() => void status.refetch()} />
        </>
      }
    >
      <details className="ward-details">
        <summary>{t('joining.lost')}</summary>
        <Stack gap="sm">
          <Text size="sm">{t('joining.lostText')}</Text>
          <CopyText text={encodeClaimCode(claimId)} label={t('joining.copy')} />
        </Stack>
      </details>
      <details className="ward-details">
        <summary>{t('joining.forget')}</summary>
        <Stack gap="sm">
          <Text size="sm">{t('joining.forgetText')}</Text>
          <ErrorNotice error={task.error} />
          <ConfirmByHold
            color="red"
            label={t('joining.forget')}
            loading={task.isRunning}
            onConfirm={() =>
              void task.run(async (client) => {
                await client.dropClaim(claimId);
                await navigate('/');
              })
            }
          />
        </Stack>
      </details>
    </StatusPage>
  );
}
