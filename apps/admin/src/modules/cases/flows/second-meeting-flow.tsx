import { Fieldset, Text, TextInput } from '@mantine/core';
import { type CaseBackup, type CaseView, type CaseWill, LIMITS } from '@wardkeep/protocol/internal';
import { useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { AskTheOwner, BackupEvidence, ownerActsOn } from '../backup-evidence.js';
import { Decisions } from '../case-backups.js';
import { deathStatedBy } from '../case-screens.js';
import { currentVersions } from '../case-state.js';
import { WillsEvidence } from '../case-wills.js';
import { ClaimantCard, useMeeting } from './meeting.js';
import { Signature, type Step, Steps, useSigning } from './steps.js';

interface Props {
  readonly one: CaseView;
  readonly item: CaseBackup | CaseWill;
  readonly action: 'override' | 'matchWill';
}

/** Records a second meeting with the claimant, to override an owner key or to match a will. */
export function SecondMeetingFlow({ one, item, action }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const diedOn = deathStatedBy(useFederation().data?.self, one)?.date;
  const { method, papers, body: met } = useMeeting();
  const [typedSince, setSince] = useState<string | null>(null);
  const isMatch = action === 'matchWill';
  const isOfHeirs = one.heirs !== null;
  const signing = useSigning(action, one, t(isMatch ? 'wills.done' : 'override.done'));
  const since = typedSince ?? diedOn ?? '';
  const others = isMatch ? [] : (item.toOverride?.backupIds ?? []).filter((id) => id !== item.backupId);
  const isCovered = ({ backupId }: Props['item']): boolean => backupId === item.backupId || others.includes(backupId);
  const backups = one.backups.filter(
    (each) => isCovered(each) && (each.unclaimable !== 'replaced' || currentVersions(one).includes(each)),
  );
  const wills = (one.wills ?? []).filter(isCovered);
  const overrideSeconds = isOfHeirs ? LIMITS.overrideForHeirsSeconds : LIMITS.overrideSeconds;
  const time = format.duration((isMatch ? LIMITS.matchedWillSeconds : overrideSeconds) * 1000);
  const effect = (
    <>
      <Text>{t(isMatch ? 'wills.matchText' : 'override.text', { time })}</Text>
      {others.map((id) => (
        <Text key={id} fw={600}>
          {t('override.also', { id: id.slice(0, 8) })}
        </Text>
      ))}
    </>
  );
  const review: Step = {
    title: t(isMatch ? 'wills.match' : 'override.open'),
    evidence: [
      backups.map(ownerActsOn),
      wills.map((will) => [will.backupVersion, will.named, will.changedAt, will.deletedAt]),
    ],
    content: (
      <>
        {effect}
        {backups.length === 0 ? null : <AskTheOwner one={one} />}
        {backups.map((backup) => (
          <Fieldset
            key={backup.manifestId}
            legend={t('backup.version', { id: backup.backupId.slice(0, 8), version: backup.backupVersion })}
          >
            <BackupEvidence backup={backup} />
            <Decisions one={one} backup={backup} />
          </Fieldset>
        ))}
        <WillsEvidence one={one} wills={wills} />
      </>
    ),
  };
  const meet: Step = {
    title: t('steps.meetAgain'),
    hidesName: true,
    parts: { ...method.parts, ...papers.parts },
    content: (
      <>
        <ClaimantCard one={one} />
        {method.fields}
        {papers.fields}
      </>
    ),
  };
  const content = (
    <>
      {effect}
      {isOfHeirs ? (
        <TextInput
          type="date"
          label={t('override.since')}
          description={t('override.sinceText')}
          min={diedOn}
          max="9999-12-31"
          value={since}
          onChange={(event) => setSince(event.currentTarget.value)}
        />
      ) : null}
      <Signature
        signing={signing}
        label={t(isMatch ? 'wills.submit' : 'override.submit')}
        body={{ backupId: item.backupId, ...met, ...(isOfHeirs && { since: Date.parse(since) }) }}
        parts={{ since: !isOfHeirs || since !== '' }}
        isGrave={!isMatch}
      />
    </>
  );
  return <Steps one={one} steps={[review, meet, { title: t('steps.sign'), content }]} />;
}
