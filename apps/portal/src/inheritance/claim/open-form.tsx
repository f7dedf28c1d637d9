import { Alert, Button, Stack, Text } from '@mantine/core';
import type { ClaimedBackupStatus } from '@wardkeep/client/internal';
import { checkSecretPhrase, type FederationView, type SecretPhraseCheck } from '@wardkeep/client/browser';
import { isWordless } from '@wardkeep/protocol/internal';
import { ErrorNotice, Form, Icon, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { GuardianProgress } from '../../device/guardian-progress.js';
import { SecretInput } from '../../shell/secret-input.js';
import type { Item } from './claim-status.js';
import { PhraseWarning } from './phrase-warning.js';
import type { Opening, Unlock } from './use-opening.js';

/** A version that can be opened now, with the number of its item. */
type Openable = ClaimedBackupStatus & Pick<Item, 'number'>;

type Typo = Exclude<SecretPhraseCheck, { status: 'valid' | 'other' }>;

/** A mistake that the phrase's checksum revealed. An older, free-form phrase can look the same, so the user may go on. */
function TypoNotice({ typo, onIgnore }: { readonly typo: Typo; readonly onIgnore: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const places = typo.status === 'unknown-words' ? typo.places : [];
  const count = typo.status === 'wrong-count' ? typo.count : places.length;
  return (
    <Alert color="red" variant="light" role="alert" icon={<Icon name="warning" />} title={t('opening.typoTitle')}>
      <Stack gap="xs" align="flex-start">
        <Text size="sm">
          {t(`opening.typos.${typo.status}`, { count, places: format.list(places.map(String)) })} {t('opening.free')}
        </Text>
        <Button variant="default" onClick={onIgnore}>
          {t('opening.anyway')}
        </Button>
      </Stack>
    </Alert>
  );
}

/** Asks for the secret phrase or the memorable information, once for all items that need it. */
function SecretForm(props: {
  readonly unlock: Unlock;
  readonly items: readonly Openable[];
  /** Items that need no input. They open in the same step. */
  readonly free: readonly Openable[];
  readonly opening: Opening;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { unlock, items, free, opening } = props;
  const [typo, setTypo] = useState<Typo | null>(null);
  const typed = opening.typed[unlock];
  const check = unlock === 'phrase' ? checkSecretPhrase(typed) : ({ status: 'other' } as const);
  const open = (some: readonly Openable[]): void => opening.open(some, typed);
  const among = (ids: readonly string[] = []) => items.filter(({ manifestId }) => ids.includes(manifestId));
  const named = (some: readonly Openable[]) => {
    const numbers = [...new Set(some.map(({ number }) => String(number)))];
    return { count: numbers.length, numbers: format.list(numbers) };
  };
  const { counted = null, wrong: wrongIds, untried: untriedIds } = opening.result ?? {};
  const [wrong, untried] = [among(wrongIds), among(untriedIds)];
  // The count in the last result is newer than the one in the status report.
  const leftOf = ({ manifestId, guessesLeft }: Openable): number =>
    manifestId === counted?.manifestId ? Math.min(counted.guessesLeft, guessesLeft) : guessesLeft;
  const locked = items.filter((item) => leftOf(item) === 0);
  const lefts = items.map(leftOf).filter((left) => left > 0);
  const submit = (): void => {
    if (check.status === 'valid' || check.status === 'other') open([...free, ...items]);
    else setTypo(check);
  };
  return (
    <Form onSubmit={submit}>
      <Stack gap="md">
        {wrong.length === 0 ? null : (
          <Alert
            color="red"
            variant="light"
            role="alert"
            icon={<Icon name="warning" />}
            title={t('opening.wrong', named(wrong))}
          >
            {t(counted === null ? 'opening.free' : 'opening.counted')} {t(`opening.${unlock}Wrong`)}
          </Alert>
        )}
        {untried.length === 0 ? null : (
          <Stack gap="xs" align="flex-start">
            <Text size="sm">{t('opening.untried')}</Text>
            <Button variant="default" onClick={() => open(untried)}>
              {t('opening.tryOthers', named(untried))}
            </Button>
          </Stack>
        )}
        {locked.length === 0 ? null : (
          <Alert color="red" variant="light" role="note" icon={<Icon name="lock" />}>
            {t('opening.locked', named(locked))}
          </Alert>
        )}
        <SecretInput
          label={t(`opening.${unlock}`)}
          description={t(`opening.${unlock}Hint`)}
          value={typed}
          onChange={(event) => {
            setTypo(null);
            opening.type(unlock, event.currentTarget.value);
          }}
        />
        {typo === null ? null : <TypoNotice typo={typo} onIgnore={() => open([...free, ...items])} />}
        {lefts.length === 0 ? null : (
          <Text fw={600} role="status">
            {t(new Set(lefts).size > 1 ? 'opening.leftAtLeast' : 'opening.left', { count: Math.min(...lefts) })}
          </Text>
        )}
        <Button size="lg" type="submit" disabled={typed.trim() === ''}>
          {t('opening.go', { count: named([...free, ...items]).count })}
        </Button>
      </Stack>
    </Form>
  );
}

/** Opens the items that are ready. Renders nothing once all of them are open. */
export function OpenForm(props: {
  readonly items: readonly Item[];
  readonly opening: Opening;
  readonly federation: FederationView;
}): React.JSX.Element | null {
  const { t } = useTranslation();
  const { items, opening, federation } = props;
  if (opening.isRunning) return <GuardianProgress progress={opening.progress} federation={federation} />;
  const closed = items
    .flatMap(({ number, versions }) => versions.map((version): Openable => ({ ...version, number })))
    .filter(({ manifestId }) => !opening.opened.some((item) => item.manifestId === manifestId));
  if (closed.length === 0) return null;
  const needing = (unlock: Openable['unlock']) => closed.filter((item) => item.unlock === unlock);
  const free = closed.filter(({ unlock }) => unlock !== null && isWordless(unlock));
  const needsInput = free.length < closed.length;
  return (
    <Stack gap="lg">
      <ErrorNotice error={opening.error} />
      {(['phrase', 'memorable'] as const).map((unlock) =>
        needing(unlock).length === 0 ? null : (
          <SecretForm key={unlock} unlock={unlock} items={needing(unlock)} free={free} opening={opening} />
        ),
      )}
      {free.length === 0 ? null : (
        <Button size="lg" variant={needsInput ? 'default' : 'filled'} onClick={() => opening.open(free, null)}>
          {t(needsInput ? 'opening.goFree' : 'opening.go', { count: free.length })}
        </Button>
      )}
      {needing('phrase').length === 0 ? null : <PhraseWarning />}
    </Stack>
  );
}
