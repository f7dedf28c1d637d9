import { Button, Stack, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { type CardResponse, cardResponse, nodeRequest } from '@wardkeep/protocol/internal';
import { AS_TYPED, ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { validateWith, tidyAddress } from '../../api/validate.js';

interface Draft {
  readonly name: string;
  readonly contact: string;
  readonly url: string;
}
const requestOf = ({ name, contact, url }: Draft): object => ({
  name: name.trim(),
  contact: contact.trim(),
  urls: [tidyAddress(url)],
});

/** Edits this node's card, which is fixed once the node has signed a proposal. */
export function NodeForm({ card }: { readonly card: CardResponse }): React.JSX.Element {
  const { t } = useTranslation();
  const validate = validateWith(nodeRequest);
  const form = useForm<Draft>({
    mode: 'uncontrolled',
    initialValues: { name: card.name, contact: card.contact, url: card.urls[0] ?? '' },
    validate: (values) => {
      const { ['urls.0']: url, urls, ...faults } = validate(requestOf(values));
      return { ...faults, ...(url === undefined && urls === undefined ? {} : { url: url ?? urls }) };
    },
  });
  const save = useAction('setNode', cardResponse, { refetch: ['card'], done: t('node.saved') });
  return (
    <form onSubmit={form.onSubmit((values) => save.mutate({ body: requestOf(values) }))}>
      <Stack>
        <TextInput
          label={t('node.name')}
          description={t('node.nameHint')}
          required
          maxLength={80}
          key={form.key('name')}
          {...form.getInputProps('name')}
        />
        <TextInput
          label={t('node.url')}
          description={t('node.urlHint')}
          required
          {...AS_TYPED}
          inputMode="url"
          maxLength={200}
          key={form.key('url')}
          {...form.getInputProps('url')}
        />
        <TextInput
          label={t('node.contact')}
          description={t('node.contactHint')}
          required
          maxLength={200}
          key={form.key('contact')}
          {...form.getInputProps('contact')}
        />
        <ErrorNotice error={save.error} />
        <div>
          <Button type="submit" variant="light" loading={save.isPending}>
            {t('node.save')}
          </Button>
        </div>
      </Stack>
    </form>
  );
}
