import { Button, Stack, Text, TextInput } from '@mantine/core';
import { urlsRequest } from '@wardkeep/operator';
import { AS_TYPED, ErrorNotice, Form } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { tidyAddress, validateWith } from '../../api/validate.js';

/** Edits this node's URLs and contact. Peers and owners learn of a change from a signed announcement. */
export function UrlForm(props: { readonly urls: readonly string[]; readonly contact: string }): React.JSX.Element {
  const { t } = useTranslation();
  const [urls, setUrls] = useState(props.urls.join(', '));
  const [contact, setContact] = useState(props.contact);
  const [faults, setFaults] = useState<Readonly<Record<string, string>>>({});
  const afterwards = { refetch: ['federation', 'card'], done: t('node.saved') };
  const save = useAction('moveNode', afterwards);
  const saveUntested = useAction('setUrls', afterwards);
  const isUnreachable = save.error !== null && 'code' in save.error && save.error.code === 'ADDRESS_UNREACHABLE';
  const submit = (action: typeof save): void => {
    const list = urls.split(/[\s,]+/).filter((url) => url !== '');
    const body = { urls: list.map(tidyAddress), contact: contact.trim() };
    const found = validateWith(urlsRequest)(body);
    setFaults(found);
    if (Object.keys(found).length === 0) action.mutate({ body });
  };
  return (
    <Form onSubmit={() => submit(save)}>
      <Stack>
        <TextInput
          label={t('federation.urls')}
          description={t('federation.urlsHint')}
          error={Object.entries(faults).find(([field]) => field !== 'contact')?.[1]}
          value={urls}
          {...AS_TYPED}
          onChange={(event) => {
            setUrls(event.currentTarget.value);
            save.reset();
          }}
        />
        <TextInput
          label={t('node.contact')}
          description={t('federation.contactHint')}
          maxLength={200}
          error={faults.contact}
          value={contact}
          onChange={(event) => setContact(event.currentTarget.value)}
        />
        <ErrorNotice error={saveUntested.error ?? save.error} />
        <div>
          <Button
            type="submit"
            variant="light"
            size="sm"
            disabled={urls === props.urls.join(', ') && contact === props.contact}
            loading={save.isPending}
          >
            {t('federation.urlsSave')}
          </Button>
        </div>
        {isUnreachable ? (
          <div>
            <Text size="sm" mb="xs">
              {t('federation.urlsUntestedText')}
            </Text>
            <Button variant="default" size="sm" loading={saveUntested.isPending} onClick={() => submit(saveUntested)}>
              {t('federation.urlsUntested')}
            </Button>
          </div>
        ) : null}
      </Stack>
    </Form>
  );
}
