import { Button, Group, NumberInput, Stack, Text } from '@mantine/core';
import { type CaseBackup, type CaseView, LIMITS, unlockResponse } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';

const MAX = LIMITS.guessLimitMaximum;
const SUGGESTED_EXTRA = 5;

interface Props {
  readonly one: CaseView;
  readonly backup: CaseBackup;
  /** Omit for a form that cannot be dismissed. */
  readonly onClose?: () => void;
}

/** Raises one backup's guess limit. It suggests the limit that other guardians have signed, if any. */
export function UnlockForm({ one, backup, onClose }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const { manifestId, path, guesses } = backup;
  const signed = one.unlocks.findLast((each) => each.manifestId === manifestId && each.limit > guesses.limit);
  const [limit, setLimit] = useState(signed?.limit ?? Math.min(guesses.limit + SUGGESTED_EXTRA, MAX));
  const unlock = useAction('unlock', unlockResponse, {
    refetch: ['case', 'cases'],
    done: t('unlock.done'),
    onDone: () => onClose?.(),
  });
  const isValid = limit > guesses.limit && limit <= MAX;
  return (
    <Stack gap="sm">
      <Text size="sm">{t('unlock.text')}</Text>
      <NumberInput
        label={t('unlock.limit')}
        description={t('unlock.limitHint', { most: MAX })}
        error={isValid ? null : t('unlock.limitWrong', { least: guesses.limit + 1, most: MAX })}
        allowDecimal={false}
        min={guesses.limit + 1}
        max={MAX}
        value={limit}
        onChange={(value) => setLimit(Number(value))}
      />
      <ErrorNotice error={unlock.error} />
      <ConfirmByHold
        label={t('unlock.submit')}
        loading={unlock.isPending}
        disabled={!isValid}
        onConfirm={() => unlock.mutate({ params: { claimId: one.claimId }, body: { manifestId, path, limit } })}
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
