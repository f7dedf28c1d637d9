import { Button, Stack, TextInput } from '@mantine/core';
import { useForm } from '@mantine/form';
import { type CardResponse, nodeRequest, UNSET_NODE } from '@wardkeep/operator';
import { AS_TYPED, ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { validateWith, tidyAddress } from '../../api/validate.js';

interface Draft {
  readonly name: string;
  readonly contact: string;
  readonly url: string;
}
const requestOf = ({ name, contact, url }: Draft) => ({
  name: name.trim(),
  contact: contact.trim(),
  urls: [tidyAddress(url)],
});

/** Leaves out the placeholders of a new node, and the address that stands in for a missing contact. */
function firstDraftOf({ name, contact, urls: [url = ''] }: CardResponse): Draft {
  const isNamed = name !== UNSET_NODE.name;
  return { name: isNamed ? name : '', contact: isNamed ? contact : '', url: url === UNSET_NODE.url ? '' : url };
}

interface Props {
  readonly card: CardResponse;
  /** Makes the form a step of the wizard. */
  readonly onContinue?: () => void;
}

/** Edits this node's card, which is fixed once the node has signed a proposal. */
export function NodeForm({ card, onContinue }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const validate = validateWith(nodeRequest);
  const form = useForm<Draft>({
    mode: 'uncontrolled',
    initialValues: firstDraftOf(card),
    validate: (values) => {
      const { ['urls.0']: url, urls, ...faults } = validate(requestOf(values));
      return { ...faults, ...(url === undefined && urls === undefined ? {} : { url: url ?? urls }) };
    },
  });
  const save = useAction('setNode', {
    refetch: ['card'],
    ...(onContinue ? {} : { done: t('node.saved') }),
  });
  const submit = (values: Draft): void => {
    const body = requestOf(values);
    // Saving makes a new card, and outdates the copies that the other guardians hold.
    const isSame = body.name === card.name && body.contact === card.contact && body.urls[0] === card.urls[0];
    if (isSame && onContinue) onContinue();
    else save.mutate({ body }, { onSuccess: () => onContinue?.() });
  };
  return (
    <form onSubmit={form.onSubmit(submit)}>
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
          <Button
            type="submit"
            variant={onContinue ? 'filled' : 'light'}
            fullWidth={onContinue !== undefined}
            loading={save.isPending}
          >
            {t(onContinue ? 'firstRun.continue' : 'node.save')}
          </Button>
        </div>
      </Stack>
    </form>
  );
}
