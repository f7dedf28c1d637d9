import { Alert, Checkbox, Fieldset, NativeSelect, Stack, Text } from '@mantine/core';
import type { CaseView } from '@wardkeep/operator';
import { EVIDENCE_KINDS } from '@wardkeep/protocol/internal';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useFederation } from '../../../api/queries.js';
import { AskTheOwner, BackupEvidence, ownerActsOn } from '../backup-evidence.js';
import { Uploads } from '../case-evidence.js';
import { JoinedHeirs } from '../case-persons.js';
import { Fold } from '../fold.js';
import {
  type BackupDraft,
  backupsToMatch,
  type BackupToMatch,
  draftOfMatch,
  matchOf,
  paperOf,
  personsOf,
  STAND_IN,
} from '../inheritance/match-draft.js';
import { OtherNameWarnings } from '../overrides/key-questions.js';
import { Signature, type Step, Steps, useSigning } from './steps.js';
import { readableName } from '../readable-name.js';

/** Asks which participant is which of a backup's named executors. */
function WhoIsWho(props: {
  readonly caseView: CaseView;
  readonly backup: BackupToMatch;
  readonly draft: BackupDraft;
  readonly onChange: (draft: BackupDraft) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const {
    caseView,
    backup: { heirs, byName },
    draft,
    onChange,
  } = props;
  if (heirs.named.length === 0 && heirs.namesNobody !== true)
    return <Text>{t(byName === undefined ? 'match.anyHeir' : 'byName.anyHeir')}</Text>;
  const people = heirs.named.map(({ digest, identity }, at) => ({
    value: digest,
    label: readableName(identity) ?? t('match.namedUnknown', { number: at + 1 }),
  }));
  const choices = [
    { value: '', label: t('match.nobody') },
    ...people,
    ...(heirs.standIn ? [{ value: STAND_IN, label: t('match.standIn') }] : []),
  ];

  return (
    <>
      {people.length === 0 ? <Text>{t(byName === undefined ? 'match.noHeir' : 'byName.noHeir')}</Text> : null}
      {personsOf(caseView).map(({ id, identity }) => (
        <NativeSelect
          key={id}
          size="md"
          label={t('match.who', { name: readableName(identity) ?? t('case.nameUnreadable') })}
          description={heirs.named.some(({ sameAs }) => sameAs === id) ? null : t('match.whoText')}
          value={draft.persons[id] ?? ''}
          data={choices}
          onChange={({ currentTarget: { value } }) =>
            onChange({ ...draft, persons: { ...draft.persons, [id]: value } })
          }
        />
      ))}
    </>
  );
}

/** Originals seen in person, and uploaded documents. The kinds that no condition asks for are folded. */
function SeenPapers(props: {
  readonly caseView: CaseView;
  readonly required: readonly string[];
  readonly value: readonly string[];
  readonly onChange: (seen: string[]) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const onPaper = (kind: (typeof EVIDENCE_KINDS)[number]): ReactNode => (
    <Checkbox
      key={kind}
      value={paperOf({ kind, digest: null })}
      label={t('match.onPaper', { kind: t(`evidence.kinds.${kind}`) })}
    />
  );
  const others = EVIDENCE_KINDS.filter((kind) => !props.required.includes(kind));
  return (
    <Checkbox.Group label={t('vote.documents')} value={[...props.value]} onChange={props.onChange}>
      <Stack gap="xs" mt="xs">
        {EVIDENCE_KINDS.filter((kind) => props.required.includes(kind)).map(onPaper)}
        {props.caseView.evidence.map((item, at) =>
          item.isHere ? (
            <Checkbox
              key={item.digest}
              value={paperOf(item)}
              label={`${t('evidence.piece', { number: at + 1 })}: ${t(`evidence.kinds.${item.kind}`)}`}
            />
          ) : null,
        )}
        {others.length === 0 ? null : (
          <Fold
            label={t('vote.other')}
            isOpen={others.some((kind) => props.value.includes(paperOf({ kind, digest: null })))}
          >
            {others.map(onPaper)}
          </Fold>
        )}
      </Stack>
    </Checkbox.Group>
  );
}

/** After a quorum has approved, guardians match the deceased to backups and the heirs to executors. */
export function MatchFlow({ caseView }: { readonly caseView: CaseView }): React.JSX.Element {
  const { t } = useTranslation();
  const self = useFederation().data?.self;
  const before = caseView.heirs?.matches.find(({ counts, guardian }) => counts && guardian === self);
  // Only the operator's changes are state, so that a backup that arrives meanwhile discards none.
  const [edited, setEdited] = useState<Readonly<Record<string, BackupDraft>>>({});
  const [seen, setSeen] = useState<readonly string[] | null>(null);
  const signing = useSigning('match', caseView, t('match.done'));
  const initial = draftOfMatch(caseView, before);
  const whole = { seen: seen ?? initial.seen, backups: { ...initial.backups, ...edited } };
  const body = matchOf(caseView, whole);
  const found = backupsToMatch(caseView).map((backup, at) => ({
    backup,
    legend:
      backup.byName === undefined
        ? t('match.backup', { number: at + 1, id: backup.backupId.slice(0, 8) })
        : t('steps.backup', { number: at + 1 }),
    draft: whole.backups[backup.backupId] ?? { isTicked: false, persons: {} },
    onChange: (draft: BackupDraft) => setEdited({ ...edited, [backup.backupId]: draft }),
  }));
  const ticked = found.filter(({ draft }) => draft.isTicked);
  const required = ticked.flatMap(({ backup, draft }) => {
    const needsAppointment = backup.path === 'recovery' || Object.values(draft.persons).includes(STAND_IN);
    return [...backup.heirs.papers, ...(needsAppointment ? ['appointment', 'court-order'] : [])];
  });
  const warnings = <OtherNameWarnings caseView={caseView} backupIds={found.map(({ backup }) => backup.backupId)} />;
  const review: Step = {
    title: t('steps.backups'),
    evidence: found.map(({ backup }) => ownerActsOn(backup)),
    content: (
      <>
        {warnings}
        <AskTheOwner caseView={caseView} />
        {found.map(({ backup, legend, draft, onChange }) => (
          <Fieldset key={backup.backupId} legend={legend}>
            <BackupEvidence backup={backup} />
            <Checkbox
              mt="md"
              label={t('match.tick')}
              checked={draft.isTicked}
              onChange={(event) => onChange({ ...draft, isTicked: event.currentTarget.checked })}
            />
          </Fieldset>
        ))}
      </>
    ),
  };
  const content = (
    <>
      {warnings}
      <JoinedHeirs caseView={caseView} />
      {ticked.map(({ legend, ...each }) => (
        <Fieldset key={each.backup.backupId} legend={legend}>
          <Stack gap="sm">
            <WhoIsWho caseView={caseView} {...each} />
            {body.backups.some(({ backupId }) => backupId === each.backup.backupId) ? null : (
              <Text size="sm" role="status">
                {t('match.leftOut')}
              </Text>
            )}
          </Stack>
        </Fieldset>
      ))}
      <Uploads caseView={caseView} items={caseView.evidence} />
      <SeenPapers
        caseView={caseView}
        required={['identity', 'death', ...required]}
        value={whole.seen}
        onChange={setSeen}
      />
      {body.backups.length === 0 ? <Alert color="yellow">{t('match.empty')}</Alert> : null}
      <Signature signing={signing} label={t(before === undefined ? 'match.submit' : 'match.again')} body={body} />
    </>
  );
  return <Steps caseView={caseView} steps={[review, { title: t('steps.heirs'), content }]} />;
}
