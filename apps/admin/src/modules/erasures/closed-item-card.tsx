import { Alert, Button, Text } from '@mantine/core';
import { type ClosedItem, isErasureWaitingFor } from '@wardkeep/operator';
import { backupReference } from '@wardkeep/protocol/internal';
import { Hint, Icon, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation, useMe } from '../../api/queries.js';
import { useGuardianName } from '../backups/use-guardian-name.js';
import { findSelf } from '../federation/find-self.js';
import { ErasureForm } from './erasure-form.js';

function Version(props: {
  readonly version: ClosedItem['versions'][number];
  readonly needed: number;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const nameOf = useGuardianName();
  const { backupVersion, committedAt, closedAt, bytes, signedBy, isAgreed } = props.version;
  const names = format.list(signedBy.map(nameOf));
  return (
    <li className="admin-row">
      <Text fw={650}>{t('erasures.version', { number: backupVersion, size: format.bytes(bytes) })}</Text>
      <Hint>{t('erasures.dates', { saved: format.time(committedAt), closed: format.time(closedAt) })}</Hint>
      <Text size="sm">
        {isAgreed
          ? t('erasures.agreed')
          : t(signedBy.length === 0 ? 'erasures.unsigned' : 'erasures.signed', { names, needed: props.needed })}
      </Text>
    </li>
  );
}

/** All that a guardian knows of an item's closed versions, and her way to sign for them. */
export function ClosedItemCard({ item }: { readonly item: ClosedItem }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const [isMeeting, setMeeting] = useState(false);
  const isAdmin = useMe().data?.role === 'admin';
  const self = findSelf(useFederation().data?.config)?.index;
  const { backupId, isWill, closedBy, request, versions, needed } = item;
  const maySign = isAdmin && self !== undefined && isErasureWaitingFor(item, self);
  const isAllAsked = versions.every(({ backupVersion }) => backupVersion <= (request?.upToVersion ?? 0));
  return (
    <SectionCard
      title={t(isWill ? 'erasures.will' : 'erasures.backup', { reference: backupReference(backupId) })}
      text={t(`erasures.closedBy.${closedBy.kind}`, { time: format.time(closedBy.at) })}
    >
      <Text>
        {request === null
          ? t('erasures.unasked')
          : t(isAllAsked ? 'erasures.asked' : 'erasures.askedPartly', {
              time: format.time(request.at),
              version: request.upToVersion,
            })}
      </Text>
      <ul className="admin-list">
        {versions.map((version) => (
          <Version key={version.manifestId} version={version} needed={needed} />
        ))}
      </ul>
      {[...new Set(versions.flatMap(({ obstacles }) => obstacles))].map((obstacle) => (
        <Alert key={obstacle} color="yellow" variant="light" icon={<Icon name="info" />}>
          {t(`erasures.obstacles.${obstacle}`)}
        </Alert>
      ))}
      {/* The key withdraws her confirmations if the item changes during the meeting. */}
      {maySign && isMeeting ? <ErasureForm key={closedBy.id} item={item} onDone={() => setMeeting(false)} /> : null}
      {maySign && !isMeeting ? (
        <div>
          <Button onClick={() => setMeeting(true)}>{t('erasures.meet')}</Button>
        </div>
      ) : null}
    </SectionCard>
  );
}
