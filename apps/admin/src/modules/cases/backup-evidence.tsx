import { Alert, Fieldset, List, Stack, Text } from '@mantine/core';
import type { CaseBackup, CaseView } from '@wardkeep/operator';
import { Icon, useFormat } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { isByName } from './by-name/grounds-draft.js';
import { currentVersions, noBackupMessage } from './case-state.js';
import { WillsEvidence } from './case-wills.js';
import { EnrolmentDates } from './enrolment-dates.js';
import { DisputeNotice } from './overrides/dispute-notice.js';
import { OwnerChanges } from './owner-changes.js';

/** The owner's instructions to guardians, and the facts that help to match the backup to the deceased. */
function OwnerWords({
  backup,
  heirs,
}: {
  readonly backup: CaseBackup;
  readonly heirs: NonNullable<CaseBackup['heirs']>;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const named = heirs.named.filter(({ change, suspectChange }) => change === undefined && suspectChange === undefined);
  const papers = heirs.papers.map((kind) => t(`evidence.kinds.${kind}`));
  if (backup.path === 'recovery') papers.push(t('match.appointed'));
  const facts: readonly (readonly [label: string, value: ReactNode])[] = [
    [
      t('backup.committed'),
      backup.backupVersion === 1 || backup.committedAt === null ? null : format.date(backup.committedAt),
    ],
    [t('match.invite'), heirs.invite ?? t('match.inviteNone')],
    [t('match.facts'), heirs.facts],
    [t('match.instruction'), heirs.instruction],
    [t('match.papers'), format.list(papers)],
    ...(heirs.together === 1 || named.length < heirs.together
      ? []
      : ([[t('match.together'), t('case.of', { count: heirs.together, needed: named.length })]] as const)),
  ];
  return (
    <>
      <dl className="admin-facts">
        <EnrolmentDates item={backup} />
        {facts.map(([label, value]) =>
          value === null || value === '' ? null : (
            <div key={label}>
              <dt>{label}</dt>
              <dd style={{ whiteSpace: 'pre-wrap' }}>{value}</dd>
            </div>
          ),
        )}
      </dl>
      {heirs.informed.length === 0 ? null : (
        <div>
          <Text fw={600}>{t('match.askFirst')}</Text>
          <List size="sm">
            {heirs.informed.map(({ name, contact }) => (
              <List.Item key={`${name} ${contact}`}>
                {name}: {contact === '' ? t('case.contactNone') : contact}
              </List.Item>
            ))}
          </List>
        </div>
      )}
    </>
  );
}

/** All that a guardian must see of a backup before signing anything about it. */
export function BackupEvidence({ backup }: { readonly backup: CaseBackup }): React.JSX.Element {
  const { t } = useTranslation();
  const { heirs, contact, isDisputed = false } = backup;
  return (
    <Stack gap="sm">
      {isDisputed ? <DisputeNotice of="item" overriddenAt={backup.overriddenAt} /> : null}
      {backup.isVetoed && !isDisputed ? <Alert color="red">{t('heirs.missing.CLAIM_VETOED')}</Alert> : null}
      {contact === null ? null : (
        <Text fw={600} style={{ overflowWrap: 'anywhere' }}>
          {t('backup.contact')}: {contact}
        </Text>
      )}
      <OwnerChanges backup={backup} />
      {heirs === null ? (
        <dl className="admin-facts">
          <EnrolmentDates item={backup} />
        </dl>
      ) : (
        <OwnerWords backup={backup} heirs={heirs} />
      )}
    </Stack>
  );
}

/** What {@link BackupEvidence} shows that the owner key can change. */
export const ownerActsOn = ({ manifestId, contact, deletedAt, isVetoed, heirs }: CaseBackup): unknown => [
  [manifestId, contact, deletedAt, isVetoed],
  heirs && [heirs.named.map(({ digest }) => digest), heirs.change, heirs.facts, heirs.instruction, heirs.informed],
  heirs && [heirs.papers, heirs.together, heirs.standIn],
];

/** Tells the guardian to try the owner first. It goes above the backups. */
export function AskTheOwner({ caseView }: { readonly caseView: CaseView }): React.JSX.Element | null {
  const { t } = useTranslation();
  if (caseView.heirs === null)
    return caseView.backups.some(({ contact }) => contact !== null) ? <Text>{t('steps.askOwner')}</Text> : null;
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={t('match.alive')}>
      {t('match.anybody')}
    </Alert>
  );
}

/** What a signature would help to open, as far as this guardian may know it yet. */
export function AtStake({
  caseView,
  hidesContact = false,
}: {
  readonly caseView: CaseView;
  /** Set while the claimant may still state the owner's number or address as a ground. */
  readonly hidesContact?: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  if (!caseView.holdsBackup) return <Text>{t(noBackupMessage(caseView))}</Text>;
  return (
    <>
      {hidesContact || caseView.backups.some(isByName) ? <Text fw={600}>{t('byName.silent')}</Text> : null}
      {hidesContact ? null : <AskTheOwner caseView={caseView} />}
      {currentVersions(caseView).map((backup, at) => (
        <Fieldset key={backup.backupId} legend={t('steps.backup', { number: at + 1 })}>
          <BackupEvidence backup={hidesContact ? { ...backup, contact: null } : backup} />
        </Fieldset>
      ))}
      <WillsEvidence wills={caseView.wills ?? []} />
    </>
  );
}
