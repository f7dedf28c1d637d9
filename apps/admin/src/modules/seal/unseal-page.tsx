import { Alert, Button, Progress, Stack, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { SealStatus } from '@wardkeep/operator';
import { errorCode, ErrorNotice, Form, Hint, Icon, Page } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { call } from '../../api/request.js';
import { passkeyProof } from '../auth/prove.js';
import { SecretField } from './secret-field.js';
import { ConsoleCommand } from '../../shell/console-command.js';

/** Polled, because other operators enter their keys elsewhere. */
const LOOK_EVERY_MS = 3000;

type Opening = NonNullable<SealStatus['opening']>;

/** The internet listener checks a passphrase only together with an operator's passkey. */
async function unseal(secret: string): Promise<SealStatus> {
  try {
    return await call('unseal', { body: { secret } });
  } catch (error) {
    if (errorCode(error) !== 'PASSKEY_REQUIRED') throw error;
    return call('unseal', { body: { secret, passkey: await passkeyProof('passkeyLoginOptions') } });
  }
}

/** The only page of a sealed node: unseal progress and a field for the next key. */
export default function UnsealPage(): React.JSX.Element | null {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const status = useAdminQuery('sealStatus', { everyMs: LOOK_EVERY_MS });
  const opening = status.data?.opening;
  useEffect(() => {
    // The node has been unsealed, so all cached data is stale.
    if (opening === null) void queries.invalidateQueries();
  }, [queries, opening]);
  if (opening === null || opening === undefined) return <ErrorNotice error={status.error} />;
  return (
    <Page title={t('unseal.title', { node: opening.nodeName })} text={t('unseal.text')}>
      {opening.opensAtStart ? (
        <Alert color="red" role="alert" icon={<Icon name="warning" />} title={t('unseal.noRestart')}>
          {t('unseal.noRestartText')}
        </Alert>
      ) : null}
      <div className="ward-card">
        {opening.kind === 'file' ? (
          <Stack>
            <Text>{t('unseal.atConsole')}</Text>
            <ConsoleCommand args="guardian unseal" />
          </Stack>
        ) : (
          <UnsealForm kind={opening.kind} opening={opening} />
        )}
      </div>
    </Page>
  );
}

function UnsealForm(props: {
  readonly kind: Exclude<Opening['kind'], 'file'>;
  readonly opening: Opening;
}): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const { kind, opening } = props;
  const { given, needed } = opening;
  const [secret, setSecret] = useState('');
  const [isUncounted, setUncounted] = useState(false);
  const give = useMutation({
    mutationFn: () => unseal(secret),
    onMutate: () => setUncounted(false),
    onSuccess: (answer) => {
      setSecret('');
      setUncounted(answer.opening?.given === given);
      queries.setQueryData(['sealStatus', {}, {}], answer);
    },
  });
  return (
    <Form onSubmit={() => give.mutate()}>
      <Stack>
        {kind === 'unseal-keys' ? (
          <div>
            <Text fw={600} role="status">
              {t('unseal.progress', { given, needed })}
            </Text>
            <Progress value={(100 * given) / needed} mt="xs" aria-label={t('unseal.progress', { given, needed })} />
          </div>
        ) : null}
        <SecretField kind={kind} value={secret} onChange={setSecret} canScan />
        {isUncounted ? <Text role="status">{t('unseal.notCounted')}</Text> : null}
        <ErrorNotice error={give.error} />
        <Button type="submit" disabled={secret.trim() === ''} loading={give.isPending}>
          {t(`unseal.submit.${kind}`)}
        </Button>
        {errorCode(give.error).startsWith('PASSKEY_') ? (
          <>
            <Text>{t('unseal.lostPasskey')}</Text>
            <ConsoleCommand args={['guardian unseal', 'operator setup-code']} />
          </>
        ) : null}
        {kind === 'unseal-keys' ? <Hint>{t('unseal.forgotten')}</Hint> : null}
      </Stack>
    </Form>
  );
}
