import { Alert, Button, Stack, Text } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { Hint, Icon, readableIdentity, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { AfterRecovery } from '../after-recovery.js';
import { BackupHealthList } from '../backup-health.js';
import { ClosedVersions } from '../closed-versions.js';
import { ownerNameOf } from '../enrolment/enrolled-identity.js';
import { GuardianContacts } from '../enrolment/federation-check.js';
import { Folded } from '../enrolment/folded.js';
import { PostQuantum } from '../post-quantum.js';
import { Warnings } from '../warnings.js';
import { DoubtedItem } from './doubted-item.js';
import { isCurrent, type Item } from './item-state.js';

interface ItemProps {
  readonly item: Item;
  readonly federation: FederationView;
}

/** Replaces the item's actions, which guardians would all refuse. */
function RecoveryForgotten({ federation }: Pick<ItemProps, 'federation'>): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <Stack gap="sm">
      <Alert color="red" variant="light" icon={<Icon name="warning" />}>
        {t('health.recoveryForgotten')}
      </Alert>
      <Button component={Link} to="/recover">
        {t('health.recoverAgain')}
      </Button>
      <GuardianContacts federation={federation} />
    </Stack>
  );
}

function Notices({ item: { backup, health, endsAt } }: Pick<ItemProps, 'item'>): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { hasLaterRound, heirsSince } = backup;
  const takenOver = health?.takenOver ?? null;
  return (
    <>
      {endsAt === null ? null : (
        <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
          {health?.isErased === true ? t('erasure.done') : t('backups.givenUp', { when: format.time(endsAt) })}
        </Alert>
      )}
      {health?.hasForgottenChange === true ? (
        <Alert color="red" variant="light" icon={<Icon name="warning" />}>
          {t(backup.endsAt === null ? 'health.forgottenChange' : 'health.forgottenDeletion')}
        </Alert>
      ) : null}
      <AfterRecovery backup={backup} health={health} />
      {hasLaterRound ? (
        <Alert color="yellow" variant="light" icon={<Icon name="info" />}>
          {t('vault.laterRound')}
        </Alert>
      ) : null}
      {heirsSince === null ? null : <Text>{t('family.handed', { when: format.date(heirsSince) })}</Text>}
      {takenOver === null ? null : (
        <Text>
          {t('takenOver.text', { when: format.time(takenOver.at), count: takenOver.approvals })}{' '}
          {t('takenOver.keepsHeirs')}
        </Text>
      )}
    </>
  );
}

function Actions({ item: { backup, health, endsAt } }: Pick<ItemProps, 'item'>): React.JSX.Element {
  const { t } = useTranslation('later');
  const { backupId, heirs, isWill } = backup;
  const path = `/backups/${backupId}`;
  const isKept = endsAt === null;
  const isDeletedElsewhere = isKept && health?.deletedFrom !== undefined;
  const isLive = isKept && !isDeletedElsewhere;
  const actions = [
    {
      isOffered: isLive,
      text: t('who.title'),
      to: heirs === null ? `/inheritance/include/${backupId}` : `${path}/who`,
    },
    { isOffered: true, text: t('backups.change'), to: `${path}/change` },
    { isOffered: isLive && !isWill && backup.lock !== 'name', text: t('memoryTest.title'), to: `${path}/rehearse` },
    { isOffered: !isDeletedElsewhere, text: t('backups.family'), to: `${path}/family` },
    { isOffered: isKept, text: t('backups.rename'), to: `${path}/name` },
    { isOffered: isKept, text: t('backups.delete'), to: `${path}/delete` },
  ].filter(({ isOffered }) => isOffered);
  return (
    <div className="ward-buttons">
      {actions.map(({ text, to }, at) => (
        <Button key={to} variant={at < 2 ? 'light' : 'default'} component={Link} to={to}>
          {text}
        </Button>
      ))}
    </div>
  );
}

/** The inside of an item's row. `hasWarnings` is false while the page's next step shows them. */
export function ItemDetails(props: ItemProps & { readonly hasWarnings: boolean }): React.JSX.Element {
  const { item, federation, hasWarnings } = props;
  const { backup, health, endsAt, state } = item;
  const { t } = useTranslation('later');
  const format = useFormat();
  const takenOver = health?.takenOver ?? null;
  const owner = ownerNameOf(backup);
  const closed = health?.closed;
  const holders = health === undefined || endsAt !== null ? null : <BackupHealthList {...{ health, federation }} />;
  if (backup.doubt !== undefined) {
    return (
      <Stack gap="sm" pb="sm">
        {isCurrent(item) ? <DoubtedItem {...{ backup, federation }} /> : <Text>{t('list.doubted.closed')}</Text>}
      </Stack>
    );
  }
  return (
    <Stack gap="sm" pb="sm">
      <Hint>{t('backups.of', { federation: federation.name, when: format.date(backup.committedAt) })}</Hint>
      {owner === null ? null : <Hint>{t('list.owner', { name: readableIdentity({ identity: owner }) })}</Hint>}
      {backup.isWill ? null : <Hint>{t(`list.lock.${backup.lock ?? 'memorable'}`)}</Hint>}
      <Notices item={item} />
      {state === 'recoveryForgotten' ? <RecoveryForgotten federation={federation} /> : null}
      {takenOver === null && state !== 'recoveryForgotten' ? (
        <>
          {state === 'held' ? null : holders}
          {endsAt !== null && closed !== undefined ? <ClosedVersions {...{ backup, closed, federation }} /> : null}
          {state === 'erased' ? null : <Actions item={item} />}
          {endsAt === null && hasWarnings ? <Warnings {...{ backup, federation, health }} /> : null}
          {isCurrent(item) && closed !== undefined ? (
            <Folded title={t('erasure.earlier')} mustShow={closed.requestedAt !== null}>
              <ClosedVersions {...{ backup, closed, federation }} />
            </Folded>
          ) : null}
          {isCurrent(item) ? (
            <Folded title={t('list.technical')}>
              {state === 'held' ? holders : null}
              <Text size="sm">{t('list.version', { number: backup.backupVersion })}</Text>
              <PostQuantum backup={backup} />
            </Folded>
          ) : null}
        </>
      ) : null}
    </Stack>
  );
}
