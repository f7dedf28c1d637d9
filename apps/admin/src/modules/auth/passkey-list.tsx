import { Badge, Group, Text } from '@mantine/core';
import type { PasskeyView } from '@wardkeep/operator';
import { ErrorNotice, Hint, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { isUsedHere } from './prove.js';

export function PasskeyList({ passkeys }: { readonly passkeys: readonly PasskeyView[] }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const remove = useAction('removePasskey', {
    refetch: ['passkeys', 'operatorPasskeys', 'operators', 'me', 'logins'],
    done: t('passkeys.removed'),
  });
  return (
    <>
      <ErrorNotice error={remove.error} />
      <ul className="admin-list">
        {passkeys.map((passkey) => (
          <li key={passkey.passkeyId} className="admin-row">
            <Group justify="space-between" gap="xs">
              <div>
                <Text fw={600}>{passkey.label}</Text>
                {isUsedHere(passkey.passkeyId) ? <Badge>{t('passkeys.here')}</Badge> : null}
                <Hint>{t('passkeys.created', { time: format.time(passkey.createdAt) })}</Hint>
                {passkey.lastUsedAt === null ? null : (
                  <Hint>{t('passkeys.used', { time: format.time(passkey.lastUsedAt) })}</Hint>
                )}
              </div>
              <ConfirmButton
                label={t('passkeys.remove')}
                name={t('passkeys.removeOf', { label: passkey.label })}
                question={t('passkeys.removeAsk')}
                yes={t('passkeys.removeYes')}
                loading={remove.isPending}
                onYes={() => remove.mutate({ params: { id: passkey.passkeyId } })}
              />
            </Group>
          </li>
        ))}
      </ul>
    </>
  );
}
