import { Alert, Checkbox, Fieldset, List, NativeSelect, Stack, Text } from '@mantine/core';
import { type CaseView, EVIDENCE_KINDS } from '@wardkeep/protocol/internal';
import { ConfirmByHold, ErrorNotice, Hint, Icon, SectionCard, UnsavedInputGuard, useFormat } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { nothing } from '../../../api/request.js';
import { useAction } from '../../../api/use-action.js';
import { EnrolmentDates } from '../enrolment-dates.js';
import { OwnerChanges } from '../owner-changes.js';
import {
  type BackupDraft,
  backupsToMatch,
  type BackupToMatch,
  draftOfMatch,
  matchOf,
  paperOf,
  personsOf,
  STAND_IN,
} from './match-draft.js';

type Heirs = NonNullable<CaseView['heirs']>;

/** The owner's instructions to guardians, and the facts that help to match the backup to the deceased. */
function OwnerWords({ backup }: { readonly backup: BackupToMatch }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { heirs } = backup;
  const named = heirs.named.filter(({ change }) => change === undefined);
  const papers = ['death', 'identity', ...heirs.papers].map((kind) => t(`evidence.kinds.${kind}`));
  const facts: readonly (readonly [label: string, value: ReactNode])[] = [
    [
      t('backup.committed'),
      backup.backupVersion === 1 || backup.committedAt === null ? null : format.date(backup.committedAt),
    ],
    [t('match.invite'), heirs.invite ?? t('match.inviteNone')],
    [t('match.facts'), heirs.facts],
    [t('match.instruction'), heirs.instruction],
    [t('match.papers'), format.list(papers)],
    ...(named.length < heirs.together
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

interface MatchBackupProps {
  readonly one: CaseView;
  readonly backup: BackupToMatch;
  /** Position in the list, from 1. */
  readonly number: number;
  /** Undefined if the operator may not match. */
  readonly draft: BackupDraft | undefined;
  readonly onChange: (draft: BackupDraft) => void;
}

/** Asks whether a backup is the deceased's, and which heir on the claim is which named executor. */
function MatchBackup({ one, backup, number, draft, onChange }: MatchBackupProps): React.JSX.Element {
  const { t } = useTranslation();
  const { heirs } = backup;
  const people = heirs.named.map(({ digest, identity }, at) => ({
    value: digest,
    label: identity?.display ?? t('match.namedUnknown', { number: at + 1 }),
  }));
  const choices = [
    { value: '', label: t('match.nobody') },
    ...people,
    ...(heirs.standIn ? [{ value: STAND_IN, label: t('match.standIn') }] : []),
  ];
  return (
    <Fieldset legend={t('match.backup', { number, id: backup.backupId.slice(0, 8) })}>
      <Stack gap="sm">
        {draft === undefined ? null : (
          <Checkbox
            label={t('match.tick')}
            checked={draft.isTicked}
            onChange={(event) => onChange({ ...draft, isTicked: event.currentTarget.checked })}
          />
        )}
        <OwnerChanges backup={backup} />
        <OwnerWords backup={backup} />
        {draft?.isTicked === true && people.length > 0
          ? personsOf(one).map(({ id, identity }) => (
              <NativeSelect
                key={id}
                size="md"
                label={t('match.who', { name: identity?.display ?? t('case.nameUnreadable') })}
                description={t('match.whoText')}
                value={draft.persons[id] ?? ''}
                data={choices}
                onChange={({ currentTarget: { value } }) =>
                  onChange({ ...draft, persons: { ...draft.persons, [id]: value } })
                }
              />
            ))
          : null}
      </Stack>
    </Fieldset>
  );
}

/** Originals seen in person, and uploaded documents. */
function SeenPapers(props: {
  readonly one: CaseView;
  readonly value: readonly string[];
  readonly onChange: (seen: string[]) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const papers = EVIDENCE_KINDS.map((kind) => ({
    value: paperOf({ kind, digest: null }),
    label: t('match.onPaper', { kind: t(`evidence.kinds.${kind}`) }),
  }));
  const documents = props.one.evidence.flatMap(({ kind, digest, isHere }, at) => {
    const label = `${t('evidence.piece', { number: at + 1 })}: ${t(`evidence.kinds.${kind}`)}`;
    return isHere ? [{ value: paperOf({ kind, digest }), label }] : [];
  });
  return (
    <Checkbox.Group
      label={t('match.seen')}
      description={t('match.seenText')}
      value={[...props.value]}
      onChange={props.onChange}
    >
      <Stack gap="xs" mt="xs">
        {[...papers, ...documents].map(({ value, label }) => (
          <Checkbox key={value} value={value} label={label} />
        ))}
      </Stack>
    </Checkbox.Group>
  );
}

function MatchForm(props: {
  readonly one: CaseView;
  readonly before: Heirs['matches'][number] | undefined;
  readonly mayMatch: boolean;
}): React.JSX.Element {
  const { one, before, mayMatch } = props;
  const { t } = useTranslation();
  const [draft, setDraft] = useState(() => draftOfMatch(one, before));
  const match = useAction('match', nothing, { refetch: ['case', 'cases'], done: t('match.done') });
  const body = matchOf(one, draft);
  return (
    <Stack>
      {backupsToMatch(one).map((backup, at) => (
        <MatchBackup
          key={backup.backupId}
          one={one}
          backup={backup}
          number={at + 1}
          draft={mayMatch ? draft.backups[backup.backupId] : undefined}
          onChange={(changed) => setDraft({ ...draft, backups: { ...draft.backups, [backup.backupId]: changed } })}
        />
      ))}
      {mayMatch ? (
        <>
          <SeenPapers one={one} value={draft.seen} onChange={(seen) => setDraft({ ...draft, seen })} />
          {body === null ? (
            <Text size="sm" c="dimmed" role="status">
              {t('match.whoMissing')}
            </Text>
          ) : null}
          <ErrorNotice error={match.error} />
          <ConfirmByHold
            label={t(before === undefined ? 'match.submit' : 'match.again')}
            disabled={body === null}
            loading={match.isPending}
            onConfirm={() => {
              if (body !== null) match.mutate({ params: { claimId: one.claimId }, body });
            }}
          />
        </>
      ) : null}
    </Stack>
  );
}

/** After a quorum has approved, guardians match the deceased to backups and the heirs to executors. */
export function MatchPanel(props: { readonly one: CaseView; readonly mayDecide: boolean }): React.JSX.Element | null {
  const { one, mayDecide } = props;
  const { t } = useTranslation();
  const format = useFormat();
  const self = useFederation().data?.self;
  if (one.heirs?.mayMatch !== true) return null;
  const standing = one.heirs.matches.filter(({ counts }) => counts);
  const own = standing.find(({ guardian }) => guardian === self);
  const found = backupsToMatch(one);
  return (
    <SectionCard title={t('match.title')} text={t('match.text')}>
      {found.length === 0 ? (
        <Text>{t('match.none')}</Text>
      ) : (
        <Alert color="yellow" icon={<Icon name="warning" />}>
          {t('match.anybody')}
        </Alert>
      )}
      {/* The key resets the form and its guard when this guardian's match is stored or more backups arrive. */}
      <UnsavedInputGuard key={[own?.id, self, ...found.map(({ manifestId }) => manifestId)].join()} isStored={false}>
        <MatchForm one={one} before={own} mayMatch={mayDecide && one.ownDecision === 'approve' && found.length > 0} />
      </UnsavedInputGuard>
      {mayDecide && one.ownDecision !== 'approve' ? <Hint>{t('match.notYours')}</Hint> : null}
      {standing.length === 0 ? null : (
        <ul>
          {standing.map(({ id, name, issuedAt, backups }) => (
            <li key={id}>{t('match.said', { name, count: backups.length, time: format.time(issuedAt) })}</li>
          ))}
        </ul>
      )}
    </SectionCard>
  );
}
