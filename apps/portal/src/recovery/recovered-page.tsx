import { Alert, Button, Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { FinishRecoveryInput, Ownership, RestoreItem } from '@wardkeep/client/internal';
import type { BackupSecret } from '@wardkeep/protocol/internal';
import { ErrorNotice, Icon, LeaveQuestion, Page, errorCode } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { portalClient } from '../device/client.js';
import { StorageWarning } from '../shell/storage-warning.js';
import { RestoreList } from './restore-list.js';
import { SecretCard, useWipeOnUnmount } from './secret-card.js';

/** Result of a correct guess. It is never stored. */
export interface Opened {
  readonly sources: readonly FinishRecoveryInput[];
  readonly items: readonly RestoreItem[];
  /** Why a further backup did not open, or null. */
  readonly stoppedBy: unknown;
  readonly secrets: readonly BackupSecret[];
  /** `owned` if this device managed the backup already, so that the recovery changed nothing. */
  readonly ownership: Ownership['status'] | 'owned';
  readonly ownershipError: unknown;
}

/** The recovered secrets, hidden until requested. Leaving the page asks for confirmation and then wipes them. */
export function RecoveredPage(props: {
  readonly opened: Opened;
  readonly federationId: string | null;
  /** Returns to the claim, to open a backup that is left. */
  readonly onNext: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { sources, items, stoppedBy, secrets, ownership: status, ownershipError } = props.opened;
  useWipeOnUnmount(secrets);
  const [taken, setTaken] = useState<ReadonlySet<number>>(new Set());
  const [kept, setKept] = useState<ReadonlySet<number>>(new Set());
  const isKept = kept.size === secrets.length;
  const isSeen = secrets.every((_, at) => taken.has(at) || kept.has(at));
  // It outlives this page. If it fails, the start page keeps offering the recovery.
  const { mutate: finish, error } = useMutation({
    mutationFn: async () => {
      for (const source of sources) await portalClient().finishRecovery(source);
    },
    networkMode: 'always',
  });
  useEffect(() => {
    if (isKept) finish();
  }, [isKept, finish]);
  const hasNext = items.some(
    (item) => item.status === 'ready' && sources.every(({ backupId }) => backupId !== item.backupId),
  );
  const isSettled = status === 'rotated' || status === 'owned';
  return (
    <Page title={t('recovered.title')} text={t('recovered.text')}>
      {secrets.map((secret, at) => (
        <SecretCard
          key={`${String(at)}-${secret.label}`}
          secret={secret}
          onTaken={() => setTaken((before) => new Set(before).add(at))}
          onKept={() => setKept((before) => new Set(before).add(at))}
        />
      ))}
      {errorCode(ownershipError) === 'CONDITIONS_UNCONFIRMED' ? (
        <ErrorNotice error={ownershipError} />
      ) : (
        <Alert
          variant="light"
          color={isSettled ? 'ward' : 'yellow'}
          icon={<Icon name={isSettled ? 'check' : 'info'} />}
          title={t(`recovered.ownership.${status}.title`)}
        >
          {t(`recovered.ownership.${status}.text`)}
        </Alert>
      )}
      <RestoreList items={items} />
      {errorCode(stoppedBy) === 'WRONG_MEMORABLE' ? (
        <Text size="sm">{t('restoring.otherText')}</Text>
      ) : (
        <ErrorNotice error={stoppedBy} />
      )}
      {hasNext ? (
        <Button size="lg" disabled={!isSeen} onClick={() => finish(undefined, { onSuccess: props.onNext })}>
          {t(isSeen ? 'restoring.next' : 'restoring.saveFirst')}
        </Button>
      ) : null}
      <Text size="sm">{t('restoring.oldDevice')}</Text>
      <ErrorNotice error={error} />
      <StorageWarning />
      <Stack gap="sm">
        {status === 'unchanged' || props.federationId === null ? null : (
          <Button size="lg" variant="default" component={Link} to={`/kit/${props.federationId}`}>
            {t('recovered.kit')}
          </Button>
        )}
        {/* No confirmation once every secret was viewed, copied or saved. */}
        <Button
          size="lg"
          variant="default"
          component={Link}
          to="/backups"
          data-sure={isSeen}
          onClick={() => {
            if (isSeen) finish();
          }}
        >
          {t('recovered.done')}
        </Button>
      </Stack>
      <LeaveQuestion what="secret" isNeeded={!isKept} />
    </Page>
  );
}
