import { Alert, Stack, Text, TextInput } from '@mantine/core';
import { TooFewGuardiansError } from '@wardkeep/client/internal';
import { ConfirmByHold, ErrorNotice, Icon, isPendingError } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSearchParams } from 'react-router';
import { useTask } from '../../device/use-task.js';
import { takeGuardians } from '../../links/opened-link.js';

/**
 * Stops a claim that this device cannot see. It knows the claim from the link that opened the page, or from one that she pastes,
 * because a mail's link does not open an installed app.
 */
export function VetoFromWarning(): React.JSX.Element {
  const { t } = useTranslation('later');
  const linked = useSearchParams()[0].get('claim');
  const task = useTask();
  const [pasted, setPasted] = useState('');
  const [effect, setEffect] = useState<'stopped' | 'void' | null>(null);
  const veto = (): void =>
    void task.run(async (client, options) => {
      const outcomes = await client.vetoFromWarning(linked ?? pasted, options);
      setEffect(outcomes.some(({ isVoid }) => isVoid) ? 'void' : 'stopped');
    });
  const paste = (text: string): void => {
    setPasted(text);
    takeGuardians(text);
  };
  if (effect === 'stopped') {
    return (
      <Alert color="ward" role="status" icon={<Icon name="check" />} title={t('alarm.stoppedTitle')}>
        {t('alarm.stoppedText')}
      </Alert>
    );
  }
  const isPending = isPendingError(task.error);
  const hasReason = task.error instanceof TooFewGuardiansError && task.error.code !== 'TOO_FEW_GUARDIANS';
  return (
    <Alert color="red" variant="light" icon={<Icon name="warning" />} title={t('warned.title')}>
      <Stack gap="sm">
        <Text>{t('warned.text')}</Text>
        {linked === null ? (
          <TextInput label={t('warned.link')} value={pasted} onChange={({ target }) => paste(target.value)} />
        ) : null}
        {effect === 'void' ? <Text fw={700}>{t('alarm.overridden.veto')}</Text> : null}
        {isPending ? (
          <Text fw={700} role="status">
            {t('warned.sent')}
          </Text>
        ) : null}
        {isPending && !hasReason ? null : <ErrorNotice error={task.error} />}
        <ConfirmByHold color="red" label={t('alarm.veto')} loading={task.isRunning} onConfirm={veto} />
      </Stack>
    </Alert>
  );
}
