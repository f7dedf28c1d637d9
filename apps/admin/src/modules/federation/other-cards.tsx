import { ActionIcon, Group, Stack, Text } from '@mantine/core';
import { Hint, Icon, QrScanner } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { AddressCheck } from './address-check.js';
import type { CardFault, TakenCard, useCardDraft } from './card-draft.js';

function Taken(props: { readonly card: TakenCard; readonly onRemove: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const { body } = props.card.bundle.card;
  return (
    <li className="admin-row">
      <Group justify="space-between" wrap="nowrap">
        <div>
          <Text fw={650}>{body.name}</Text>
          <Hint>{props.card.bundle.announcement.body.urls.join(', ')}</Hint>
        </div>
        <ActionIcon
          variant="default"
          size={40}
          aria-label={t('cards.remove', { name: body.name })}
          onClick={props.onRemove}
        >
          <Icon name="trash" />
        </ActionIcon>
      </Group>
      <AddressCheck card={props.card.text} whose="peer" />
    </li>
  );
}

/** Adds other guardians' cards by camera or as text. */
export function OtherCards({ draft }: { readonly draft: ReturnType<typeof useCardDraft> }): React.JSX.Element {
  const { t } = useTranslation();
  const [fault, setFault] = useState<CardFault | null>(null);
  return (
    <Stack>
      <QrScanner
        label={t('cards.paste')}
        action={t('cards.add')}
        error={fault === null ? null : t(`errors.${fault}.next`)}
        onText={(text) => {
          const found = draft.add(text);
          setFault(found);
          return found === null;
        }}
      />
      <Text role="status" size="sm" fw={600}>
        {t('cards.count', { count: draft.cards.length })}
      </Text>
      <ul className="admin-list">
        {draft.cards.map((one) => (
          <Taken key={one.text} card={one} onRemove={() => draft.remove(one)} />
        ))}
      </ul>
    </Stack>
  );
}
