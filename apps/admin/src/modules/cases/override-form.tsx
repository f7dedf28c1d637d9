import { Button, Group, Stack, Text, TextInput } from '@mantine/core';
import { type CaseView, LIMITS } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../api/queries.js';
import { nothing } from '../../api/request.js';
import { useAction } from '../../api/use-action.js';
import { CheckFields, documentsOf, EMPTY_CHECK } from './check-fields.js';
import { type FormerNameDraft, FormerNameFields, formerNameOf, isFormerNameTyped } from './former-name-fields.js';
import { EMPTY_IDENTITY, IdentityFields, identityOf, isIdentityTyped } from './identity-fields.js';
import { isComplete, MissingParts } from './missing-parts.js';
import { OwnerChanges } from './owner-changes.js';

/** The date of death in a guardian's approval of an inheritance claim, if there is one. */
const deathDateBy = (guardian: number | null | undefined, { votes }: CaseView): string | undefined =>
  votes.find((vote) => vote.guardian === guardian && vote.decision === 'approve' && vote.counts)?.death?.date;

/** The date (YYYY-MM-DD) since which a deceased owner's key is compromised. It cannot precede the death. */
function SinceField(props: {
  readonly value: string;
  readonly diedOn: string | undefined;
  readonly onChange: (value: string) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <TextInput
      type="date"
      label={t('override.since')}
      description={t('override.sinceText')}
      min={props.diedOn}
      max="9999-12-31"
      value={props.value}
      onChange={(event) => props.onChange(event.currentTarget.value)}
    />
  );
}

interface Props {
  readonly one: CaseView;
  readonly backup: CaseView['backups'][number];
  /** Omit for a form that cannot be dismissed. */
  readonly onClose?: () => void;
}

/** The owner's other backups that the override covers, each with the changes that it may void. */
function OtherBackups({ one, backup }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const newestFirst = one.backups.toSorted((a, b) => b.backupVersion - a.backupVersion);
  const others = (backup.toOverride?.backupIds ?? [])
    .filter((id) => id !== backup.backupId)
    .flatMap((id) => newestFirst.find(({ backupId }) => backupId === id) ?? []);
  return (
    <>
      {others.map((other) => (
        <Stack key={other.backupId} gap="xs">
          <Text size="sm" fw={600}>
            {t('override.also', { id: other.backupId.slice(0, 8) })}
          </Text>
          <OwnerChanges backup={other} />
        </Stack>
      ))}
      {one.wills
        ?.filter(({ backupId }) => backup.toOverride?.backupIds.includes(backupId))
        .map(({ backupId }) => (
          <Text key={backupId} size="sm" fw={600}>
            {t('override.also', { id: backupId.slice(0, 8) })}
          </Text>
        ))}
    </>
  );
}

/** After a second meeting with the claimant, declares the owner key compromised so that its veto no longer counts. */
export function OverrideForm({ one, backup, onClose }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const diedOn = deathDateBy(useFederation().data?.self, one);
  const [identity, setIdentity] = useState(EMPTY_IDENTITY);
  const [former, setFormer] = useState<FormerNameDraft | null>(null);
  const [check, setCheck] = useState(EMPTY_CHECK);
  const [typedSince, setSince] = useState<string | null>(null);
  const override = useAction('override', nothing, {
    refetch: ['case', 'cases'],
    done: t('override.done'),
    onDone: () => onClose?.(),
  });
  const documents = documentsOf(check);
  const isOfHeirs = one.heirs !== null;
  const since = typedSince ?? diedOn ?? '';
  const parts = {
    identity: isIdentityTyped(identity),
    formerName: isFormerNameTyped(former),
    method: check.method !== '',
    documents: documents.length > 0,
    since: !isOfHeirs || since !== '',
  };
  const body = {
    backupId: backup.backupId,
    identity: identityOf(identity),
    ...formerNameOf(former),
    method: check.method,
    documents,
    ...(isOfHeirs && { since: Date.parse(since) }),
  };
  const seconds = isOfHeirs ? LIMITS.overrideForHeirsSeconds : LIMITS.overrideSeconds;
  return (
    <Stack gap="sm">
      <Text size="sm">{t('override.text', { time: format.duration(seconds * 1000) })}</Text>
      <OwnerChanges backup={backup} />
      <OtherBackups one={one} backup={backup} />
      <IdentityFields value={identity} onChange={setIdentity} />
      <FormerNameFields present={identity} value={former} onChange={setFormer} />
      <CheckFields value={check} onChange={setCheck} />
      {isOfHeirs ? <SinceField value={since} diedOn={diedOn} onChange={setSince} /> : null}
      <MissingParts parts={parts} />
      <ErrorNotice error={override.error} />
      <ConfirmByHold
        label={t('override.submit')}
        color="red.9"
        loading={override.isPending}
        disabled={!isComplete(parts)}
        onConfirm={() => override.mutate({ params: { claimId: one.claimId }, body })}
      />
      {onClose === undefined ? null : (
        <Group>
          <Button variant="subtle" size="sm" onClick={onClose}>
            {t('common.cancel')}
          </Button>
        </Group>
      )}
    </Stack>
  );
}
