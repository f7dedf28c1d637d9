import { Button, Checkbox, Fieldset, Stack, Text, TextInput } from '@mantine/core';
import type { CaseView } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice, Form } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { nothing } from '../../api/request.js';
import { useAction } from '../../api/use-action.js';
import { CheckFields, documentsOf, EMPTY_CHECK } from './check-fields.js';
import { type FormerNameDraft, FormerNameFields, formerNameOf, isFormerNameTyped } from './former-name-fields.js';
import { EMPTY_IDENTITY, IdentityFields, identityOf, isIdentityTyped } from './identity-fields.js';
import { DeathFields, deathOf, emptyDeath } from './inheritance/death-fields.js';
import { isComplete, MissingParts } from './missing-parts.js';

const CHECKS = ['person', 'face', 'words', 'alone'] as const;

function wordsMatch(typed: string, words: readonly string[]): boolean {
  return (
    typed
      .trim()
      .toLowerCase()
      .split(/[\s,]+/)
      .join(' ') === words.join(' ')
  );
}

/** Collects the identity from the documents and how it was verified, then asks for a deliberate confirmation. */
export function ApproveForm({ one }: { readonly one: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const [identity, setIdentity] = useState(EMPTY_IDENTITY);
  const [check, setCheck] = useState(EMPTY_CHECK);
  const [former, setFormer] = useState<FormerNameDraft | null>(null);
  const claimedNames = one.heirs?.names.length ?? 1;
  const [death, setDeath] = useState(emptyDeath(claimedNames));
  const [ticked, setTicked] = useState<string[]>([]);
  const [typed, setTyped] = useState('');
  const vote = useAction('vote', nothing, { refetch: ['case', 'cases'], done: t('vote.sent') });
  const isForHeirs = one.heirs !== null;
  const proof = isForHeirs ? deathOf(death) : null;
  const parts = {
    identity: isIdentityTyped(identity),
    formerName: isFormerNameTyped(former),
    method: check.method !== '',
    documents: documentsOf(check).length > 0,
    death: !isForHeirs || proof !== null,
    checks: ticked.length === CHECKS.length,
  };
  const isReady = isComplete(parts);
  const isMistyped = typed.trim().split(/[\s,]+/).length >= one.words.length && !wordsMatch(typed, one.words);
  const send = (): void => {
    const body = {
      decision: 'approve',
      identity: identityOf(identity),
      ...formerNameOf(former),
      method: check.method,
      documents: documentsOf(check),
      ...(proof !== null && { death: proof }),
    };
    vote.mutate({ params: { claimId: one.claimId }, body });
  };
  return (
    <Stack gap="lg">
      <Fieldset legend={t('vote.steps.identity')}>
        <Text size="sm" c="dimmed" mb="sm">
          {t(isForHeirs ? 'vote.identityTextHeirs' : 'vote.identityText')}
        </Text>
        <IdentityFields value={identity} onChange={setIdentity} />
        <FormerNameFields present={identity} value={former} onChange={setFormer} />
      </Fieldset>
      <Fieldset legend={t('vote.steps.check')}>
        <CheckFields value={check} onChange={setCheck} />
      </Fieldset>
      {isForHeirs ? (
        <Fieldset legend={t('vote.steps.death')}>
          <DeathFields claimedNames={claimedNames} value={death} onChange={setDeath} />
        </Fieldset>
      ) : null}
      <Fieldset legend={t(isForHeirs ? 'vote.steps.confirmHeirs' : 'vote.steps.confirm')}>
        <Checkbox.Group value={ticked} onChange={setTicked}>
          <Stack gap="sm">
            {CHECKS.map((name) => (
              <Checkbox key={name} value={name} label={t(`vote.checks.${name}`)} />
            ))}
          </Stack>
        </Checkbox.Group>
      </Fieldset>
      <MissingParts parts={parts} />
      <ErrorNotice error={vote.error} />
      <ConfirmByHold label={t('vote.approveNow')} disabled={!isReady} loading={vote.isPending} onConfirm={send} />
      <Form
        onSubmit={() => {
          if (isReady && wordsMatch(typed, one.words)) send();
        }}
      >
        <Stack gap="sm">
          <TextInput
            label={t('vote.typeWords')}
            description={t('vote.typeWordsHint')}
            error={isMistyped ? t('vote.typeWordsWrong') : null}
            autoComplete="off"
            autoCapitalize="none"
            spellCheck={false}
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
          <Button
            type="submit"
            variant="light"
            disabled={!isReady || !wordsMatch(typed, one.words)}
            loading={vote.isPending}
          >
            {t('vote.approveByWords')}
          </Button>
        </Stack>
      </Form>
    </Stack>
  );
}
