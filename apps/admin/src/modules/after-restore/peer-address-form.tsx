import { Button, Stack, Text, TextInput } from '@mantine/core';
import { urlsRequest } from '@wardkeep/operator';
import { AS_TYPED, ErrorNotice, Form } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { tidyAddress, validateWith } from '../../api/validate.js';

/** Tells a restored node where another restored guardian is now. `quorum` guardians need files that fit together. */
export function PeerAddressForm({ quorum }: { readonly quorum: number }): React.JSX.Element {
  const { t } = useTranslation();
  const [typed, setTyped] = useState('');
  const [fault, setFault] = useState<string>();
  const find = useAction('findPeer', { refetch: ['federation', 'outlook'], onDone: () => setTyped('') });
  const submit = (): void => {
    const url = tidyAddress(typed);
    const [found] = Object.values(validateWith(urlsRequest)({ urls: [url] }));
    setFault(found);
    if (found === undefined) find.mutate({ body: { url } });
  };
  return (
    <Form onSubmit={submit}>
      <Stack gap="xs">
        <Text size="sm">{t('putBack.findText')}</Text>
        <TextInput
          label={t('putBack.findLabel')}
          {...AS_TYPED}
          inputMode="url"
          error={fault}
          value={typed}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
        <div>
          <Button type="submit" size="sm" loading={find.isPending}>
            {t('putBack.find')}
          </Button>
        </div>
        {find.data === undefined ? null : (
          <Text size="sm" fw={600} role="status">
            {t(`putBack.outcomes.${find.data.outcome}`, { name: find.data.name, quorum })}
          </Text>
        )}
        <ErrorNotice error={find.error} />
      </Stack>
    </Form>
  );
}
