import { Button, Group, Stack, Text } from '@mantine/core';
import type { CaseBackup, CaseView } from '@wardkeep/operator';
import { ConfirmByHold, ErrorNotice, Hint, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../../api/use-action.js';
import { shortIdOf } from '../by-name/short-ids.js';

interface Props {
  readonly caseView: CaseView;
  readonly mayDecide: boolean;
}

function BounceForm(props: { readonly claimId: string; readonly backupId: string }): React.JSX.Element {
  const { claimId, backupId } = props;
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const bounce = useAction('bounce', { refetch: ['case', 'cases'], done: t('bounce.done') });
  if (!isOpen) {
    return (
      <Group>
        <Button size="sm" variant="default" onClick={() => setOpen(true)}>
          {t('bounce.open')}
        </Button>
      </Group>
    );
  }
  return (
    <>
      <Text size="sm">{t('bounce.check', { id: backupId.slice(0, 8) })}</Text>
      <ErrorNotice error={bounce.error} />
      <ConfirmByHold
        label={t('bounce.submit')}
        loading={bounce.isPending}
        onConfirm={() => bounce.mutate({ params: { claimId }, body: { backupId } })}
      />
      <Group>
        <Button size="sm" variant="subtle" onClick={() => setOpen(false)}>
          {t('common.cancel')}
        </Button>
      </Group>
    </>
  );
}

function Warning({ caseView, backup, mayDecide }: Props & { readonly backup: CaseBackup }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { backupId, heirs } = backup;
  const { notifiedAt = null, bouncedAt = null } = heirs ?? {};
  const isReleased = caseView.backups.some((each) => each.backupId === backupId && each.status === 'released');
  // The form shows the start of the id, and an unmatched backup has no wait to double.
  const mayRecord = mayDecide && !isReleased && backup.byName?.isMatched !== false;
  return (
    <li className="admin-row">
      <Stack gap="xs">
        <Text fw={650}>{t('bounce.backup', { id: shortIdOf(caseView.backups, backupId) })}</Text>
        {bouncedAt === null ? (
          <Text size="sm">
            {notifiedAt === null ? t('bounce.notSent') : t('bounce.accepted', { time: format.time(notifiedAt) })}
          </Text>
        ) : (
          <Text size="sm">{t('bounce.recorded', { time: format.time(bouncedAt) })}</Text>
        )}
        {mayRecord && bouncedAt === null ? <BounceForm claimId={caseView.claimId} backupId={backupId} /> : null}
        {mayRecord && bouncedAt !== null ? <Hint>{t('bounce.others')}</Hint> : null}
      </Stack>
    </li>
  );
}

/** Shows whether each owner was warned of the certificate, and records mail that bounced. */
export function BouncePanel({ caseView, mayDecide }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const claimable = caseView.backups.filter(({ heirs, isSuperseded }) => heirs !== null && !isSuperseded);
  const backups = [...new Map(claimable.map((backup) => [backup.backupId, backup])).values()];
  if (backups.length === 0) return null;
  return (
    <SectionCard title={t('bounce.title')} text={t(caseView.sendsMail ? 'bounce.text' : 'bounce.noMail')}>
      <ul className="admin-list">
        {backups.map((backup) => (
          <Warning key={backup.backupId} caseView={caseView} backup={backup} mayDecide={mayDecide} />
        ))}
      </ul>
    </SectionCard>
  );
}
