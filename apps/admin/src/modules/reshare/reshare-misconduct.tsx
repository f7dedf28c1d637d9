import { Alert, Button, Group, List, Stack, Text } from '@mantine/core';
import type { ReshareView } from '@wardkeep/operator';
import { Icon, useFormat, useSaving } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useNames } from './use-names.js';

interface Props {
  readonly reshare: ReshareView;
}

/** Proven misconduct, with the signed statements as a download. */
export function ReshareMisconduct({ reshare }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const saving = useSaving();
  const format = useFormat();
  const namesOf = useNames(reshare);
  const { reshareId, misconduct } = reshare;
  if (misconduct.length === 0) return null;
  const names = namesOf([...new Set(misconduct.map(({ index }) => index))]);
  const save = (): void => {
    const proofs = misconduct.map((each) => ({ ...each, name: namesOf([each.index]).join() }));
    const text = `${JSON.stringify({ reshareId, proofs }, null, 2)}\n`;
    saving.download({ name: 'wardkeep-proof.json', type: 'application/json', content: text, text });
  };
  return (
    <Alert
      color="red"
      icon={<Icon name="warning" />}
      title={t('reshare.liars', { names: format.list(names), count: names.length })}
      role="alert"
    >
      <Stack gap="sm">
        <List spacing="xs" styles={{ itemWrapper: { display: 'block' } }}>
          {misconduct.map(({ index, what }) => (
            <List.Item key={`${what} ${String(index)}`}>
              {t(`reshare.did.${what}`, { name: namesOf([index]).join() })}
            </List.Item>
          ))}
        </List>
        <Text size="sm">{t('reshare.liarsText')}</Text>
        <Group>
          <Button variant="default" leftSection={<Icon name="download" />} onClick={save}>
            {t('reshare.saveProof')}
          </Button>
        </Group>
        {saving.notice}
      </Stack>
    </Alert>
  );
}
