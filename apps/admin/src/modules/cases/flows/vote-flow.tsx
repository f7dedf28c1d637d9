import { Alert, Checkbox, Text } from '@mantine/core';
import { type CaseView, countNamesToType } from '@wardkeep/operator';
import { useFormat } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { AtStake } from '../backup-evidence.js';
import { AskForDocuments, Uploads } from '../case-evidence.js';
import { noonOf } from '../case-state.js';
import { Fold } from '../fold.js';
import { Checklist } from '../inheritance/checklist.js';
import { DeathFields, deathOf, emptyDeath } from '../inheritance/death-fields.js';
import { useMatching } from './matching.js';
import { ClaimantCard, useMeeting } from './meeting.js';
import { Signature, type Step, Steps, useSigning } from './steps.js';
import { useDeceasedSpellings, useSharedMeeting } from './spellings.js';
import { identityOf } from '../identity-fields.js';

const CALL_CHECKS = ['person', 'words', 'alone'] as const;

/** Repeats what was typed, because a wrong date can keep the heirs out until it is corrected. */
function DateOfDeath({ caseView, date }: { readonly caseView: CaseView; readonly date: string }): React.JSX.Element {
  const { t } = useTranslation();
  const text = `${t('death.date')}: ${useFormat().date(noonOf(date))}`;
  if (!caseView.votes.some(({ counts, death }) => counts && death !== null && death.date !== date))
    return <Text>{text}</Text>;
  return (
    <Alert color="yellow" title={text}>
      {t('death.dateDiffers')}
    </Alert>
  );
}

export function VoteFlow({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const { method, papers, typed, body: met } = useMeeting(caseView, { offersGrounds: caseView.heirs === null });
  const shared = useSharedMeeting(caseView, typed);
  const matching = useMatching(caseView, met);
  const claimedNames = countNamesToType(caseView, caseView.openedAt);
  const [death, setDeath] = useState(emptyDeath(claimedNames));
  const [ticked, setTicked] = useState<Readonly<Record<string, boolean>>>({});
  const signing = useSigning('vote', caseView, t('vote.sent'), shared.approvals);
  const deceased = useDeceasedSpellings(caseView, death.names.map(identityOf));
  const proof = deathOf(death);
  const body = {
    decision: 'approve',
    ...matching.body,
    ...(proof !== null && { death: { ...proof, names: deceased.names } }),
  };
  const tick = (name: string): ReactNode => (
    <Checkbox
      key={name}
      label={t(`vote.checks.${name}`)}
      checked={ticked[name] === true}
      onChange={(event) => setTicked({ ...ticked, [name]: event.currentTarget.checked })}
    />
  );
  const ofClaimant = caseView.evidence.filter(({ kind }) => caseView.heirs === null || kind === 'identity');
  const ofDeath = caseView.evidence.filter((item) => !ofClaimant.includes(item));
  const meet: Step = {
    title: t('steps.meet'),
    parts: { ...method.parts, checks: CALL_CHECKS.every((name) => ticked[name] === true) },
    content: (
      <>
        <ClaimantCard caseView={caseView} />
        {method.fields}
        {CALL_CHECKS.map(tick)}
        {shared.fields}
      </>
    ),
  };
  const identify: Step = {
    title: t('steps.identify'),
    hidesName: true,
    parts: { ...papers.parts, checks: ticked.face === true },
    evidence: ofClaimant,
    content: (
      <>
        <Uploads caseView={caseView} items={ofClaimant} />
        {papers.fields}
        {tick('face')}
        {caseView.isAdmittedHere ? null : (
          <Fold label={t('evidence.need')}>
            <AskForDocuments caseView={caseView} />
          </Fold>
        )}
      </>
    ),
  };
  const verifyDeath: Step = {
    title: t('steps.death'),
    hidesName: true,
    parts: { death: proof !== null, spelling: deceased.names.length > 0 },
    evidence: ofDeath,
    content: (
      <>
        <Uploads caseView={caseView} items={ofDeath} />
        <Fold label={t('checklist.open')}>
          <Checklist />
        </Fold>
        <DeathFields claimedNames={claimedNames} value={death} onChange={setDeath} />
        {deceased.fields}
      </>
    ),
  };
  const sign: Step = {
    title: t('vote.title'),
    content: (
      <>
        {proof === null ? null : <DateOfDeath caseView={caseView} date={proof.date} />}
        <AtStake caseView={caseView} hidesContact={matching.provesName} />
        {matching.fields(signing.error)}
        {shared.grounds(signing.error)}
        <Signature
          signing={signing}
          label={matching.label}
          body={body}
          parts={{ ...matching.parts, ...shared.missing }}
        />
      </>
    ),
  };
  return (
    <Steps caseView={caseView} steps={[meet, identify, ...(caseView.heirs === null ? [] : [verifyDeath]), sign]} />
  );
}
