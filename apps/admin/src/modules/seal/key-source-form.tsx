import { Button, Group, Radio, SimpleGrid, Stack, Text } from '@mantine/core';
import {
  KEY_SOURCES,
  type KeySourceKind,
  keySourceRequest,
  type KeySourceResponse,
  type KeySourceView,
  MAX_UNSEAL_KEYS,
} from '@wardkeep/operator';
import { ErrorNotice, Form } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { NumberField } from '../../shell/number-field.js';
import { SecretField } from './secret-field.js';

/** Changes the source of the root key. This requires the secrets that currently unseal the node. */
export function KeySourceForm(props: {
  readonly source: KeySourceView;
  readonly onDone: (answer: KeySourceResponse) => void;
  readonly onCancel: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { source, onDone, onCancel } = props;
  // Unseal keys and a passphrase can be replaced by new ones, but another key file would be identical.
  const choices = KEY_SOURCES.filter((each) => each !== 'file' || source.kind !== 'file');
  const [kind, setKind] = useState<KeySourceKind>('unseal-keys');
  const [count, setCount] = useState<number | string>(3);
  const [needed, setNeeded] = useState<number | string>(2);
  const [passphrase, setPassphrase] = useState('');
  const [present, setPresent] = useState<readonly string[]>(() => Array<string>(source.needed).fill(''));
  const next = {
    file: { kind },
    passphrase: { kind, passphrase },
    'unseal-keys': { kind, count: Number(count), needed: Number(needed) },
  }[kind];
  const request = keySourceRequest.safeParse({ present, next });
  const change = useAction('changeKeySource', { refetch: ['keySource', 'audit'], onDone });
  return (
    <Form
      onSubmit={() => {
        if (request.success) change.mutate({ body: request.data });
      }}
    >
      <Stack>
        <Radio.Group label={t('nodeKey.choose')} value={kind} onChange={(value) => setKind(value)}>
          <Stack gap="sm" mt="xs">
            {choices.map((each) => (
              <Radio
                key={each}
                value={each}
                label={t(`nodeKey.kind.${each}`)}
                description={t(`nodeKey.about.${each}`)}
              />
            ))}
          </Stack>
        </Radio.Group>
        {kind === 'unseal-keys' ? (
          <SimpleGrid cols={{ base: 1, sm: 2 }}>
            <NumberField
              label={t('nodeKey.count')}
              description={t('nodeKey.countHint')}
              allowDecimal={false}
              min={2}
              max={MAX_UNSEAL_KEYS}
              value={count}
              onChange={setCount}
            />
            <NumberField
              label={t('nodeKey.needed')}
              description={t('nodeKey.neededHint', { count: Math.max(0, Number(count) - Number(needed)) })}
              allowDecimal={false}
              min={2}
              max={Number(count)}
              value={needed}
              onChange={setNeeded}
            />
          </SimpleGrid>
        ) : null}
        {kind === 'passphrase' ? (
          <div>
            <SecretField kind={kind} label={t('nodeKey.newPassphrase')} value={passphrase} onChange={setPassphrase} />
            <Text size="sm" c="dimmed" mt="xs">
              {t('nodeKey.newPassphraseHint')}
            </Text>
          </div>
        ) : null}
        {source.kind === 'file'
          ? null
          : present.map((value, at) => (
              <SecretField
                key={at}
                kind={source.kind === 'passphrase' ? 'passphrase' : 'unseal-keys'}
                label={t(`nodeKey.present.${source.kind}`, { number: at + 1, needed: source.needed })}
                value={value}
                onChange={(typed) => setPresent(present.map((other, place) => (place === at ? typed : other)))}
              />
            ))}
        <ErrorNotice error={change.error} />
        <Group gap="sm">
          <Button type="submit" disabled={!request.success} loading={change.isPending}>
            {t(`nodeKey.submit.${kind}`)}
          </Button>
          <Button variant="default" onClick={onCancel}>
            {t('common.cancel')}
          </Button>
        </Group>
      </Stack>
    </Form>
  );
}
