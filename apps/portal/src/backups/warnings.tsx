import { Alert, Button, Group, Stack, Text, TextInput } from '@mantine/core';
import type { BackupHealth } from '@wardkeep/client/internal';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import { ErrorNotice, Form, Icon } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useTask } from '../device/use-task.js';
import { hasNumber, isWarned, warningStateOf } from './warning-state.js';

interface ConfirmMailProps {
  readonly backup: Pick<BackupOverview, 'backupId' | 'federationId' | 'mail'>;
  readonly federation: FederationView;
}

/** Confirms with a code that the guardians' mail reaches the owner. */
export function ConfirmMail({ backup, federation }: ConfirmMailProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const task = useTask();
  const [sender, setSender] = useState<string | null>(null);
  const [code, setCode] = useState('');
  const [fault, setFault] = useState<'unsent' | 'tooMany' | 'wrong' | null>(null);
  const { backupId, federationId } = backup;
  const awaitsCode = backup.mail?.awaitsCode === true;
  const send = (): void => {
    void task.run(async (client, options) => {
      setSender(null);
      setFault(null);
      const { guardian, results } = await client.sendMailCode(backupId, federationId, options);
      setSender(federation.guardians.find(({ index }) => index === guardian)?.name ?? null);
      if (guardian === null) setFault([...results.values()].includes('too-many') ? 'tooMany' : 'unsent');
    });
  };
  const confirm = (): void => {
    void task.run(async (client, options) => {
      if ((await client.confirmMail(code, options)) === null) setFault('wrong');
    });
  };
  return (
    <Form onSubmit={awaitsCode ? confirm : send}>
      <Stack gap="sm" align="flex-start">
        {awaitsCode ? (
          <TextInput
            label={t('family.mail.code')}
            description={sender === null ? t('family.mail.asked') : t('family.mail.sent', { name: sender })}
            error={fault === 'wrong' ? t('family.mail.wrong') : null}
            inputMode="numeric"
            autoComplete="one-time-code"
            value={code}
            onChange={(event) => setCode(event.currentTarget.value)}
          />
        ) : null}
        {fault === null || fault === 'wrong' ? null : <span role="status">{t(`family.mail.${fault}`)}</span>}
        <ErrorNotice error={task.error} />
        <Group gap="sm">
          <Button type="submit" variant="light" loading={task.isRunning} disabled={awaitsCode && code.trim() === ''}>
            {t(awaitsCode ? 'family.mail.confirm' : 'family.mail.send')}
          </Button>
          {awaitsCode ? (
            <Button variant="default" disabled={task.isRunning} onClick={send}>
              {t('family.mail.again')}
            </Button>
          ) : null}
        </Group>
      </Stack>
    </Form>
  );
}

interface WarningsProps {
  readonly backup: BackupOverview;
  readonly federation: FederationView;
  /** Undefined until the guardians have responded. */
  readonly health: BackupHealth | undefined;
  /** Shown as the page's next step: without a warning's colour, and naming the senders only once the address works. */
  readonly isStep?: boolean;
}

/** Says whether the owner will be warned of a claim, and offers the next step. */
export function Warnings({ backup, federation, health, isStep = false }: WarningsProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const state = warningStateOf(backup, health);
  const isReady = isWarned(state);
  const namesOf = (key: 'senders' | 'nonSenders'): string =>
    federation.guardians.flatMap(({ index, name }) => (health?.mail?.[key].includes(index) ? [name] : [])).join(', ');
  const lists =
    (isStep && !isReady) || ['noAddress', 'noSender', 'byPhone'].includes(state)
      ? []
      : (['senders', 'nonSenders'] as const);
  const action = state === 'noAddress' ? 'add' : state === 'fromContact' ? 'check' : 'change';
  return (
    <Alert
      role="status"
      color={isReady ? 'green' : isStep ? 'blue' : 'yellow'}
      variant="light"
      icon={<Icon name={isReady ? 'check' : isStep ? 'info' : 'warning'} />}
      title={t(`warnings.${state}.title`)}
    >
      <Stack gap="sm" align="flex-start" style={{ overflowWrap: 'anywhere' }}>
        <Text size="sm">{t(`warnings.${state}.text`, { address: backup.mail?.address })}</Text>
        {hasNumber(backup) ? <Text size="sm">{t('warnings.number', { number: backup.contact })}</Text> : null}
        {lists.map((key) =>
          namesOf(key) === '' ? null : (
            <Text key={key} size="sm">
              {t(`warnings.${key}`, { names: namesOf(key) })}
            </Text>
          ),
        )}
        {state === 'unconfirmed' ? <ConfirmMail backup={backup} federation={federation} /> : null}
        <Button variant="default" component={Link} to={`/backups/${backup.backupId}/warnings`}>
          {t(`warnings.${action}`)}
        </Button>
      </Stack>
    </Alert>
  );
}
