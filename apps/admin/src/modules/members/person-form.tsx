import { Button, Stack, TextInput } from '@mantine/core';
import type { MemberView, TypedMember } from '@wardkeep/operator';
import { plainText } from '@wardkeep/protocol/internal';
import { formatPhoneNumber } from '@wardkeep/protocol/internal/phone-number';
import { ErrorNotice, Form } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  EMPTY_IDENTITY,
  type IdentityDraft,
  IdentityFields,
  identityOf,
  isIdentityTyped,
} from '../cases/identity-fields.js';
import { CountrySelect, useGuardiansCountry } from './country-select.js';
import { needsCountry, readPhoneCell } from './list/phone-cell.js';
import { typedMemberOf } from './member-facts.js';

interface PersonFormProps {
  /** The member to correct. */
  readonly member?: MemberView;
  readonly action: string;
  readonly isPending: boolean;
  readonly error: unknown;
  readonly onSubmit: (member: TypedMember) => void;
}

export function PersonForm({ member, action, isPending, error, onSubmit }: PersonFormProps): React.JSX.Element {
  const { t } = useTranslation();
  const [draft, setDraft] = useState<IdentityDraft>({
    ...EMPTY_IDENTITY,
    ...member?.identity,
    cyrillicLanguage: member?.identity.cyrillicLanguage ?? '',
  });
  const [typed, setTyped] = useState(formatPhoneNumber(member?.phone ?? ''));
  const [chosen, setChosen] = useState<string>();
  const [isTried, setTried] = useState(false);
  const guardiansCountry = useGuardiansCountry();
  const country = chosen ?? guardiansCountry;
  const number = plainText(typed);
  const isLocal = needsCountry(number);
  const read = isLocal && country === undefined ? { fault: 'no-country' } : readPhoneCell(number, country ?? null);
  const submit = (): void => {
    setTried(true);
    if ('phone' in read) onSubmit(typedMemberOf(identityOf(draft), read.phone));
  };
  return (
    <Form onSubmit={submit}>
      <Stack>
        <IdentityFields value={draft} onChange={setDraft} />
        <TextInput
          type="tel"
          label={t('memberList.person.phone')}
          description={t('memberList.person.phoneHint')}
          autoComplete="off"
          maxLength={60}
          value={typed}
          error={isTried && 'fault' in read ? t(`memberList.fault.${read.fault}`, { cell: number }) : null}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
        {isLocal ? <CountrySelect number={number} value={country} onChange={setChosen} /> : null}
        <ErrorNotice error={error} />
        <div>
          <Button type="submit" disabled={!isIdentityTyped(draft)} loading={isPending}>
            {action}
          </Button>
        </div>
      </Stack>
    </Form>
  );
}
