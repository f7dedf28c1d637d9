import { Alert, Stack, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { parseClaimContact } from '@wardkeep/protocol/internal';
import { PublicWords } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Fact } from '../../../shell/facts.js';
import { isAllByName } from '../by-name/grounds-draft.js';
import { DocumentFields, documentsOf, EMPTY_CHECK, MethodField } from '../check-fields.js';
import {
  type FormerBirthDateDraft,
  FormerBirthDateFields,
  isFormerBirthDateTyped,
} from '../former-birth-date-fields.js';
import { type FormerNameDraft, FormerNameFields, formerNameOf, isFormerNameTyped } from '../former-name-fields.js';
import { EMPTY_IDENTITY, IdentityFields, identityOf, isIdentityTyped } from '../identity-fields.js';
import { useClaimedSpelling } from './spellings.js';

/** How to reach the claimant, and the words that they must read. */
export function ClaimantCard({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const claimant = caseView.heirs === null ? caseView.identity : caseView.heirs.claimant;
  const contact = parseClaimContact(claimant?.contact ?? '').text;
  return (
    <Stack gap="sm">
      {claimant === null ? (
        <Alert color="red">{t('case.identityMissing')}</Alert>
      ) : (
        <dl className="admin-facts">
          {caseView.heirs === null ? null : (
            <Fact label={t('heirs.claimant')} value={`${claimant.givenNames} ${claimant.surname}`} />
          )}
          <Fact label={t('steps.contact')} value={contact === '' ? t('case.contactNone') : contact} />
        </dl>
      )}
      <PublicWords kind="verification" words={caseView.words} label={t('case.words')} />
      <Text size="sm" fw={600}>
        {t(isAllByName(caseView) ? 'byName.neverAsk' : 'case.neverAsk')}
      </Text>
    </Stack>
  );
}

/** The fields that record a meeting with the claimant, and their part of a request. */
export function useMeeting(caseView: CaseView, { offersGrounds = false } = {}) {
  const { t } = useTranslation();
  const [identity, setIdentity] = useState(EMPTY_IDENTITY);
  const [former, setFormer] = useState<FormerNameDraft | null>(null);
  const [formerBirthDate, setFormerBirthDate] = useState<FormerBirthDateDraft | null>(null);
  const [check, setCheck] = useState(EMPTY_CHECK);
  const documents = documentsOf(check);
  const isKnown = check.method === 'known-personally';
  const typed = {
    identity: identityOf(identity),
    ...formerNameOf(former),
    ...(formerBirthDate !== null && { formerBirthDate }),
    method: check.method,
    documents,
  };
  const spelling = useClaimedSpelling(caseView, typed);
  return {
    typed,
    body: spelling.body,
    method: { parts: { method: check.method !== '' }, fields: <MethodField value={check} onChange={setCheck} /> },
    papers: {
      parts: {
        identity: isIdentityTyped(identity),
        formerName: isFormerNameTyped(former),
        formerBirthDate: isFormerBirthDateTyped(formerBirthDate),
        spelling: spelling.isAnswered,
        documents: documents.length > 0,
      },
      fields: (
        <>
          <div>
            <Text fw={600} mb="xs">
              {t(isKnown ? 'vote.knownText' : 'vote.identityText')}
            </Text>
            <IdentityFields value={identity} onChange={setIdentity} />
            <FormerNameFields present={identity} value={former} onChange={setFormer} offersGrounds={offersGrounds} />
            <FormerBirthDateFields value={formerBirthDate} onChange={setFormerBirthDate} />
          </div>
          {spelling.field}
          {isKnown ? <Text size="sm">{t('vote.vouching')}</Text> : <DocumentFields value={check} onChange={setCheck} />}
        </>
      ),
    },
  };
}
