import { Button, Stack, TextInput } from '@mantine/core';
import { AS_TYPED, Form } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';

/** Asks for a guardian's current address. `addressesIn` reads the entry. */
export function AddressForm(props: {
  readonly onEntered: (text: string) => void;
  readonly loading?: boolean;
}): React.JSX.Element {
  const { onEntered, loading = false } = props;
  const { t } = useTranslation('later');
  const [text, setText] = useState('');
  return (
    <Form onSubmit={() => onEntered(text)}>
      <Stack gap="md">
        <TextInput
          label={t('join.addressLabel')}
          description={t('reach.orLink')}
          {...AS_TYPED}
          inputMode="url"
          autoComplete="off"
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <Button type="submit" size="lg" loading={loading} disabled={text.trim() === ''}>
          {t('join.addressAction')}
        </Button>
      </Stack>
    </Form>
  );
}
