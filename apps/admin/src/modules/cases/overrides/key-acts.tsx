import { Alert, List, Stack, Text } from '@mantine/core';
import { doubtsAboutDate, effectOfDate, heirsAtDate, type KeyAct, type KeyHistory } from '@wardkeep/operator';
import { Icon, readableDisplay, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useShortId } from '../by-name/short-ids.js';
import { Fold } from '../fold.js';

function useNames(): (named: readonly (string | null)[]) => string {
  const { t } = useTranslation();
  return (named) =>
    named
      .map((name, at) => (name === null ? t('match.namedUnknown', { number: at + 1 }) : readableDisplay(name)))
      .join('; ');
}

/** One thing that an owner key did, with the conditions that it set. */
export function ActText({ act }: { readonly act: KeyAct }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { named = [], contact = null, delaySeconds = null } = act.conditions ?? {};
  const namesOf = useNames();
  const shortId = useShortId();
  const sentences = [
    t(`override.acts.${act.kind}`, { id: shortId(act.backupId) }),
    named.length > 0 && t('override.named', { names: namesOf(named) }),
    delaySeconds !== null && t('override.delay', { time: format.duration(delaySeconds * 1000) }),
    contact !== null && t('override.contact', { contact }),
  ];
  return (
    <span style={{ overflowWrap: 'anywhere' }}>
      <strong>{format.time(act.at)}:</strong> {sentences.filter((each) => each !== false).join(' ')}
    </span>
  );
}

export function ActList(props: { readonly title: string; readonly acts: readonly KeyAct[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  if (props.acts.length === 0) return null;
  const listOf = (acts: readonly KeyAct[]) => (
    <List size="sm" spacing={4}>
      {acts.map((act) => (
        <List.Item key={act.id}>
          <ActText act={act} />
        </List.Item>
      ))}
    </List>
  );
  // Years of check-ins would bury the changes. The first and the last tell their story.
  const routine = new Set(props.acts.filter(({ kind }) => kind === 'check-in').slice(1, -1));
  return (
    <div role="group" aria-label={props.title}>
      <Text fw={600}>{props.title}</Text>
      {listOf(props.acts.filter((act) => !routine.has(act)))}
      {routine.size === 0 ? null : <Fold label={t('override.checkIns')}>{listOf([...routine])}</Fold>}
    </div>
  );
}

interface Props {
  readonly acts: readonly KeyAct[];
  /** Null for an override without a date. */
  readonly since: number | null;
}

export function DateDoubts({ acts, since }: Props): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      {(since === null ? [] : doubtsAboutDate(acts, since)).map((doubt) => (
        <Alert key={doubt} color="yellow" icon={<Icon name="warning" />}>
          {t(`override.doubts.${doubt}`)}
        </Alert>
      ))}
    </>
  );
}

/** Shows whom a date makes the beneficiary, and which changes it undoes. Too early a date undoes the owner's own. */
export function HeirsPreview(props: {
  readonly history: KeyHistory | undefined;
  readonly since: number | null;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const namesOf = useNames();
  const shortId = useShortId();
  const items = (props.history === undefined ? [] : heirsAtDate(props.history, props.since)).filter(
    ({ heirs, removed, undoesDeletion }) => heirs.length + removed.length > 0 || undoesDeletion,
  );
  if (items.length === 0) return null;
  return (
    <Alert color="yellow" icon={<Icon name="warning" />} title={t('override.heirs.title')}>
      <Stack gap="xs" style={{ overflowWrap: 'anywhere' }}>
        {items.map(({ backupId, heirs, removed, restored, undoesDeletion }) => (
          <span key={backupId}>
            {t(heirs.length === 0 ? 'override.heirs.nobody' : 'override.heirs.named', {
              id: shortId(backupId),
              names: namesOf(heirs),
            })}
            {removed.length === 0 ? null : <strong> {t('override.heirs.removed', { names: namesOf(removed) })}</strong>}
            {restored.length === 0 ? null : (
              <strong> {t('override.heirs.restored', { names: namesOf(restored) })}</strong>
            )}
            {undoesDeletion ? <strong> {t('override.heirs.undeleted')}</strong> : null}
          </span>
        ))}
        <span>{t('override.heirs.advice')}</span>
      </Stack>
    </Alert>
  );
}

/** Lists the acts that a date voids, and those that it leaves standing. */
export function DateEffects({ acts, since }: Props): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      {(['stands', 'unsure', 'void'] as const).map((effect) => (
        <ActList
          key={effect}
          title={t(`override.effects.${effect}`)}
          acts={acts.filter((act) => effectOfDate(act, since) === effect)}
        />
      ))}
      <DateDoubts acts={acts} since={since} />
    </>
  );
}
