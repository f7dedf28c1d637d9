import { Button, Group, Stack, Text } from '@mantine/core';
import { type CaseWill, LIMITS } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { nothing } from '../../api/request.js';
import { useAction } from '../../api/use-action.js';
import { CheckFields, documentsOf, EMPTY_CHECK } from './check-fields.js';
import { type FormerNameDraft, FormerNameFields, formerNameOf, isFormerNameTyped } from './former-name-fields.js';
import { EMPTY_IDENTITY, IdentityFields, identityOf, isIdentityTyped } from './identity-fields.js';
import { isComplete, MissingParts } from './missing-parts.js';

export type WillAction = 'matchWill' | 'override';

interface Props {
  readonly claimId: string;
  readonly will: CaseWill;
  readonly action: WillAction;
  readonly onClose: () => void;
}

/** Records a second meeting with the claimant, to match a will or to override its owner key. */
export function WillForm({ claimId, will: { backupId, toOverride }, action, onClose }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const [identity, setIdentity] = useState(EMPTY_IDENTITY);
  const [former, setFormer] = useState<FormerNameDraft | null>(null);
  const [check, setCheck] = useState(EMPTY_CHECK);
  const isMatch = action === 'matchWill';
  const sign = useAction(action, nothing, {
    refetch: ['case', 'cases'],
    done: t(isMatch ? 'wills.done' : 'override.done'),
    onDone: onClose,
  });
  const documents = documentsOf(check);
  const parts = {
    identity: isIdentityTyped(identity),
    formerName: isFormerNameTyped(former),
    method: check.method !== '',
    documents: documents.length > 0,
  };
  const body = { backupId, identity: identityOf(identity), ...formerNameOf(former), method: check.method, documents };
  const time = format.duration((isMatch ? LIMITS.matchedWillSeconds : LIMITS.overrideSeconds) * 1000);
  const others = isMatch ? [] : (toOverride?.backupIds ?? []).filter((id) => id !== backupId);
  return (
    <Stack gap="sm">
      <Text size="sm">{t(isMatch ? 'wills.matchText' : 'override.text', { time })}</Text>
      {others.map((id) => (
        <Text key={id} size="sm" fw={600}>
          {t('override.also', { id: id.slice(0, 8) })}
        </Text>
      ))}
      <IdentityFields value={identity} onChange={setIdentity} />
      <FormerNameFields present={identity} value={former} onChange={setFormer} />
      <CheckFields value={check} onChange={setCheck} />
      <MissingParts parts={parts} />
      <ErrorNotice error={sign.error} />
      <ConfirmByHold
        label={t(isMatch ? 'wills.submit' : 'override.submit')}
        {...(!isMatch && { color: 'red.9' })}
        loading={sign.isPending}
        disabled={!isComplete(parts)}
        onConfirm={() => sign.mutate({ params: { claimId }, body })}
      />
      <Group>
        <Button variant="subtle" size="sm" onClick={onClose}>
          {t('common.cancel')}
        </Button>
      </Group>
    </Stack>
  );
}
