import { Fieldset } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { MATCH_GROUNDS } from '@wardkeep/protocol/internal';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { AskTheOwner, BackupEvidence, ownerActsOn } from '../backup-evidence.js';
import { shortIdOf } from '../by-name/short-ids.js';
import { currentVersions } from '../case-state.js';
import { WillsEvidence } from '../case-wills.js';
import { isNameOnGrounds } from './matching.js';
import { ClaimantCard, useMeeting } from './meeting.js';
import type { Step } from './steps.js';

/** The steps that an override and a will's match share: the evidence on some items, then a second meeting with the claimant. */
export function useSecondMeeting(
  caseView: CaseView,
  backupIds: readonly string[],
  intro: Pick<Step, 'title' | 'content'>,
) {
  const { t } = useTranslation();
  const self = useFederation().data?.self;
  const approval = caseView.votes.find(({ guardian, counts }) => counts && guardian === self);
  // A name that no document shows rests on the ground that this guardian gave for it in her approval.
  const ground = MATCH_GROUNDS.find((each) => approval?.documents.includes(`former name: ${each}`));
  const { method, papers, body: met } = useMeeting(caseView, { offersGrounds: ground !== undefined });
  const body = isNameOnGrounds(met) ? { ...met, formerName: { ...met.formerName, proof: ground } } : met;
  const backups = caseView.backups
    .filter(({ backupId }) => backupIds.includes(backupId))
    .filter((each) => each.unclaimable !== 'replaced' || currentVersions(caseView).includes(each));
  const wills = (caseView.wills ?? []).filter(({ backupId }) => backupIds.includes(backupId));
  const review: Step = {
    title: intro.title,
    evidence: [
      backups.map(ownerActsOn),
      wills.map((will) => [will.backupVersion, will.named, will.changedAt, will.deletedAt]),
    ],
    content: (
      <>
        {intro.content}
        {backups.length === 0 ? null : <AskTheOwner caseView={caseView} />}
        {backups.map((backup) => (
          <Fieldset
            key={backup.manifestId}
            legend={t('backup.version', {
              id: shortIdOf(caseView.backups, backup.backupId),
              version: backup.backupVersion,
            })}
          >
            <BackupEvidence backup={backup} />
          </Fieldset>
        ))}
        <WillsEvidence wills={wills} />
      </>
    ),
  };
  const meet: Step = {
    title: t('steps.meetAgain'),
    hidesName: true,
    parts: { ...method.parts, ...papers.parts },
    content: (
      <>
        <ClaimantCard caseView={caseView} />
        {method.fields}
        {papers.fields}
      </>
    ),
  };
  return { steps: [review, meet], body };
}
