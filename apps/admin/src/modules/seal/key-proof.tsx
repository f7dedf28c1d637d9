import { Button, Stack, Text } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { passkeyProof } from '../auth/prove.js';
import { SecretField } from './secret-field.js';

interface KeyProof {
  readonly fields: ReactNode;
  /** Returns the members to add to the request. It may prompt for a passkey. */
  readonly prove: () => Promise<object>;
  readonly clear: () => void;
}

/** Collects what the node asks for before it exports its root key: its secrets or a passkey, unless it has a key file. */
export function useKeyProof(): KeyProof {
  const { t } = useTranslation();
  const source = useAdminQuery('keySource').data;
  const me = useMe().data;
  const [choice, setChoice] = useState<boolean | null>(null);
  const [typed, setTyped] = useState<Readonly<Record<number, string>>>({});
  const clear = (): void => setTyped({});
  if (source === undefined || source.kind === 'file') return { fields: null, prove: () => Promise.resolve({}), clear };
  const { kind, needed } = source;
  const byPasskey = choice ?? me?.passkeyOnly === true;
  const present = Array.from({ length: byPasskey ? 0 : needed }, (_, at) => typed[at] ?? '');
  const prove = async (): Promise<object> =>
    byPasskey ? { passkey: await passkeyProof('stepUpOptions') } : { present: present.filter((each) => each !== '') };
  const fields = (
    <Stack gap="sm">
      <Text size="sm">{t(byPasskey ? 'keyProof.byPasskey' : 'keyProof.bySecret')}</Text>
      {present.map((value, at) => (
        <SecretField
          key={at}
          kind={kind}
          label={t(`keyProof.secret.${kind}`, { number: at + 1, needed })}
          value={value}
          onChange={(text) => setTyped({ ...typed, [at]: text })}
        />
      ))}
      {(me?.passkeys ?? 0) === 0 ? null : (
        <div>
          <Button variant="subtle" onClick={() => setChoice(!byPasskey)}>
            {t(byPasskey ? 'keyProof.useSecret' : 'stepUp.passkey')}
          </Button>
        </div>
      )}
    </Stack>
  );
  return { fields, prove, clear };
}
