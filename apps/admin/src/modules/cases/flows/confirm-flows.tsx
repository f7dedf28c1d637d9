import { Checkbox, Radio, Stack, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { FULL_DEATH_CHECKS, plainDate } from '@wardkeep/protocol/internal';
import { DateInput, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { AtStake } from '../backup-evidence.js';
import {
  hasGround,
  matchRequestOf,
  NO_GROUNDS,
  partsOfGrounds,
  strongestGround,
  UNSEEN_OFFER,
} from '../by-name/grounds-draft.js';
import { GroundsFields } from '../by-name/grounds-fields.js';
import { Uploads } from '../case-evidence.js';
import { deathStatedBy } from '../case-screens.js';
import { noonOf } from '../case-state.js';
import { Fold } from '../fold.js';
import { NameProofField, ON_GROUNDS } from '../former-name-fields.js';
import { EMPTY_IDENTITY, IdentityFields, identityOf, isIdentityTyped } from '../identity-fields.js';
import { Checklist } from '../inheritance/checklist.js';
import { NamesPanel } from '../inheritance/names-panel.js';
import { Signature, type Step, Steps, useSigning } from './steps.js';
import { useDeceasedSpellings } from './spellings.js';

/** Adds a name of the deceased that this guardian's approval omitted. */
export function ConfirmNameFlow({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const [identity, setIdentity] = useState(EMPTY_IDENTITY);
  const [proof, setProof] = useState('');
  const [grounds, setGrounds] = useState(NO_GROUNDS);
  const isOnGrounds = proof === ON_GROUNDS;
  const proven = isOnGrounds ? { proof: strongestGround(grounds), match: matchRequestOf(grounds) } : { proof };
  const spellings = useDeceasedSpellings(caseView, [identityOf(identity)]);
  const others = spellings.names
    .slice(0, -1)
    .map((name) => ({ claimId: caseView.claimId, body: { identity: name, ...proven } }));
  const signing = useSigning('confirmName', caseView, t('names.done'), others);
  const review: Step = {
    title: t('screens.confirm-name'),
    evidence: caseView.evidence,
    content: (
      <>
        <NamesPanel caseView={caseView} />
        <Uploads caseView={caseView} items={caseView.evidence} />
      </>
    ),
  };
  const content = (
    <>
      <Text>{t('names.form')}</Text>
      <IdentityFields value={identity} onChange={setIdentity} />
      {spellings.fields}
      <NameProofField value={proof} onChange={setProof} offersGrounds />
      {isOnGrounds ? (
        <GroundsFields
          caseView={caseView}
          offer={UNSEEN_OFFER}
          value={grounds}
          onChange={setGrounds}
          error={signing.error}
        />
      ) : null}
      <Signature
        signing={signing}
        label={t('names.submit')}
        body={{ identity: spellings.names.at(-1), ...proven }}
        parts={{
          person: isIdentityTyped(identity),
          spelling: spellings.names.length > 0,
          nameProof: proof !== '',
          ...(isOnGrounds && { ground: hasGround(grounds), ...partsOfGrounds(grounds, false) }),
        }}
      />
    </>
  );
  return <Steps caseView={caseView} steps={[review, { title: t('steps.name'), hidesName: true, content }]} />;
}

/** Adds a check of the death to an approval that rests on a copy. It can start the waiting period. */
export function ConfirmDeathFlow({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const stated = deathStatedBy(useFederation().data?.self, caseView);
  const [check, setCheck] = useState('');
  const [independent, setIndependent] = useState(false);
  const signing = useSigning('confirmDeath', caseView, t('death.confirmed'));
  const uploads = caseView.evidence.filter(({ kind }) => kind === 'death');
  const verify: Step = {
    title: t('steps.death'),
    parts: { deathCheck: check !== '', checks: independent },
    evidence: uploads,
    content: (
      <>
        <Uploads caseView={caseView} items={uploads} />
        <Fold label={t('checklist.open')}>
          <Checklist />
        </Fold>
        {stated === null ? null : <Text>{t('death.same', { date: format.date(noonOf(stated.date)) })}</Text>}
        <Radio.Group label={t('death.check')} value={check} onChange={setCheck}>
          <Stack gap="xs" mt="xs">
            {FULL_DEATH_CHECKS.map((each) => (
              <Radio key={each} value={each} label={t(`death.checks.${each}`)} />
            ))}
          </Stack>
        </Radio.Group>
        <Checkbox
          label={t('death.independent')}
          checked={independent}
          onChange={(event) => setIndependent(event.currentTarget.checked)}
        />
      </>
    ),
  };
  const content = (
    <>
      <AtStake caseView={caseView} />
      <Signature signing={signing} label={t('death.submit')} body={{ check, independent }} />
    </>
  );
  return <Steps caseView={caseView} steps={[verify, { title: t('screens.confirm-death'), content }]} />;
}

export function CorrectDateFlow({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const stated = deathStatedBy(useFederation().data?.self, caseView);
  const [date, setDate] = useState('');
  const signing = useSigning('correctDateOfDeath', caseView, t('death.corrected'));
  const uploads = caseView.evidence.filter(({ kind }) => kind === 'death');
  const content = (
    <>
      <Uploads caseView={caseView} items={uploads} />
      {stated === null ? null : <Text>{t('death.correctText', { date: format.date(noonOf(stated.date)) })}</Text>}
      <DateInput read={plainDate} label={t('death.date')} value={date} onChange={setDate} />
      <Signature signing={signing} label={t('death.correct')} body={{ date }} parts={{ dateOfDeath: date !== '' }} />
    </>
  );
  return <Steps caseView={caseView} steps={[{ title: t('screens.correct-date'), evidence: uploads, content }]} />;
}
