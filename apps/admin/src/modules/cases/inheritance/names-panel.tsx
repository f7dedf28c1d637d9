import { Stack, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice, Hint, SectionCard } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { nothing } from '../../../api/request.js';
import { useAction } from '../../../api/use-action.js';
import { NameProofField } from '../former-name-fields.js';
import { EMPTY_IDENTITY, IdentityFields, identityOf, isIdentityTyped } from '../identity-fields.js';
import { isComplete, MissingParts } from '../missing-parts.js';

function ConfirmForm({ claimId }: { readonly claimId: string }): React.JSX.Element {
  const { t } = useTranslation();
  const [identity, setIdentity] = useState(EMPTY_IDENTITY);
  const [proof, setProof] = useState('');
  const confirm = useAction('confirmName', nothing, { refetch: ['case', 'cases'], done: t('names.done') });
  const parts = { person: isIdentityTyped(identity), nameProof: proof !== '' };
  return (
    <Stack gap="sm">
      <Text size="sm">{t('names.form')}</Text>
      <IdentityFields value={identity} onChange={setIdentity} />
      <NameProofField value={proof} onChange={setProof} />
      <MissingParts parts={parts} />
      <ErrorNotice error={confirm.error} />
      <ConfirmByHold
        label={t('names.submit')}
        disabled={!isComplete(parts)}
        loading={confirm.isPending}
        onConfirm={() => confirm.mutate({ params: { claimId }, body: { identity: identityOf(identity), proof } })}
      />
    </Stack>
  );
}

/** Shows which names of the deceased are searched, and lets an approver confirm one that its vote omitted. */
export function NamesPanel(props: { readonly one: CaseView; readonly mayConfirm: boolean }): React.JSX.Element | null {
  const { t } = useTranslation();
  const self = useFederation().data?.self;
  const { claimId, heirs, approvals, approvalsNeeded: needed, erasedAt } = props.one;
  if (heirs === null || heirs.names.length < 2 || approvals === 0 || erasedAt !== undefined) return null;
  const omitted = heirs.names.filter(
    ({ isSearched, confirmedBy = [] }) => isSearched === false && confirmedBy.every((index) => index !== self),
  );
  return (
    <SectionCard title={t('names.title')} text={t('names.text', { needed })}>
      <ul className="admin-list">
        {heirs.names.map(({ digest, identity, isSearched, confirmedBy = [] }) => (
          <li key={digest} className="admin-row">
            <Text fw={650}>
              {identity === null ? t('case.nameUnreadable') : `${identity.givenNames} ${identity.surname}`}
            </Text>
            <Hint>
              {t(isSearched === true ? 'names.searched' : 'names.unsearched', {
                confirmed: confirmedBy.length,
                needed,
              })}
            </Hint>
          </li>
        ))}
      </ul>
      {props.mayConfirm && omitted.length > 0 ? <ConfirmForm key={omitted.length} claimId={claimId} /> : null}
    </SectionCard>
  );
}
